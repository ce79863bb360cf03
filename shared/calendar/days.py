"""Reads a year's days off and transferred working days from the `holidays` library, each with its reason."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date, timedelta

from holidays.countries.kazakhstan import Kazakhstan

from shared.calendar.reason import DeadlineReason, DeadlineReasonCode
from shared.calendar.rules import CalendarRules

SUPPORTED_YEARS = range(2000, 2100)
MOVED_HOLIDAY_SUFFIX = " (қайта белгіленген демалыс)"
TRANSFERRED_DAY_OFF_PATTERN = re.compile(r"\((\d\d)\.(\d\d)\.(\d{4}) бастап ауыстырылды\)$")


class UnsupportedCalendarYear(ValueError):
    """The year is outside the range that the calendar supports."""


@dataclass(frozen=True)
class CalendarYear:
    """The days off and extra working days of one year, each with its reason.

    `extra_working_days` are normally free days that became working days, because a day off was moved or the calendar
    was corrected.
    """

    days_off: dict[date, DeadlineReason]
    extra_working_days: dict[date, DeadlineReason]


def build_calendar_year(year: int, rules: CalendarRules) -> CalendarYear:
    if year not in SUPPORTED_YEARS:
        raise UnsupportedCalendarYear(
            f"the calendar knows the years {SUPPORTED_YEARS[0]} to {SUPPORTED_YEARS[-1]}, not {year}"
        )
    library = _load_holidays(year)
    extra_working_days = {
        day: DeadlineReason(code="worked-instead", params={"days": f"{day}"}) for day in library.weekend_workdays
    }
    days_off = {
        day: _build_weekend_reason(day)
        for day in iter_days_of_year(year)
        if rules.working_time.is_weekend(day) and day not in extra_working_days
    }
    days_off |= {day: _build_holiday_reason(day, library.get_list(day), rules) for day in library}
    _apply_calendar_corrections(days_off, extra_working_days, rules)
    return CalendarYear(_filter_days_by_year(year, days_off), _filter_days_by_year(year, extra_working_days))


def iter_days_of_year(year: int) -> Iterator[date]:
    first = date(year, 1, 1)
    return (first + timedelta(days=n) for n in range((date(year + 1, 1, 1) - first).days))


def _load_holidays(year: int) -> Kazakhstan:
    """Load Kazakhstan's holidays for this year and the next.

    The next year is needed because moving one of its days off can make a day of this year a working day. The language
    is set explicitly, because the library would otherwise use the machine's locale.
    """
    return Kazakhstan(years=(year, year + 1), expand=False, islamic_show_estimated=False, language="kk")


def _filter_days_by_year(year: int, days: dict[date, DeadlineReason]) -> dict[date, DeadlineReason]:
    return {day: reason for day, reason in days.items() if day.year == year}


def _build_weekend_reason(day: date) -> DeadlineReason:
    return DeadlineReason(code="weekend", params={"days": f"{day}", "count": "1"})


def _build_holiday_reason(day: date, names: list[str], rules: CalendarRules) -> DeadlineReason:
    """Build the explanation of why a holiday is a day off, from the holiday's names in the `holidays` library.

    If a holiday and a moved day off fall on the same date, name the holiday.
    """
    name = min(names, key=lambda name: (name not in rules.holidays, name))
    if match := TRANSFERRED_DAY_OFF_PATTERN.search(name):
        worked = date(int(match[3]), int(match[2]), int(match[1]))
        return DeadlineReason(code="day-off-transferred", params={"days": f"{day}", "worked": f"{worked}"})
    code: DeadlineReasonCode = "holiday-moved" if name.endswith(MOVED_HOLIDAY_SUFFIX) else "holiday"
    return DeadlineReason(
        code=code, params={"days": f"{day}", "holiday": rules.holidays[name.removesuffix(MOVED_HOLIDAY_SUFFIX)]}
    )


def _apply_calendar_corrections(
    days_off: dict[date, DeadlineReason], extra_working_days: dict[date, DeadlineReason], rules: CalendarRules
) -> None:
    for correction in rules.corrections:
        params = {"days": f"{correction.day}", "source": correction.source}
        days_off.pop(correction.day, None)
        extra_working_days.pop(correction.day, None)
        if correction.working:
            extra_working_days[correction.day] = DeadlineReason(code="corrected-working-day", params=params)
        else:
            days_off[correction.day] = DeadlineReason(code="corrected-day-off", params=params)
