"""Walks every possible sequence of steps in a procedure, and checks that the case ends as it was decided.

A case can get stuck even if each outcome has a next step. For example, a step may wait for a step that was skipped, or
for two outcomes of which only one occurred.

The linter and publishing always run these checks. Loading from an installation's folder runs them only for procedures
that define benefits. A stricter rule belongs in `playability.py`, so that such a folder still loads after an upgrade.
"""

from collections.abc import Iterator
from itertools import islice

from shared.procedure.checks import RegulationFault
from shared.procedure.format import CaseEndingRule, Procedure
from shared.procedure.kinds import DECISION_OUTCOMES
from shared.procedure.paths import (
    MAX_PROCEDURE_PATHS_TO_CHECK,
    OutcomesByStepCode,
    are_preconditions_met,
    find_first_case_ending_on_path,
    list_branches_taken_on_path,
    list_outcomes_of_step_kinds,
    walk_procedure_paths,
)
from shared.texts.sentences import translate_message


def check_all_procedure_paths(procedure: Procedure) -> list[RegulationFault]:
    """Check every possible sequence of steps in a procedure that has passed the basic checks.

    Each place in the YAML file is reported once, for the first sequence that fails there. A procedure with too many
    paths to check is reported by `check_cases_can_be_completed`.
    """
    fault_by_loc: dict[object, RegulationFault] = {}
    for path in islice(walk_procedure_paths(procedure, ["done"]), MAX_PROCEDURE_PATHS_TO_CHECK):
        for fault in check_path_ending_matches_decision(procedure, path):
            fault_by_loc.setdefault(fault.loc, fault)
    return [
        *_check_procedure_decided_by_one_official(procedure),
        *_check_late_documents_are_not_required(procedure),
        *fault_by_loc.values(),
    ]


def _check_procedure_decided_by_one_official(procedure: Procedure) -> Iterator[RegulationFault]:
    """Check a procedure in which a single official decides.

    It must have one `determine` step and a legal ground for refusal. Every step except the registration must follow
    another step. If there is no commission or council, the procedure's `result` must be `decision` or `assistance`.
    """
    if not any(step.kind == "determine" for _, _, step in procedure.steps_with_key_paths):
        return
    for loc in [loc for loc, _, step in procedure.steps_with_key_paths if step.kind == "determine"][1:]:
        yield RegulationFault(
            loc,
            translate_message("an application is determined only once; anybody consulted before that files a report"),
        )
    if not procedure.refusal_grounds:
        yield RegulationFault(
            ("refusal_grounds",),
            translate_message("no application could be refused: name a ground, even an assumed one"),
        )
    if procedure.body is None and procedure.result not in ("decision", "assistance"):
        yield RegulationFault(
            ("result",), translate_message("write one of: {expected}", expected="decision, assistance")
        )
    for loc, _, step in procedure.steps_with_key_paths:
        if step.kind != "register" and not step.after:
            yield RegulationFault(
                loc, translate_message("{step} waits for nothing; state after which step it comes", step=step.code)
            )


def _check_late_documents_are_not_required(procedure: Procedure) -> Iterator[RegulationFault]:
    for loc, _, step in procedure.steps_with_key_paths:
        if required_codes := [d.code for d in procedure.documents if d.required and d.code in step.documents]:
            message = "{document} is brought later, yet no application is taken without it; mark it required: false"
            yield RegulationFault((*loc, "documents"), translate_message(message, document=required_codes[0]))


def check_path_ending_matches_decision(procedure: Procedure, path: OutcomesByStepCode) -> Iterator[RegulationFault]:
    """Check that this sequence of steps ends the case, and that the ending matches the official's decision."""
    beginnings = (dict(islice(path.items(), length)) for length in range(1, len(path) + 1))
    path = next((steps for steps in beginnings if find_first_case_ending_on_path(procedure, steps)), path)
    end, forks = find_first_case_ending_on_path(procedure, path), list_branches_taken_on_path(path)
    if end is None:
        yield RegulationFault(
            ("ends",),
            translate_message("after {way} the case cannot continue: let a step or an end follow that", way=forks),
        )
    elif any(step.kind == "determine" for _, _, step in procedure.steps_with_key_paths):
        yield from _check_case_ending_matches_decision(procedure, path, end, forks)


def _check_case_ending_matches_decision(
    procedure: Procedure, path: OutcomesByStepCode, end: CaseEndingRule, forks: list[str]
) -> Iterator[RegulationFault]:
    """Check that this sequence of steps ends the case as the official decided: granted or refused.

    A granted benefit becomes payable when the case ends, so the wrong ending would pay or withhold money wrongly. Also
    check that the applicant is notified before the end, and cannot withdraw the application after the decision.
    """
    loc, decided = (
        ("ends", procedure.ends.index(end)),
        set(list_outcomes_of_step_kinds(procedure, path, "check", "determine")),
    )
    needed = "refused" if end.outcome == "refused" else "granted"
    if decided & set(DECISION_OUTCOMES) != {needed}:
        message = "after {way} the case ends as {outcome}, which isn't what a check or a determination decided"
        yield RegulationFault(loc, translate_message(message, way=forks, outcome=end.outcome))
    elif needed not in list_outcomes_of_step_kinds(procedure, path, "notify") and not list_outcomes_of_step_kinds(
        procedure, path, "pay"
    ):
        message = "after {way} the case ends and the applicant isn't told: let the end follow a step of kind notify"
        yield RegulationFault(loc, translate_message(message, way=forks))
    if not list_outcomes_of_step_kinds(procedure, path, "determine"):
        return
    done = {code: outcome for code, outcome in path.items() if outcome}
    kinds = [procedure.steps[code][1].kind for code in done]
    until_then = dict(islice(done.items(), kinds.index("determine") + 1))
    if not any(are_preconditions_met(until_then, [cutoff]) for cutoff in procedure.withdrawal.until):
        message = "the application could be withdrawn after the decision: name the step of kind determine here"
        yield RegulationFault(("withdrawal", "until"), translate_message(message))
