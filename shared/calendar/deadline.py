"""Calculates a deadline from a start time and a time limit, with an explanation.

The legal acts do not define the counting rules, so the rules here are assumptions.
"""

from calendar import monthrange
from collections.abc import Iterator, Sequence
from datetime import UTC, date, datetime, time, timedelta
from functools import lru_cache
from itertools import takewhile
from typing import NamedTuple, Self

from pydantic import AwareDatetime, BaseModel, ConfigDict, model_validator

from shared.calendar.calendar import Calendar, WorkingTimeInterval
from shared.calendar.explanation import (
    build_working_hours_params,
    explain_days_off,
    explain_time_limit_end,
    explain_time_limit_length,
    explain_time_limit_start,
    format_utc,
    list_dates_in_inclusive_range,
)
from shared.calendar.reason import DeadlineReason
from shared.calendar.term import Term

ONE_DAY = timedelta(days=1)
_DeadlineWithExplanation = tuple[datetime, tuple[DeadlineReason, ...], bool]
"""A tuple of the deadline, its explanation, and whether the deadline is provisional.

The explanation does not yet say when counting started.
"""


class TimeLimitPause(BaseModel):
    """A period in which a time limit does not run. It includes `start` and excludes `end`."""

    model_config = ConfigDict(frozen=True, extra="forbid")

    start: AwareDatetime
    end: AwareDatetime

    @model_validator(mode="after")
    def check_pause_ends_after_start(self) -> Self:
        if self.end <= self.start:
            raise ValueError(f"a pause ends after it starts; given: {self.start} to {self.end}")
        return self

    def overlaps_period(self, begin: datetime, end: datetime) -> bool:
        return self.start < end and begin < self.end


class CalculatedDeadline(BaseModel):
    """A deadline: the last instant (in UTC) at which an action is on time, with the reasons that explain it.

    It is `provisional` if it depends on days that are not yet confirmed by the official calendar.
    """

    model_config = ConfigDict(frozen=True, extra="forbid")

    at: AwareDatetime
    because: tuple[DeadlineReason, ...]
    provisional: bool


class _DeadlineCalculationResult(NamedTuple):
    """An intermediate result of calculating a deadline.

    `at` is the deadline. `days` are the days that were examined. `rule_reasons` explain the counting rules used.
    """

    at: datetime
    days: Sequence[date]
    rule_reasons: tuple[DeadlineReason, ...]


def compute_deadline(
    moment: datetime, term: Term, calendar: Calendar, pauses: Sequence[TimeLimitPause] = ()
) -> CalculatedDeadline:
    """Return the deadline of a time limit that runs from `moment`.

    Raise ValueError if `moment` has no offset or the calendar does not cover its year.
    """
    if moment.tzinfo is None:
        raise ValueError(f"the moment {moment.isoformat()} has no offset; state it, for example {moment.isoformat()}Z")
    return _compute_office_deadline(moment.astimezone(UTC), term, calendar, tuple(pauses))


@lru_cache(2_000)
def _compute_office_deadline(
    moment: datetime, term: Term, calendar: Calendar, pauses: tuple[TimeLimitPause, ...]
) -> CalculatedDeadline:
    """Compute the deadline of an office's time limit that starts at `moment`.

    The result is cached, because every read model asks for a case's deadlines again after each of its events.
    """
    start = _find_next_working_instant(moment, calendar)
    first = calendar.to_local_date(moment)
    if pauses or term.minutes or term.hours:
        at, because, provisional = _compute_deadline_with_explanation(
            first, start, term, calendar, sorted(pauses, key=lambda pause: pause.start)
        )
    else:
        at, because, provisional = _compute_deadline_for_start_day(first, calendar.to_local_date(start), term, calendar)
    return CalculatedDeadline(
        at=at, because=(explain_time_limit_start(moment, start, calendar), *because), provisional=provisional
    )


def compute_applicant_deadline(
    moment: datetime, term: Term, calendar: Calendar, pauses: Sequence[TimeLimitPause] = ()
) -> CalculatedDeadline:
    """Return the deadline of a time limit that the applicant must meet, such as the limit for filing a complaint.

    An office's time limit starts when the office next works. An applicant's days, working days and months are counted
    from the date of the event, even if it is a day off (Civil Code, article 173). A last day that is a day off still moves
    to the next working day (article 175).
    """
    if term.minutes or term.hours:
        return compute_deadline(moment, term, calendar, pauses)
    start = moment.astimezone(UTC)
    at, because, provisional = _compute_deadline_with_explanation(
        calendar.to_local_date(start), start, term, calendar, sorted(pauses, key=lambda pause: pause.start)
    )
    return CalculatedDeadline(
        at=at, because=(explain_time_limit_start(start, start, calendar), *because), provisional=provisional
    )


@lru_cache(10_000)
def _compute_deadline_for_start_day(
    first: date, start: date, term: Term, calendar: Calendar
) -> _DeadlineWithExplanation:
    """Compute the end of a time limit in days or months.

    It is the same for all cases that start on one day, so it is cached.
    """
    return _compute_deadline_with_explanation(first, _get_end_of_working_day(start, calendar), term, calendar, ())


def _compute_deadline_with_explanation(
    first: date, start: datetime, term: Term, calendar: Calendar, pauses: Sequence[TimeLimitPause]
) -> _DeadlineWithExplanation:
    counted = _find_end_of_time_limit(start, term, calendar, pauses)
    start_day = calendar.to_local_date(start)
    days = (
        *(list_dates_in_inclusive_range(first, start_day) if calendar.is_working_day(start_day) else ()),
        *counted.days,
    )
    provisional = not calendar.is_period_officially_confirmed(first, calendar.to_local_date(counted.at))
    because = (
        explain_time_limit_length(term),
        *counted.rule_reasons,
        *explain_days_off(days, calendar),
        *(_explain_time_limit_pause(pause) for pause in pauses if pause.overlaps_period(start, counted.at)),
        *explain_time_limit_end(first, counted.at, calendar, provisional),
    )
    return counted.at, because, provisional


def compute_deadline_for_fixed_day(day: date, calendar: Calendar) -> CalculatedDeadline:
    """Return the deadline when a legal act names a fixed due day.

    The deadline is the end of work on that day. If that is a day off, it is the end of the last working day before it.
    """
    last = next(d for d in (day - n * ONE_DAY for n in range(366)) if calendar.is_working_day(d))
    at, provisional = _get_end_of_working_day(last, calendar), not calendar.is_period_officially_confirmed(last, day)
    because = (
        DeadlineReason(code="until-day", params={"days": f"{day}"}),
        *explain_days_off(list_dates_in_inclusive_range(last, day), calendar),
        *explain_time_limit_end(last, at, calendar, provisional),
    )
    return CalculatedDeadline(at=at, because=because, provisional=provisional)


def measure_working_time(
    start: datetime, end: datetime, calendar: Calendar, pauses: Sequence[TimeLimitPause] = ()
) -> timedelta:
    """Return the working time between two instants, without the pauses."""
    spans = takewhile(lambda span: span.begin < end, _iter_unpaused_working_intervals(start, calendar, pauses))
    return sum((min(span.end, end) - span.begin for span in spans), timedelta())


def _find_next_working_instant(moment: datetime, calendar: Calendar) -> datetime:
    return next(max(moment, span.begin) for span in _iter_working_intervals_after(moment, calendar))


def _iter_working_intervals_after(moment: datetime, calendar: Calendar) -> Iterator[WorkingTimeInterval]:
    """Yield the working intervals that end after `moment`."""
    for day in _iter_days_from(calendar.to_local_date(moment)):
        yield from (span for span in calendar.get_working_intervals(day) if moment < span.end)


def _iter_days_from(day: date) -> Iterator[date]:
    while True:
        yield day
        day += ONE_DAY


def _find_end_of_time_limit(
    start: datetime, term: Term, calendar: Calendar, pauses: Sequence[TimeLimitPause]
) -> _DeadlineCalculationResult:
    if term.working_days:
        return _find_deadline_in_working_days(start, term.working_days, calendar, pauses)
    if term.days:
        return _find_deadline_in_calendar_days(start, term.days, calendar, pauses)
    if term.months:
        return _find_deadline_in_months(start, term.months, calendar, pauses)
    return _find_deadline_in_working_time(
        start, timedelta(minutes=term.minutes or 0, hours=term.hours or 0), calendar, pauses
    )


def _find_deadline_in_working_time(
    start: datetime, length: timedelta, calendar: Calendar, pauses: Sequence[TimeLimitPause]
) -> _DeadlineCalculationResult:
    """Find the deadline of a time limit in minutes or hours. Only working time outside pauses is counted.

    If the time runs out exactly when work stops, the deadline is that moment, not the moment when work starts again.
    """
    at, left = start, length
    for span in _iter_unpaused_working_intervals(start, calendar, pauses):
        at = min(span.end, span.begin + left)
        left -= at - span.begin
        if not left:
            break
    rule = (DeadlineReason(code="working-time-only", params=build_working_hours_params(calendar)),)
    return _DeadlineCalculationResult(
        at, list_dates_in_inclusive_range(calendar.to_local_date(start), calendar.to_local_date(at)), rule
    )


def _iter_unpaused_working_intervals(
    start: datetime, calendar: Calendar, pauses: Sequence[TimeLimitPause]
) -> Iterator[WorkingTimeInterval]:
    for span in _iter_working_intervals_after(start, calendar):
        begin = max(start, span.begin)
        for pause in pauses:
            if begin < pause.start < span.end:
                yield WorkingTimeInterval(begin, pause.start)
            if pause.start < span.end:
                begin = max(begin, pause.end)
        if begin < span.end:
            yield WorkingTimeInterval(begin, span.end)


def _find_deadline_in_working_days(
    start: datetime, count: int, calendar: Calendar, pauses: Sequence[TimeLimitPause]
) -> _DeadlineCalculationResult:
    """Find the deadline of a time limit in working days.

    The starting day is not counted. Neither is a day on which the time limit was paused during working hours.
    """
    first = calendar.to_local_date(start)
    for day in _iter_days_from(first + ONE_DAY):
        if calendar.is_working_day(day) and not (
            pauses and _overlaps_any_pause(calendar.get_working_intervals(day), pauses)
        ):
            count -= 1
        if not count:
            break
    rule = (DeadlineReason(code="first-day-not-counted", params={"days": f"{first}"}),)
    return _DeadlineCalculationResult(
        _get_end_of_working_day(day, calendar), list_dates_in_inclusive_range(first, day), rule
    )


def _find_deadline_in_calendar_days(
    start: datetime, days: int, calendar: Calendar, pauses: Sequence[TimeLimitPause]
) -> _DeadlineCalculationResult:
    """Find the deadline of a time limit in calendar days.

    Count from the day after the start and add the paused days. If the result is a day off, move to the next working
    day.
    """
    first = calendar.to_local_date(start)
    last = _extend_deadline_by_paused_days(first, first + days * ONE_DAY, calendar, pauses)
    day = next(day for day in _iter_days_from(last) if calendar.is_working_day(day))
    rule = (DeadlineReason(code="first-day-not-counted", params={"days": f"{first}"}),)
    return _DeadlineCalculationResult(
        _get_end_of_working_day(day, calendar), list_dates_in_inclusive_range(last, day), rule
    )


def _find_deadline_in_months(
    start: datetime, months: int, calendar: Calendar, pauses: Sequence[TimeLimitPause]
) -> _DeadlineCalculationResult:
    """Find the deadline of a time limit in months.

    Go to the same day of the target month (or its last day) and add the paused days. If the result is a day off, move
    to the next working day.
    """
    first = calendar.to_local_date(start)
    same = add_months(first, months)
    last = _extend_deadline_by_paused_days(first, same, calendar, pauses)
    day = next(day for day in _iter_days_from(last) if calendar.is_working_day(day))
    short = (DeadlineReason(code="month-too-short", params={"days": f"{same}"}),) if same.day != first.day else ()
    return _DeadlineCalculationResult(
        _get_end_of_working_day(day, calendar), list_dates_in_inclusive_range(last, day), short
    )


def add_months(day: date, months: int) -> date:
    """Return the same day of the month `months` months later, or that month's last day if it is shorter."""
    years, month = divmod(day.month - 1 + months, 12)
    year = day.year + years
    return date(year, month + 1, min(day.day, monthrange(year, month + 1)[1]))


def _extend_deadline_by_paused_days(
    first: date, last: date, calendar: Calendar, pauses: Sequence[TimeLimitPause]
) -> date:
    if not pauses:
        return last
    left = (last - first).days
    running = (
        day
        for day in _iter_days_from(first + ONE_DAY)
        if not _overlaps_any_pause([_build_whole_day_interval(day, calendar)], pauses)
    )
    return next(day for n, day in enumerate(running, 1) if n == left)


def _build_whole_day_interval(day: date, calendar: Calendar) -> WorkingTimeInterval:
    return WorkingTimeInterval(*(datetime.combine(on, time(), calendar.zone) for on in (day, day + ONE_DAY)))


def _overlaps_any_pause(spans: Sequence[WorkingTimeInterval], pauses: Sequence[TimeLimitPause]) -> bool:
    return any(pause.overlaps_period(span.begin, span.end) for pause in pauses for span in spans)


def _get_end_of_working_day(day: date, calendar: Calendar) -> datetime:
    return calendar.get_working_intervals(day)[-1].end


def _explain_time_limit_pause(pause: TimeLimitPause) -> DeadlineReason:
    return DeadlineReason(code="paused", params={"start": format_utc(pause.start), "end": format_utc(pause.end)})
