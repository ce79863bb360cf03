"""Decides when a recipient is asked for a report, and when they are told that it is overdue."""

from collections.abc import Iterator
from datetime import datetime, time, timedelta

from shared.case.case import Case
from shared.case.obligations.periods import load_obligation_periods
from shared.case.obligations.reviews import ObligationReview, list_open_reviews
from shared.contracts.obligations import ObligationReminded


def find_reminder_time(review: ObligationReview) -> datetime | None:
    """Return when the review's next reminder is due, or None if it needs none."""
    if not review.awaits_report or review.day is None or review.is_marked_overdue:
        return None
    if review.asked:
        return review.due
    first_day = max(review.day - timedelta(days=load_obligation_periods().remind_days_before), review.opens_on)
    return datetime.combine(first_day, time(), review.case.calendar.zone)


def find_due_obligation_reminders(case: Case, now: datetime) -> Iterator[ObligationReminded]:
    for review in list_open_reviews(case):
        at = find_reminder_time(review)
        due = review.due if review.asked else review.calculate_deadline(now)
        if at and due and at < now:
            yield ObligationReminded(
                happened_at=now,
                obligation=review.obligation.code,
                review=review.number,
                due=due,
                is_overdue=review.asked is not None,
            )
