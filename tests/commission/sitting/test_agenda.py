"""The rules of a sitting before it begins: convening, the agenda, postponing, cancelling and convocations."""

from datetime import timedelta

import pytest

from services.commission.body.domain import DecidingBodyMembership
from services.commission.sitting.model.agenda import get_common_sitting_rules, validate_sitting_date
from services.commission.sitting.model.refusals import (
    AgendaItemAlreadyDecided,
    ApplicationNotOnAgenda,
    DecidingBodyHasNoChair,
    NotADecidingBodyMember,
    SittingAlreadyStarted,
    SittingDidNotTakePlace,
    SittingStartNotInFuture,
    VotingRulesDiffer,
)
from services.commission.sitting.model.state import AgendaEntry
from shared.case.refusals import DateTooFarFromToday
from tests.commission.sittings import (
    ASEL,
    BAKERY,
    BOLAT,
    CHINGIZ,
    CONVENED_AT,
    FARIDA,
    FULL_COMPOSITION,
    SAWMILL,
    STARTS_AT,
    build_agenda_entry,
    build_begun_sitting,
    build_convened_sitting,
    build_decided_sitting,
    build_terms,
    collect_event_names,
)

LATER_START = STARTS_AT + timedelta(days=3)
SMALLER_COMPOSITION = DecidingBodyMembership(members=(ASEL, BOLAT, CHINGIZ), chair=ASEL, deputy=BOLAT)


class TestBeforeConvening:
    def test_sitting_must_start_after_it_is_convened(self) -> None:
        with pytest.raises(SittingStartNotInFuture):
            validate_sitting_date(CONVENED_AT, FULL_COMPOSITION, CONVENED_AT)

    def test_sitting_with_a_mistyped_year_is_refused(self) -> None:
        with pytest.raises(DateTooFarFromToday):
            validate_sitting_date(STARTS_AT.replace(year=2091), FULL_COMPOSITION, CONVENED_AT)

    def test_a_body_without_a_chair_is_not_convened(self) -> None:
        with pytest.raises(DecidingBodyHasNoChair):
            validate_sitting_date(STARTS_AT, DecidingBodyMembership(members=(BOLAT,)), CONVENED_AT)

    def test_applications_under_different_rules_need_sittings_of_their_own(self) -> None:
        with pytest.raises(VotingRulesDiffer):
            get_common_sitting_rules([build_terms(), build_terms(signers="all")])

    def test_applications_under_the_same_rules_share_a_sitting(self) -> None:
        assert get_common_sitting_rules([build_terms(), build_terms()]) == build_terms()


class TestConvenedSitting:
    def test_agenda_holds_several_applications(self) -> None:
        assert [i.application for i in build_convened_sitting(BAKERY, SAWMILL).active_agenda_items] == [BAKERY, SAWMILL]

    def test_secretary_is_not_invited_as_a_member(self) -> None:
        assert FARIDA not in build_convened_sitting().composition.members

    def test_another_application_can_be_added(self) -> None:
        sitting = build_convened_sitting(BAKERY)
        sitting.add_agenda_item(build_agenda_entry(SAWMILL), build_terms(), CONVENED_AT)
        assert [i.application for i in sitting.active_agenda_items] == [BAKERY, SAWMILL]

    def test_application_under_other_rules_cannot_be_added(self) -> None:
        with pytest.raises(VotingRulesDiffer):
            build_convened_sitting(BAKERY).add_agenda_item(
                build_agenda_entry(SAWMILL), build_terms(tie="against"), CONVENED_AT
            )

    def test_adding_an_application_again_changes_nothing(self) -> None:
        sitting = build_convened_sitting(BAKERY)
        sitting.collect_events()
        sitting.add_agenda_item(build_agenda_entry(BAKERY), build_terms(), CONVENED_AT)
        assert not collect_event_names(sitting)

    def test_removed_item_is_no_longer_on_the_agenda(self) -> None:
        sitting = build_convened_sitting(BAKERY, SAWMILL)
        sitting.remove_agenda_item(BAKERY, "taken-off", CONVENED_AT)
        assert [i.application for i in sitting.active_agenda_items] == [SAWMILL]
        with pytest.raises(ApplicationNotOnAgenda):
            sitting.get_agenda_item(BAKERY)

    def test_removing_an_item_again_changes_nothing(self) -> None:
        sitting = build_convened_sitting(BAKERY)
        sitting.remove_agenda_item(BAKERY, "taken-off", CONVENED_AT)
        sitting.collect_events()
        sitting.remove_agenda_item(BAKERY, "taken-off", CONVENED_AT)
        assert not collect_event_names(sitting)

    def test_removed_item_can_be_added_again(self) -> None:
        sitting = build_convened_sitting(BAKERY)
        sitting.remove_agenda_item(BAKERY, "taken-off", CONVENED_AT)
        sitting.add_agenda_item(build_agenda_entry(BAKERY), build_terms(), CONVENED_AT)
        assert [i.application for i in sitting.active_agenda_items] == [BAKERY]

    def test_item_that_is_not_on_the_agenda_cannot_be_removed(self) -> None:
        with pytest.raises(ApplicationNotOnAgenda):
            build_convened_sitting(BAKERY).remove_agenda_item(SAWMILL, "taken-off", CONVENED_AT)


class TestPostponedSitting:
    def test_postponing_keeps_the_agenda_and_uses_the_new_days_members(self) -> None:
        sitting = build_convened_sitting(BAKERY)
        sitting.postpone_sitting(LATER_START, SMALLER_COMPOSITION, "no heating", CONVENED_AT)
        assert (sitting.starts_at, sitting.composition) == (LATER_START, SMALLER_COMPOSITION)
        assert [i.application for i in sitting.active_agenda_items] == [BAKERY]

    def test_postponing_resets_all_convocations(self) -> None:
        sitting = build_convened_sitting(BAKERY)
        sitting.mark_invitation_read(ASEL)
        sitting.postpone_sitting(LATER_START, FULL_COMPOSITION, "no heating", CONVENED_AT)
        assert not sitting.delivered_to | sitting.read_by

    def test_postponing_to_the_same_date_changes_nothing(self) -> None:
        sitting = build_convened_sitting(BAKERY)
        sitting.collect_events()
        sitting.postpone_sitting(STARTS_AT, FULL_COMPOSITION, "no heating", CONVENED_AT)
        assert not collect_event_names(sitting)

    def test_postponing_without_a_date_empties_the_agenda(self) -> None:
        sitting = build_convened_sitting(BAKERY, SAWMILL)
        sitting.postpone_sitting(None, FULL_COMPOSITION, "no heating", CONVENED_AT)
        assert [i.removal_reason for i in sitting.items.values()] == ["postponed", "postponed"]

    def test_postponing_without_a_date_ends_the_sitting(self) -> None:
        sitting = build_convened_sitting(BAKERY)
        sitting.postpone_sitting(None, FULL_COMPOSITION, "no heating", CONVENED_AT)
        with pytest.raises(SittingDidNotTakePlace):
            sitting.take_roll_call((ASEL,), FULL_COMPOSITION, STARTS_AT)

    def test_postponing_to_a_past_date_is_refused(self) -> None:
        with pytest.raises(SittingStartNotInFuture):
            build_convened_sitting().postpone_sitting(CONVENED_AT, FULL_COMPOSITION, "no heating", CONVENED_AT)


class TestCancelledSitting:
    def test_cancelling_empties_the_agenda(self) -> None:
        sitting = build_convened_sitting(BAKERY)
        sitting.cancel_sitting("quarantine", CONVENED_AT)
        assert sitting.items[BAKERY].removal_reason == "cancelled"

    def test_cancelling_again_changes_nothing(self) -> None:
        sitting = build_convened_sitting(BAKERY)
        sitting.cancel_sitting("quarantine", CONVENED_AT)
        sitting.collect_events()
        sitting.cancel_sitting("quarantine", CONVENED_AT)
        assert not collect_event_names(sitting)

    def test_no_item_can_be_added_to_a_cancelled_sitting(self) -> None:
        sitting = build_convened_sitting(BAKERY)
        sitting.cancel_sitting("quarantine", CONVENED_AT)
        with pytest.raises(SittingDidNotTakePlace):
            sitting.add_agenda_item(build_agenda_entry(SAWMILL), build_terms(), CONVENED_AT)


class TestConvocations:
    def test_convocation_delivery_is_recorded_once(self) -> None:
        sitting = build_convened_sitting()
        sitting.collect_events()
        sitting.mark_invitation_delivered(ASEL)
        sitting.mark_invitation_delivered(ASEL)
        assert collect_event_names(sitting) == ["InvitationDelivered"]

    def test_reading_a_convocation_also_marks_it_delivered(self) -> None:
        sitting = build_convened_sitting()
        sitting.collect_events()
        sitting.mark_invitation_read(ASEL)
        assert collect_event_names(sitting) == ["InvitationDelivered", "InvitationOpened"]

    def test_non_member_has_no_convocation(self) -> None:
        with pytest.raises(NotADecidingBodyMember):
            build_convened_sitting().mark_invitation_delivered(FARIDA)

    def test_unread_convocations_do_not_block_the_sitting(self) -> None:
        sitting = build_convened_sitting()
        sitting.take_roll_call((ASEL, BOLAT, CHINGIZ), FULL_COMPOSITION, STARTS_AT)
        assert sitting.roll_call.quorum

    def test_a_member_who_joins_later_is_convened_at_once(self) -> None:
        sitting = build_convened_sitting()
        sitting.invite_new_member(FARIDA)
        sitting.mark_invitation_delivered(FARIDA)
        assert FARIDA in sitting.delivered_to

    def test_joining_twice_changes_nothing(self) -> None:
        sitting = build_convened_sitting()
        sitting.collect_events()
        sitting.invite_new_member(ASEL)
        assert not collect_event_names(sitting)


class TestBegunSitting:
    def test_begun_sitting_cannot_be_postponed(self) -> None:
        with pytest.raises(SittingAlreadyStarted):
            build_begun_sitting().postpone_sitting(LATER_START, FULL_COMPOSITION, "no heating", STARTS_AT)

    def test_begun_sitting_cannot_be_cancelled(self) -> None:
        with pytest.raises(SittingAlreadyStarted):
            build_begun_sitting().cancel_sitting("quarantine", STARTS_AT)

    def test_no_item_can_be_added_to_a_begun_sitting(self) -> None:
        with pytest.raises(SittingAlreadyStarted):
            build_begun_sitting(BAKERY).add_agenda_item(
                AgendaEntry(application=SAWMILL, person=FARIDA), build_terms(), STARTS_AT
            )

    def test_an_undecided_item_can_still_go_to_another_sitting(self) -> None:
        sitting = build_begun_sitting(BAKERY)
        sitting.remove_agenda_item(BAKERY, "moved", STARTS_AT, moved_to=FARIDA)
        assert not sitting.active_agenda_items

    def test_decided_item_cannot_be_removed(self) -> None:
        with pytest.raises(AgendaItemAlreadyDecided):
            build_decided_sitting(BAKERY).remove_agenda_item(BAKERY, "taken-off", STARTS_AT)
