"""A council's protocol, which members and secretary sign and nobody approves, and the expert conclusion before it."""

import pytest

from services.commission.body.rules import SittingRules
from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.model.refusals import (
    ExpertConclusionChanged,
    NotThePresidingMember,
    ProtocolAlreadyApproved,
)
from services.commission.sitting.model.state import AgendaEntry
from tests.commission.sittings import (
    ASEL,
    BAKERY,
    BOLAT,
    CHINGIZ,
    DECIDED_AT,
    DRAWN_AT,
    FARIDA,
    FOR,
    FULL_COMPOSITION,
    HELD_AT,
    MEMBERS,
    OWNER_OF,
    SAWMILL,
    SIGNED_AT,
    STARTS_AT,
    applicant_text,
    build_begun_sitting,
    build_convened_sitting,
    build_drafted_sitting,
    build_terms,
    member_text,
)

COUNCIL_TERMS = build_terms().model_copy(update={"approved": False, "secretary_signs": True})


class TestProtocolWithoutApproval:
    def test_the_chair_signs_with_the_others_and_so_does_the_secretary(self) -> None:
        assert build_drafted_sitting(terms=COUNCIL_TERMS).drafted_protocol.signers == (*MEMBERS, FARIDA)

    def test_council_protocol_has_no_approver(self) -> None:
        sitting = build_drafted_sitting(terms=COUNCIL_TERMS)
        assert sitting.drafted_protocol.approver is None
        with pytest.raises(NotThePresidingMember):
            sitting.approve_protocol(ASEL, sitting.drafted_protocol.digest, SIGNED_AT)

    def test_last_signers_answer_makes_the_protocol_final(self) -> None:
        sitting = build_drafted_sitting(terms=COUNCIL_TERMS, present=(ASEL, BOLAT, CHINGIZ))
        for member in (ASEL, BOLAT, CHINGIZ):
            sitting.sign_protocol(member, sitting.drafted_protocol.digest, SIGNED_AT)
        assert not sitting.drafted_protocol.is_final
        sitting.record_member_did_not_sign(FARIDA, member_text(FARIDA, "ill"), SIGNED_AT)
        assert sitting.drafted_protocol.is_final
        with pytest.raises(ProtocolAlreadyApproved):
            sitting.correct_decision_reasons(BAKERY, applicant_text(BAKERY, "other"), "a slip", SIGNED_AT)

    def test_protocol_can_be_corrected_until_all_signers_have_answered(self) -> None:
        sitting = build_drafted_sitting(terms=COUNCIL_TERMS)
        sitting.sign_protocol(ASEL, sitting.drafted_protocol.digest, SIGNED_AT)
        sitting.correct_decision_reasons(BAKERY, applicant_text(BAKERY, "other"), "a slip", SIGNED_AT)
        assert sitting.protocol is None


class TestSecretaryAsSigner:
    def test_secretary_who_is_also_a_member_signs_only_once(self) -> None:
        composition = FULL_COMPOSITION.model_copy(update={"secretary": CHINGIZ})
        sitting = build_convened_sitting(terms=COUNCIL_TERMS, composition=composition)
        sitting.take_roll_call(MEMBERS, composition, STARTS_AT)
        sitting.discuss_agenda_item(BAKERY, applicant_text(BAKERY, "heard"), HELD_AT)
        for member in MEMBERS:
            sitting.cast_vote(BAKERY, member, FOR)
        sitting.close_vote(BAKERY, applicant_text(BAKERY, "feasible plan"), DECIDED_AT)
        assert sitting.prepare_protocol("1/2019").signers == MEMBERS


class TestTermsStoredByOldReleases:
    def test_old_sitting_terms_default_to_an_approved_protocol(self) -> None:
        old_terms = build_terms().model_dump(mode="json", exclude={"approved", "secretary_signs"})
        assert SittingRules.model_validate(old_terms) == build_terms()


class TestExpertConclusionAtSitting:
    def test_agenda_item_records_the_conclusion_with_which_it_was_added(self) -> None:
        sitting = build_convened_sitting()
        entry = AgendaEntry(application=SAWMILL, person=OWNER_OF[SAWMILL], conclusion="c" * 64)
        sitting.add_agenda_item(entry, build_terms(), DRAWN_AT)
        assert sitting.get_agenda_item(SAWMILL).conclusion == "c" * 64

    def test_adding_an_item_again_keeps_its_original_conclusion(self) -> None:
        sitting = build_convened_sitting()
        sitting.add_agenda_item(
            AgendaEntry(application=BAKERY, person=OWNER_OF[BAKERY], conclusion="c" * 64), build_terms(), DRAWN_AT
        )
        assert sitting.get_agenda_item(BAKERY).conclusion is None  # it was already on the agenda

    def test_the_decision_and_the_protocol_name_the_version_that_was_seen(self) -> None:
        sitting = self.build_voted_sitting("c" * 64)
        sitting.close_vote(BAKERY, applicant_text(BAKERY, "feasible plan"), DECIDED_AT, latest_conclusion="c" * 64)
        sitting.correct_decision_reasons(BAKERY, applicant_text(BAKERY, "other"), "a slip", DECIDED_AT)
        assert sitting.get_agenda_item(BAKERY).conclusion == "c" * 64

    def test_vote_is_not_closed_if_the_conclusion_changed_after_discussion(self) -> None:
        sitting = self.build_voted_sitting("c" * 64)
        with pytest.raises(ExpertConclusionChanged):
            sitting.close_vote(BAKERY, applicant_text(BAKERY, "feasible plan"), DECIDED_AT, latest_conclusion="d" * 64)

    def test_vote_cannot_be_closed_by_naming_the_newer_conclusion(self) -> None:
        with pytest.raises(ExpertConclusionChanged):
            self.build_voted_sitting("c" * 64).close_vote(
                BAKERY,
                applicant_text(BAKERY, "feasible plan"),
                DECIDED_AT,
                latest_conclusion="d" * 64,
                conclusion="d" * 64,
            )

    def test_vote_is_closed_by_naming_the_conclusion_that_was_voted_on(self) -> None:
        sitting = self.build_voted_sitting("c" * 64)
        sitting.close_vote(
            BAKERY, applicant_text(BAKERY, "feasible plan"), DECIDED_AT, latest_conclusion="d" * 64, conclusion="c" * 64
        )
        assert sitting.get_agenda_item(BAKERY).conclusion == "c" * 64

    def build_voted_sitting(self, conclusion: str) -> Sitting:
        sitting = build_begun_sitting(BAKERY)
        sitting.discuss_agenda_item(BAKERY, applicant_text(BAKERY, "heard"), HELD_AT, conclusion)
        for member in MEMBERS:
            sitting.cast_vote(BAKERY, member, FOR)
        return sitting
