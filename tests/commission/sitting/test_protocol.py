"""A sitting's protocol: drafted, signed and finally approved. Until the approval, a correction voids it."""

import hashlib
import json
from dataclasses import replace
from typing import cast

import pytest

from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.model.protocol_text import build_protocol_content, build_protocol_json_to_sign
from services.commission.sitting.model.refusals import (
    AgendaItemNotDiscussed,
    AgendaItemsStillUndecided,
    AttendanceNotRecordedYet,
    DissentAfterSignature,
    MemberAbsentFromSitting,
    MemberAlreadySignedProtocol,
    NewDecisionReasonsRequired,
    NoAgendaItemDecided,
    NotAProtocolSigner,
    NotThePresidingMember,
    ProtocolAlreadyApproved,
    ProtocolTextChanged,
    SignaturesMissing,
    SittingDidNotTakePlace,
    SittingProtocolNotDrafted,
)
from services.commission.sitting.model.signing import ProtocolSigning
from shared.kernel.commands.aggregate import DomainEvent, replay_events
from tests.commission.sittings import (
    ABSTAIN,
    AGAINST,
    ASEL,
    BAKERY,
    BOLAT,
    CHINGIZ,
    DANA,
    DECIDED_AT,
    DRAWN_AT,
    ERLAN,
    FOR,
    HELD_AT,
    MEMBERS,
    PROTOCOL_FILE_DIGESTS,
    SAWMILL,
    SIGNED_AT,
    STARTS_AT,
    applicant_text,
    build_approved_sitting,
    build_begun_sitting,
    build_convened_sitting,
    build_decided_sitting,
    build_discussed_sitting,
    build_drafted_sitting,
    build_signed_sitting,
    build_terms,
    collect_event_names,
    member_text,
)


class TestProtocolDrafting:
    def test_drafting_needs_the_roll_call(self) -> None:
        with pytest.raises(AttendanceNotRecordedYet):
            build_convened_sitting().draft_protocol("1/2019", PROTOCOL_FILE_DIGESTS, DRAWN_AT)

    def test_drafting_waits_until_every_item_is_decided(self) -> None:
        with pytest.raises(AgendaItemsStillUndecided) as refused:
            build_discussed_sitting(BAKERY, SAWMILL).draft_protocol("1/2019", PROTOCOL_FILE_DIGESTS, DRAWN_AT)
        assert refused.value.params == {"undecided": 2}

    def test_removed_item_does_not_block_drafting(self) -> None:
        sitting = build_discussed_sitting(BAKERY, SAWMILL)
        sitting.remove_agenda_item(SAWMILL, "taken-off", HELD_AT)
        for member in MEMBERS:
            sitting.cast_vote(BAKERY, member, FOR)
        sitting.close_vote(BAKERY, applicant_text(BAKERY, "feasible"), DECIDED_AT)
        sitting.draft_protocol("1/2019", PROTOCOL_FILE_DIGESTS, DRAWN_AT)
        assert json.loads(build_protocol_json_to_sign(sitting, sitting.drafted_protocol))["taken_off"] == [str(SAWMILL)]

    def test_drafting_needs_at_least_one_decision(self) -> None:
        sitting = build_begun_sitting(BAKERY)
        sitting.remove_agenda_item(BAKERY, "taken-off", HELD_AT)
        with pytest.raises(NoAgendaItemDecided):
            sitting.draft_protocol("1/2019", PROTOCOL_FILE_DIGESTS, DRAWN_AT)

    def test_sitting_without_a_quorum_has_no_protocol(self) -> None:
        with pytest.raises(SittingDidNotTakePlace):
            build_begun_sitting(present=(ASEL,)).draft_protocol("1/2019", PROTOCOL_FILE_DIGESTS, DRAWN_AT)

    def test_protocol_digest_is_sha_256_of_its_canonical_text(self) -> None:
        sitting = build_drafted_sitting()
        assert (
            sitting.drafted_protocol.digest
            == hashlib.sha256(build_protocol_json_to_sign(sitting, sitting.drafted_protocol).encode()).hexdigest()
        )

    def test_protocol_content_has_decisions_and_reasons(self) -> None:
        sitting = build_drafted_sitting(BAKERY)
        protocol_content = build_protocol_content(sitting, sitting.drafted_protocol)
        assert protocol_content["present"] == [str(m) for m in MEMBERS]
        assert protocol_content["decided"][0]["reasons"] == "feasible plan"
        assert protocol_content["decided"][0]["votes"][str(ASEL)] == "for"
        assert protocol_content["decided"][0]["count"]["outcome"] == "granted"

    def test_drafting_again_changes_nothing(self) -> None:
        sitting = build_drafted_sitting()
        sitting.collect_events()
        sitting.draft_protocol("1/2019", PROTOCOL_FILE_DIGESTS, DRAWN_AT)
        assert not collect_event_names(sitting)

    def test_present_members_sign_and_the_presiding_member_approves(self) -> None:
        protocol = build_drafted_sitting(present=(ASEL, BOLAT, CHINGIZ)).drafted_protocol
        assert (protocol.signers, protocol.approver) == ((BOLAT, CHINGIZ), ASEL)

    def test_absent_members_sign_too_if_the_rules_say_all(self) -> None:
        protocol = build_drafted_sitting(
            present=(ASEL, BOLAT, CHINGIZ), terms=build_terms(signers="all")
        ).drafted_protocol
        assert protocol.signers == (BOLAT, CHINGIZ, DANA, ERLAN)

    def test_the_deputy_approves_for_an_absent_chair(self) -> None:
        protocol = build_drafted_sitting(present=(BOLAT, CHINGIZ, DANA)).drafted_protocol
        assert (protocol.signers, protocol.approver) == ((CHINGIZ, DANA), BOLAT)

    def test_chair_approves_when_chair_and_deputy_were_both_absent(self) -> None:
        protocol = build_drafted_sitting(present=(CHINGIZ, DANA, ERLAN)).drafted_protocol
        assert (protocol.signers, protocol.approver) == ((CHINGIZ, DANA, ERLAN), ASEL)


class TestProtocolSigning:
    def test_member_signs_the_protocol_by_its_digest(self) -> None:
        sitting = build_drafted_sitting()
        sitting.sign_protocol(BOLAT, sitting.drafted_protocol.digest, SIGNED_AT)
        assert sitting.drafted_protocol.answers[BOLAT].signed

    def test_signature_of_another_digest_is_refused(self) -> None:
        with pytest.raises(ProtocolTextChanged):
            build_drafted_sitting().sign_protocol(BOLAT, "0" * 64, SIGNED_AT)

    def test_signing_again_changes_nothing(self) -> None:
        sitting = build_drafted_sitting()
        sitting.sign_protocol(BOLAT, sitting.drafted_protocol.digest, SIGNED_AT)
        sitting.collect_events()
        sitting.sign_protocol(BOLAT, sitting.drafted_protocol.digest, SIGNED_AT)
        assert not collect_event_names(sitting)

    def test_absent_member_cannot_sign(self) -> None:
        sitting = build_drafted_sitting(present=(ASEL, BOLAT, CHINGIZ))
        with pytest.raises(NotAProtocolSigner):
            sitting.sign_protocol(DANA, sitting.drafted_protocol.digest, SIGNED_AT)

    def test_approver_is_not_a_signer(self) -> None:
        sitting = build_drafted_sitting()
        with pytest.raises(NotAProtocolSigner):
            sitting.sign_protocol(ASEL, sitting.drafted_protocol.digest, SIGNED_AT)

    def test_signature_may_include_a_dissenting_opinion(self) -> None:
        sitting = build_drafted_sitting()
        sitting.sign_protocol(
            BOLAT, sitting.drafted_protocol.digest, SIGNED_AT, member_text(BOLAT, "the market is too small")
        )
        assert sitting.drafted_protocol.answers[BOLAT].dissent == member_text(BOLAT, "the market is too small")

    @pytest.mark.parametrize("first", [None, member_text(BOLAT, "too dear")])
    def test_new_dissenting_opinion_after_signing_is_refused(self, first) -> None:
        sitting = build_drafted_sitting()
        digest = sitting.drafted_protocol.digest
        for _ in range(2):
            sitting.sign_protocol(BOLAT, digest, SIGNED_AT, first)
        with pytest.raises(DissentAfterSignature):
            sitting.sign_protocol(BOLAT, digest, SIGNED_AT, member_text(BOLAT, "too risky"))

    def test_dissenting_opinion_is_refused_once_a_protocol_without_approval_is_final(self) -> None:
        sitting = build_drafted_sitting(terms=build_terms().model_copy(update={"approved": False}))
        digest = sitting.drafted_protocol.digest
        for member in MEMBERS:
            sitting.sign_protocol(member, digest, SIGNED_AT, scans=("ab" * 32,))
        with pytest.raises(ProtocolAlreadyApproved):
            sitting.sign_protocol(BOLAT, digest, SIGNED_AT, member_text(BOLAT, "too risky"))

    def test_refusal_to_sign_is_recorded_with_its_reason(self) -> None:
        sitting = build_drafted_sitting()
        sitting.record_member_did_not_sign(BOLAT, member_text(BOLAT, "on sick leave"), SIGNED_AT)
        assert BOLAT not in sitting.drafted_protocol.pending_signers
        assert sitting.drafted_protocol.answers[BOLAT].reason == member_text(BOLAT, "on sick leave")

    def test_member_recorded_as_not_signing_can_still_sign(self) -> None:
        sitting = build_drafted_sitting()
        sitting.record_member_did_not_sign(BOLAT, member_text(BOLAT, "on sick leave"), SIGNED_AT)
        sitting.sign_protocol(BOLAT, sitting.drafted_protocol.digest, SIGNED_AT)
        assert sitting.drafted_protocol.answers[BOLAT].signed

    def test_member_who_signed_cannot_be_recorded_as_refusing(self) -> None:
        sitting = build_drafted_sitting()
        sitting.sign_protocol(BOLAT, sitting.drafted_protocol.digest, SIGNED_AT)
        with pytest.raises(MemberAlreadySignedProtocol):
            sitting.record_member_did_not_sign(BOLAT, member_text(BOLAT, "on sick leave"), SIGNED_AT)

    def test_the_chair_does_not_approve_before_everybody_has_answered(self) -> None:
        sitting = build_drafted_sitting(present=(ASEL, BOLAT, CHINGIZ))
        sitting.sign_protocol(BOLAT, sitting.drafted_protocol.digest, SIGNED_AT)
        with pytest.raises(SignaturesMissing) as refused:
            sitting.approve_protocol(ASEL, sitting.drafted_protocol.digest, SIGNED_AT)
        assert refused.value.params == {"missing": 1}


class TestProtocolApproval:
    def test_chair_approves_last(self) -> None:
        sitting = build_signed_sitting()
        sitting.approve_protocol(ASEL, sitting.drafted_protocol.digest, SIGNED_AT)
        assert sitting.drafted_protocol.is_approved

    def test_only_the_presiding_member_can_approve(self) -> None:
        sitting = build_signed_sitting()
        with pytest.raises(NotThePresidingMember):
            sitting.approve_protocol(BOLAT, sitting.drafted_protocol.digest, SIGNED_AT)

    def test_approval_of_another_digest_is_refused(self) -> None:
        with pytest.raises(ProtocolTextChanged):
            build_signed_sitting().approve_protocol(ASEL, "0" * 64, SIGNED_AT)

    def test_without_a_protocol_there_is_nothing_to_approve(self) -> None:
        with pytest.raises(SittingProtocolNotDrafted):
            build_decided_sitting().approve_protocol(ASEL, "0" * 64, SIGNED_AT)

    def test_recorded_refusal_to_sign_does_not_block_the_approval(self) -> None:
        sitting = build_drafted_sitting(present=(ASEL, BOLAT, CHINGIZ))
        sitting.sign_protocol(BOLAT, sitting.drafted_protocol.digest, SIGNED_AT)
        sitting.record_member_did_not_sign(CHINGIZ, member_text(CHINGIZ, "refuses"), SIGNED_AT)
        sitting.approve_protocol(ASEL, sitting.drafted_protocol.digest, SIGNED_AT)
        assert sitting.drafted_protocol.is_approved


CORRECTIONS = {
    "roll call": lambda s: s.correct_roll_call(MEMBERS[:4], "Erlan had left", SIGNED_AT),
    "note": lambda s: s.correct_discussion_note(
        BAKERY, applicant_text(BAKERY, "heard the applicant"), "left out", SIGNED_AT
    ),
    "vote": lambda s: s.correct_vote(BAKERY, DANA, ABSTAIN, "misheard", SIGNED_AT),
    "reasons": lambda s: s.correct_decision_reasons(BAKERY, applicant_text(BAKERY, "sound plan"), "wording", SIGNED_AT),
}


@pytest.mark.parametrize("correction", CORRECTIONS)
class TestAnyCorrection:
    def test_correction_before_the_approval_reopens_the_protocol(self, correction: str) -> None:
        sitting = build_signed_sitting()
        sitting.collect_events()
        CORRECTIONS[correction](sitting)
        assert collect_event_names(sitting)[0] == "ProtocolReopened"
        with pytest.raises(SittingProtocolNotDrafted):
            sitting.sign_protocol(BOLAT, "0" * 64, SIGNED_AT)

    def test_everybody_must_sign_again_after_a_correction(self, correction: str) -> None:
        sitting = build_signed_sitting()
        CORRECTIONS[correction](sitting)
        sitting.draft_protocol("1/2019", PROTOCOL_FILE_DIGESTS, SIGNED_AT)
        assert not sitting.drafted_protocol.answers

    def test_repeated_correction_changes_nothing(self, correction: str) -> None:
        sitting = build_signed_sitting()
        CORRECTIONS[correction](sitting)
        sitting.collect_events()
        CORRECTIONS[correction](sitting)
        assert not collect_event_names(sitting)

    def test_correction_before_drafting_reopens_nothing(self, correction: str) -> None:
        sitting = build_decided_sitting(votes=[FOR] * 5)
        sitting.collect_events()
        CORRECTIONS[correction](sitting)
        assert "ProtocolReopened" not in collect_event_names(sitting)

    def test_correction_after_the_approval_is_refused(self, correction: str) -> None:
        with pytest.raises(ProtocolAlreadyApproved):
            CORRECTIONS[correction](build_approved_sitting())


class TestVoteCorrection:
    def test_vote_correction_that_reverses_the_outcome_needs_new_reasons(self) -> None:
        # 3 for, 1 against, 1 abstained; with Chingiz and the abstaining Erlan against it would be 2 to 3
        sitting = build_decided_sitting()
        sitting.correct_vote(BAKERY, ERLAN, AGAINST, "misheard", SIGNED_AT)  # 3 to 2: still granted
        with pytest.raises(NewDecisionReasonsRequired):
            sitting.correct_vote(BAKERY, CHINGIZ, AGAINST, "misheard", SIGNED_AT)

    def test_vote_correction_recounts_the_decision(self) -> None:
        sitting = build_decided_sitting()
        sitting.correct_vote(BAKERY, ERLAN, AGAINST, "misheard", SIGNED_AT)
        sitting.correct_vote(BAKERY, CHINGIZ, AGAINST, "misheard", SIGNED_AT, applicant_text(BAKERY, "not feasible"))
        item = sitting.get_agenda_item(BAKERY)
        assert item.vote_count is not None
        assert (item.vote_count.outcome, item.vote_count.in_favour, item.vote_count.against) == ("refused", 2, 3)
        assert item.reasons == applicant_text(BAKERY, "not feasible")

    def test_vote_correction_keeps_the_decision_time(self) -> None:
        sitting = build_decided_sitting()
        sitting.correct_vote(BAKERY, ERLAN, AGAINST, "misheard", SIGNED_AT)
        assert sitting.get_agenda_item(BAKERY).decided_at == DECIDED_AT

    def test_vote_correction_before_closing_decides_nothing(self) -> None:
        sitting = build_discussed_sitting()
        sitting.cast_vote(BAKERY, ASEL, FOR)
        sitting.correct_vote(BAKERY, ASEL, AGAINST, "misheard", HELD_AT)
        assert sitting.get_agenda_item(BAKERY).votes == {ASEL: AGAINST}
        assert sitting.get_agenda_item(BAKERY).vote_count is None

    def test_vote_of_an_absent_member_cannot_be_corrected(self) -> None:
        with pytest.raises(MemberAbsentFromSitting):
            build_decided_sitting(present=MEMBERS[:3], votes=(FOR, FOR, AGAINST)).correct_vote(
                BAKERY, ERLAN, FOR, "x", SIGNED_AT
            )

    def test_vote_correction_needs_the_discussion(self) -> None:
        with pytest.raises(AgendaItemNotDiscussed):
            build_begun_sitting().correct_vote(BAKERY, ASEL, FOR, "misheard", HELD_AT)


class TestRollCallCorrection:
    def test_roll_call_correction_drops_the_votes_of_absent_members(self) -> None:
        # votes for: Asel, Bolat, Chingiz; against: Dana; abstained: Erlan. Without Bolat: 2 to 1
        sitting = build_decided_sitting()
        sitting.correct_roll_call((ASEL, CHINGIZ, DANA, ERLAN), "Bolat was ill", SIGNED_AT)
        count = sitting.get_agenda_item(BAKERY).vote_count
        assert count is not None
        assert (count.outcome, count.in_favour, count.against, count.abstained) == ("granted", 2, 1, 1)

    def test_roll_call_correction_that_reverses_an_outcome_needs_new_reasons(self) -> None:
        # for: Asel, Bolat; against: Chingiz, Dana; Erlan abstained; Asel breaks the tie. Without Asel it is 1 to 2
        sitting = build_decided_sitting(votes=(FOR, FOR, AGAINST, AGAINST, ABSTAIN))
        attendees = MEMBERS[1:]
        with pytest.raises(NewDecisionReasonsRequired):
            sitting.correct_roll_call(attendees, "Asel was ill", SIGNED_AT)
        sitting.correct_roll_call(
            attendees, "Asel was ill", SIGNED_AT, {BAKERY: applicant_text(BAKERY, "not feasible")}
        )
        count = sitting.get_agenda_item(BAKERY).vote_count
        assert count is not None
        assert count.outcome == "refused"

    def test_roll_call_correction_without_a_quorum_voids_all_decisions(self) -> None:
        sitting = build_signed_sitting(BAKERY, SAWMILL)
        sitting.collect_events()
        sitting.correct_roll_call((ASEL, BOLAT), "three had left", SIGNED_AT)
        assert collect_event_names(sitting) == ["ProtocolReopened", "RollCallCorrected"]
        assert [i.removal_reason for i in sitting.items.values()] == ["no-quorum", "no-quorum"]

    def test_member_added_to_the_roll_call_can_have_a_vote_recorded(self) -> None:
        sitting = build_decided_sitting(present=MEMBERS[:3], votes=(FOR, FOR, AGAINST))
        sitting.correct_roll_call(MEMBERS[:4], "Dana came in time", SIGNED_AT)
        sitting.correct_vote(BAKERY, DANA, AGAINST, "Dana voted", SIGNED_AT)
        count = sitting.get_agenda_item(BAKERY).vote_count
        assert count is not None
        assert (count.outcome, count.chair_broke_tie) == ("granted", True)  # 2 to 2, Asel is for

    def test_member_added_to_the_roll_call_without_a_vote_abstains(self) -> None:
        # Asel and Bolat for, Chingiz against; Dana was there and is recorded with no vote: 2 to 1, one abstained
        sitting = build_decided_sitting(present=MEMBERS[:3], votes=(FOR, FOR, AGAINST))
        sitting.correct_roll_call(MEMBERS[:4], "Dana came in time", SIGNED_AT)
        item = sitting.get_agenda_item(BAKERY)
        assert item.vote_count is not None
        assert (item.vote_count.in_favour, item.vote_count.against, item.vote_count.abstained) == (2, 1, 1)
        assert item.votes[DANA] == ABSTAIN

    def test_member_added_to_the_roll_call_has_no_vote_if_abstaining_is_forbidden(self) -> None:
        sitting = build_decided_sitting(
            present=MEMBERS[:3], votes=(FOR, FOR, AGAINST), terms=build_terms(abstention=False)
        )
        sitting.correct_roll_call(MEMBERS[:4], "Dana came in time", SIGNED_AT)
        assert DANA not in sitting.get_agenda_item(BAKERY).votes

    def test_roll_call_correction_keeps_the_composition_and_time(self) -> None:
        sitting = build_decided_sitting()
        sitting.correct_roll_call(MEMBERS[:4], "Erlan had left", SIGNED_AT)
        assert sitting.roll_call.composition.members == MEMBERS
        assert sitting.roll_call.at == STARTS_AT


class TestReasonsCorrection:
    def test_reasons_of_an_undecided_item_cannot_be_corrected(self) -> None:
        with pytest.raises(AgendaItemsStillUndecided):
            build_discussed_sitting().correct_decision_reasons(
                BAKERY, applicant_text(BAKERY, "sound plan"), "wording", SIGNED_AT
            )

    def test_reasons_correction_keeps_the_vote_count(self) -> None:
        sitting = build_decided_sitting()
        before = sitting.get_agenda_item(BAKERY).vote_count
        sitting.correct_decision_reasons(BAKERY, applicant_text(BAKERY, "sound plan"), "wording", SIGNED_AT)
        assert sitting.get_agenda_item(BAKERY).vote_count == before


class TestReplay:
    def test_replaying_events_gives_the_same_sitting(self) -> None:
        source = build_signed_sitting(BAKERY, SAWMILL)
        sitting = replay_events(Sitting, cast("list[DomainEvent]", source.collect_events()))
        assert sitting is not None
        assert sitting.drafted_protocol == source.drafted_protocol
        assert sitting.items == source.items


class TestProtocolFormat1:
    """A text that was signed once must stay reproducible for ever, byte for byte."""

    MEMBER_ID_PREFIX = "00000000-0000-0000-0000-00000000000"
    EXPECTED_TEXT = (
        '{"body":"00000000-0000-0000-0000-00000000003c","decided":[{"application":"00000000-0000-0000-0000-000000000047",'
        '"count":{"abstained":0,"against":0,"chair_broke_tie":false,"in_favour":3,"outcome":"granted"},'
        '"decided_at":"2019-12-10T04:40:00Z","discussed_at":"2019-12-10T04:20:00Z","note":"heard",'
        f'"presided_by":"{MEMBER_ID_PREFIX}1","reasons":"feasible plan","recused":{{}},'
        f'"votes":{{"{MEMBER_ID_PREFIX}1":"for","{MEMBER_ID_PREFIX}2":"for","{MEMBER_ID_PREFIX}3":"for"}}}}],'
        f'"members":["{MEMBER_ID_PREFIX}1","{MEMBER_ID_PREFIX}2","{MEMBER_ID_PREFIX}3","{MEMBER_ID_PREFIX}4","{MEMBER_ID_PREFIX}5"],"number":"1/2019",'
        f'"place":"Karaganda, room 3","present":["{MEMBER_ID_PREFIX}1","{MEMBER_ID_PREFIX}2","{MEMBER_ID_PREFIX}3"],'
        f'"presided_by":"{MEMBER_ID_PREFIX}1",'
        f'"roll_called_at":"2019-12-10T04:00:00Z","secretary":"{MEMBER_ID_PREFIX}6",'
        '"sitting":"00000000-0000-0000-0000-000000000032","starts_at":"2019-12-10T04:00:00Z","taken_off":[]}'
    )

    def test_format_1_text_is_unchanged(self) -> None:
        assert build_text_in_format(1, build_drafted_sitting(present=(ASEL, BOLAT, CHINGIZ))) == self.EXPECTED_TEXT

    def test_format_1_digest_is_unchanged(self) -> None:
        # sha256sum of the text above
        digest = "094a3bcebd99210d2cc1025150e1e32f3c66388e13610984572e59ef9af9816c"
        assert hashlib.sha256(self.EXPECTED_TEXT.encode()).hexdigest() == digest
        protocol_text = build_text_in_format(1, build_drafted_sitting(present=(ASEL, BOLAT, CHINGIZ)))
        assert hashlib.sha256(protocol_text.encode()).hexdigest() == digest

    def test_event_without_a_format_number_means_format_1(self) -> None:
        # events had no format number before format 2 existed
        assert ProtocolSigning.ProtocolDrafted.model_fields["form"].default == 1


class TestProtocolFormat2:
    def test_format_2_adds_the_expert_conclusion_to_format_1(self) -> None:
        sitting = build_drafted_sitting()
        first, second = (json.loads(build_text_in_format(form, sitting)) for form in (1, 2))
        assert second == {**first, "decided": [{**decision, "conclusion": None} for decision in first["decided"]]}


class TestProtocolFormat3:
    def test_format_3_replaces_personal_texts_with_document_digests(self) -> None:
        sitting = build_drafted_sitting()
        second, third = (json.loads(build_text_in_format(form, sitting)) for form in (2, 3))
        [decision] = second["decided"]
        kept = {name: value for name, value in decision.items() if name not in ("note", "reasons")}
        assert third == {**second, "decided": [{**kept, "recused": [], "annex": "bb" * 32}], "file": "aa" * 32}

    def test_new_protocols_use_format_3(self) -> None:
        assert build_drafted_sitting().drafted_protocol.form == 3


def build_text_in_format(form: int, sitting: Sitting) -> str:
    return build_protocol_json_to_sign(sitting, replace(sitting.drafted_protocol, form=form))
