"""Decides when a recipient is reminded that a benefit ends."""

from collections.abc import Iterator
from datetime import datetime, time, timedelta

from services.notification.deadline.rules import load_reminder_rules
from shared.calendar.deadline import ONE_DAY
from shared.case.benefit_end import BenefitEnd, find_end_of_standing_benefit
from shared.case.case import Case
from shared.contracts.notification import BenefitEndAnnounced


def calculate_reminder_period(case: Case, end: BenefitEnd) -> tuple[datetime, datetime]:
    """Return the half-open period in which the reminder is sent. It closes with the benefit's last day."""
    until = datetime.combine(end.last_day + ONE_DAY, time(), case.calendar.zone)
    return until - timedelta(days=load_reminder_rules().benefit_end_days_before), until


def find_due_end_reminders(case: Case, now: datetime) -> Iterator[BenefitEndAnnounced]:
    if (end := find_end_of_standing_benefit(case)) and not case.get_latest_event(BenefitEndAnnounced):
        since, until = calculate_reminder_period(case, end)
        if since <= now < until:
            yield BenefitEndAnnounced(happened_at=now)
