"""The functions of the expression language. Acts store expressions as written, so a released meaning never changes."""

import math
from collections.abc import Callable
from datetime import date
from fractions import Fraction
from typing import Literal, NamedTuple

from shared.calendar.calendar import Calendar
from shared.calendar.deadline import ONE_DAY, add_months
from shared.rules.expression import Value

MAX_DIGITS = 100
"""The limit on a number's numerator and on its denominator."""
MIN_YEAR, MAX_YEAR = 1900, 2199
MONTHS_BY_PERIOD = {"month": 1, "quarter": 3, "year": 12}
AGGREGATES = ("sum", "count", "any", "all", "min", "max")

Kind = Literal["number", "date", "yes-no", "choice", "text"]


class ImpossibleValue(ArithmeticError):
    """A value cannot be calculated. The only argument is the cause, a key of `names/calculation-faults.yaml`."""


class Function(NamedTuple):
    """`parameters` is None for two or more numbers, or two or more dates. The result is then of their kind."""

    parameters: tuple[Kind, ...] | None
    result: Kind | None
    apply: Callable[..., Value]
    needs_calendar: bool = False


def _require_whole(number: Fraction) -> int:
    if number.denominator != 1:
        raise ImpossibleValue("not-whole")
    return number.numerator


def _build_date(year: Fraction, month: Fraction, day: Fraction) -> date:
    return date(_require_whole(year), _require_whole(month), _require_whole(day))


def find_end_of_period(day: date, period: str) -> date:
    months = MONTHS_BY_PERIOD[period]
    return add_months(day.replace(day=1), months - (day.month - 1) % months) - ONE_DAY


def _find_working_day_from(calendar: Calendar, day: date) -> date:
    while not calendar.is_working_day(day):
        day += ONE_DAY
    return day


def _count_months_between(start: date, end: date) -> int:
    """Count completed months. One that starts on the 31st is complete on the last day of a shorter month."""
    if end < start:
        return -_count_months_between(end, start)
    months = (end.year - start.year) * 12 + end.month - start.month
    return months - (add_months(start, months) > end)


def _count_years_between(start: date, end: date) -> Fraction:
    return Fraction(math.trunc(Fraction(_count_months_between(start, end), 12)))


FUNCTIONS: dict[str, Function] = {
    "min": Function(None, None, min),
    "max": Function(None, None, max),
    "ceil": Function(("number",), "number", lambda number: Fraction(math.ceil(number))),
    "floor": Function(("number",), "number", lambda number: Fraction(math.floor(number))),
    "date": Function(("number", "number", "number"), "date", _build_date),
    "year_of": Function(("date",), "number", lambda day: Fraction(day.year)),
    "add_months": Function(("date", "number"), "date", lambda day, months: add_months(day, _require_whole(months))),
    "end_of": Function(("date", "choice"), "date", find_end_of_period),
    "working_day_from": Function(("date",), "date", _find_working_day_from, needs_calendar=True),
    "years_between": Function(("date", "date"), "number", _count_years_between),
    "months_between": Function(("date", "date"), "number", lambda a, b: Fraction(_count_months_between(a, b))),
    "days_between": Function(("date", "date"), "number", lambda start, end: Fraction((end - start).days)),
}


def call_function(name: str, arguments: list[Value], calendar: Calendar) -> Value:
    """Raise ImpossibleValue."""
    function = FUNCTIONS[name]
    try:
        result = function.apply(calendar, *arguments) if function.needs_calendar else function.apply(*arguments)
    except ValueError, OverflowError:
        raise ImpossibleValue("no-such-date") from None
    if isinstance(result, date) and not MIN_YEAR <= result.year <= MAX_YEAR:
        raise ImpossibleValue("no-such-date")
    return result
