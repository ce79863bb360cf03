"""The state of each step of a case, from which a page marks the case's progress on the procedure's diagram."""

from datetime import datetime
from typing import Any, Literal

from pydantic import AwareDatetime, BaseModel, Field

from shared.case.case import Case
from shared.case.events import CaseEventSet
from shared.case.progress import StepEvaluator, is_step_unreachable
from shared.procedure.format import ProcedureStep

StepStateCode = Literal["done", "open", "not-taken", "stopped"]


class CaseStepState(BaseModel):
    """The state of one procedure step that the case has reached or skipped.

    `stopped` is a step that was open when the case ended early, for example by a withdrawal.
    """

    step: str = Field(examples=["check"])
    state: StepStateCode
    at: AwareDatetime | None = Field(None, description="When the step was done or stopped")


class CaseEnding(BaseModel):
    """The rule of the procedure by which a case ended."""

    number: int = Field(description="Its place in the procedure's `ends`, from 1. Its node in the diagram is `end_N`")
    at: AwareDatetime


class CasePath(BaseModel):
    """The path that a case has taken through its procedure."""

    steps: list[CaseStepState] = Field(description="In the order of the act. Steps that lie ahead are left out")
    ending: CaseEnding | None = Field(description="Null while the case runs, and if it ended early")


def describe_case_step_states_and_ending(case: Case) -> dict[str, Any]:
    """Return the steps that a case has gone through, and how it ended, as JSON data in the form of `CasePath`.

    A branch that the case cannot take any more is reported only once the case has passed it. Otherwise the path would
    give away a decision that the applicant has yet to be told.
    """
    steps, progress = [step for _, step in case.procedure.steps.values()], case.progress
    last_open = max((place for place, step in enumerate(steps) if progress.get_open_step(step.code)), default=0)
    stopped, states = _find_steps_open_when_case_ended(case), []
    for place, step in enumerate(steps):
        state, at = _get_step_state(case, step, stopped, is_passed=place < last_open)
        if state:
            states.append({"step": step.code, "state": state, "at": at and case.format_local_time(at)})
    return {"steps": states, "ending": _describe_case_ending(case)}


def _get_step_state(
    case: Case, step: ProcedureStep, stopped: set[str], *, is_passed: bool
) -> tuple[StepStateCode | None, datetime | None]:
    progress = case.progress
    if done := progress.get_step_completion_or_skip(step.code):
        return ("not-taken", None) if done.skipped else ("done", None if done.passed_at else done.at)
    if progress.ended:
        return ("stopped", progress.ended.at) if step.code in stopped else ("not-taken", None)
    if progress.get_open_step(step.code):
        return "open", None
    return "not-taken" if is_passed and is_step_unreachable(case.procedure, step, progress) else None, None


def _find_steps_open_when_case_ended(case: Case) -> set[str]:
    """Return the codes of the steps that were open when the case ended early, for example by a withdrawal."""
    ended = case.progress.ended
    if ended is None or not ended.ending_event.body.ends:
        return set()
    evaluator = StepEvaluator(case.procedure, CaseEventSet(case.events.values()), case.progress.effective_events)
    return {code for code in case.procedure.steps if evaluator.get_open_step(code)}


def _describe_case_ending(case: Case) -> dict[str, Any] | None:
    ended = case.progress.ended
    if ended is None or ended.ending_event.body.ends:
        return None
    outcomes = {done.step.code: done.outcome for done in (*case.progress.done, *case.progress.skipped)}
    number = next(
        number
        for number, end in enumerate(case.procedure.ends, 1)
        if all(after.step in outcomes and after.outcome in (None, outcomes[after.step]) for after in end.after)
    )
    return {"number": number, "at": case.format_local_time(ended.at)}
