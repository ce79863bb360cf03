"""Tests that an approved sheet keeps its signed text, even if a later release would serialise it differently."""

import hashlib
import json
from datetime import timedelta
from typing import Any
from uuid import UUID

import pytest
from pydantic import ValidationError

from services.scoring.aggregates import EVENT_NAMES
from services.scoring.evaluation.domain import Evaluation, Stage
from services.scoring.evaluation.figures import ComputedEvaluationScores, SignedEvaluationSheetRow
from services.scoring.evaluation.objections import Objection
from services.scoring.evaluation.schemas import build_evaluation_response
from shared.kernel.commands.aggregate import build_event_envelope, replay_events
from shared.kernel.store.vault import KeyRing
from shared.procedure.basics import TrilingualName
from tests.scoring.harness import APRIL_2023

EVALUATION_ID = UUID(int=1)
BODY_ID = UUID(int=2)
ACCOUNT_ID = UUID(int=3)
NAME = TrilingualName(kk="Басқарма", ru="Управление", en="Department")
StoredEvents = list[tuple[str, str]]
"""Domain events as stored: (name, JSON text)."""


def make_figures(total: int) -> ComputedEvaluationScores:
    row = SignedEvaluationSheetRow(
        number="1", criterion=NAME, outcome="none", points=total, max=2, paragraph="annex 1 §1", because=NAME,
        organisations=1, assumed=0, named=("050140000011",),
    )  # fmt: skip
    return ComputedEvaluationScores(rows=(row,), total=total, max=2, organisations=1, facts="0" * 64)


def make_open_evaluation() -> Evaluation:
    return Evaluation(
        EVALUATION_ID, BODY_ID, "990140000384", 2022, "state-institutions", "state-institution", "0" * 64, APRIL_2023
    )


def make_approved_evaluation() -> Evaluation:
    evaluation = make_open_evaluation()
    advance_to_sent(evaluation, total=2)
    evaluation.record_state_body_agreement(ACCOUNT_ID, APRIL_2023)
    evaluation.approve_sheet(ACCOUNT_ID, evaluation.signed_sheet.digest, APRIL_2023)
    return evaluation


def advance_to_sent(evaluation: Evaluation, total: int) -> None:
    evaluation.close_data_reporting(APRIL_2023)
    evaluation.record_computed_scores(NAME, make_figures(total), APRIL_2023)
    evaluation.send_for_objections(APRIL_2023 + timedelta(days=14), "Asia/Almaty", APRIL_2023)


def serialise_events(evaluation: Evaluation) -> StoredEvents:
    return [
        (EVENT_NAMES.names[type(e)], EVENT_NAMES.serialize_event(e, KeyRing({}))) for e in evaluation.collect_events()
    ]  # type: ignore[index, arg-type]


def replay_evaluation(stored_events: StoredEvents) -> Evaluation:
    events = [
        EVENT_NAMES.deserialize_event(
            name, 1, data, build_event_envelope(Evaluation, "evaluation:1", version, APRIL_2023), KeyRing({})
        )
        for version, (name, data) in enumerate(stored_events, 1)
    ]
    aggregate = replay_events(Evaluation, events)
    assert aggregate
    return aggregate


def rewrite_signed_text(stored_events: StoredEvents, **change: Any) -> StoredEvents:
    """Return the events as an older release might have stored them, with the signed text in another format."""
    *before, (name, data) = stored_events
    text = "{ " + json.loads(data)["text"][1:-1] + ', "remark": "of an earlier form" }'
    signed_fields = {"text": text, "digest": hashlib.sha256(text.encode()).hexdigest()}
    return [*before, (name, json.dumps(json.loads(data) | signed_fields | change))]


class TestApproval:
    def test_approval_keeps_the_signed_text_byte_for_byte(self) -> None:
        stored_events = rewrite_signed_text(serialise_events(make_approved_evaluation()))
        [approval] = replay_evaluation(stored_events).approvals
        assert approval.text.endswith(', "remark": "of an earlier form" }')
        assert approval.digest == hashlib.sha256(approval.text.encode()).hexdigest()
        assert (approval.number, approval.signed_sheet.figures) == (1, make_figures(2))

    def test_correction_refers_to_the_digest_that_was_signed(self) -> None:
        evaluation = replay_evaluation(rewrite_signed_text(serialise_events(make_approved_evaluation())))
        evaluation.reopen_for_reporting(ACCOUNT_ID, "An audit was corrected.", APRIL_2023)
        advance_to_sent(evaluation, total=0)
        assert (evaluation.signed_sheet.number, evaluation.signed_sheet.corrects) == (2, evaluation.approvals[0].digest)

    def test_approval_whose_text_does_not_match_its_digest_cannot_be_loaded(self) -> None:
        with pytest.raises(ValidationError, match="isn't the one that the digest was taken of"):
            replay_evaluation(rewrite_signed_text(serialise_events(make_approved_evaluation()), digest="0" * 64))


class TestObjection:
    def test_objection_keeps_its_ground_after_the_ground_is_removed(self) -> None:
        """The grounds are configuration, so a later version may no longer have this code."""
        evaluation = make_open_evaluation()
        advance_to_sent(evaluation, total=2)
        objection = Objection(
            number=1, by=ACCOUNT_ID, against=evaluation.signed_sheet.digest, ground="no-more", title=NAME, row=None,
            organisation=None, words="Why?", at=APRIL_2023,
        )  # fmt: skip
        evaluation.add_objection(objection)
        [response] = build_evaluation_response(evaluation, NAME, APRIL_2023, "ru", full_access=True).objections
        assert (response.ground, response.title, evaluation.stage) == ("no-more", "Управление", Stage.SENT)
