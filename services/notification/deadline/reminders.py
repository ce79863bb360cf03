"""Pure functions that decide when to send a reminder before a long time limit ends, once per action and deadline."""

from collections.abc import Iterator
from datetime import datetime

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


def get_step_reminder_time(case: Case, opened: OpenStep) -> datetime | None:
    """Return when to remind officials of an open step's deadline.

    Return None if the time limit is too short for a reminder, or the reminder was already sent.
    """
    limit = case.calculate_deadline(opened)
    if limit is None or opened.action.term is None or was_deadline_reminder_sent(case, opened.action.code, limit.at):
        return None
    return load_reminder_rules().calculate_reminder_time(opened.action.term, limit.at)


def was_deadline_reminder_sent(case: Case, action: str, due: datetime) -> bool:
    """Return True if a reminder was already sent for this action and deadline."""
    bodies = [f.body for f in case.events.values()]
    return any(isinstance(b, ActionDueSoon) and (b.action, b.due) == (action, due) for b in bodies)
