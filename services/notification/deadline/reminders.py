"""Pure functions that decide when to send a reminder before a deadline, once per action and deadline."""

from collections.abc import Iterator
from datetime import datetime
from uuid import UUID

from services.notification.deadline.non_step_deadlines import (
    ComplaintOrPaymentDeadline,
    get_fallback_step_code_for_deadline,
    list_complaint_and_payment_deadlines,
)
from services.notification.deadline.rules import load_reminder_rules
from shared.case.case import Case
from shared.case.progress import OpenStep
from shared.contracts.notification import ActionDueSoon


def find_due_reminders(case: Case, now: datetime) -> Iterator[ActionDueSoon]:
    """Yield the reminders that are due now, at most one per action."""
    reminded_actions: set[str] = set()
    for opened in case.progress.open_steps:
        limit, at = case.calculate_deadline(opened), get_step_reminder_time(case, opened)
        if limit and at and at <= now <= limit.at and opened.action.code not in reminded_actions:
            reminded_actions.add(opened.action.code)
            yield ActionDueSoon(
                happened_at=now,
                action=opened.action.code,
                open_step=opened.step.code,
                due=limit.at,
                to=opened.step.role,
            )
    for beside in list_complaint_and_payment_deadlines(case):
        if (at := get_non_step_deadline_reminder_time(case, beside)) and at <= now <= beside.due:
            yield ActionDueSoon(
                happened_at=now,
                action=beside.action,
                open_step=get_fallback_step_code_for_deadline(case),
                due=beside.due,
                to=beside.roles[0],
                complaint=beside.complaint_id,
            )


def get_non_step_deadline_reminder_time(case: Case, beside: ComplaintOrPaymentDeadline) -> datetime | None:
    """Return when to remind officials of a complaint's or a payment's deadline.

    Return None if the reminder was already sent, or if the office is waiting for the applicant.
    """
    if beside.is_held or was_deadline_reminder_sent(case, beside.action, beside.due, beside.complaint_id):
        return None
    return load_reminder_rules().calculate_non_step_reminder_time(beside.due, case.calendar)


def get_step_reminder_time(case: Case, opened: OpenStep) -> datetime | None:
    """Return when to remind officials of an open step's deadline.

    Return None if the time limit is too short for a reminder, or the reminder was already sent.
    """
    limit = case.calculate_deadline(opened)
    if limit is None or opened.action.term is None or was_deadline_reminder_sent(case, opened.action.code, limit.at):
        return None
    return load_reminder_rules().calculate_reminder_time(opened.action.term, limit.at)


def was_deadline_reminder_sent(case: Case, action: str, due: datetime, complaint: UUID | None = None) -> bool:
    """Return True if a reminder was already sent for this action and deadline."""
    bodies = [f.body for f in case.events.values()]
    return any(
        isinstance(b, ActionDueSoon) and (b.action, b.due, b.complaint) == (action, due, complaint) for b in bodies
    )
