"""The parts of an explanation: where counting started, what wasn't counted, where it ended."""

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
    """An instant as reasons keep it."""
    return at.astimezone(UTC).isoformat().replace("+00:00", "Z")


def days_between(first: date, last: date) -> Sequence[date]:
    """All days from the first to the last, both included."""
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
    """The term alone: «2 жұмыс күні»."""
    return format_quantity(str(term.count), TEXT_KEY_BY_UNIT[term.unit], locale)


def _start_shift_code(moment: datetime, calendar: Calendar) -> ReasonCode:
    spans = calendar.working_time(calendar.local_date(moment))
    if not spans:
        return "on-day-off"
    if moment < spans[0].begin:
        return "before-hours"
    return "in-break" if moment < spans[-1].begin else "after-hours"


def explain_days_off(days: Iterable[date], calendar: Calendar) -> tuple[Reason, ...]:
    """The non-working days among these: each run of a holiday in one reason, all weekends in one; then the days
    among them that a transfer or a correction made working days."""
    unique_days = sorted(set(days))
    off = [reason for day in unique_days if (reason := calendar.day_off_reason(day))]
    worked = [reason for day in unique_days if (reason := calendar.extra_working_day_reason(day))]
    weekends = [reason for reason in off if reason.code == "weekend"]
    return (*_merge_consecutive_days(r for r in off if r.code != "weekend"), *_merge_weekends(weekends), *worked)


def _merge_weekends(weekends: Sequence[Reason]) -> Iterator[Reason]:
    if weekends:
        days = f"{weekends[0].params['days']}/{weekends[-1].params['days']}"
        yield Reason(code="weekend", params={"days": days, "count": str(len(weekends))})


def _merge_consecutive_days(off: Iterable[Reason]) -> Iterator[Reason]:
    """Neighbouring days off of the same holiday as one reason."""
    run: Reason | None = None
    for reason in off:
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
    """Where it ended, and by which calendar; `first`: the day on which counting began."""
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
    """Working time as reasons tell it."""
    working_time = calendar.rules.working_time
    spans = {"hours": working_time.hours, "break": working_time.pause or ()}
    return {name: "/".join(f"{end:%H:%M}" for end in span) for name, span in spans.items()}
