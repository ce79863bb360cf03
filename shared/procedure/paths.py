"""Lists the paths through a procedure: every combination of step outcomes that a case can have."""

from collections.abc import Collection, Iterable, Iterator, Mapping

from shared.procedure.checks import DECISION_STEP_KINDS
from shared.procedure.format import CaseEndingRule, Procedure, ProcedureStep, StepPrecondition
from shared.procedure.kinds import DECISION_OUTCOMES, NOTIFIABLE_STEP_KINDS

OutcomesByStepCode = Mapping[str, str | None]
"""One path through a procedure: the outcome of each step so far, in order. None means that the step was skipped."""
MAX_PROCEDURE_PATHS_TO_CHECK = 4096
"""The maximum number of paths to check. Each independent branch on an outcome doubles their number."""


def walk_procedure_paths(
    procedure: Procedure, signing_outcomes: Collection[str], path: OutcomesByStepCode | None = None
) -> Iterator[OutcomesByStepCode]:
    """Yield every complete path that a case can take, continuing from the step outcomes in `path`.

    A path includes the steps that are still open in parallel when the case ends, because officials may do them first.
    `signing_outcomes` are the outcomes to try for the signing of a protocol.
    """
    path = path or {}
    step = next((s for _, s in procedure.steps.values() if _can_step_come_next(procedure, path, s)), None)
    if step is None:
        yield path
        return
    outcomes: Iterable[str | None] = [None]
    if are_preconditions_met(path, step.only):
        possible = signing_outcomes if step.kind == "sign-protocol" else _list_step_outcomes(procedure, path, step)
        outcomes = [*_drop_outcomes_with_same_next_steps(procedure, step, possible), *([None] if step.when else [])]
    for outcome in outcomes:
        yield from walk_procedure_paths(procedure, signing_outcomes, {**path, step.code: outcome})


def are_preconditions_met(path: OutcomesByStepCode, awaited: Iterable[StepPrecondition]) -> bool:
    return all(a.step in path and a.outcome in (None, path[a.step]) for a in awaited)


def list_outcomes_of_step_kinds(procedure: Procedure, path: OutcomesByStepCode, *kinds: str) -> list[str]:
    """Return the outcomes that steps of these kinds had on this path through the procedure."""
    return [outcome for code, outcome in path.items() if outcome and procedure.steps[code][1].kind in kinds]


def list_branches_taken_on_path(path: OutcomesByStepCode) -> list[str]:
    """Return the step outcomes, such as `check.refused`, that describe this sequence of steps in an error message."""
    return [f"{code}.{outcome}" for code, outcome in path.items() if outcome not in (None, "done")] or list(path)


def select_prerequisite_steps_on_path(
    procedure: Procedure, path: OutcomesByStepCode, awaited: Iterable[StepPrecondition]
) -> OutcomesByStepCode:
    """Return the steps on a path through the procedure that must be complete before a given step or case ending."""
    codes = {code for a in awaited for code in (a.step, *procedure.preceding_steps[a.step])}
    return {code: outcome for code, outcome in path.items() if code in codes}


def find_first_case_ending_on_path(procedure: Procedure, path: OutcomesByStepCode) -> CaseEndingRule | None:
    return next((end for end in procedure.ends if are_preconditions_met(path, end.after)), None)


def _can_step_come_next(procedure: Procedure, path: OutcomesByStepCode, step: ProcedureStep) -> bool:
    if step.code in path or not are_preconditions_met(path, step.after):
        return False
    return not (
        find_first_case_ending_on_path(procedure, path)
        and find_first_case_ending_on_path(procedure, select_prerequisite_steps_on_path(procedure, path, step.after))
    )


def _list_step_outcomes(procedure: Procedure, path: OutcomesByStepCode, step: ProcedureStep) -> Collection[str]:
    """Return the outcomes that the step can have, given the outcomes of the earlier steps.

    A notice to the applicant has the outcome of the step that it reports. The steps after a decision have the
    decision's outcome.
    """
    if step.parts or step.parts_from:
        return ["done"]
    if step.kind == "notify":
        reported = {a.step: path[a.step] for a in step.after}
        return list_outcomes_of_step_kinds(procedure, reported, *NOTIFIABLE_STEP_KINDS)[:1] or step.outcomes
    if step.outcomes == DECISION_OUTCOMES and step.kind not in DECISION_STEP_KINDS:
        return list_outcomes_of_step_kinds(procedure, path, "decide")[-1:] or DECISION_OUTCOMES
    return step.outcomes


def _drop_outcomes_with_same_next_steps(
    procedure: Procedure, step: ProcedureStep, outcomes: Collection[str]
) -> list[str]:
    """Drop the step outcomes that lead to the same next steps, so that fewer paths need checking.

    Keep each outcome that a condition in the procedure names, and one of the remaining outcomes.
    """
    if step.kind in ("check", "notify", *DECISION_STEP_KINDS) or len(outcomes) == 1:
        return list(outcomes)
    conditions = [
        *(a for _, s in procedure.steps.values() for a in (*s.after, *s.only)),
        *(a for end in procedure.ends for a in end.after),
        *(ground.shown_by for ground in procedure.refusal_grounds if ground.shown_by),
        *procedure.withdrawal.until,
    ]
    named = {a.outcome for a in conditions if a.step == step.code}
    other = next((outcome for outcome in outcomes if outcome not in named), None)
    return [outcome for outcome in outcomes if outcome in named or outcome == other]
