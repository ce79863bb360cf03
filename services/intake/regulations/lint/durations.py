"""Convert time limits to a common unit, so that they can be compared and added."""

from typing import NamedTuple

from services.intake.regulations.lint.phrases import describe_time_limit
from shared.calendar.term import Term, TimeLimitUnit
from shared.case.disputes.hearing_periods import APPROXIMATE_DAYS_BY_TIME_UNIT

TIME_UNIT_CONVERSIONS: dict[TimeLimitUnit, tuple[TimeLimitUnit, int]] = {
    "minutes": ("minutes", 1),
    "hours": ("minutes", 60),
    "working_days": ("working_days", 1),
    "days": ("days", 1),
    "months": ("months", 1),
}
"""The base unit and conversion factor of each unit. Months, days and hours cannot be converted into each other."""


class Duration(NamedTuple):
    scale: TimeLimitUnit
    number: int


def convert_time_limit_to_duration(term: Term) -> Duration:
    scale, factor = TIME_UNIT_CONVERSIONS[term.unit]
    return Duration(scale, factor * term.count)


def time_limits_differ(term: Term | None, other: Term | None) -> bool:
    """Return whether two time limits differ.

    One hour equals sixty minutes. A missing time limit (None) differs from every stated time limit.
    """
    return (term and convert_time_limit_to_duration(term)) != (other and convert_time_limit_to_duration(other))


def get_time_limit_length_in_unit(scale: TimeLimitUnit, term: Term | None) -> int:
    """Return a time limit's length in the unit `scale`, or 0 if it cannot be converted to that unit."""
    duration = convert_time_limit_to_duration(term) if term else None
    return duration.number if duration and duration.scale == scale else 0


def format_time_limit_for_finding_key(term: Term | None) -> str:
    """Format a time limit for use in a finding's key, for example `3-working-days`."""
    return describe_time_limit(term).replace(" ", "-")


def convert_time_limit_to_whole_days(term: Term) -> int:
    return int(term.count * APPROXIMATE_DAYS_BY_TIME_UNIT[term.unit])
