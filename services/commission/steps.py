"""Builds the step data of the commission's integration events: which step an event completes, completes again or
undoes.
"""

from collections.abc import Sequence
from datetime import datetime
from uuid import UUID

from services.commission.sitting.model.refusals import LaterStepReliesOnSitting
from shared.case.case import Case
from shared.case.events import CaseEvent
from shared.case.withdrawal import PROTOCOL_STEP_KINDS
from shared.contracts.common import StepDone

SITTING_STEP_KINDS = ("convene", "sit", "decide", *PROTOCOL_STEP_KINDS)


def build_new_or_repeated_step_completion(
    case: Case,
    kind: str,
    *,
    at: datetime,
    outcome: str = "done",
    part: str | None = None,
    parts: dict[str, tuple[str, ...]] | None = None,
    pins: Sequence[str] = (),
) -> StepDone:
    """Build the `StepDone` record for an event that completes the case's step of this kind, or one part of it.

    The step may already be complete. The new record then keeps the deadline of the earlier completion, but lists the
    events that the step depends on now. Raises StepNotOpenYet, StepTimeBeforePrerequisite or
    LaterStepReliesOnSitting.
    """
    step = case.get_current_step(kind).code
    previous = _find_event_that_completed_step(case, step, part)
    open_step = case.progress.get_open_step(step)
    if previous is None or previous.step is None or (open_step and (part is None or part in open_step.missing_parts)):
        return case.build_step_completion_data(step, outcome=outcome, at=at, part=part, parts=parts, pins=pins)
    if part is not None and any(step in case.procedure.preceding_steps[c.step.code] for c in case.progress.done):
        raise LaterStepReliesOnSitting(number=case.registered.number)  # a new answer would void the later step
    if part is None and kind != "convene":
        _require_case_not_handed_over_since(case, step)
        require_no_later_step_done(case, kind)
    case.require_step_time_not_too_early(previous.at, at, case.get_step_action(step))
    return previous.step.model_copy(
        update={
            "outcome": outcome,
            "happened_at": at,
            "rests_on": _get_event_ids_of_prerequisite_steps(case, step),
            "pins": tuple(pins),
        }
    )


def build_step_undo_data(case: Case, kind: str, at: datetime) -> StepDone:
    """Build the `StepDone` record that an event carries when it undoes the case's step of this kind."""
    step = case.get_current_step(kind).code
    _require_case_not_handed_over_since(case, step)
    require_no_later_step_done(case, "decide" if kind == "convene" else kind)  # until the vote, any sitting may end
    return case.build_step_undo_data(step, at)


def require_no_later_step_done(case: Case, kind: str) -> None:
    """Raise LaterStepReliesOnSitting if a step outside the sitting was done after the case's step of this kind.

    Undoing the earlier step would void the later one, but not its effects, such as a notice or a granted benefit.
    """
    step = case.get_current_step(kind).code
    later = (done.step for done in case.progress.done if step in case.procedure.preceding_steps[done.step.code])
    if any(other.kind not in SITTING_STEP_KINDS for other in later):
        raise LaterStepReliesOnSitting(number=case.registered.number)


def _require_case_not_handed_over_since(case: Case, step: str) -> None:
    """Raise LaterStepReliesOnSitting if another service has taken over the case since this step was done.

    It is then too late to change the step. The sitting would accept the change but the case would ignore it, and both
    would be stuck.
    """
    handover = case.progress.handover
    if handover and handover.step and step in {handover.step.step, *case.procedure.preceding_steps[handover.step.step]}:
        raise LaterStepReliesOnSitting(number=case.registered.number)


def _find_event_that_completed_step(case: Case, step: str, part: str | None) -> CaseEvent | None:
    """Return the event that completed this step (or this part of the step) and is still in effect, if any."""
    candidates = [e for e in case.progress.effective_events if e.step and e.step.step == step and e.step.part == part]
    return next((e for e in candidates if e.step and not e.step.undone), None)


def _get_event_ids_of_prerequisite_steps(case: Case, step: str) -> tuple[UUID, ...]:
    completions = [case.progress.get_step_completion(a.step) for a in case.procedure.steps[step][1].after]
    return tuple(e.id for done in completions if done for e in done.events)
