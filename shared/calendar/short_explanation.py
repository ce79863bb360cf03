"""Shortens the explanation of a deadline to the start, the time limit, the days off and the legal paragraph.

The full explanation, which includes the version of the calendar data, is not changed.
"""

from collections.abc import Iterable, Iterator, Sequence
from datetime import date

from shared.calendar.reason import DeadlineReason, DeadlineReasonCode

REASON_CODES_IN_SHORT_EXPLANATION: tuple[DeadlineReasonCode, ...] = (
    "before-hours",
    "in-break",
    "after-hours",
    "on-day-off",
    "term-minutes",
    "term-hours",
    "term-working-days",
    "term-days",
    "term-months",
    "until-day",
    "working-time-only",
    "first-day-not-counted",
    "month-too-short",
    "paused",
    "extended",
    "provisional",
)
"""The codes of the lines that a deadline's short explanation copies unchanged from the full one, in this order."""
REASON_CODES_FOR_DAYS_OFF: tuple[DeadlineReasonCode, ...] = (
    "holiday",
    "holiday-moved",
    "day-off-transferred",
    "corrected-day-off",
)


def shorten_deadline_explanation(reasons: Sequence[DeadlineReason], paragraph: str | None) -> list[DeadlineReason]:
    """Shorten the explanation of how a deadline was calculated to the few lines that an applicant needs to verify it."""
    kept_reasons = sorted(
        (r for r in reasons if r.code in REASON_CODES_IN_SHORT_EXPLANATION),
        key=lambda r: REASON_CODES_IN_SHORT_EXPLANATION.index(r.code),
    )
    return [
        *_explain_when_time_limit_started(reasons),
        *kept_reasons,
        *_summarise_days_off(reasons),
        *_cite_legal_paragraph(paragraph),
    ]


def _explain_when_time_limit_started(reasons: Iterable[DeadlineReason]) -> Iterator[DeadlineReason]:
    """Yield the explanation line that says when a time limit started.

    Yield nothing if the time limit is counted in whole days from the next day.
    """
    if not any(r.code == "first-day-not-counted" for r in reasons):
        yield from (r for r in reasons if r.code == "counted-from")


def _summarise_days_off(reasons: Iterable[DeadlineReason]) -> Iterator[DeadlineReason]:
    """Yield one explanation line with the total number of days off within the time limit and the names of the
    holidays.
    """
    weekends = sum(int(r.params["count"]) for r in reasons if r.code == "weekend")
    others = [r for r in reasons if r.code in REASON_CODES_FOR_DAYS_OFF]
    count = str(weekends + sum(_count_days_in_range(r.params["days"]) for r in others))
    holidays = dict.fromkeys(r.params["holiday"] for r in others if "holiday" in r.params)
    if holidays:
        yield DeadlineReason(code="days-off-and-holidays", params={"count": count, "holidays": "/".join(holidays)})
    elif count != "0":
        yield DeadlineReason(code="days-off", params={"count": count})


def _count_days_in_range(days: str) -> int:
    first, _, last = days.partition("/")
    return (date.fromisoformat(last or first) - date.fromisoformat(first)).days + 1


def _cite_legal_paragraph(paragraph: str | None) -> Iterator[DeadlineReason]:
    if paragraph:
        yield DeadlineReason(code="by-paragraph", params={"paragraph": paragraph})
