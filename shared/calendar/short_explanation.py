"""Why a term ends when it does, in the few lines that people need: from when, how long, what didn't count, by which
paragraph. The whole account, with the calendar's release, stays what it is."""

from collections.abc import Iterable, Iterator, Sequence
from datetime import date

from shared.calendar.reason import Reason, ReasonCode

KEPT_REASON_CODES: tuple[ReasonCode, ...] = (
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
"""Told as they are, in this order."""
DAYS_OFF_REASON_CODES: tuple[ReasonCode, ...] = ("holiday", "holiday-moved", "day-off-transferred", "corrected-day-off")


def shorten_explanation(reasons: Sequence[Reason], paragraph: str | None) -> list[Reason]:
    """Of the whole account, what somebody who waits can check."""
    kept_reasons = sorted(
        (r for r in reasons if r.code in KEPT_REASON_CODES), key=lambda r: KEPT_REASON_CODES.index(r.code)
    )
    return [*_start_reason(reasons), *kept_reasons, *_summarise_days_off(reasons), *_paragraph_reason(paragraph)]


def _start_reason(reasons: Iterable[Reason]) -> Iterator[Reason]:
    """The moment, where the term is so short that the hour matters."""
    if not any(r.code == "first-day-not-counted" for r in reasons):
        yield from (r for r in reasons if r.code == "counted-from")


def _summarise_days_off(reasons: Iterable[Reason]) -> Iterator[Reason]:
    """All that fell within the term as one number, with the holidays by name."""
    weekends = sum(int(r.params["count"]) for r in reasons if r.code == "weekend")
    others = [r for r in reasons if r.code in DAYS_OFF_REASON_CODES]
    count = str(weekends + sum(_count_days_in_range(r.params["days"]) for r in others))
    holidays = dict.fromkeys(r.params["holiday"] for r in others if "holiday" in r.params)
    if holidays:
        yield Reason(code="days-off-and-holidays", params={"count": count, "holidays": "/".join(holidays)})
    elif count != "0":
        yield Reason(code="days-off", params={"count": count})


def _count_days_in_range(days: str) -> int:
    first, _, last = days.partition("/")
    return (date.fromisoformat(last or first) - date.fromisoformat(first)).days + 1


def _paragraph_reason(paragraph: str | None) -> Iterator[Reason]:
    if paragraph:
        yield Reason(code="by-paragraph", params={"paragraph": paragraph})
