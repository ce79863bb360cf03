"""Tests of the letters derived from a sitting's events. Reminders are sent 24 hours before the sitting starts."""

from datetime import datetime, timedelta
from uuid import UUID

import pytest

from services.notification.convocation.letters import (
    LetterToCommissionMember,
    SittingEvent,
    derive_letters_about_sitting,
)
from services.notification.convocation.rules import load_sitting_reminder_settings
from shared.contracts.commission import SittingCancelled, SittingScheduled
from tests.notification.story import ASEL, BODY, BOLAT, DANA, utc

BAKERY = UUID(int=71)
SAWMILL = UUID(int=72)
DAY = timedelta(hours=24)
STARTS_AT = utc(12, 5, 5)


def scheduled_event(
    at: datetime, *members: UUID, starts_at: datetime = STARTS_AT, place: str = "каб. 12"
) -> SittingScheduled:
    return SittingScheduled(
        happened_at=at, body=BODY, starts_at=starts_at, place=place, agenda=(BAKERY, SAWMILL), members=members
    )


def cancelled_event(at: datetime) -> SittingCancelled:
    return SittingCancelled(happened_at=at, reason="Жылу жоқ.")


def letters_for(*bodies: SittingScheduled | SittingCancelled) -> list[LetterToCommissionMember]:
    return derive_letters_about_sitting([SittingEvent(UUID(int=n), n, body) for n, body in enumerate(bodies, 1)], DAY)


def summarise(derived: list[LetterToCommissionMember]) -> list[tuple[UUID, str, datetime]]:
    """Return (member, template, time) for each letter, in order of time."""
    return sorted(((x.member, x.template, x.goes_at) for x in derived), key=lambda s: (s[2], s[0].int, s[1]))


CONVENED_AT = utc(11, 27, 4)


class TestScheduledSitting:
    def test_each_member_is_invited_at_once_and_reminded_a_day_before(self) -> None:
        assert summarise(letters_for(scheduled_event(CONVENED_AT, ASEL, BOLAT))) == [
            (ASEL, "convocation", CONVENED_AT),
            (BOLAT, "convocation", CONVENED_AT),
            (ASEL, "convocation-reminder", utc(12, 4, 5)),
            (BOLAT, "convocation-reminder", utc(12, 4, 5)),
        ]

    def test_member_invited_within_the_last_day_gets_no_reminder(self) -> None:
        late = utc(12, 4, 5)
        assert summarise(letters_for(scheduled_event(late, ASEL))) == [(ASEL, "convocation", late)]

    def test_letter_text_comes_from_the_first_application_on_the_agenda(self) -> None:
        assert {x.application for x in letters_for(scheduled_event(CONVENED_AT, ASEL))} == {BAKERY}

    def test_changing_only_the_agenda_sends_no_letter(self) -> None:
        original = scheduled_event(CONVENED_AT, ASEL)
        changed = original.model_copy(update={"agenda": (SAWMILL,), "happened_at": utc(11, 28, 4)})
        assert letters_for(original, changed) == letters_for(original)

    def test_no_reminder_for_a_sitting_with_an_empty_agenda(self) -> None:
        original = scheduled_event(CONVENED_AT, ASEL)
        emptied = original.model_copy(update={"agenda": (), "happened_at": utc(11, 28, 4)})
        filled = original.model_copy(update={"happened_at": utc(11, 29, 4)})
        assert summarise(letters_for(original, emptied)) == [(ASEL, "convocation", CONVENED_AT)]
        assert letters_for(original, emptied, filled) == letters_for(original)

    def test_member_added_later_is_invited_then(self) -> None:
        joined = utc(12, 2, 4)
        derived = summarise(letters_for(scheduled_event(CONVENED_AT, ASEL), scheduled_event(joined, ASEL, DANA)))
        assert [s for s in derived if s[0] == DANA] == [
            (DANA, "convocation", joined),
            (DANA, "convocation-reminder", utc(12, 4, 5)),
        ]

    def test_letter_ids_are_unique_and_stable(self) -> None:
        events = scheduled_event(CONVENED_AT, ASEL, BOLAT), cancelled_event(utc(12, 4, 9))
        ids = [x.id for x in letters_for(*events)]
        assert len(set(ids)) == len(ids) == 6
        assert [x.id for x in letters_for(*events)] == ids


class TestMovedSitting:
    MOVED_AT = utc(12, 3, 4)

    @pytest.mark.parametrize("change", [{"starts_at": utc(12, 12, 5)}, {"place": "каб. 3"}])
    def test_invited_member_gets_a_letter_about_a_new_time_or_place(self, change: dict[str, object]) -> None:
        derived = letters_for(
            scheduled_event(CONVENED_AT, ASEL), scheduled_event(self.MOVED_AT, ASEL).model_copy(update=change)
        )
        assert [(x.template, x.goes_at) for x in derived if x.template != "convocation-reminder"] == [
            ("convocation", CONVENED_AT),
            ("convocation-moved", self.MOVED_AT),
        ]

    def test_moved_sitting_has_a_reminder_only_for_the_new_time(self) -> None:
        derived = letters_for(
            scheduled_event(CONVENED_AT, ASEL), scheduled_event(self.MOVED_AT, ASEL, starts_at=utc(12, 12, 5))
        )
        assert [x.goes_at for x in derived if x.template == "convocation-reminder"] == [utc(12, 11, 5)]

    def test_reminder_sent_before_the_move_is_kept(self) -> None:
        # Reminded on 4 December 05:00 UTC; moved at 09:00 of that day.
        derived = letters_for(
            scheduled_event(CONVENED_AT, ASEL), scheduled_event(utc(12, 4, 9), ASEL, starts_at=utc(12, 12, 5))
        )
        assert [x.goes_at for x in derived if x.template == "convocation-reminder"] == [utc(12, 4, 5), utc(12, 11, 5)]

    def test_member_dropped_from_the_moved_sitting_is_released(self) -> None:
        derived = summarise(
            letters_for(
                scheduled_event(CONVENED_AT, ASEL, BOLAT),
                scheduled_event(self.MOVED_AT, ASEL, starts_at=utc(12, 12, 5)),
            )
        )
        assert [s for s in derived if s[0] == BOLAT] == [
            (BOLAT, "convocation", CONVENED_AT),
            (BOLAT, "convocation-released", self.MOVED_AT),
        ]

    def test_calendar_entry_sequence_increases_with_each_change(self) -> None:
        derived = letters_for(
            scheduled_event(CONVENED_AT, ASEL), scheduled_event(self.MOVED_AT, ASEL, starts_at=utc(12, 12, 5))
        )
        assert {x.template: x.sequence for x in derived} == {
            "convocation": 1,
            "convocation-moved": 2,
            "convocation-reminder": 2,
        }


class TestCancelledSitting:
    def test_invited_member_gets_a_cancellation_and_no_reminder(self) -> None:
        assert summarise(letters_for(scheduled_event(CONVENED_AT, ASEL), cancelled_event(utc(12, 3, 4)))) == [
            (ASEL, "convocation", CONVENED_AT),
            (ASEL, "convocation-cancelled", utc(12, 3, 4)),
        ]

    def test_released_member_gets_no_cancellation(self) -> None:
        events = (
            scheduled_event(CONVENED_AT, ASEL, BOLAT),
            scheduled_event(utc(12, 2, 4), ASEL),
            cancelled_event(utc(12, 3, 4)),
        )
        assert [s[1] for s in summarise(letters_for(*events)) if s[0] == BOLAT] == [
            "convocation",
            "convocation-released",
        ]


class TestVersionGap:
    def test_events_after_a_missing_version_send_no_letters(self) -> None:
        first, third = (
            SittingEvent(UUID(int=1), 1, scheduled_event(CONVENED_AT, ASEL)),
            SittingEvent(UUID(int=3), 3, cancelled_event(utc(12, 3, 4))),
        )
        assert derive_letters_about_sitting([first, third], DAY) == derive_letters_about_sitting([first], DAY)
        assert derive_letters_about_sitting([third], DAY) == []


def test_reminder_lead_is_one_day_and_marked_assumed() -> None:
    assert load_sitting_reminder_settings().assumed
    assert load_sitting_reminder_settings().reminder_lead_time == DAY


def agenda_event(at: datetime, *agenda: UUID, members: tuple[UUID, ...] = (ASEL,)) -> SittingScheduled:
    return scheduled_event(at, *members).model_copy(update={"agenda": agenda, "announces_agenda": True})


def list_agendas(*bodies: SittingScheduled | SittingCancelled) -> list[tuple[str, datetime, tuple[UUID, ...] | None]]:
    """Return the template, time and agenda of each letter to Asel, in order of time."""
    letters = sorted(letters_for(agenda_event(CONVENED_AT, BAKERY), *bodies), key=lambda letter: letter.goes_at)
    return [(x.template.removeprefix("convocation-"), x.goes_at, x.agenda) for x in letters if x.member == ASEL]


class TestAgenda:
    def test_changes_in_quick_succession_make_one_letter_and_reach_the_reminder(self) -> None:
        assert list_agendas(
            agenda_event(utc(11, 28, 4), BAKERY, SAWMILL), agenda_event(utc(11, 28, 4, 10), SAWMILL)
        ) == [
            ("convocation", CONVENED_AT, (BAKERY,)),
            ("agenda", utc(11, 28, 4, 40), (SAWMILL,)),
            ("reminder", STARTS_AT - DAY, (SAWMILL,)),
        ]

    def test_change_that_is_undone_at_once_makes_no_letter(self) -> None:
        letters = list_agendas(agenda_event(utc(11, 28, 4), BAKERY, SAWMILL), agenda_event(utc(11, 28, 4, 10), BAKERY))
        assert [template for template, _, _ in letters] == ["convocation", "reminder"]

    def test_new_member_does_not_swallow_the_change(self) -> None:
        joined = agenda_event(utc(11, 28, 4, 10), SAWMILL, members=(ASEL, DANA))
        assert list_agendas(agenda_event(utc(11, 28, 4), SAWMILL), joined)[1] == (
            "agenda",
            utc(11, 28, 4, 40),
            (SAWMILL,),
        )

    def test_late_change_is_told_at_once_but_not_during_the_sitting(self) -> None:
        letters = list_agendas(
            agenda_event(utc(12, 5, 4, 45), BAKERY, SAWMILL), agenda_event(utc(12, 5, 5, 5), SAWMILL)
        )
        assert letters[2:] == [("agenda", utc(12, 5, 4, 45), (BAKERY, SAWMILL))]

    def test_released_member_learns_nothing_of_the_new_agenda(self) -> None:
        letters = list_agendas(
            agenda_event(utc(11, 28, 4), SAWMILL), agenda_event(utc(11, 28, 4, 5), SAWMILL, members=(DANA,))
        )
        assert letters[1:] == [("released", utc(11, 28, 4, 5), None)]

    def test_letters_of_earlier_releases_gain_no_agenda(self) -> None:
        changed = scheduled_event(utc(11, 28, 4), ASEL).model_copy(update={"agenda": (BAKERY,)})
        assert [letter.agenda for letter in letters_for(scheduled_event(CONVENED_AT, ASEL), changed)] == [None, None]

    @pytest.mark.parametrize(("agenda", "count"), [((BAKERY, SAWMILL), 0), ((BAKERY,), 1)])
    def test_after_an_upgrade_only_a_real_change_is_told(self, agenda: tuple[UUID, ...], count: int) -> None:
        joined = agenda_event(utc(11, 28, 4), *agenda, members=(ASEL, DANA))
        templates = [letter.template for letter in letters_for(scheduled_event(CONVENED_AT, ASEL), joined)]
        assert templates.count("convocation-agenda") == count
