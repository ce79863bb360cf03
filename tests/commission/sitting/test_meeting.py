"""The rules of the meeting itself: roll call, recusal, discussion and vote."""

from datetime import timedelta

import pytest

from services.commission.body.domain import DecidingBodyMembership
from services.commission.sitting.model.refusals import (
    AbstentionNotAllowed,
    AgendaItemAlreadyDecided,
    AgendaItemNotDiscussed,
    AllMembersExcludedFromVote,
    ApplicationNotOnAgenda,
    AttendanceNotRecordedYet,
    DecidingBodyHasNoChair,
    MemberAbsentFromSitting,
    MemberAlreadyVoted,
    MemberExcludedFromVote,
    NoQuorum,
    NotADecidingBodyMember,
    SittingAlreadyStarted,
    SittingDidNotTakePlace,
    SittingNotStartedYet,
    StatedTimeBeforeRollCall,
    VotesMissing,
)
from tests.commission.sittings import (
    ABSTAIN,
    AGAINST,
    ASEL,
    BAKERY,
    BOLAT,
    CHINGIZ,
    DANA,
    DECIDED_AT,
    ERLAN,
    FARIDA,
    FOR,
    FULL_COMPOSITION,
    HELD_AT,
    MEMBERS,
    SAWMILL,
    STARTS_AT,
    applicant_text,
    build_begun_sitting,
    build_convened_sitting,
    build_decided_sitting,
    build_discussed_sitting,
    build_terms,
    collect_event_names,
    member_text,
)


class TestRollCall:
    def test_three_of_five_are_a_quorum(self) -> None:
        assert build_begun_sitting(present=(ASEL, BOLAT, CHINGIZ)).roll_call.quorum  # 3 > 2.5

    def test_two_of_five_are_no_quorum_and_the_agenda_is_emptied(self) -> None:
        sitting = build_begun_sitting(BAKERY, SAWMILL, present=(ASEL, BOLAT))
        assert not sitting.roll_call.quorum
        assert [i.removal_reason for i in sitting.items.values()] == ["no-quorum", "no-quorum"]

    def test_without_a_quorum_nothing_can_be_decided(self) -> None:
        with pytest.raises(SittingDidNotTakePlace):
            build_begun_sitting(present=(ASEL,)).discuss_agenda_item(BAKERY, applicant_text(BAKERY, "heard"), HELD_AT)

    def test_quorum_counts_the_members_of_the_day_not_those_invited(self) -> None:
        sitting = build_convened_sitting()
        sitting.take_roll_call(
            (ASEL, BOLAT), DecidingBodyMembership(members=(ASEL, BOLAT, FARIDA), chair=ASEL), STARTS_AT
        )
        assert sitting.roll_call.quorum  # 2 of 3, though five had been convened

    def test_roll_cannot_be_called_before_the_start_time(self) -> None:
        with pytest.raises(SittingNotStartedYet) as refused:
            build_convened_sitting().take_roll_call(MEMBERS, FULL_COMPOSITION, STARTS_AT - timedelta(minutes=1))
        assert refused.value.params["starts_at"] == STARTS_AT

    def test_non_member_cannot_be_recorded_as_present(self) -> None:
        with pytest.raises(NotADecidingBodyMember):
            build_convened_sitting().take_roll_call((ASEL, FARIDA), FULL_COMPOSITION, STARTS_AT)

    def test_a_body_that_lost_its_chair_cannot_sit(self) -> None:
        with pytest.raises(DecidingBodyHasNoChair):
            build_convened_sitting().take_roll_call((ASEL,), DecidingBodyMembership(members=(ASEL,)), STARTS_AT)

    def test_the_same_roll_call_again_changes_nothing_whatever_its_order(self) -> None:
        sitting = build_begun_sitting(present=(ASEL, BOLAT, CHINGIZ))
        sitting.collect_events()
        sitting.take_roll_call((CHINGIZ, ASEL, BOLAT), FULL_COMPOSITION, STARTS_AT)
        assert not collect_event_names(sitting)

    def test_second_different_roll_call_is_refused(self) -> None:
        with pytest.raises(SittingAlreadyStarted):
            build_begun_sitting().take_roll_call((ASEL, BOLAT, CHINGIZ), FULL_COMPOSITION, STARTS_AT)


class TestRecusal:
    def test_recused_member_cannot_vote_on_that_item(self) -> None:
        sitting = build_discussed_sitting(BAKERY)
        sitting.recuse_member(BAKERY, DANA, member_text(DANA, "the applicant is her brother"))
        with pytest.raises(MemberExcludedFromVote):
            sitting.cast_vote(BAKERY, DANA, FOR)

    def test_recused_member_can_vote_on_other_items(self) -> None:
        sitting = build_discussed_sitting(BAKERY, SAWMILL)
        sitting.recuse_member(BAKERY, DANA, member_text(DANA, "the applicant is her brother"))
        sitting.cast_vote(SAWMILL, DANA, FOR)
        assert sitting.get_agenda_item(SAWMILL).votes == {DANA: FOR}

    def test_recusal_can_be_announced_before_the_sitting(self) -> None:
        sitting = build_convened_sitting()
        sitting.recuse_member(BAKERY, DANA, member_text(DANA, "the applicant is her brother"))
        assert DANA in sitting.get_agenda_item(BAKERY).recused

    def test_member_cannot_recuse_after_voting(self) -> None:
        sitting = build_discussed_sitting()
        sitting.cast_vote(BAKERY, DANA, FOR)
        with pytest.raises(MemberAlreadyVoted):
            sitting.recuse_member(BAKERY, DANA, member_text(DANA, "the applicant is her brother"))

    def test_member_cannot_recuse_after_the_decision(self) -> None:
        with pytest.raises(AgendaItemAlreadyDecided):
            build_decided_sitting().recuse_member(BAKERY, DANA, member_text(DANA, "the applicant is her brother"))

    def test_repeated_recusal_changes_nothing(self) -> None:
        sitting = build_convened_sitting()
        sitting.recuse_member(BAKERY, DANA, member_text(DANA, "kinship"))
        sitting.collect_events()
        sitting.recuse_member(BAKERY, DANA, member_text(DANA, "kinship"))
        assert not collect_event_names(sitting)

    def test_only_members_can_be_recused(self) -> None:
        with pytest.raises(NotADecidingBodyMember):
            build_convened_sitting().recuse_member(BAKERY, FARIDA, member_text(FARIDA, "kinship"))

    def test_recused_member_counts_for_the_quorum(self) -> None:
        # 3 of 5 present, one of them recused: still 3 > 2.5
        sitting = build_begun_sitting(present=(ASEL, BOLAT, CHINGIZ))
        sitting.recuse_member(BAKERY, CHINGIZ, member_text(CHINGIZ, "kinship"))
        sitting.discuss_agenda_item(BAKERY, applicant_text(BAKERY, "heard"), HELD_AT)
        assert sitting.get_agenda_item(BAKERY).note

    def test_item_loses_its_quorum_if_the_rules_exclude_recused_members(self) -> None:
        # 3 present without the recused one are 2, and 2 isn't more than 2.5
        sitting = build_begun_sitting(present=(ASEL, BOLAT, CHINGIZ), terms=build_terms(recused_count_for_quorum=False))
        sitting.recuse_member(BAKERY, CHINGIZ, member_text(CHINGIZ, "kinship"))
        with pytest.raises(NoQuorum):
            sitting.discuss_agenda_item(BAKERY, applicant_text(BAKERY, "heard"), HELD_AT)


class TestDiscussion:
    def test_discussion_needs_the_roll_call(self) -> None:
        with pytest.raises(AttendanceNotRecordedYet):
            build_convened_sitting().discuss_agenda_item(BAKERY, applicant_text(BAKERY, "heard"), HELD_AT)

    def test_discussion_cannot_be_dated_before_the_roll_call(self) -> None:
        with pytest.raises(StatedTimeBeforeRollCall):
            build_begun_sitting().discuss_agenda_item(
                BAKERY, applicant_text(BAKERY, "heard"), STARTS_AT - timedelta(minutes=1)
            )

    def test_discussion_is_recorded_only_once(self) -> None:
        sitting = build_discussed_sitting()
        sitting.collect_events()
        sitting.discuss_agenda_item(BAKERY, applicant_text(BAKERY, "heard again"), HELD_AT)
        assert not collect_event_names(sitting)

    def test_only_agenda_items_can_be_discussed(self) -> None:
        with pytest.raises(ApplicationNotOnAgenda):
            build_begun_sitting(BAKERY).discuss_agenda_item(SAWMILL, applicant_text(SAWMILL, "heard"), HELD_AT)


class TestVote:
    def test_vote_needs_the_discussion(self) -> None:
        with pytest.raises(AgendaItemNotDiscussed):
            build_begun_sitting().cast_vote(BAKERY, ASEL, FOR)

    def test_absent_member_cannot_vote(self) -> None:
        with pytest.raises(MemberAbsentFromSitting):
            build_discussed_sitting(present=(ASEL, BOLAT, CHINGIZ)).cast_vote(BAKERY, ERLAN, FOR)

    def test_non_member_cannot_vote(self) -> None:
        with pytest.raises(NotADecidingBodyMember):
            build_discussed_sitting().cast_vote(BAKERY, FARIDA, FOR)

    def test_the_same_vote_again_changes_nothing(self) -> None:
        sitting = build_discussed_sitting()
        sitting.cast_vote(BAKERY, ASEL, FOR)
        sitting.collect_events()
        sitting.cast_vote(BAKERY, ASEL, FOR)
        assert not collect_event_names(sitting)

    def test_member_cannot_change_a_cast_vote(self) -> None:
        sitting = build_discussed_sitting()
        sitting.cast_vote(BAKERY, ASEL, FOR)
        with pytest.raises(MemberAlreadyVoted):
            sitting.cast_vote(BAKERY, ASEL, AGAINST)
        assert sitting.get_agenda_item(BAKERY).votes == {ASEL: FOR}

    def test_abstaining_is_refused_if_the_rules_forbid_it(self) -> None:
        with pytest.raises(AbstentionNotAllowed):
            build_discussed_sitting(terms=build_terms(abstention=False)).cast_vote(BAKERY, ASEL, ABSTAIN)

    def test_nobody_can_vote_after_the_vote_is_closed(self) -> None:
        with pytest.raises(AgendaItemAlreadyDecided):
            build_decided_sitting().cast_vote(BAKERY, ASEL, FOR)


class TestClosingTheVote:
    def test_three_for_one_against_one_abstained_is_granted(self) -> None:
        count = build_decided_sitting().get_agenda_item(BAKERY).vote_count
        assert count is not None
        assert (count.outcome, count.in_favour, count.against, count.abstained) == ("granted", 3, 1, 1)

    def test_two_for_three_against_is_refused(self) -> None:
        count = build_decided_sitting(votes=(FOR, FOR, AGAINST, AGAINST, AGAINST)).get_agenda_item(BAKERY).vote_count
        assert count is not None
        assert count.outcome == "refused"

    def test_closing_the_vote_needs_the_discussion(self) -> None:
        with pytest.raises(AgendaItemNotDiscussed):
            build_begun_sitting().close_vote(BAKERY, applicant_text(BAKERY, "feasible"), DECIDED_AT)

    def test_closing_the_vote_waits_for_every_vote(self) -> None:
        sitting = build_discussed_sitting(present=(ASEL, BOLAT, CHINGIZ))
        sitting.cast_vote(BAKERY, ASEL, FOR)
        with pytest.raises(VotesMissing) as refused:
            sitting.close_vote(BAKERY, applicant_text(BAKERY, "feasible"), DECIDED_AT)
        assert refused.value.params == {"missing": 2}

    def test_members_listed_as_silent_count_as_abstaining(self) -> None:
        sitting = build_discussed_sitting(present=(ASEL, BOLAT, CHINGIZ))
        sitting.cast_vote(BAKERY, ASEL, FOR)
        sitting.close_vote(BAKERY, applicant_text(BAKERY, "feasible"), DECIDED_AT, silent=(BOLAT, CHINGIZ))
        count = sitting.get_agenda_item(BAKERY).vote_count
        assert count is not None
        assert (count.outcome, count.in_favour, count.abstained) == ("granted", 1, 2)

    def test_silent_members_are_refused_if_abstaining_is_forbidden(self) -> None:
        sitting = build_discussed_sitting(present=(ASEL, BOLAT, CHINGIZ), terms=build_terms(abstention=False))
        with pytest.raises(AbstentionNotAllowed):
            sitting.close_vote(BAKERY, applicant_text(BAKERY, "feasible"), DECIDED_AT, silent=(ASEL, BOLAT, CHINGIZ))

    def test_with_everybody_recused_there_is_no_decision(self) -> None:
        sitting = build_discussed_sitting(present=(ASEL, BOLAT, CHINGIZ))
        for member in (ASEL, BOLAT, CHINGIZ):
            sitting.recuse_member(BAKERY, member, member_text(member, "kinship"))
        with pytest.raises(AllMembersExcludedFromVote):
            sitting.close_vote(BAKERY, applicant_text(BAKERY, "feasible"), DECIDED_AT)

    def test_closing_the_vote_again_is_refused(self) -> None:
        with pytest.raises(AgendaItemAlreadyDecided):
            build_decided_sitting().close_vote(BAKERY, applicant_text(BAKERY, "feasible"), DECIDED_AT)


class TestTiedVote:
    def test_tie_is_broken_by_the_chair(self) -> None:
        # the chair for, two against one: 2 to 2
        count = (
            build_decided_sitting(votes=(FOR, AGAINST, FOR, AGAINST), present=MEMBERS[:4])
            .get_agenda_item(BAKERY)
            .vote_count
        )
        assert count is not None
        assert (count.outcome, count.chair_broke_tie) == ("granted", True)

    def test_tie_is_broken_by_the_deputy_when_the_chair_is_absent(self) -> None:
        # Bolat, the deputy, is against; 2 to 2
        count = (
            build_decided_sitting(votes=(AGAINST, FOR, FOR, AGAINST), present=MEMBERS[1:])
            .get_agenda_item(BAKERY)
            .vote_count
        )
        assert count is not None
        assert (count.outcome, count.chair_broke_tie) == ("refused", True)

    def test_tie_is_broken_by_the_deputy_when_the_chair_is_recused(self) -> None:
        sitting = build_discussed_sitting()
        sitting.recuse_member(BAKERY, ASEL, member_text(ASEL, "kinship"))
        for member, choice in zip(MEMBERS[1:], (FOR, AGAINST, FOR, AGAINST), strict=True):
            sitting.cast_vote(BAKERY, member, choice)
        sitting.close_vote(BAKERY, applicant_text(BAKERY, "feasible"), DECIDED_AT)
        count = sitting.get_agenda_item(BAKERY).vote_count
        assert count is not None
        assert (count.outcome, count.chair_broke_tie) == ("granted", True)

    def test_tie_is_a_refusal_when_neither_chair_nor_deputy_takes_part(self) -> None:
        sitting = build_discussed_sitting(present=(ASEL, CHINGIZ, DANA))
        sitting.recuse_member(BAKERY, ASEL, member_text(ASEL, "kinship"))
        sitting.cast_vote(BAKERY, CHINGIZ, FOR)
        sitting.cast_vote(BAKERY, DANA, AGAINST)
        sitting.close_vote(BAKERY, applicant_text(BAKERY, "not feasible"), DECIDED_AT)
        count = sitting.get_agenda_item(BAKERY).vote_count
        assert count is not None
        assert (count.outcome, count.chair_broke_tie) == ("refused", False)
