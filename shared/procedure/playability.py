"""Checks that a case cannot get stuck on any path through a procedure, and that every ending can be reached.

The format allows combinations of steps that no service can perform, such as a vote without a sitting. Only the linter
and publishing run these checks, so an edition that is already in use still loads. `tests/journeys/generated` plays
random procedures that pass them through the real services.
"""

from collections.abc import Iterator
from itertools import combinations, islice

from shared.procedure.checks import DECISION_STEP_KINDS, RegulationFault
from shared.procedure.format import CaseEndingRule, Procedure, ProcedureStep
from shared.procedure.kinds import NOTIFIABLE_STEP_KINDS, STEP_KINDS, get_service_responsible_for_step_kind
from shared.procedure.path_checks import check_path_ending_matches_decision
from shared.procedure.paths import (
    MAX_PROCEDURE_PATHS_TO_CHECK,
    OutcomesByStepCode,
    are_preconditions_met,
    list_branches_taken_on_path,
    list_outcomes_of_step_kinds,
    select_prerequisite_steps_on_path,
    walk_procedure_paths,
)
from shared.texts.sentences import translate_message

SITTING_STEP_KINDS = ("convene", "sit", "decide", "draw-protocol", "sign-protocol", "approve-protocol")
"""The kinds of step in a commission's meeting (sitting), in order. Each is done for all cases on the agenda."""
REQUIRED_EARLIER_STEP_KIND = {
    **dict(zip(SITTING_STEP_KINDS[1:], SITTING_STEP_KINDS, strict=False)),
    **dict.fromkeys(("sign-result", "register-result", "issue"), "prepare-result"),
    "prepare-result": "draw-protocol",
    "sign-contract": "sign-protocol",
    "pay": "determine",
}
"""Maps a kind of step to the kind of step that must come before it, because it needs that step's result."""
ONCE_PER_CASE_STEP_KINDS = ("sign-contract", "pay")


def check_cases_can_be_completed(procedure: Procedure) -> list[RegulationFault]:
    """Check that no case can get stuck under this procedure, which must have passed all other checks.

    Each place in the procedure's file is reported once.
    """
    if faults := [
        *_check_only_signing_steps_list_signers(procedure),
        *_check_application_form_asks_for_amount(procedure),
    ]:
        return faults
    paths = list(islice(_walk_all_procedure_paths(procedure), MAX_PROCEDURE_PATHS_TO_CHECK + 1))
    if len(paths) > MAX_PROCEDURE_PATHS_TO_CHECK:
        message = "a case can take more than {most} paths, too many to check; let fewer steps depend on outcomes"
        return [RegulationFault(("actions",), translate_message(message, most=MAX_PROCEDURE_PATHS_TO_CHECK))]
    paths = [path for path in paths if _are_decisions_on_path_legally_possible(procedure, path)]
    fault_by_loc: dict[object, RegulationFault] = {}
    for path in paths:
        for fault in _check_path_through_procedure(procedure, path):
            fault_by_loc.setdefault(fault.loc, fault)
    return list(fault_by_loc.values()) or list(_check_every_case_ending_is_reachable(procedure, paths))


def list_paths_to_case_ending(procedure: Procedure, end: CaseEndingRule) -> list[OutcomesByStepCode]:
    """Return the sequences of steps and outcomes by which a case can reach this ending."""
    paths = (
        path
        for path in _walk_all_procedure_paths(procedure)
        if _are_decisions_on_path_legally_possible(procedure, path)
    )
    return [path for path in paths if _can_path_reach_case_ending(procedure, path, end)]


def _walk_all_procedure_paths(procedure: Procedure) -> Iterator[OutcomesByStepCode]:
    return walk_procedure_paths(procedure, STEP_KINDS["sign-protocol"].outcomes)


def _check_only_signing_steps_list_signers(procedure: Procedure) -> Iterator[RegulationFault]:
    """Check that the signing steps list their signers (`parts` or `parts_from`), and that no other step does.

    Any other kind of step is done by one person, so its parts could never be completed.
    """
    for loc, _, step in procedure.steps_with_key_paths:
        if step.kind == "sign-protocol":
            if not step.parts_from or procedure.steps[step.parts_from][1].kind != "draw-protocol":
                message = "the protocol names its signers: write parts_from with the step of kind draw-protocol"
                yield RegulationFault(loc, translate_message(message))
        elif step.kind == "sign-contract":
            if step.parts_from or len(set(step.parts)) < len(step.parts):
                message = "name each party to the contract once under parts, and leave parts_from out"
                yield RegulationFault((*loc, "parts"), translate_message(message))
        elif step.parts or step.parts_from:
            message = "{kind} is done by one person at once; leave parts and parts_from out"
            yield RegulationFault(loc, translate_message(message, kind=step.kind))


def _check_application_form_asks_for_amount(procedure: Procedure) -> Iterator[RegulationFault]:
    kinds = {step.kind for _, step in procedure.steps.values()}
    papers = procedure.given.papers if procedure.given else (procedure.result,)
    prints_amount = "sign-contract" in kinds or ("prepare-result" in kinds and "contract" in papers)
    if prints_amount and procedure.asks_for_amount and "amount" not in procedure.form.project.get("required", ()):
        message = "every application has its {name}; list it under required"
        yield RegulationFault(("form", "project", "required"), translate_message(message, name="amount"))


def _are_decisions_on_path_legally_possible(procedure: Procedure, path: OutcomesByStepCode) -> bool:
    """Return whether officials could really make the combination of decisions on this path through the procedure.

    Each refusal needs an applicable legal ground, and each granted benefit needs the commission's proposal if there is
    a commission.
    """
    for code, outcome in path.items():
        step = procedure.steps[code][1]
        if step.kind not in ("check", "determine"):
            continue
        earlier = select_prerequisite_steps_on_path(procedure, path, step.after)
        done = {code: outcome for code, outcome in earlier.items() if outcome}
        grounds = (g for g in procedure.refusal_grounds if not g.shown_by or are_preconditions_met(done, [g.shown_by]))
        if outcome == "refused" and not any(grounds):
            return False
        needs_proposal = outcome == "granted" and procedure.gives and procedure.body and not procedure.people
        if needs_proposal and list_outcomes_of_step_kinds(procedure, earlier, "decide")[-1:] != ["granted"]:
            return False
    return True


def _check_path_through_procedure(procedure: Procedure, path: OutcomesByStepCode) -> Iterator[RegulationFault]:
    yield from check_path_ending_matches_decision(procedure, path)
    yield from _check_parallel_steps_belong_to_one_service(procedure, path)
    for loc, _, step in procedure.steps_with_key_paths:
        if path.get(step.code) and (message := _explain_why_step_cannot_be_done(procedure, path, step)):
            yield RegulationFault(loc, message)
    for i, end in enumerate(procedure.ends):
        if _can_path_reach_case_ending(procedure, path, end) and (
            kind := _find_unfinished_sitting_step(procedure, path, end)
        ):
            message = "after {way} the case ends before {kind}, which the other cases of its sitting need; end it later"
            yield RegulationFault(
                ("ends", i), translate_message(message, way=list_branches_taken_on_path(path), kind=kind)
            )


def _check_parallel_steps_belong_to_one_service(
    procedure: Procedure, path: OutcomesByStepCode
) -> Iterator[RegulationFault]:
    """Check that steps of different services are never open at once. Only one service can be responsible for a case."""
    steps = [
        (loc, step.code, service)
        for loc, _, step in procedure.steps_with_key_paths
        if path.get(step.code) and (service := get_service_responsible_for_step_kind(step.kind))
    ]
    earlier = procedure.preceding_steps
    for (_, first, service), (loc, second, other_service) in combinations(steps, 2):
        if service != other_service and first not in earlier[second] and second not in earlier[first]:
            message = "{steps} are open at the same time but belong to different services; let one follow the other"
            yield RegulationFault(loc, translate_message(message, steps=[first, second]))


def _explain_why_step_cannot_be_done(procedure: Procedure, path: OutcomesByStepCode, step: ProcedureStep) -> str | None:
    earlier, way = select_prerequisite_steps_on_path(procedure, path, step.after), list_branches_taken_on_path(path)
    required = REQUIRED_EARLIER_STEP_KIND.get(step.kind)
    if step.kind == "sign-contract" and _has_step_of_kind(procedure, "approve-protocol"):
        required = "approve-protocol"
    if step.kind == "register" and step.after:
        return translate_message("no step registers the application; let the first be of kind register")
    if required and not list_outcomes_of_step_kinds(procedure, earlier, required):
        message = "after {way} nobody can do {step}: let a step of kind {kind} come before it"
        return translate_message(message, way=way, step=step.code, kind=required)
    if step.kind in ONCE_PER_CASE_STEP_KINDS and len(list_outcomes_of_step_kinds(procedure, path, step.kind)) > 1:
        return translate_message("a case can have only one step of kind {kind}; leave one out", kind=step.kind)
    if step.kind == "notify":
        reported = {a.step: path[a.step] for a in step.after}
        if not list_outcomes_of_step_kinds(procedure, reported, *NOTIFIABLE_STEP_KINDS):
            return translate_message("a notice reports a check, an approval or a determination; let it follow one")
    if step.kind in SITTING_STEP_KINDS:
        return _explain_why_case_gets_stuck_at_sitting(procedure, path, step)
    decisions = list_outcomes_of_step_kinds(procedure, earlier, *DECISION_STEP_KINDS)
    if step.kind in ("sign-contract", "pay") and decisions[-1:] != ["granted"]:
        message = "after {way} nothing is granted, so nobody can do {step}; let it follow the outcome granted"
        return translate_message(message, way=way, step=step.code)
    if step.kind == "prepare-result" and decisions[-1] != path[step.code]:
        message = "after {way} {step} would state the body's decision, although an official decided otherwise"
        return translate_message(message, way=way, step=step.code)
    return None


def _explain_why_case_gets_stuck_at_sitting(
    procedure: Procedure, path: OutcomesByStepCode, step: ProcedureStep
) -> str | None:
    """Return a message if a case could get stuck at this step of a commission's sitting, or else None.

    A sitting can be cancelled or lack a quorum until its vote. The case must then go to a new sitting, which is
    impossible if a microservice other than `commission` has completed a step in between.
    """
    if len(list_outcomes_of_step_kinds(procedure, path, step.kind)) > 1:
        return translate_message("a case can have only one step of kind {kind}; leave one out", kind=step.kind)
    if step.kind != "decide":
        return None
    for code, outcome in select_prerequisite_steps_on_path(procedure, path, step.after).items():
        between = procedure.steps[code][1]
        before = select_prerequisite_steps_on_path(procedure, path, between.after)
        is_elsewhere = get_service_responsible_for_step_kind(between.kind) not in (None, STEP_KINDS["sit"].service)
        if outcome and is_elsewhere and list_outcomes_of_step_kinds(procedure, before, "convene"):
            message = (
                "a cancelled sitting could not be convened again after {step}; move it before convene or after decide"
            )
            return translate_message(message, step=code)
    return None


def _find_unfinished_sitting_step(procedure: Procedure, path: OutcomesByStepCode, end: CaseEndingRule) -> str | None:
    """Find a step of the commission's meeting, such as signing the minutes, that this case ending does not wait for.

    Return the step's kind. Return None if there is no such step, or if the ending does not follow a vote.
    """
    awaited = select_prerequisite_steps_on_path(procedure, path, end.after)
    if not list_outcomes_of_step_kinds(procedure, awaited, "decide"):
        return None
    kinds = (kind for kind in SITTING_STEP_KINDS if _has_step_of_kind(procedure, kind))
    return next((kind for kind in kinds if not list_outcomes_of_step_kinds(procedure, awaited, kind)), None)


def _has_step_of_kind(procedure: Procedure, kind: str) -> bool:
    return any(step.kind == kind for _, step in procedure.steps.values())


def _can_path_reach_case_ending(procedure: Procedure, path: OutcomesByStepCode, end: CaseEndingRule) -> bool:
    """Return whether a case that follows this path reaches this ending before it reaches any other."""
    awaited = select_prerequisite_steps_on_path(procedure, path, end.after)
    reached = [other for other in procedure.ends if are_preconditions_met(awaited, other.after)]
    return (
        bool(reached)
        and reached[0] is end
        and all(select_prerequisite_steps_on_path(procedure, path, other.after) == awaited for other in reached)
    )


def _check_every_case_ending_is_reachable(
    procedure: Procedure, paths: list[OutcomesByStepCode]
) -> Iterator[RegulationFault]:
    for i, end in enumerate(procedure.ends):
        if not any(_can_path_reach_case_ending(procedure, path, end) for path in paths):
            message = "this end can never be reached; name step outcomes that can occur"
            yield RegulationFault(("ends", i), translate_message(message))
