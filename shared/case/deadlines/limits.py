"""Lists every time limit of a case that has started, whether or not its step is open.

A limit is *missed* if its deadline passed while the case ran and the action was incomplete. A case is *overdue* while
it runs with a missed limit that is still incomplete, and *late* if it has any missed limit. Nothing here reads a clock,
so a read model can store the limits and compare them with the time of each query.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import datetime

from shared.calendar.deadline import compute_deadline
from shared.case.case import Case
from shared.case.deadlines.total_deadline import get_overall_case_deadline
from shared.case.events import CaseEvent, CaseEventSet
from shared.case.progress import OpenStep, StepEvaluator, is_step_unreachable
from shared.identity.roles import Role
from shared.procedure.display_names import get_built_in_title
from shared.procedure.format import PrescribedAction, Procedure, ProcedureStep, TrilingualName
from shared.procedure.kinds import CODES_OF_DEADLINES_WITHOUT_STEP

OVERALL_TIME_LIMIT_CODE = "total"
"""The code of the time limit for the whole public service. Other time limits use the code of their action."""


@dataclass(frozen=True, slots=True)
class TimeLimit:
    """A time limit that has started to run in a case, and that the offices handling the case must meet.

    - `action`: the action's code, or `OVERALL_TIME_LIMIT_CODE`.
    - `done_at`: when the action was completed.
    - `stopped_at`: when the limit stopped running. That is `done_at`, or else the end of the case, or the time at which
      the step that started the limit was undone.
    """

    action: str
    due: datetime
    done_at: datetime | None = None
    stopped_at: datetime | None = None

    @property
    def is_running(self) -> bool:
        return self.stopped_at is None

    @property
    def is_deadline_met(self) -> bool:
        """Whether the time limit stopped running by its deadline, so that it can no longer be missed."""
        return self.stopped_at is not None and self.stopped_at <= self.due


def list_time_limits(case: Case) -> list[TimeLimit]:
    """Return the case's time limits that have started, earliest deadline first.

    The applicant's own limits, skipped actions and limits for an outcome that did not occur are left out.
    """
    if case.calculated.time_limits is None:
        case.calculated.time_limits = _calculate_time_limits(case)
    return list(case.calculated.time_limits)


def _calculate_time_limits(case: Case) -> list[TimeLimit]:
    evaluator = StepEvaluator(case.procedure, CaseEventSet(case.events.values()), case.progress.effective_events)
    limits = [
        limit
        for action in case.procedure.actions
        if action.term or action.other_terms or action.until
        for limit in _iter_time_limits_of_action(case, evaluator, action)
    ]
    return sorted([*limits, *_iter_overall_time_limit(case, evaluator)], key=lambda limit: limit.due)


def find_decision_deadline(case: Case, limits: Iterable[TimeLimit]) -> datetime | None:
    """Return the deadline of an official's decision to grant or refuse, while that decision is awaited."""
    deciding_actions = {case.get_step_action(step.code).code for step in case.get_steps_of_kind("determine")}
    return next((limit.due for limit in limits if limit.is_running and limit.action in deciding_actions), None)


def find_deadline_for_step_outcome(case: Case, step: ProcedureStep, outcome: str) -> datetime | None:
    """Return the deadline for completing a step with this outcome, once its time limit has started.

    The step need not be open: a decision's time limit often runs from the registration.
    """
    if (started := case.progress.get_open_step(step.code)) is None:
        evaluator = StepEvaluator(case.procedure, CaseEventSet(case.events.values()), case.progress.effective_events)
        started = _build_step_as_if_open(evaluator, case.get_step_action(step.code), step)
    deadline = case.calculate_deadline(started, outcome)
    return deadline.at if deadline else None


def list_time_limits_without_open_step(case: Case, limits: Iterable[TimeLimit]) -> list[TimeLimit]:
    """Return the running time limits that belong to no open step, such as the limit for the whole service or for a later step."""
    step_deadlines = {(o.action.code, case.get_step_deadline(o.step.code)) for o in case.progress.open_steps}
    return [limit for limit in limits if limit.is_running and (limit.action, limit.due) not in step_deadlines]


def get_time_limit_title(procedure: Procedure, action: str) -> TrilingualName:
    """Return the title of the action that a time limit is for, or the name of a limit that belongs to no action."""
    if action in CODES_OF_DEADLINES_WITHOUT_STEP:
        return get_built_in_title("deadlines", action)
    titles = (prescribed.title for prescribed in procedure.actions if prescribed.code == action)
    return next(titles, None) or get_built_in_title("register", OVERALL_TIME_LIMIT_CODE)


def _list_remaining_steps_of_action(case: Case, action: PrescribedAction) -> list[ProcedureStep]:
    """Return the steps of an action that people have yet to do, including those that are not open yet."""
    progress = case.progress
    return [
        step
        for step in action.steps
        if not step.automatic
        and not progress.get_step_completion_or_skip(step.code)
        and not is_step_unreachable(case.procedure, step, progress)
    ]


def _iter_time_limits_of_action(case: Case, evaluator: StepEvaluator, action: PrescribedAction) -> Iterator[TimeLimit]:
    progress, remaining = case.progress, _list_remaining_steps_of_action(case, action)
    done = [c for c in progress.done if c.action is action and not c.step.automatic]
    steps = [*(c.step for c in done), *remaining]
    if all(step.role == Role.APPLICANT for step in steps) or (not remaining and done[-1].passed_at):
        return
    last_step, started = steps[-1], _build_step_as_if_open(evaluator, action, (remaining or steps)[0])
    completions = _list_step_completion_events(evaluator, last_step)
    yield from _iter_time_limits_missed_before_restart(case, evaluator, started, completions)
    if (due := _find_action_deadline(case, evaluator, started, None if remaining else done[-1].events[-1])) is None:
        return
    # A step that was once done on time stays so, even if it is reopened or corrected.
    on_time = (e.at for e in completions if e.at <= due and e.step and e.step.since == started.since)
    done_at = next(on_time, None if remaining else done[-1].at)
    yield TimeLimit(action.code, due, done_at, done_at or (progress.ended.at if progress.ended else None))


def _build_step_as_if_open(evaluator: StepEvaluator, action: PrescribedAction, step: ProcedureStep) -> OpenStep:
    """Describe a step as if it were open, so that its deadline can be calculated."""
    since, until = evaluator.resolve_time_limit_start_and_due_day(action, step)
    return OpenStep(step, action, (), since, (), until)


def _list_step_completion_events(evaluator: StepEvaluator, step: ProcedureStep) -> list[CaseEvent]:
    """Return all events that completed this step, including completions that were later undone."""
    times = evaluator.list_step_completion_times(step.code)
    events = evaluator.events.get_events_for_step(step.code)
    return [e for e in events if e.at in times and e.step and not e.step.undone]


def _find_action_deadline(
    case: Case, evaluator: StepEvaluator, started: OpenStep, completion: CaseEvent | None
) -> datetime | None:
    """Return the deadline against which an action of the procedure is judged as on time or late.

    A completed action keeps the deadline that it had.
    """
    due = completion.step.due if completion and completion.step else None
    if due is None and (deadline := case.calculate_deadline(started)):
        due = deadline.at
    return min(filter(None, (due, _find_missed_original_deadline(case, evaluator, started))), default=None)


def _find_missed_original_deadline(case: Case, evaluator: StepEvaluator, started: OpenStep) -> datetime | None:
    """Return an action's original deadline if it was missed before a new time limit replaced it, or else None.

    The outcome of a step can give an action a new time limit, but a deadline that was already missed still counts.
    Otherwise an office could erase a delay, for example by sending an inquiry to another body.
    """
    replacement_times = [
        event.at
        for other in started.action.other_terms
        if evaluator.is_prerequisite_met(other.outcome)
        for event in evaluator.events.get_events_for_step(other.outcome.step)
        if event.step and not event.step.undone and other.outcome.outcome in (None, event.step.outcome)
    ]
    if not replacement_times:
        return None
    usual_action = started.action.model_copy(update={"other_terms": ()})
    usual = case.calculate_deadline(_build_step_as_if_open(evaluator, usual_action, started.step))
    return usual.at if usual and usual.at < min(replacement_times) else None


def _iter_time_limits_missed_before_restart(
    case: Case, evaluator: StepEvaluator, started: OpenStep, completions: list[CaseEvent]
) -> Iterator[TimeLimit]:
    """Yield the deadlines that an action missed before its time limit was restarted.

    Repeating an earlier step restarts the action's time limit. A deadline that had already passed by then still counts.
    """
    action = started.action
    if action.runs_from is None or (start_step := action.runs_from.latest) is None:
        return
    starts = evaluator.list_step_completion_times(start_step)
    grounds = {start_step, *case.procedure.preceding_steps[start_step]}
    undone = [e.at for e in evaluator.events.ordered if e.step and e.step.undone and e.step.step in grounds]
    for since in sorted(set(starts[:-1] if evaluator.get_step_completion(start_step) else starts)):
        superseded_at = min([at for at in (*starts, *undone) if at > since], default=since)
        done_at = next((e.at for e in completions if since <= e.at <= superseded_at), None)
        deadline = case.calculate_deadline(OpenStep(started.step, action, (), since, ()))
        if deadline and deadline.at < (done_at or superseded_at):
            yield TimeLimit(action.code, deadline.at, done_at, done_at or superseded_at)


def _iter_overall_time_limit(case: Case, evaluator: StepEvaluator) -> Iterator[TimeLimit]:
    total, ended = case.procedure.total, case.progress.ended
    if total is None:
        return
    due = get_overall_case_deadline(case)[0]
    if due is None and (since := evaluator.resolve_time_limit_start(total.runs_from, "")):
        due = compute_deadline(since, total.term, case.calendar, case.progress.pauses).at
    if due:
        is_completed = ended is not None and ended.ending_event.body.ends in (None, "refused")
        stopped_at = ended.at if ended else None
        yield TimeLimit(OVERALL_TIME_LIMIT_CODE, due, stopped_at if is_completed else None, stopped_at)
