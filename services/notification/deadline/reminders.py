"""Who is to be reminded before a long term ends: once for an action and due instant. Pure."""

from collections.abc import Iterator
from datetime import datetime

from services.notification.deadline.rules import load_reminder_rules
from shared.case.case import Case
from shared.case.progress import OpenStep
from shared.contracts.notification import ActionDueSoon


def find_due_reminders(case: Case, now: datetime) -> Iterator[ActionDueSoon]:
    """The reminders that it is time for: one for an action, of its step that is open."""
    reminded_actions: set[str] = set()
    for opened in case.progress.open_steps:
        limit, at = case.calculate_deadline(opened), reminder_time(case, opened)
        if limit and at and at <= now <= limit.at and opened.action.code not in reminded_actions:
            reminded_actions.add(opened.action.code)
            yield ActionDueSoon(
                happened_at=now,
                action=opened.action.code,
                open_step=opened.step.code,
                due=limit.at,
                to=opened.step.role,
            )


def reminder_time(case: Case, opened: OpenStep) -> datetime | None:
    """When whoever acts is to be reminded; none where the term is short, or that was done."""
    limit = case.calculate_deadline(opened)
    if limit is None or opened.action.term is None or was_reminded(case, opened.action.code, limit.at):
        return None
    return load_reminder_rules().reminder_time(opened.action.term, limit.at)


def was_reminded(case: Case, action: str, due: datetime) -> bool:
    """Whether it was told of this action for this due instant."""
    bodies = [f.body for f in case.events.values()]
    return any(isinstance(b, ActionDueSoon) and (b.action, b.due) == (action, due) for b in bodies)
