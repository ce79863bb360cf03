"""Builds the reasons that explain a deadline: where counting started, which days were skipped, and where it ended."""

from collections.abc import Iterable, Iterator, Sequence
from datetime import UTC, date, datetime, timedelta

from shared.calendar.calendar import Calendar
from shared.calendar.reason import Locale, Reason, ReasonCode, format_quantity
from shared.calendar.term import Term, Unit

REASON_CODE_BY_UNIT: dict[Unit, ReasonCode] = {
    "minutes": "term-minutes",
    "hours": "term-hours",
    "working_days": "term-working-days",
    "days": "term-days",
    "months": "term-months",
}
TEXT_KEY_BY_UNIT: dict[Unit, str] = {
    "minutes": "minutes",
    "hours": "hours-count",
    "working_days": "working-days",
    "days": "days-count",
    "months": "months",
}


def format_utc(at: datetime) -> str:
    """Format an instant as RFC 3339 in UTC, the form in which reasons store it."""
    return at.astimezone(UTC).isoformat().replace("+00:00", "Z")


def days_between(first: date, last: date) -> Sequence[date]:
    """Return all days from `first` to `last`, inclusive."""
    return [first + timedelta(days=n) for n in range((last - first).days + 1)]


def explain_start(moment: datetime, start: datetime, calendar: Calendar) -> Reason:
    if moment == start:
        return Reason(code="counted-from", params={"moment": format_utc(moment)})
    return Reason(
        code=_start_shift_code(moment, calendar), params={"moment": format_utc(moment), "to": format_utc(start)}
    )


def explain_time_limit(term: Term) -> Reason:
    return Reason(code=REASON_CODE_BY_UNIT[term.unit], params={"count": str(term.count)})


def time_limit_text(term: Term, locale: Locale) -> str:
    """Format a time limit in one language, such as «2 жұмыс күні» (2 working days)."""
    return format_quantity(str(term.count), TEXT_KEY_BY_UNIT[term.unit], locale)


def _start_shift_code(moment: datetime, calendar: Calendar) -> ReasonCode:
    spans = calendar.working_time(calendar.local_date(moment))
    if not spans:
        return "on-day-off"
    if moment < spans[0].begin:
        return "before-hours"
    return "in-break" if moment < spans[-1].begin else "after-hours"


def explain_days_off(days: Iterable[date], calendar: Calendar) -> tuple[Reason, ...]:
    """Return reasons for the non-working days among `days`, and for days off that were made working days.

    Consecutive days of one holiday become one reason, and all weekend days become one reason.
    """
    unique_days = sorted(set(days))
    days_off = [reason for day in unique_days if (reason := calendar.day_off_reason(day))]
    extra_working_days = [reason for day in unique_days if (reason := calendar.extra_working_day_reason(day))]
    weekends = [reason for reason in days_off if reason.code == "weekend"]
    return (
        *_merge_consecutive_days(r for r in days_off if r.code != "weekend"),
        *_merge_weekends(weekends),
        *extra_working_days,
    )


def _merge_weekends(weekends: Sequence[Reason]) -> Iterator[Reason]:
    if weekends:
        days = f"{weekends[0].params['days']}/{weekends[-1].params['days']}"
        yield Reason(code="weekend", params={"days": days, "count": str(len(weekends))})


def _merge_consecutive_days(days_off: Iterable[Reason]) -> Iterator[Reason]:
    """Merge consecutive days off for the same holiday into one reason."""
    run: Reason | None = None
    for reason in days_off:
        if run and _continues_run(run, reason):
            run = Reason(code=run.code, params={**run.params, "days": f"{_first_day(run)}/{_last_day(reason)}"})
            continue
        if run:
            yield run
        run = reason
    if run:
        yield run


def _continues_run(run: Reason, reason: Reason) -> bool:
    same = run.code == reason.code and {**run.params, "days": ""} == {**reason.params, "days": ""}
    return same and _last_day(run) + timedelta(days=1) == _first_day(reason)


def _first_day(reason: Reason) -> date:
    return date.fromisoformat(reason.params["days"].partition("/")[0])


def _last_day(reason: Reason) -> date:
    return date.fromisoformat(reason.params["days"].rpartition("/")[2])


def explain_end(first: date, at: datetime, calendar: Calendar, provisional: bool) -> Iterator[Reason]:
    """Yield the reasons that state the deadline and the calendar used. `first` is the day on which counting began."""
    last = calendar.local_date(at)
    yield Reason(code="due", params={"at": format_utc(at)})
    paragraph = calendar.rules.working_time.paragraph
    if paragraph:
        yield Reason(code="provider-hours-stated", params={**working_hours_params(calendar), "paragraph": paragraph})
    elif calendar.has_provider_hours:
        yield Reason(code="provider-hours", params=working_hours_params(calendar))
    for confirmation in calendar.later_confirmations(first, last):
        year = f"{confirmation.until.year}-01-01/{confirmation.until}"
        yield Reason(code="calendar-confirmed", params={"days": year, "source": confirmation.source})
    yield Reason(code="calendar-hours-stated" if paragraph else "calendar", params={"version": calendar.version})
    if provisional:
        yield Reason(code="provisional", params={"confirmed": "/".join(map(str, calendar.confirmed_period))})


def working_hours_params(calendar: Calendar) -> dict[str, str]:
    """Return the calendar's working hours and break as parameters of a reason."""
    working_time = calendar.rules.working_time
    spans = {"hours": working_time.hours, "break": working_time.pause or ()}
    return {name: "/".join(f"{end:%H:%M}" for end in span) for name, span in spans.items()}
