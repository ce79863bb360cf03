"""Calculates a deadline from a starting moment and a time limit, with an explanation.

The acts do not define the counting rules, so the rules here are assumptions.
"""

from calendar import monthrange
from collections.abc import Iterator, Sequence
from datetime import UTC, date, datetime, time, timedelta
from functools import lru_cache
from typing import NamedTuple, Self

from pydantic import AwareDatetime, BaseModel, ConfigDict, model_validator

from shared.calendar.calendar import Calendar, Interval
from shared.calendar.explanation import (
    days_between,
    explain_days_off,
    explain_end,
    explain_start,
    explain_time_limit,
    format_utc,
    working_hours_params,
)
from shared.calendar.reason import Reason
from shared.calendar.term import Term

ONE_DAY = timedelta(days=1)
_DeadlineParts = tuple[datetime, tuple[Reason, ...], bool]
"""The deadline, its reasons (without the reason for the start of counting), and whether it is provisional."""


class Pause(BaseModel):
    """A period in which a time limit does not run. It includes `start` and excludes `end`."""

    model_config = ConfigDict(frozen=True, extra="forbid")

    start: AwareDatetime
    end: AwareDatetime

    @model_validator(mode="after")
    def check_ends_after_start(self) -> Self:
        if self.end <= self.start:
            raise ValueError(f"a pause ends after it starts; given: {self.start} to {self.end}")
        return self

    def overlaps(self, begin: datetime, end: datetime) -> bool:
        return self.start < end and begin < self.end


class Due(BaseModel):
    """A deadline: the last instant (in UTC) at which an action is on time, with the reasons that explain it.

    It is `provisional` if it depends on days that are not yet confirmed by the official calendar.
    """

    model_config = ConfigDict(frozen=True, extra="forbid")

    at: AwareDatetime
    because: tuple[Reason, ...]
    provisional: bool


class _CountResult(NamedTuple):
    """The result of counting a time limit: the deadline, the days examined, and the reasons that the counting rule
    adds.
    """

    at: datetime
    days: Sequence[date]
    rule_reasons: tuple[Reason, ...]


def compute_deadline(moment: datetime, term: Term, calendar: Calendar, pauses: Sequence[Pause] = ()) -> Due:
    """Return the deadline of a time limit that runs from `moment`.

    Raise ValueError if `moment` has no offset or the calendar does not cover its year.
    """
    if moment.tzinfo is None:
        raise ValueError(f"the moment {moment.isoformat()} has no offset; state it, for example {moment.isoformat()}Z")
    start = _next_working_time(moment.astimezone(UTC), calendar)
    first = calendar.local_date(moment)
    if pauses or term.minutes or term.hours:
        at, because, provisional = _compute_end(
            first, start, term, calendar, sorted(pauses, key=lambda pause: pause.start)
        )
    else:
        at, because, provisional = _compute_end_for_start_day(first, calendar.local_date(start), term, calendar)
    return Due(at=at, because=(explain_start(moment, start, calendar), *because), provisional=provisional)


@lru_cache(10_000)
def _compute_end_for_start_day(first: date, start: date, term: Term, calendar: Calendar) -> _DeadlineParts:
    """Compute the end of a time limit in days or months.

    It is the same for all cases that start on one day, so it is cached.
    """
    return _compute_end(first, _end_of_working_day(start, calendar), term, calendar, ())


def _compute_end(
    first: date, start: datetime, term: Term, calendar: Calendar, pauses: Sequence[Pause]
) -> _DeadlineParts:
    counted = _count_time_limit(start, term, calendar, pauses)
    days = (*days_between(first, calendar.local_date(start)), *counted.days)
    provisional = not calendar.is_confirmed(first, calendar.local_date(counted.at))
    because = (
        explain_time_limit(term),
        *counted.rule_reasons,
        *explain_days_off(days, calendar),
        *(_pause_reason(pause) for pause in pauses if pause.overlaps(start, counted.at)),
        *explain_end(first, counted.at, calendar, provisional),
    )
    return counted.at, because, provisional


def deadline_on_day(day: date, calendar: Calendar) -> Due:
    """Return the deadline for an act that names a fixed day: the end of work on that day or the last working day before
    it.
    """
    last = next(d for d in (day - n * ONE_DAY for n in range(366)) if calendar.is_working_day(d))
    at, provisional = _end_of_working_day(last, calendar), not calendar.is_confirmed(last, day)
    because = (
        Reason(code="until-day", params={"days": f"{day}"}),
        *explain_days_off(days_between(last, day), calendar),
        *explain_end(last, at, calendar, provisional),
    )
    return Due(at=at, because=because, provisional=provisional)


def _next_working_time(moment: datetime, calendar: Calendar) -> datetime:
    return next(max(moment, span.begin) for span in _working_intervals_after(moment, calendar))


def _working_intervals_after(moment: datetime, calendar: Calendar) -> Iterator[Interval]:
    """Yield the working intervals that end after `moment`."""
    for day in _days_from(calendar.local_date(moment)):
        yield from (span for span in calendar.working_time(day) if moment < span.end)


def _days_from(day: date) -> Iterator[date]:
    while True:
        yield day
        day += ONE_DAY


def _count_time_limit(start: datetime, term: Term, calendar: Calendar, pauses: Sequence[Pause]) -> _CountResult:
    if term.working_days:
        return _count_working_days(start, term.working_days, calendar, pauses)
    if term.days:
        return _count_days(start, term.days, calendar, pauses)
    if term.months:
        return _count_months(start, term.months, calendar, pauses)
    return _count_working_time(start, timedelta(minutes=term.minutes or 0, hours=term.hours or 0), calendar, pauses)


def _count_working_time(
    start: datetime, length: timedelta, calendar: Calendar, pauses: Sequence[Pause]
) -> _CountResult:
    """Count minutes or hours of working time outside pauses. A limit that exactly fills an interval ends at its end."""
    at, left = start, length
    for span in _unpaused_intervals(start, calendar, pauses):
        at = min(span.end, span.begin + left)
        left -= at - span.begin
        if not left:
            break
    rule = (Reason(code="working-time-only", params=working_hours_params(calendar)),)
    return _CountResult(at, days_between(calendar.local_date(start), calendar.local_date(at)), rule)


def _unpaused_intervals(start: datetime, calendar: Calendar, pauses: Sequence[Pause]) -> Iterator[Interval]:
    for span in _working_intervals_after(start, calendar):
        begin = max(start, span.begin)
        for pause in pauses:
            if begin < pause.start < span.end:
                yield Interval(begin, pause.start)
            if pause.start < span.end:
                begin = max(begin, pause.end)
        if begin < span.end:
            yield Interval(begin, span.end)


def _count_working_days(start: datetime, count: int, calendar: Calendar, pauses: Sequence[Pause]) -> _CountResult:
    """Count working days. Skip the starting day and any day with a pause during its working hours."""
    first = calendar.local_date(start)
    for day in _days_from(first + ONE_DAY):
        if calendar.is_working_day(day) and not (pauses and _is_paused(calendar.working_time(day), pauses)):
            count -= 1
        if not count:
            break
    rule = (Reason(code="first-day-not-counted", params={"days": f"{first}"}),)
    return _CountResult(_end_of_working_day(day, calendar), days_between(first, day), rule)


def _count_days(start: datetime, days: int, calendar: Calendar, pauses: Sequence[Pause]) -> _CountResult:
    """Count calendar days from the day after the start, add the paused days, then move to the next working day."""
    first = calendar.local_date(start)
    last = _extend_by_paused_days(first, first + days * ONE_DAY, calendar, pauses)
    day = next(day for day in _days_from(last) if calendar.is_working_day(day))
    rule = (Reason(code="first-day-not-counted", params={"days": f"{first}"}),)
    return _CountResult(_end_of_working_day(day, calendar), days_between(last, day), rule)


def _count_months(start: datetime, months: int, calendar: Calendar, pauses: Sequence[Pause]) -> _CountResult:
    """Count months to the same day of the month (or its last day), add the paused days, then move to a working day."""
    first = calendar.local_date(start)
    same = add_months(first, months)
    last = _extend_by_paused_days(first, same, calendar, pauses)
    day = next(day for day in _days_from(last) if calendar.is_working_day(day))
    short = (Reason(code="month-too-short", params={"days": f"{same}"}),) if same.day != first.day else ()
    return _CountResult(_end_of_working_day(day, calendar), days_between(last, day), short)


def add_months(day: date, months: int) -> date:
    """Return the same day of the month `months` months later, or that month's last day if it is shorter."""
    years, month = divmod(day.month - 1 + months, 12)
    year = day.year + years
    return date(year, month + 1, min(day.day, monthrange(year, month + 1)[1]))


def _extend_by_paused_days(first: date, last: date, calendar: Calendar, pauses: Sequence[Pause]) -> date:
    if not pauses:
        return last
    left = (last - first).days
    running = (
        day for day in _days_from(first + ONE_DAY) if not _is_paused([_whole_day_interval(day, calendar)], pauses)
    )
    return next(day for n, day in enumerate(running, 1) if n == left)


def _whole_day_interval(day: date, calendar: Calendar) -> Interval:
    return Interval(*(datetime.combine(on, time(), calendar.zone) for on in (day, day + ONE_DAY)))


def _is_paused(spans: Sequence[Interval], pauses: Sequence[Pause]) -> bool:
    return any(pause.overlaps(span.begin, span.end) for pause in pauses for span in spans)


def _end_of_working_day(day: date, calendar: Calendar) -> datetime:
    return calendar.working_time(day)[-1].end


def _pause_reason(pause: Pause) -> Reason:
    return Reason(code="paused", params={"start": format_utc(pause.start), "end": format_utc(pause.end)})
