"""Tests of hand-calculated deadlines.

Asia/Almaty was UTC+6 until 2024-03-01 and is UTC+5 since; Asia/Atyrau is UTC+5.
"""

from datetime import UTC, datetime

import pytest

from shared.calendar.calendar import get_calendar
from shared.calendar.deadline import CalculatedDeadline, TimeLimitPause, compute_deadline
from shared.calendar.term import Term

ALMATY = get_calendar("Asia/Almaty")


def almaty_time(text: str) -> datetime:
    """Parse a local time in Almaty."""
    return datetime.fromisoformat(text).replace(tzinfo=ALMATY.zone)


def deadline_from(moment: str, **term: int) -> datetime:
    return compute_deadline(almaty_time(moment), Term(**term), ALMATY).at


def reason_codes(deadline: CalculatedDeadline) -> list[str]:
    return [reason.code for reason in deadline.because]


class TestAcceptanceExamples:
    @pytest.mark.parametrize(
        ("zone", "moment", "term", "expected"),
        [
            ("Asia/Almaty", "2019-09-02T04:00Z", Term(minutes=20), "2019-09-02T04:20Z"),  # 10:00 to 10:20
            (
                "Asia/Almaty",
                "2019-09-02T06:50Z",
                Term(minutes=20),
                "2019-09-02T08:40Z",
            ),  # 12:50: 10 min after the break
            ("Asia/Almaty", "2019-09-02T12:20Z", Term(minutes=20), "2019-09-03T03:10Z"),  # 18:20: the rest next morning
            ("Asia/Almaty", "2019-09-02T04:00Z", Term(working_days=1), "2019-09-03T12:30Z"),
            ("Asia/Almaty", "2019-09-06T04:00Z", Term(working_days=1), "2019-09-09T12:30Z"),  # Friday to Monday
            ("Asia/Almaty", "2019-03-20T04:00Z", Term(working_days=1), "2019-03-26T12:30Z"),  # over Nauryz
            ("Asia/Atyrau", "2019-09-02T12:20Z", Term(minutes=20), "2019-09-02T12:40Z"),  # 17:20 at +05
            ("Asia/Almaty", "2019-09-02T14:00Z", Term(working_days=1), "2019-09-04T12:30Z"),  # 20:00: the next morning
        ],
    )
    def test_acceptance_examples_have_the_expected_deadlines(
        self, zone: str, moment: str, term: Term, expected: str
    ) -> None:
        deadline = compute_deadline(datetime.fromisoformat(moment), term, get_calendar(zone))
        assert deadline.at == datetime.fromisoformat(expected)
        assert deadline.at.tzinfo == UTC


class TestWorkingTimeBoundaries:
    def test_opening_time_and_end_of_break_are_working_time(self) -> None:
        assert deadline_from("2019-09-02T09:00", minutes=20) == almaty_time("2019-09-02T09:20")
        assert deadline_from("2019-09-02T14:30", minutes=20) == almaty_time("2019-09-02T14:50")

    def test_start_at_the_beginning_of_the_break_counts_from_its_end(self) -> None:
        assert deadline_from("2019-09-02T13:00", minutes=20) == almaty_time("2019-09-02T14:50")

    def test_start_at_closing_time_counts_from_the_next_morning(self) -> None:
        assert deadline_from("2019-09-02T18:30", minutes=20) == almaty_time("2019-09-03T09:20")
        assert deadline_from("2019-09-02T18:30", working_days=1) == almaty_time(
            "2019-09-04T18:30"
        )  # counted from 3: due on the 4th

    def test_start_a_second_before_closing_counts_from_that_day(self) -> None:
        assert deadline_from("2019-09-02T18:29:59", working_days=1) == almaty_time("2019-09-03T18:30")

    def test_start_before_opening_counts_from_opening_time(self) -> None:
        assert deadline_from("2019-09-02T07:00", minutes=20) == almaty_time("2019-09-02T09:20")
        assert deadline_from("2019-09-02T07:00", working_days=1) == almaty_time("2019-09-03T18:30")

    def test_deadline_can_fall_exactly_on_the_break_or_closing_time(self) -> None:
        assert deadline_from("2019-09-02T12:40", minutes=20) == almaty_time("2019-09-02T13:00")
        assert deadline_from("2019-09-02T18:10", minutes=20) == almaty_time("2019-09-02T18:30")

    def test_limit_in_hours_counts_only_working_time(self) -> None:
        assert deadline_from("2019-09-02T12:30", hours=1) == almaty_time("2019-09-02T15:00")  # 30 min, break, 30 min
        assert deadline_from("2019-09-02T09:00", hours=8) == almaty_time(
            "2019-09-02T18:30"
        )  # 4 h and 4 h: the whole day
        assert deadline_from("2019-09-06T18:00", hours=1) == almaty_time("2019-09-09T09:30")  # Friday to Monday

    def test_deadline_keeps_the_seconds_of_the_start(self) -> None:
        assert deadline_from("2019-09-02T12:59:30", minutes=1) == almaty_time("2019-09-02T14:30:30")


class TestNauryz2019:
    """Thu 21, Fri 22, Sat 23 March; Sun 24; Mon 25 for the Saturday."""

    def test_working_days_skip_the_nauryz_holidays(self) -> None:
        assert deadline_from("2019-03-20T10:00", working_days=3) == almaty_time("2019-03-28T18:30")  # 26, 27, 28

    def test_start_on_a_holiday_counts_from_the_next_working_day(self) -> None:
        assert deadline_from("2019-03-22T10:00", minutes=20) == almaty_time("2019-03-26T09:20")
        assert deadline_from("2019-03-22T10:00", working_days=1) == almaty_time("2019-03-27T18:30")

    def test_explanation_lists_each_holiday_once_with_its_days(self) -> None:
        deadline = compute_deadline(almaty_time("2019-03-20T10:00"), Term(working_days=3), ALMATY)
        assert [r.model_dump() for r in deadline.because[3:6]] == [
            {"code": "holiday", "params": {"days": "2019-03-21/2019-03-23", "holiday": "nauryz"}},
            {"code": "holiday-moved", "params": {"days": "2019-03-25", "holiday": "nauryz"}},
            {"code": "weekend", "params": {"days": "2019-03-24/2019-03-24", "count": "1"}},
        ]


class TestMay2019:
    """Sat 4 worked for Fri 10; off: Sun 5, Tue 7, Thu 9, Fri 10, Sat 11, Sun 12."""

    def test_the_transferred_saturday_is_a_working_day(self) -> None:
        assert deadline_from("2019-05-03T10:00", working_days=1) == almaty_time("2019-05-04T18:30")
        assert deadline_from("2019-05-03T18:20", minutes=20) == almaty_time("2019-05-04T09:10")

    def test_friday_evening_start_counts_from_the_working_saturday(self) -> None:
        # 20:00 counts as Sat 4, 09:00; Mon 6, Wed 8, Mon 13
        assert deadline_from("2019-05-03T20:00", working_days=3) == almaty_time("2019-05-13T18:30")

    def test_explanation_lists_both_days_of_a_transfer(self) -> None:
        deadline = compute_deadline(almaty_time("2019-05-03T20:00"), Term(working_days=3), ALMATY)
        assert [
            reason.params for reason in deadline.because if reason.code in ("day-off-transferred", "worked-instead")
        ] == [
            {"days": "2019-05-10", "worked": "2019-05-04"},
            {"days": "2019-05-04"},
        ]


class TestYearEnd:
    def test_working_days_skip_new_year_and_christmas(self) -> None:
        # Off: Tue 1, Wed 2 January, Sat 5, Sun 6, Mon 7; and Mon 31 December 2018 for Sat 29, which was worked.
        assert deadline_from("2018-12-28T10:00", working_days=1) == almaty_time("2018-12-29T18:30")
        assert deadline_from("2018-12-28T10:00", working_days=4) == almaty_time("2019-01-08T18:30")  # 29, 3, 4, 8

    def test_limit_in_minutes_continues_in_the_new_year(self) -> None:
        assert deadline_from("2018-12-29T18:20", minutes=20) == almaty_time("2019-01-03T09:10")


class TestUtcOffsetChange:
    """At midnight of 1 March 2024 Almaty went from +06 to +05."""

    def test_deadline_keeps_local_closing_time_across_the_offset_change(self) -> None:
        # Thu 29 February 10:00 +06; Fri 1 March 18:30 +05
        deadline = compute_deadline(datetime(2024, 2, 29, 4, tzinfo=UTC), Term(working_days=1), ALMATY)
        assert deadline.at == datetime(2024, 3, 1, 13, 30, tzinfo=UTC)

    def test_limit_in_minutes_continues_across_the_offset_change(self) -> None:
        # 18:20 +06 is 12:20 UTC; 10 minutes that day, 10 from 09:00 +05 = 04:00 UTC
        deadline = compute_deadline(datetime(2024, 2, 29, 12, 20, tzinfo=UTC), Term(minutes=20), ALMATY)
        assert deadline.at == datetime(2024, 3, 1, 4, 10, tzinfo=UTC)

    def test_limit_in_months_spans_the_offset_change(self) -> None:
        # from 29 February to 29 March, a Friday, 18:30 +05
        assert deadline_from("2024-02-29T10:00", months=1) == datetime(2024, 3, 29, 13, 30, tzinfo=UTC)


class TestLimitInCalendarDays:
    def test_limit_in_calendar_days_includes_days_off(self) -> None:
        # from Tuesday 5 March: 8 March is a holiday, 9 and 10 a weekend; the tenth day is Friday the 15th
        deadline = compute_deadline(almaty_time("2024-03-05T11:00"), Term(days=10), ALMATY)
        assert deadline.at == datetime(2024, 3, 15, 13, 30, tzinfo=UTC)
        assert reason_codes(deadline) == ["counted-from", "term-days", "first-day-not-counted", "due", "calendar"]

    def test_limit_in_days_ending_on_a_day_off_moves_to_the_next_working_day(self) -> None:
        # from 19 March: the fifth day is Sunday the 24th, Monday is off for Nauryz
        assert deadline_from("2024-03-19T11:00", days=5) == datetime(2024, 3, 26, 13, 30, tzinfo=UTC)


class TestLimitInMonths:
    def test_limit_in_months_ends_on_the_same_day_of_the_month(self) -> None:
        assert deadline_from("2019-09-02T10:00", months=1) == almaty_time("2019-10-02T18:30")
        assert deadline_from("2018-11-15T10:00", months=14) == almaty_time("2020-01-15T18:30")

    def test_limit_in_months_ends_on_the_last_day_of_a_shorter_month(self) -> None:
        assert deadline_from("2019-01-31T10:00", months=1) == almaty_time("2019-02-28T18:30")  # Thursday
        assert deadline_from("2019-12-31T10:00", months=2) == almaty_time(
            "2020-03-02T18:30"
        )  # 29 February 2020 is a Saturday
        deadline = compute_deadline(almaty_time("2019-01-31T10:00"), Term(months=1), ALMATY)
        assert reason_codes(deadline) == ["counted-from", "term-months", "month-too-short", "due", "calendar"]

    def test_limit_in_months_ending_on_a_day_off_moves_to_the_next_working_day(self) -> None:
        assert deadline_from("2019-02-21T10:00", months=1) == almaty_time(
            "2019-03-26T18:30"
        )  # 21 March: Nauryz, to Tue 26

    def test_limit_in_months_started_on_a_holiday_counts_from_the_next_working_day(self) -> None:
        assert deadline_from("2019-08-30T20:00", months=1) == almaty_time(
            "2019-10-02T18:30"
        )  # a holiday, Friday: counts as Mon 2 September

    def test_limit_in_months_explains_only_the_days_off_that_moved_it(self) -> None:
        deadline = compute_deadline(almaty_time("2019-02-21T10:00"), Term(months=1), ALMATY)
        assert reason_codes(deadline) == [
            "counted-from",
            "term-months",
            "holiday",
            "holiday-moved",
            "weekend",
            "due",
            "calendar",
        ]


class TestPauses:
    def test_paused_working_time_is_not_counted_in_minutes(self) -> None:
        # 5 minutes, stopped 10:05-11:05, 15 minutes more
        pause = TimeLimitPause(start=almaty_time("2019-09-02T10:05"), end=almaty_time("2019-09-02T11:05"))
        assert compute_deadline(almaty_time("2019-09-02T10:00"), Term(minutes=20), ALMATY, [pause]).at == almaty_time(
            "2019-09-02T11:20"
        )

    def test_pause_before_the_start_or_in_the_break_changes_nothing(self) -> None:
        pauses = [
            TimeLimitPause(start=almaty_time("2019-09-02T09:00"), end=almaty_time("2019-09-02T10:00")),
            TimeLimitPause(start=almaty_time("2019-09-02T13:00"), end=almaty_time("2019-09-02T14:30")),
        ]
        deadline = compute_deadline(almaty_time("2019-09-02T12:50"), Term(minutes=20), ALMATY, pauses)
        assert deadline.at == almaty_time("2019-09-02T14:40")
        assert compute_deadline(
            almaty_time("2019-09-02T12:50"), Term(working_days=1), ALMATY, pauses
        ).at == almaty_time("2019-09-03T18:30")

    def test_pauses_that_overlap_count_once(self) -> None:
        pauses = [
            TimeLimitPause(start=almaty_time("2019-09-02T10:10"), end=almaty_time("2019-09-02T10:30")),
            TimeLimitPause(start=almaty_time("2019-09-02T10:05"), end=almaty_time("2019-09-02T11:05")),
        ]
        assert compute_deadline(almaty_time("2019-09-02T10:00"), Term(minutes=20), ALMATY, pauses).at == almaty_time(
            "2019-09-02T11:20"
        )

    def test_working_days_that_overlap_a_pause_are_not_counted(self) -> None:
        # From Mon 2; Tue 3 and Wed 4 touched; Thu 5 and Fri 6 counted.
        pause = TimeLimitPause(start=almaty_time("2019-09-03T12:00"), end=almaty_time("2019-09-04T10:00"))
        deadline = compute_deadline(almaty_time("2019-09-02T10:00"), Term(working_days=2), ALMATY, [pause])
        assert deadline.at == almaty_time("2019-09-06T18:30")
        assert "paused" in reason_codes(deadline)

    def test_pause_over_a_weekend_does_not_move_the_deadline(self) -> None:
        pause = TimeLimitPause(start=almaty_time("2019-09-06T18:30"), end=almaty_time("2019-09-09T09:00"))
        assert compute_deadline(
            almaty_time("2019-09-06T10:00"), Term(working_days=1), ALMATY, [pause]
        ).at == almaty_time("2019-09-09T18:30")

    def test_limit_in_months_is_extended_by_each_paused_calendar_day(self) -> None:
        # 2 October, three days on (10, 11, 12 September): Sat 5 October, so Mon 7
        pause = TimeLimitPause(start=almaty_time("2019-09-10T12:00"), end=almaty_time("2019-09-12T10:00"))
        assert compute_deadline(almaty_time("2019-09-02T10:00"), Term(months=1), ALMATY, [pause]).at == almaty_time(
            "2019-10-07T18:30"
        )

    def test_pause_must_end_after_it_starts(self) -> None:
        with pytest.raises(ValueError, match="ends after it starts"):
            TimeLimitPause(start=almaty_time("2019-09-02T10:00"), end=almaty_time("2019-09-02T10:00"))


class TestUnconfirmedYears:
    def test_deadline_in_an_unconfirmed_year_is_provisional(self) -> None:
        deadline = compute_deadline(almaty_time("2026-12-31T10:00"), Term(working_days=1), ALMATY)
        assert deadline.provisional
        assert deadline.because[-1].model_dump() == {
            "code": "provisional",
            "params": {"confirmed": "2015-01-01/2026-12-31"},
        }

    def test_deadline_on_the_last_confirmed_day_is_not_provisional(self) -> None:
        assert not compute_deadline(almaty_time("2026-12-30T10:00"), Term(working_days=1), ALMATY).provisional


class TestInvalidStart:
    def test_start_without_an_offset_is_rejected(self) -> None:
        with pytest.raises(ValueError, match="has no offset"):
            compute_deadline(datetime(2019, 9, 2, 10), Term(minutes=20), ALMATY)  # noqa: DTZ001

    def test_deadline_outside_the_supported_years_is_rejected(self) -> None:
        with pytest.raises(ValueError, match="2000 to 2099"):
            compute_deadline(datetime(2099, 12, 31, 12, tzinfo=UTC), Term(working_days=1), ALMATY)
