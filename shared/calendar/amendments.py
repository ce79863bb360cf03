"""The calendar changes that operators have entered, which apply on top of the calendar files.

A deadline is calculated without access to a database, so the process keeps its own copy of the amendments.
Why: docs/decisions/0018-load-calendar-data-at-startup.md
"""

from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass
from datetime import date
from typing import NamedTuple

from shared.calendar.rules import CalendarDayCorrection, CalendarOverlay, CalendarRules, CalendarYearConfirmation


class Amendment(NamedTuple):
    calendar: str
    days_off: tuple[date, ...]
    working_days: tuple[date, ...]
    confirmed_year: int | None
    source: str

    def apply_to_calendar_rules(self, rules: CalendarRules) -> CalendarRules:
        days = dict.fromkeys(self.days_off, False) | dict.fromkeys(self.working_days, True)
        years = [self.confirmed_year] if self.confirmed_year else []
        overlay = CalendarOverlay(
            revision=rules.revision + 1,
            confirmed={year: CalendarYearConfirmation(until=date(year, 12, 31), source=self.source) for year in years},
            corrections=tuple(CalendarDayCorrection(day=day, working=days[day], source=self.source) for day in days),
        )
        return overlay.apply_to_calendar_rules(rules)


@dataclass(frozen=True, eq=False)
class Amendments:
    """All amendments, oldest first. It is compared by identity, which makes it a cheap key of a cache."""

    entries: tuple[Amendment, ...] = ()


NO_AMENDMENTS = Amendments()
_amendments_by_holder: dict[object, Amendments] = {}
_adopted = NO_AMENDMENTS
_assumed = ContextVar[Amendments | None]("assumed amendments", default=None)


def get_amendments() -> Amendments:
    return _assumed.get() or _adopted


def adopt_amendments(holder: object, entries: Iterable[Amendment]) -> bool:
    """Record the amendments that one service knows, and return whether the process's calendars have changed.

    The services of one process receive the same amendments at different moments, so the longest list applies.
    """
    global _adopted
    _amendments_by_holder.pop(holder, None)
    if known := tuple(entries):
        _amendments_by_holder[holder] = Amendments(known)
    longest = max(_amendments_by_holder.values(), key=lambda one: len(one.entries), default=NO_AMENDMENTS)
    if longest.entries == _adopted.entries:
        return False
    _adopted = longest
    return True


@contextmanager
def assume_amendments(amendments: Amendments) -> Iterator[None]:
    """Let the current task calculate with these amendments. It must not put a case into a shared cache meanwhile."""
    token = _assumed.set(amendments)
    try:
        yield
    finally:
        _assumed.reset(token)
