"""How long terms are, so that those of one scale can be compared and added."""

from typing import NamedTuple

from services.intake.lint.phrases import describe_time_limit
from shared.calendar.term import Term, Unit

BASE_UNITS: dict[Unit, tuple[Unit, int]] = {
    "minutes": ("minutes", 1),
    "hours": ("minutes", 60),
    "working_days": ("working_days", 1),
    "days": ("days", 1),
    "months": ("months", 1),
}
"""In which unit each is counted, and how many of it one makes. How many days a month has, or hours a day, no term says."""


class Duration(NamedTuple):
    scale: Unit
    number: int


def to_duration(term: Term) -> Duration:
    scale, factor = BASE_UNITS[term.unit]
    return Duration(scale, factor * term.count)


def time_limits_differ(term: Term | None, other: Term | None) -> bool:
    """Whether these are two terms: an hour is sixty minutes, and none is another than any."""
    return (term and to_duration(term)) != (other and to_duration(other))


def duration_in_unit(scale: Unit, term: Term | None) -> int:
    """What the term counts in this scale; nothing, if it is of another."""
    duration = to_duration(term) if term else None
    return duration.number if duration and duration.scale == scale else 0


def format_for_key(term: Term | None) -> str:
    """The term within a finding's key: `3-working-days`."""
    return describe_time_limit(term).replace(" ", "-")
