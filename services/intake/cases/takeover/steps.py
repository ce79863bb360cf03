"""Finds the steps at which a case can be taken over, and the steps that it has then passed."""

from collections.abc import Iterable

from shared.procedure.format import Procedure, ProcedureStep, StepPrecondition
from shared.procedure.kinds import STEP_KINDS

KINDS_THAT_NEED_NO_EARLIER_RECORD = (
    "assign",
    "check",
    "send",
    "bring",
    "examine",
    "pass-on",
    "inquire",
    "report",
    "compute-income",
    "convene",
)
UNKNOWN_OUTCOME = "done"


def list_reachable_steps(procedure: Procedure) -> list[ProcedureStep]:
    """Return the steps at which a running case can go on, in the order of the act.

    The steps inside a sitting and after a decision need its votes or documents. An official can decide on a benefit
    after a sitting on paper, but a sum for a contract comes only from a recorded vote. A row has no answers to typed
    fields, so it cannot have passed a step that asks for them.
    """
    steps = [step for _, step in procedure.steps.values()]
    deciding = {step.code for step in steps if step.kind in ("decide", "determine")}
    return [
        step
        for step in steps
        if not (procedure.people or step.automatic)
        and not any(map(procedure.form.has_fields_entered_in, procedure.preceding_steps[step.code]))
        and (
            (
                step.kind in KINDS_THAT_NEED_NO_EARLIER_RECORD
                and deciding.isdisjoint(procedure.preceding_steps[step.code])
            )
            or (step.kind == "determine" and (procedure.gives or not procedure.body))
        )
    ]


def find_outcomes_before_step(procedure: Procedure, step: ProcedureStep) -> dict[str, str]:
    """Return the outcome of each step that a case at this step has passed, including the registration."""
    return _find_outcomes(procedure, (*step.after, *step.only), ("admitted",))


def find_outcomes_of_granted_case(procedure: Procedure) -> dict[str, str]:
    end = next(end for end in procedure.ends if end.outcome != "refused")
    return _find_outcomes(procedure, end.after, ("granted", "admitted"))


def _find_outcomes(
    procedure: Procedure, conditions: Iterable[StepPrecondition], implied: tuple[str, ...]
) -> dict[str, str]:
    """A step has the outcome that a later one needs, or else the first of `implied` that its kind can have."""
    conditions = list(conditions)
    codes = {code for after in conditions for code in (after.step, *procedure.preceding_steps[after.step])}
    steps = [step for _, step in procedure.steps.values() if step.code in codes]
    outcomes = {
        step.code: next((one for one in implied if one in STEP_KINDS[step.kind].outcomes), UNKNOWN_OUTCOME)
        for step in steps
    }
    needed = (*(after for step in steps for after in step.after), *conditions)
    outcomes |= {after.step: after.outcome for after in needed if after.outcome}
    for _, step in procedure.steps.values():  # An automatic notice of an old step must not be sent today.
        if step.automatic and all(a.step in outcomes and a.outcome in (None, outcomes[a.step]) for a in step.after):
            outcomes.setdefault(step.code, outcomes[step.after[0].step])
    return outcomes
