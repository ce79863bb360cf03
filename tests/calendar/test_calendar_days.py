"""Tests the calendar against the official days off in government resolutions and the law on holidays."""

from datetime import UTC, date, datetime
from importlib.metadata import version

import pytest

from shared.calendar.calendar import Calendar, UnknownTimeZone, get_calendar
from shared.calendar.days import SUPPORTED_YEARS, UnsupportedCalendarYear, build_calendar_year
from shared.calendar.reason import load_deadline_explanation_texts
from shared.calendar.rules import CalendarDayCorrection, UnknownCalendar, get_calendar_rules

ALMATY = get_calendar("Asia/Almaty")


def weekday_holidays(year: int) -> list[str]:
    return [
        f"{day:%m-%d}" for day in build_calendar_year(year, get_calendar_rules("kz-2015")).days_off if day.weekday() < 5
    ]


class TestYear2019:
    def test_weekday_holidays_of_2019_match_the_official_calendar(self) -> None:
        # Nauryz: Thu 21, Fri 22, and Sat 23 moved to Mon 25. Fri 10 May for Sat 4 May. Capital Day: Sat 6 July, to
        # Mon 8. First President: Sun 1 December, to Mon 2. Kurban Ait, Sun 11 August, isn't moved.
        first_half = ["01-01", "01-02", "01-07", "03-08", "03-21", "03-22", "03-25", "05-01", "05-07", "05-09", "05-10"]
        second_half = ["07-08", "08-30", "12-02", "12-16", "12-17"]
        assert sorted(weekday_holidays(2019)) == first_half + second_half

    def test_transferred_saturday_is_a_working_day(self) -> None:
        saturday = date(2019, 5, 4)
        assert ALMATY.is_working_day(saturday)
        assert ALMATY.get_day_off_reason(saturday) is None
        worked = ALMATY.get_extra_working_day_reason(saturday)
        assert worked is not None
        assert worked.code == "worked-instead"

    def test_each_day_off_has_the_right_reason(self) -> None:
        def reason_for(month: int, day: int) -> tuple[str, str | None]:
            reason = ALMATY.get_day_off_reason(date(2019, month, day))
            assert reason is not None
            return reason.code, reason.params.get("holiday") or reason.params.get("worked")

        assert reason_for(3, 22) == ("holiday", "nauryz")
        assert reason_for(3, 23) == ("holiday", "nauryz")  # A Saturday, but the holiday takes priority.
        assert reason_for(3, 24) == ("weekend", None)
        assert reason_for(3, 25) == ("holiday-moved", "nauryz")
        assert reason_for(5, 10) == ("day-off-transferred", "2019-05-04")
        assert reason_for(8, 11) == ("holiday", "kurban-ait")


class TestLatestConfirmedYears:
    """Days off from Monday to Friday, according to the calendars on egov.kz."""

    def test_weekday_holidays_of_2025_match_the_official_calendar(self) -> None:
        # 8, 22 and 23 March, 6 July, 30 August and 25 October fell on weekends. Fri 3 January for Sun 5. Kurban Ait: 6 June.
        first_half = ["01-01", "01-02", "01-03", "01-07", "03-10", "03-21", "03-24", "03-25", "05-01", "05-07", "05-09"]
        assert sorted(weekday_holidays(2025)) == [*first_half, "06-06", "07-07", "09-01", "10-27", "12-16"]

    def test_weekday_holidays_of_2026_match_the_official_calendar(self) -> None:
        # 8, 21 and 22 March, 9 May and 25 October fell on weekends. Kurban Ait: 27 May. 31 August was announced as a day off
        # and wasn't one: 30 August was no longer Constitution Day.
        first_half = ["01-01", "01-02", "01-07", "03-09", "03-23", "03-24", "03-25", "05-01", "05-07", "05-11", "05-27"]
        assert sorted(weekday_holidays(2026)) == [*first_half, "07-06", "10-26", "12-16"]


class TestDaysOffOfOtherYears:
    @pytest.mark.parametrize(
        "day",
        [
            date(2015, 3, 9),  # 8 March on a Sunday
            date(2016, 3, 7),  # for Saturday 5 March
            date(2018, 12, 31),  # for Saturday 29 December
            date(2020, 1, 3),  # for Sunday 5 January
            date(2020, 5, 8),  # for Monday 11 May, the day that 9 May, a Saturday, would have moved to
            date(2021, 12, 16),
            date(2022, 1, 4),  # 1-2 January on Saturday and Sunday: moved to 3 and 4
            date(2022, 10, 25),  # Republic Day, a holiday again since 2022
            date(2024, 3, 25),  # 23 March on a Saturday
        ],
    )
    def test_moved_and_transferred_days_off_are_not_working_days(self, day: date) -> None:
        assert not ALMATY.is_working_day(day)

    @pytest.mark.parametrize(
        "day",
        [
            date(2017, 1, 9),  # Christmas on Saturday 7 January is not moved
            date(2018, 1, 8),  # nor on a Sunday
            date(2018, 12, 29),  # Saturday worked for Monday 31 December
            date(2019, 8, 12),  # Kurban Ait on a Sunday is not moved
            date(2020, 1, 5),  # Sunday worked for Friday 3 January
            date(2020, 5, 11),  # worked for Friday 8 May
            date(2022, 12, 1),  # First President Day was abolished in 2022
            date(2022, 12, 19),  # and so was 17 December
            date(2024, 5, 4),  # Saturday worked for Wednesday 8 May
        ],
    )
    def test_days_that_only_look_like_days_off_are_working_days(self, day: date) -> None:
        assert ALMATY.is_working_day(day)


class TestWorkingTime:
    def test_working_hours_use_the_utc_offset_of_that_day(self) -> None:
        # +06 on 29 February 2024, +05 from 1 March 2024
        before, after = ALMATY.get_working_intervals(date(2024, 2, 29)), ALMATY.get_working_intervals(date(2024, 3, 1))
        assert before[0] == (datetime(2024, 2, 29, 3, tzinfo=UTC), datetime(2024, 2, 29, 7, tzinfo=UTC))
        assert before[1] == (datetime(2024, 2, 29, 8, 30, tzinfo=UTC), datetime(2024, 2, 29, 12, 30, tzinfo=UTC))
        assert after[0] == (datetime(2024, 3, 1, 4, tzinfo=UTC), datetime(2024, 3, 1, 8, tzinfo=UTC))

    def test_holiday_has_no_working_time(self) -> None:
        assert ALMATY.get_working_intervals(date(2019, 3, 22)) == ()

    def test_working_hours_and_counting_rules_are_marked_assumed(self) -> None:
        assert ALMATY.rules.working_time.assumed
        assert all(rule.assumed for rule in ALMATY.rules.rules.values())


class TestDayCorrection:
    CORRECTED_RULES = ALMATY.rules.model_copy(
        update={
            "corrections": (
                CalendarDayCorrection(day=date(2019, 3, 22), working=True, source="no. 1"),
                CalendarDayCorrection(day=date(2019, 3, 26), working=False, source="no. 2"),
            )
        }
    )

    def test_correction_overrides_the_holidays_library_and_cites_its_source(self) -> None:
        corrected = Calendar("test", ALMATY.zone, self.CORRECTED_RULES)
        worked, off = (
            corrected.get_extra_working_day_reason(date(2019, 3, 22)),
            corrected.get_day_off_reason(date(2019, 3, 26)),
        )
        assert corrected.is_working_day(date(2019, 3, 22))
        assert worked is not None
        assert worked.params["source"] == "no. 1"
        assert off is not None
        assert (off.code, off.params["source"]) == ("corrected-day-off", "no. 2")


class TestGetCalendar:
    def test_calendar_is_cached_per_zone(self) -> None:
        assert get_calendar("Asia/Almaty") is ALMATY

    def test_calendar_version_names_data_revision_and_library_releases(self) -> None:
        assert ALMATY.version == f"kz-2015.1+holidays.0.112+tzdata.{version('tzdata')}"

    def test_calendar_is_confirmed_from_2015_to_2026(self) -> None:
        first, last = date(2015, 1, 1), date(2026, 12, 31)
        assert ALMATY.officially_confirmed_period == (first, last)
        assert ALMATY.is_period_officially_confirmed(first, last)
        assert not ALMATY.is_period_officially_confirmed(date(2014, 12, 31), first)
        assert not ALMATY.is_period_officially_confirmed(last, date(2027, 1, 1))

    @pytest.mark.parametrize("zone", ["Asia/Karaganda", "Asia", "", "../etc/passwd", "asia almaty"])
    def test_unknown_time_zone_is_rejected(self, zone: str) -> None:
        with pytest.raises(UnknownTimeZone, match="use a name of the tz database"):
            get_calendar(zone)

    def test_unknown_calendar_error_lists_the_known_names(self) -> None:
        with pytest.raises(UnknownCalendar, match="known: kz-2015"):
            get_calendar("Asia/Almaty", "kz-1015")

    def test_unsupported_year_is_rejected(self) -> None:
        with pytest.raises(UnsupportedCalendarYear, match="2000 to 2099, not 1999"):
            ALMATY.is_working_day(date(1999, 1, 4))


class TestEveryYear:
    def test_every_holiday_of_every_year_has_translations(self) -> None:
        reasons = [
            reason
            for year in SUPPORTED_YEARS
            for reason in build_calendar_year(year, get_calendar_rules("kz-2015")).days_off.values()
        ]
        holiday_codes = {reason.params["holiday"] for reason in reasons if "holiday" in reason.params}
        assert holiday_codes <= set(load_deadline_explanation_texts()["holidays"])
