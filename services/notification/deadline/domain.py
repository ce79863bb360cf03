"""Rules for escalating overdue actions: which escalations are active, which turned out to be wrong, and which are due
now.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from datetime import datetime
from typing import Literal
from uuid import UUID

from services.notification.deadline.non_step_deadlines import (
    ComplaintOrPaymentDeadline,
    find_complaint_or_payment_deadline_at_time,
    get_fallback_step_code_for_deadline,
    list_complaint_and_payment_deadlines,
)
from services.notification.deadline.rules import EscalationRules
from shared.case.case import Case
from shared.case.deadlines.limits import TimeLimit, list_time_limits, list_time_limits_without_open_step
from shared.case.deadlines.overdue import was_reopened_step_completed_on_time
from shared.case.progress import OpenStep
from shared.case.takeover import was_due_before_takeover
from shared.contracts.notification import ActionEscalated, EscalationWithdrawn
from shared.procedure.kinds import CODES_OF_DEADLINES_WITHOUT_STEP


def list_active_escalations(case: Case) -> list[ActionEscalated]:
    """Return the case's escalations that have not been withdrawn."""
    bodies = [f.body for f in case.events.values()]
    withdrawn = Counter(_get_escalation_key(b) for b in bodies if isinstance(b, EscalationWithdrawn))
    active = []
    for escalation in sorted((b for b in bodies if isinstance(b, ActionEscalated)), key=lambda b: b.happened_at):
        key = _get_escalation_key(escalation)
        if withdrawn[key]:
            withdrawn[key] -= 1
        else:
            active.append(escalation)
    return active


def _get_escalation_key(event: ActionEscalated | EscalationWithdrawn) -> tuple[object, ...]:
    return event.action, event.escalated_step, event.due, event.complaint


def is_action_escalated(case: Case, action: str, due: datetime, complaint: UUID | None = None) -> bool:
    """Return True if this action has an active escalation for this deadline."""
    return any((e.action, e.due, e.complaint) == (action, due, complaint) for e in list_active_escalations(case))


def is_non_step_deadline_escalated(case: Case, deadline: ComplaintOrPaymentDeadline) -> bool:
    return is_action_escalated(case, deadline.action, deadline.due, deadline.complaint_id)


def find_new_escalations(case: Case, now: datetime, rules: EscalationRules) -> Iterator[ActionEscalated]:
    """Yield an escalation for each deadline that is past its grace period, at most once per action and deadline."""
    yield from _find_new_step_escalations(case, now, rules)
    for beside in list_complaint_and_payment_deadlines(case):
        if (
            beside.due + rules.grace_period < now
            and not beside.is_held
            and not is_non_step_deadline_escalated(case, beside)
        ):
            yield ActionEscalated(
                happened_at=now,
                action=beside.action,
                escalated_step=get_fallback_step_code_for_deadline(case),
                due=beside.due,
                to=rules.to,
                complaint=beside.complaint_id,
            )


def _find_new_step_escalations(case: Case, now: datetime, rules: EscalationRules) -> Iterator[ActionEscalated]:
    seen: set[tuple[str, datetime]] = set()
    for opened in case.progress.open_steps:
        step, action = opened.step.code, opened.action.code
        for due, outcome in list_unescalated_deadlines(case, opened):
            if due + rules.grace_period < now and (action, due) not in seen:
                seen.add((action, due))
                yield ActionEscalated(
                    happened_at=now, action=action, escalated_step=step, due=due, to=rules.to, outcome=outcome
                )
    if seen or not case.progress.open_steps:
        return
    limit = find_time_limit_to_escalate(case, list_time_limits_without_open_step(case, list_time_limits(case)))
    if limit and limit.due + rules.grace_period < now:
        step = case.progress.open_steps[0].step.code
        yield ActionEscalated(happened_at=now, action=limit.action, escalated_step=step, due=limit.due, to=rules.to)


def find_time_limit_to_escalate(case: Case, limits_beyond_open_steps: Sequence[TimeLimit]) -> TimeLimit | None:
    """Return the earliest time limit that belongs to no open step, or None if the case is already escalated for a delay.

    A time limit that ends on a fixed date is skipped, because that date may have passed before the application was
    received. It is escalated only when its own step is open.
    """
    fixed_days = {action.code for action in case.procedure.actions if action.until}
    limits = [
        limit
        for limit in limits_beyond_open_steps
        if limit.action not in fixed_days and not was_due_before_takeover(case, limit.due)
    ]
    if not limits or is_any_time_limit_escalated(case, limits):
        return None
    return None if any(is_step_escalated(case, o) for o in case.progress.open_steps) else limits[0]


def is_any_time_limit_escalated(case: Case, limits: Sequence[TimeLimit]) -> bool:
    return any(is_action_escalated(case, limit.action, limit.due) for limit in limits)


def list_unescalated_deadlines(case: Case, opened: OpenStep) -> list[tuple[datetime, str | None]]:
    """Return the deadlines of an open step that may still need an escalation, earliest first.

    Deadlines that were already met or escalated, or passed before a takeover, are left out.
    Each result is a pair (deadline, outcome). The outcome is
    None unless the deadline applies to only one outcome, such as a refusal.
    """
    remaining = [
        (due, outcome)
        for due, outcome in _iter_step_deadlines(case, opened)
        if not was_reopened_step_completed_on_time(case, opened, due)
        and not is_action_escalated(case, opened.action.code, due)
        and not was_due_before_takeover(case, due)
    ]
    return sorted(remaining, key=lambda limit: limit[0])


def is_step_escalated(case: Case, opened: OpenStep) -> bool:
    """Return True if any deadline of this open step has an active escalation."""
    return any(is_action_escalated(case, opened.action.code, due) for due, _ in _iter_step_deadlines(case, opened))


def _iter_step_deadlines(case: Case, opened: OpenStep) -> Iterator[tuple[datetime, str | None]]:
    if usual := case.calculate_deadline(opened):
        yield usual.at, None
    yield from ((limit.at, outcome) for outcome, limit in case.calculate_outcome_deadlines(opened).items())


def find_escalations_to_withdraw(case: Case, now: datetime) -> Iterator[EscalationWithdrawn]:
    """Yield an EscalationWithdrawn event for each escalation that turned out to be wrong.

    An escalation is wrong if the action was finished on time, or if its real deadline is later.
    """
    escalations = list_active_escalations(case)
    limits = list_time_limits(case) if escalations else []
    for escalation in escalations:
        if why := _get_reason_to_withdraw_escalation(case, escalation, limits):
            yield EscalationWithdrawn(
                happened_at=max(now, escalation.happened_at),
                action=escalation.action,
                escalated_step=escalation.escalated_step,
                due=escalation.due,
                outcome=escalation.outcome,
                why=why,
                complaint=escalation.complaint,
            )


def _get_reason_to_withdraw_escalation(
    case: Case, escalation: ActionEscalated, limits: Sequence[TimeLimit]
) -> Literal["done-in-time", "term-moved"] | None:
    """Return the code of the reason why an escalation turned out to be wrong, or None if it still stands."""
    if escalation.action in CODES_OF_DEADLINES_WITHOUT_STEP:
        stood = find_complaint_or_payment_deadline_at_time(
            case, escalation.action, escalation.complaint, escalation.due
        )
        if stood is None:
            return "done-in-time"
        return "term-moved" if stood.is_held or stood.due > escalation.due else None
    action_limits = [limit for limit in limits if limit.action == escalation.action]
    if any(limit.due == escalation.due and not limit.is_deadline_met for limit in action_limits):
        return None
    if case.get_step_action(escalation.escalated_step).code == escalation.action:
        return _get_reason_to_withdraw_step_escalation(case, escalation)
    if any(limit.stopped_at and limit.stopped_at <= escalation.due for limit in action_limits):
        return "done-in-time"
    return "term-moved" if action_limits and all(limit.due > escalation.due for limit in action_limits) else None


def _get_reason_to_withdraw_step_escalation(
    case: Case, escalation: ActionEscalated
) -> Literal["done-in-time", "term-moved"] | None:
    done, ended = case.progress.get_step_completion(escalation.escalated_step), case.progress.ended
    if finished_at := done.at if done else ended.at if ended else None:
        last = done.events[-1].step if done and escalation.outcome in (None, done.outcome) else None
        return (
            "done-in-time"
            if finished_at <= escalation.due
            else _get_reason_if_deadline_moved(escalation.due, last.since, last.due)
            if last
            else None
        )
    opened = case.progress.get_open_step(escalation.escalated_step)
    if opened is None:
        return None
    limit = (
        case.calculate_outcome_deadlines(opened).get(escalation.outcome)
        if escalation.outcome
        else case.calculate_deadline(opened)
    )
    in_time = was_reopened_step_completed_on_time(case, opened, escalation.due)
    return (
        "done-in-time"
        if in_time
        else _get_reason_if_deadline_moved(escalation.due, opened.since, limit.at)
        if limit
        else None
    )


def _get_reason_if_deadline_moved(
    escalated_due: datetime, since: datetime | None, due: datetime | None
) -> Literal["term-moved"] | None:
    """Return the reason code "term-moved" if a deadline that was escalated as missed has moved to a later time.

    Return None if the current time limit started after the missed deadline. In that case the deadline did not move: it
    was really missed, and a new time limit began afterwards.
    """
    return "term-moved" if since and due and since <= escalated_due < due else None
