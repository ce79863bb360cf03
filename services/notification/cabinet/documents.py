"""Builds a printable notice to the applicant.

It has the same text as the message on the applicant's personal account page.
"""

from datetime import datetime
from typing import Any
from uuid import UUID

from services.notification.cabinet.messages import build_applicant_messages
from services.notification.cabinet.next_step import describe_turn
from services.notification.cabinet.renderer import LocalisedValueRenderer
from services.notification.cabinet.turns import list_applicant_turns
from shared.case.case import Case
from shared.case.disputes.complaint_period import find_contestable_decision
from shared.case.disputes.remedies import (
    cite_act,
    describe_how_to_complain,
    describe_how_to_complain_in_document,
    describe_remedies_against_refusal,
    find_refusal,
)
from shared.case.events import CaseEvent, CaseEventSet
from shared.case.money.benefit_texts import TextByLanguage
from shared.contracts.common import StartsClock, StopsClock
from shared.contracts.intake import ApplicationRefused
from shared.contracts.notification import ApplicantNotified
from shared.contracts.result import ResultIssued
from shared.documents.codes import IssuedDocument, derive_document_lookup_code, hash_document_lookup_code
from shared.documents.hearing import attach_objection_answers
from shared.documents.issuing import build_document_location
from shared.documents.rendering import PdfDocument
from shared.documents.values import BilingualText, build_applicant_template_values, format_date_in_case_time_zone
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.kinds import DECISION_OUTCOMES
from shared.refusal import NotFound
from shared.texts.languages import LANGUAGES


def list_notice_ids(case: Case) -> list[str]:
    """Return the event ids of the case's notices, oldest first."""
    notice_event_ids = {str(f.id) for f in case.events.values() if isinstance(f.body, ApplicantNotified)}
    return [message["id"] for message in build_applicant_messages(case) if message["id"] in notice_event_ids]


async def find_notice_document_location(work: UnitOfWork, secret: bytes, case: Case, event_id: UUID) -> str:
    """Return the path that identifies a notice's printable document. Raise NotFound if the event is not a notice.

    For a notice signed by certificate, the path holds the notice id, which is known before the event is written. For
    other notices it holds the event id.
    """
    body = case.events[event_id].body if event_id in case.events else None
    if not isinstance(body, ApplicantNotified):
        raise NotFound
    signed_location = build_document_location("notice", case.application, body.notice)
    issued = await work.find_aggregate(
        IssuedDocument,
        IssuedDocument.create_id(
            hash_document_lookup_code(secret, derive_document_lookup_code(secret, signed_location))
        ),
    )
    return signed_location if issued else build_document_location("notice", case.application, event_id)


def build_notice_document(
    case: Case, notice_or_event_id: str, specimen: bool, signature: dict[str, Any] | None = None
) -> PdfDocument:
    """Build the printable notice with this notice id or event id. Raise NotFound if there is none.

    `signature` is the line of the official who is issuing it now. A notice that the system sends has none.
    """
    event_id_by_notice = {
        str(f.body.notice): str(f.id) for f in case.events.values() if isinstance(f.body, ApplicantNotified)
    }
    event_id = event_id_by_notice.get(notice_or_event_id, notice_or_event_id)
    notice_message = next((message for message in build_applicant_messages(case) if message["id"] == event_id), None)
    if notice_message is None or event_id not in list_notice_ids(case):
        raise NotFound
    at = next(event.at for event in case.events.values() if str(event.id) == event_id)
    # The letter's heading has the number, and a refusal prints each answer below its objection.
    params = {name: value for name, value in notice_message["params"].items() if name not in ("number", "answers")}
    if not signature:  # An unsigned letter is not stored, and issued ones have no figures.
        params.pop("figures", None)
    outcome = _find_outcome_announced_to_applicant(case.events[UUID(event_id)])
    as_sent = case if signature else _rewind_to_notice(case, case.events[UUID(event_id)])
    if as_sent and outcome == "granted":
        notified = case.events[UUID(event_id)].body
        is_undelivered = bool(signature) and isinstance(notified, ApplicantNotified) and notified.awaits_hand_over
        params |= _describe_signing(as_sent, is_undelivered=is_undelivered)
    printed = {**notice_message, "params": params}
    values = {
        **build_letter_values(case, printed, at),
        **(
            {"signers": [signature], "signed": [signature], **_split_off_typed_reasons(case, printed)}
            if signature
            else {}
        ),
        **({"legal_basis": cite_act(case)} if signature and outcome == "granted" else {}),
        "given": [params[name] for name in ("sum", "months") if name in params],
    }
    document = PdfDocument("notice", case.edition, at.astimezone(case.calendar.zone).date(), values, specimen)
    return attach_objection_answers(document, case) if outcome == "refused" else document


def _rewind_to_notice(case: Case, notice: CaseEvent) -> Case | None:
    """Return the case as it was at the notice. An unsigned letter is not stored, and its text must never change."""
    if not (isinstance(notice.body, ApplicantNotified) and notice.body.states_next_step):
        return None
    events = case.events.values()
    pauses = (event for event in events if isinstance(event.body, StopsClock | StartsClock) and event.at <= notice.at)
    return case.copy_with_events([*CaseEventSet(events).get_transitive_event_dependencies(notice), *pauses])


def _describe_signing(case: Case, *, is_undelivered: bool) -> dict[str, Any]:
    turn = next((turn for turn in list_applicant_turns(case) if turn.action == "sign-contract"), None)
    if turn is None:
        return {}
    return {"next_step": {one: describe_turn(case, turn, one, is_undelivered=is_undelivered) for one in LANGUAGES}}


def build_letter_values(case: Case, message: dict[str, Any], at: datetime) -> dict[str, Any]:
    """Return the values of the form `notice` for a message that nobody signs."""
    return {
        "number": case.registered.number,
        "day": format_date_in_case_time_zone(case, at),
        "applicant": build_applicant_template_values(case),
        **{part: _render_in_both_languages(case, message, part) for part in ("title", "text")},
        "given": [],
        "remedies": describe_how_to_complain_or_reapply(case, UUID(message["id"])),
    }


def _render_in_both_languages(case: Case, message: dict[str, Any], part: str) -> BilingualText:
    kk, ru = (LocalisedValueRenderer(language, case.calendar.zone).render(message)[part] for language in ("kk", "ru"))
    return {"kk": kk, "ru": ru}


def _split_off_typed_reasons(case: Case, message: dict[str, Any]) -> dict[str, Any]:
    """Return the reasons that a person typed, and the text without them. They are in one language, so they are printed once.

    An act's own text is left whole, because its sentence with the reasons may say more.
    """
    params = dict(message["params"])
    reasons = params.pop("reasons", None)
    text = _render_in_both_languages(case, {**message, "params": params}, "text")
    is_quoted = isinstance(reasons, str) and text != _render_in_both_languages(case, message, "text")
    return {"reasons": reasons, "text_without_reasons": text} if is_quoted and "says" not in message else {}


def describe_how_to_complain_or_reapply(case: Case, event_id: UUID) -> dict[str, TextByLanguage] | None:
    """Return the texts on how to complain or apply again, if this event notifies the applicant of a decision.

    If the notice was originally sent without the text on complaints, that text is not added afterwards.
    """
    event = case.events.get(event_id)
    outcome = event and _find_outcome_announced_to_applicant(event)
    if event is None or outcome not in DECISION_OUTCOMES:
        return None
    refusal, decision = find_refusal(case), find_contestable_decision(case)
    texts = describe_remedies_against_refusal(case, refusal) if refusal and outcome == "refused" else {}
    if decision and getattr(event.body, "explains_complaint", True):
        texts |= describe_how_to_complain(case, decision._replace(told_at=event.at))
    return texts or None


def split_off_complaint_note(case: Case, message: dict[str, Any]) -> tuple[dict[str, Any], dict[str, TextByLanguage]]:
    """Return the message without its paragraph on complaints, and the texts on remedies, which can name the higher body."""
    event_id = UUID(message["id"])
    params = dict(message["params"])
    if params.pop("complaint_note", None) is None:
        return message, describe_how_to_complain_or_reapply(case, event_id) or {}
    decided_at = case.events[event_id].body.happened_at
    return {**message, "params": params}, describe_how_to_complain_in_document(case, decided_at, decided_at)


def _find_outcome_announced_to_applicant(event: CaseEvent) -> str | None:
    if isinstance(event.body, ApplicationRefused):
        return event.body.ends
    return event.step.outcome if event.step and isinstance(event.body, ApplicantNotified | ResultIssued) else None
