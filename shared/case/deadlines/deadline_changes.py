"""Suspending a case, resuming it and extending a time limit.

Only the service currently responsible for the case does this, and only if the procedure allows it.
"""

from datetime import datetime

from shared.calendar.term import Term
from shared.case import refusals
from shared.case.case import Case
from shared.case.events import CaseEvent
from shared.contracts.case import CaseResumed, CaseSuspended, TermExtended
from shared.contracts.personal import Personal
from shared.identity.tokens import Caller
from shared.procedure.display_names import format_time_limit
from shared.procedure.time_limit_changes import CaseSuspensionRule, DeadlineExtensionRule


def suspend_case(case: Case, caller: Caller, until: datetime, reason: str, at: datetime) -> CaseSuspended:
    """Return the event that pauses all time limits of the case until `until`.

    Open steps can still be done meanwhile.
    """
    rule = _require_rule_allowing_deadline_change(case.procedure.suspension, "suspension")
    _require_may_change_deadlines(case, caller, rule, at)
    if suspension := _find_active_suspension(case, at):
        raise refusals.CaseAlreadySuspended(until=case.format_local_time(suspension[1].until), paragraph=rule.paragraph)
    if until <= at:
        raise refusals.SuspensionEndsBeforeStart(begins=case.format_local_time(at), until=case.format_local_time(until))
    return CaseSuspended(
        happened_at=at,
        rests_on=case.handover_dependency_ids,
        until=until,
        reason=_mark_text_as_personal_data(case, reason),
    )


def resume_case(case: Case, caller: Caller, reason: str, at: datetime) -> CaseResumed:
    """Return the event that resumes a suspended case before the planned end of the suspension."""
    rule = _require_rule_allowing_deadline_change(case.procedure.suspension, "suspension")
    _require_may_change_deadlines(case, caller, rule, at)
    suspension = _find_active_suspension(case, at)
    if suspension is None:
        raise refusals.CaseNotSuspended(paragraph=rule.paragraph)
    if at < suspension[0].at:
        raise refusals.StepTimeBeforePrerequisite(
            stated=case.format_local_time(at), ground=case.format_local_time(suspension[0].at)
        )
    return CaseResumed(
        happened_at=at,
        rests_on=case.handover_dependency_ids,
        stopped_by=suspension[0].id,
        reason=_mark_text_as_personal_data(case, reason),
    )


def extend_time_limit(case: Case, caller: Caller, action: str, term: Term, reason: str, at: datetime) -> TermExtended:
    """Return the event that gives a longer time limit to an open action that is not yet overdue.

    The new time limit runs from the same start as the old one.
    """
    rule = _require_rule_allowing_deadline_change(case.procedure.extension, "extension")
    _require_may_change_deadlines(case, caller, rule, at)
    open_step = next((o for o in case.progress.open_steps if o.action.code == action), None)
    deadline = case.calculate_deadline(open_step) if open_step else None
    if open_step is None or deadline is None:
        expected = dict.fromkeys(o.action.title for o in case.progress.open_steps)
        action_title = next((a.title for a in case.procedure.actions if a.code == action), action)
        raise refusals.StepNotOpenYet(step=action_title, awaited=action_title, expected=expected)
    if at > deadline.at:
        raise refusals.DeadlineAlreadyPassed(
            due=case.format_local_time(deadline.at), paragraph=open_step.action.paragraph
        )
    max_limit, current_limit = rule.actions.get(action), case.get_time_limit(open_step.action)
    if max_limit is None:
        raise refusals.OperationNotAllowedByProcedure(what=open_step.action.title)
    if current_limit is None or term.unit != max_limit.unit or not current_limit.count < term.count <= max_limit.count:
        raise refusals.ExtendedTimeLimitOutOfRange(most=format_time_limit(max_limit), paragraph=rule.paragraph)
    return TermExtended(
        happened_at=at,
        rests_on=case.handover_dependency_ids,
        action=action,
        term={term.unit: term.count},
        was_due=deadline.at,
        reason=_mark_text_as_personal_data(case, reason),
    )


def _require_rule_allowing_deadline_change[DeadlineChangeRuleT: (CaseSuspensionRule, DeadlineExtensionRule)](
    rule: DeadlineChangeRuleT | None, rule_name: str
) -> DeadlineChangeRuleT:
    if rule is None:
        raise refusals.OperationNotAllowedByProcedure(what=rule_name)
    return rule


def _require_may_change_deadlines(
    case: Case, caller: Caller, rule: CaseSuspensionRule | DeadlineExtensionRule, at: datetime
) -> None:
    caller.require_service_provider_role(rule.role, provider=case.registered.provider)
    case.require_case_not_ended()
    if not case.is_this_service_responsible:
        raise refusals.CaseHandledByAnotherService(custodian=case.progress.custodian)
    receipt = case.registered.moments["receipt"]
    if at < receipt:
        raise refusals.StepTimeBeforePrerequisite(
            stated=case.format_local_time(at), ground=case.format_local_time(receipt)
        )


def _find_active_suspension(case: Case, at: datetime) -> tuple[CaseEvent, CaseSuspended] | None:
    """Return the suspension that has not been ended by a resumption and lasts beyond `at`, if any."""
    resumed_ids = {e.body.stopped_by for e in case.events.values() if isinstance(e.body, CaseResumed)}
    suspensions = [
        (e, e.body) for e in case.events.values() if isinstance(e.body, CaseSuspended) and e.id not in resumed_ids
    ]
    return next((pair for pair in suspensions if at < pair[1].until), None)


def _mark_text_as_personal_data(case: Case, text: str) -> Personal:
    return Personal(person=case.person, text=text)
