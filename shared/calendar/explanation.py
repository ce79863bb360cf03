"""Builds the reasons that explain a deadline: where counting started, which days were skipped, and where it ended."""

from collections.abc import Iterable, Iterator, Sequence
from datetime import UTC, date, datetime, timedelta

from shared.calendar.calendar import Calendar
from shared.calendar.reason import DeadlineReason, DeadlineReasonCode, Locale, format_quantity
from shared.calendar.term import Term, TimeLimitUnit

EXPLANATION_CODE_BY_TIME_UNIT: dict[TimeLimitUnit, DeadlineReasonCode] = {
    "minutes": "term-minutes",
    "hours": "term-hours",
    "working_days": "term-working-days",
    "days": "term-days",
    "months": "term-months",
}
TRANSLATION_KEY_BY_TIME_UNIT: dict[TimeLimitUnit, str] = {
    "minutes": "minutes",
    "hours": "hours-count",
    "working_days": "working-days",
    "days": "days-count",
    "months": "months",
}


def format_utc(at: datetime) -> str:
    """Format an instant as RFC 3339 in UTC, the form in which deadline explanations store it."""
    return at.astimezone(UTC).isoformat().replace("+00:00", "Z")


def list_dates_in_inclusive_range(first: date, last: date) -> Sequence[date]:
    """Return all days from `first` to `last`, inclusive."""
    return [first + timedelta(days=n) for n in range((last - first).days + 1)]


def explain_time_limit_start(moment: datetime, start: datetime, calendar: Calendar) -> DeadlineReason:
    if moment == start:
        return DeadlineReason(code="counted-from", params={"moment": format_utc(moment)})
    return DeadlineReason(
        code=_classify_non_working_start_time(moment, calendar),
        params={"moment": format_utc(moment), "to": format_utc(start)},
    )


def explain_time_limit_length(term: Term) -> DeadlineReason:
    return DeadlineReason(code=EXPLANATION_CODE_BY_TIME_UNIT[term.unit], params={"count": str(term.count)})


def format_time_limit_in_language(term: Term, locale: Locale) -> str:
    """Format a time limit in one language, such as «2 жұмыс күні» (2 working days)."""
    return format_quantity(str(term.count), TRANSLATION_KEY_BY_TIME_UNIT[term.unit], locale)


def _classify_non_working_start_time(moment: datetime, calendar: Calendar) -> DeadlineReasonCode:
    spans = calendar.get_working_intervals(calendar.to_local_date(moment))
    if not spans:
        return "on-day-off"
    if moment < spans[0].begin:
        return "before-hours"
    return "in-break" if moment < spans[-1].begin else "after-hours"


def explain_days_off(days: Iterable[date], calendar: Calendar) -> tuple[DeadlineReason, ...]:
    """Explain the non-working days among `days`, and the days off that were made working days.

    Consecutive days of one holiday share one line of the explanation. All weekend days share one line too.
    """
    unique_days = sorted(set(days))
    days_off = [reason for day in unique_days if (reason := calendar.get_day_off_reason(day))]
    extra_working_days = [reason for day in unique_days if (reason := calendar.get_extra_working_day_reason(day))]
    weekends = [reason for reason in days_off if reason.code == "weekend"]
    return (
        *_merge_consecutive_holiday_reasons(r for r in days_off if r.code != "weekend"),
        *_merge_weekend_reasons(weekends),
        *extra_working_days,
    )


def _merge_weekend_reasons(weekends: Sequence[DeadlineReason]) -> Iterator[DeadlineReason]:
    if weekends:
        days = f"{weekends[0].params['days']}/{weekends[-1].params['days']}"
        yield DeadlineReason(code="weekend", params={"days": days, "count": str(len(weekends))})


def _merge_consecutive_holiday_reasons(days_off: Iterable[DeadlineReason]) -> Iterator[DeadlineReason]:
    """Merge consecutive days off for the same holiday into one line of a deadline's explanation."""
    run: DeadlineReason | None = None
    for reason in days_off:
        if run and _is_next_day_of_same_holiday(run, reason):
            run = DeadlineReason(
                code=run.code,
                params={
                    **run.params,
                    "days": f"{_get_first_day_of_date_range(run)}/{_get_last_day_of_date_range(reason)}",
                },
            )
            continue
        if run:
            yield run
        run = reason
    if run:
        yield run


def _is_next_day_of_same_holiday(run: DeadlineReason, reason: DeadlineReason) -> bool:
    same = run.code == reason.code and {**run.params, "days": ""} == {**reason.params, "days": ""}
    return same and _get_last_day_of_date_range(run) + timedelta(days=1) == _get_first_day_of_date_range(reason)


def _get_first_day_of_date_range(reason: DeadlineReason) -> date:
    return date.fromisoformat(reason.params["days"].partition("/")[0])


def _get_last_day_of_date_range(reason: DeadlineReason) -> date:
    return date.fromisoformat(reason.params["days"].rpartition("/")[2])


def explain_time_limit_end(
    first: date, at: datetime, calendar: Calendar, provisional: bool
) -> Iterator[DeadlineReason]:
    """Yield the last lines of a deadline's explanation: the deadline itself and the calendar used.

    `first` is the day on which counting began.
    """
    last = calendar.to_local_date(at)
    yield DeadlineReason(code="due", params={"at": format_utc(at)})
    paragraph = calendar.rules.working_time.paragraph
    if paragraph:
        yield DeadlineReason(
            code="provider-hours-stated", params={**build_working_hours_params(calendar), "paragraph": paragraph}
        )
    elif calendar.has_provider_hours:
        yield DeadlineReason(code="provider-hours", params=build_working_hours_params(calendar))
    for confirmation in calendar.get_years_confirmed_in_calendar_updates(first, last):
        year = f"{confirmation.until.year}-01-01/{confirmation.until}"
        yield DeadlineReason(code="calendar-confirmed", params={"days": year, "source": confirmation.source})
    yield DeadlineReason(
        code="calendar-hours-stated" if paragraph else "calendar", params={"version": calendar.version}
    )
    if provisional:
        yield DeadlineReason(
            code="provisional", params={"confirmed": "/".join(map(str, calendar.officially_confirmed_period))}
        )


def build_working_hours_params(calendar: Calendar) -> dict[str, str]:
    """Return the calendar's working hours and break as template parameters for a deadline's explanation."""
    working_time = calendar.rules.working_time
    spans = {"hours": working_time.hours, "break": working_time.pause or ()}
    return {name: "/".join(f"{end:%H:%M}" for end in span) for name, span in spans.items()}
