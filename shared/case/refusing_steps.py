"""Finds the steps of a procedure that can refuse an application, and must therefore wait for the applicant's hearing."""

from shared.case.withdrawal import PROTOCOL_STEP_KINDS
from shared.procedure.format import Procedure, ProcedureStep


def list_steps_that_finalise_refusal(procedure: Procedure) -> list[ProcedureStep]:
    """Return the steps that can make a refusal final, in the order of the procedure.

    These are the checks and the decisions of single officials. If a commission's vote is the final decision, the last
    step of its protocol is included too.
    """
    steps = [step for _, step in procedure.steps.values()]
    refusing = [step for step in steps if step.kind in ("check", "determine")]
    advising = {code for s in steps if s.kind == "determine" for code in procedure.preceding_steps[s.code]}
    if any(step.kind == "decide" and step.code not in advising for step in steps):
        refusing += [step for step in steps if step.kind in PROTOCOL_STEP_KINDS][-1:]
    return sorted(refusing, key=lambda step: len(procedure.preceding_steps[step.code]))
