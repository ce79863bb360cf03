"""Consistency checks of a procedure, beyond the validation of single fields.

Every step must be reachable, and every outcome must lead to another step or an end. The starting point of every time
limit must occur, and every contract party must be known. A procedure that fails these checks is never loaded.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from shared.identity.roles import Role
from shared.procedure.format import Procedure, ProcedureStep, StepPrecondition, TimeLimitStartPoint
from shared.procedure.kinds import (
    APPLICANT_PARTY_CODE,
    DECISION_OUTCOMES,
    NOTIFIABLE_STEP_KINDS,
    SIGNER_ROLE_BY_CONTRACT_PARTY,
    STEP_KINDS,
    get_service_responsible_for_step_kind,
)
from shared.procedure.messages import check_message_text
from shared.texts.sentences import translate_message

DECISION_STEP_KINDS = ("decide", "determine")
STEP_KINDS_THAT_FINALISE_PROTOCOL = ("sign-protocol", "approve-protocol")
"""The kinds of steps that complete the protocol (minutes) of a commission or council.

After such a step, an official may decide on the basis of the commission's conclusion.
"""
COMMISSION_OR_COUNCIL_STEP_KINDS = {
    "convene",
    "sit",
    "decide",
    "draw-protocol",
    "sign-protocol",
    "approve-protocol",
    "sign-contract",
}
"""The kinds of steps that a commission or council performs, or that depend on its decision."""


class RegulationFault(NamedTuple):
    """An error in a regulation file: its key path, and a message that says what is wrong and how to fix it."""

    loc: tuple[str | int, ...]
    message: str


def check_procedure_consistency(procedure: Procedure) -> list[RegulationFault]:
    step_checks = (
        _check_unique_codes,
        _check_steps_reachable,
        _check_no_dead_end_outcomes,
        _check_time_limit_start_points,
        _check_step_participants_and_conditions,
        _check_notices_follow_decisions,
        _check_step_roles,
    )
    result_checks = (
        _check_single_registration_step,
        _check_order_of_result_steps,
        _check_parallel_steps_run_in_one_service,
        _check_action_results_and_case_endings,
        _check_deciding_body_steps,
    )
    other_checks = (_check_portal_steps, _check_custom_message_texts, _check_corrections_and_extensions)
    return [fault for rule in (*step_checks, *result_checks, *other_checks) for fault in rule(procedure)]


def get_possible_step_outcomes(procedure: Procedure, step: ProcedureStep) -> set[str]:
    """Return the outcomes that a step can have in this procedure.

    A notice to the applicant has the same outcome as the step that it reports. A step after a decision has the
    decision's outcome. For example, a step that runs only after a refusal can only have the outcome `refused`.
    """
    declared = set(step.outcomes)
    if step.kind in DECISION_STEP_KINDS:
        return declared
    required = {a.outcome for a in step.after if a.outcome in declared}
    if required:
        return required
    if step.kind == "notify" and step.code not in procedure.preceding_steps[step.code]:  # a cycle is reported later
        before = [get_possible_step_outcomes(procedure, procedure.steps[a.step][1]) for a in step.after]
        return declared & set().union(*before) or declared
    return (
        _get_decisions_needed_to_reach_step(procedure, step) or declared
        if declared == set(DECISION_OUTCOMES)
        else declared
    )


def _get_decisions_needed_to_reach_step(procedure: Procedure, step: ProcedureStep) -> set[str]:
    """Return the decisions (`granted`, `refused`) that must have been made for a case to reach this step.

    They come from the preconditions of this step and of earlier steps. An empty set means that the step can follow any
    decision.
    """
    earlier = [step, *(procedure.steps[code][1] for code in procedure.preceding_steps[step.code])]
    ends = {code: s.outcomes for code, (_, s) in procedure.steps.items()}
    awaited = [a.outcome for s in earlier for a in s.after if set(DECISION_OUTCOMES) <= set(ends[a.step])]
    return {outcome for outcome in awaited if outcome in DECISION_OUTCOMES}


def _check_unique_codes(procedure: Procedure) -> Iterator[RegulationFault]:
    lists = ("documents", "refusal_grounds", "checklist", "actions", "portal", "contradictions")
    for name in lists:
        yield from find_duplicate_codes([entry.code for entry in getattr(procedure, name)], name)


def find_duplicate_codes(codes: Sequence[str], *loc: str | int) -> Iterator[RegulationFault]:
    """Report each code that appears more than once in the list at `loc`, at its last occurrence."""
    for code in (c for c, times in Counter(codes).items() if times > 1):
        last = len(codes) - 1 - codes[::-1].index(code)
        yield RegulationFault(
            (*loc, last, "code"), translate_message("{code} is used twice; give each its own code", code=code)
        )


def _check_steps_reachable(procedure: Procedure) -> Iterator[RegulationFault]:
    reached = _find_reachable_steps(procedure)
    for loc, _, step in procedure.steps_with_key_paths:
        if step.code not in reached:
            message = "{step} can never begin: it waits for {awaited}; name what really comes before"
            yield RegulationFault(loc, translate_message(message, step=step.code, awaited=[str(a) for a in step.after]))


def _find_reachable_steps(procedure: Procedure) -> set[str]:
    reached: set[str] = set()
    while True:
        steps = procedure.steps.items()
        more = {
            c
            for c, (_, s) in steps
            if all(_can_precondition_be_met(procedure, a, reached) for a in (*s.after, *s.only))
        }
        if more <= reached:
            return reached
        reached |= more


def _can_precondition_be_met(procedure: Procedure, after: StepPrecondition, reached: set[str]) -> bool:
    step = procedure.steps[after.step][1]
    return after.step in reached and after.outcome in {None, *get_possible_step_outcomes(procedure, step)}


def _check_no_dead_end_outcomes(procedure: Procedure) -> Iterator[RegulationFault]:
    """Report dead ends: step outcomes after which the case can neither continue nor end.

    Only a step that notifies the applicant may have nothing after it.
    """
    awaited = [a for _, s in procedure.steps.values() for a in s.after] + [a for e in procedure.ends for a in e.after]
    for loc, _, step in procedure.steps_with_key_paths:
        for outcome in sorted(_get_outcomes_needing_next_step(procedure, step)):
            if not any(a.step == step.code and a.outcome in (None, outcome) for a in awaited):
                message = "nothing follows {step}: let a step or an end come after it"
                yield RegulationFault(loc, translate_message(message, step=f"{step.code}.{outcome}"))


def _get_outcomes_needing_next_step(procedure: Procedure, step: ProcedureStep) -> set[str]:
    step_outcomes = get_possible_step_outcomes(procedure, step)
    if step.kind == "notify":
        return step_outcomes & {"refused"}
    return {"done"} if step.parts or step.parts_from else step_outcomes


def _check_time_limit_start_points(procedure: Procedure) -> Iterator[RegulationFault]:
    if procedure.calls is None:
        for loc, moment in iter_time_limit_start_points(procedure):
            if moment and moment.moment == "call-close":
                yield RegulationFault(
                    loc,
                    translate_message(
                        "the procedure has no calls, so none can close; add calls, or name another moment"
                    ),
                )
    for i, action in enumerate(procedure.actions):
        moment, loc = action.runs_from, ("actions", i, "from")
        code = (moment.first or moment.latest) if moment else None
        action_steps = {s.code for s in action.steps}
        if code and procedure.steps[code][1].may_be_skipped:
            yield RegulationFault(
                loc, translate_message("some cases go without {step}; name another moment, such as ready", step=code)
            )
        if moment and moment.moment == "ready" and all(a.step in action_steps for s in action.steps for a in s.after):
            yield RegulationFault(
                loc,
                translate_message("this action waits for no step, so it cannot run from ready; name another moment"),
            )
        if code and not any(code in {c, *procedure.preceding_steps[c]} for c in action_steps):
            message = "{step} never comes before this action; name a step that its steps wait for"
            yield RegulationFault(loc, translate_message(message, step=code))


def iter_time_limit_start_points(
    procedure: Procedure,
) -> Iterator[tuple[tuple[str | int, ...], TimeLimitStartPoint | None]]:
    """Yield the starting point of every time limit in the procedure, with its key path in the YAML file.

    This includes starting points stated in other paragraphs that describe the same action.
    """
    for i, action in enumerate(procedure.actions):
        yield ("actions", i, "from"), action.runs_from
        yield from ((("actions", i, "also", j, "from"), place.runs_from) for j, place in enumerate(action.also))
        yield ("actions", i, "until"), action.until
        yield from ((("actions", i, "other_terms", j, "from"), o.runs_from) for j, o in enumerate(action.other_terms))
    if procedure.total:
        yield ("total", "from"), procedure.total.runs_from


def _check_step_participants_and_conditions(procedure: Procedure) -> Iterator[RegulationFault]:
    for loc, _, step in procedure.steps_with_key_paths:
        if step.kind == "sign-contract":
            if {"provider", APPLICANT_PARTY_CODE} - set(step.parts):
                message = "a contract is signed by the provider, the applicant and others; add the missing party"
                yield RegulationFault((*loc, "parts"), translate_message(message))
            if unknown := sorted(set(step.parts) - SIGNER_ROLE_BY_CONTRACT_PARTY.keys()):
                message = "unknown party {unknown}; known: {known}"
                yield RegulationFault(
                    (*loc, "parts"), translate_message(message, unknown=unknown, known=SIGNER_ROLE_BY_CONTRACT_PARTY)
                )
        before = procedure.preceding_steps[step.code] if step.parts_from or step.only else ()
        if step.parts_from and step.parts_from not in before:
            yield RegulationFault(
                (*loc, "parts_from"),
                translate_message("{step} does not come earlier; name a step that does", step=step.parts_from),
            )
        for after in step.only:
            if after.step not in before or after.outcome is None:
                message = "{step}: name an earlier step and its required outcome"
                yield RegulationFault((*loc, "only"), translate_message(message, step=str(after)))


def _check_notices_follow_decisions(procedure: Procedure) -> Iterator[RegulationFault]:
    for loc, _, step in procedure.steps_with_key_paths:
        after = {procedure.steps[a.step][1].kind for a in step.after}
        if step.kind == "notify" and not after & set(NOTIFIABLE_STEP_KINDS):
            message = "a notice reports a check, an approval or a determination; let it follow one"
            yield RegulationFault((*loc, "after"), translate_message(message))


def _check_step_roles(procedure: Procedure) -> Iterator[RegulationFault]:
    """Check that each step has a role that its kind allows.

    An automatic step must have the system role. Other steps must not have it.
    """
    for loc, _, step in procedure.steps_with_key_paths:
        allowed_roles = [r for r in STEP_KINDS[step.kind].roles if (r == Role.SYSTEM) == step.automatic]
        if step.role not in allowed_roles:
            message = "{role} can't do {kind}; name one of: {able}"
            message = message if allowed_roles else "{kind} is never automatic; leave that out"
            yield RegulationFault(
                (*loc, "role"), translate_message(message, role=step.role, kind=step.kind, able=allowed_roles)
            )


def _check_single_registration_step(procedure: Procedure) -> Iterator[RegulationFault]:
    """Check that exactly one step registers the application. It starts the case and assigns the case number."""
    places = [(loc, step) for loc, _, step in procedure.steps_with_key_paths if step.kind == "register"]
    if not places:
        yield RegulationFault(
            ("actions",), translate_message("no step registers the application; let the first be of kind register")
        )
    for loc, step in places[1:]:
        message = "{step} is a second register step; a procedure has exactly one, and begins with it"
        yield RegulationFault(loc, translate_message(message, step=step.code))


def _check_order_of_result_steps(procedure: Procedure) -> Iterator[RegulationFault]:
    """Check the order of the steps that produce the result documents.

    The decision comes first, then the preparation of the documents. Signing, registering and issuing come after that.
    """
    for loc, _, step in procedure.steps_with_key_paths:
        before = {procedure.steps[code][1].kind for code in procedure.preceding_steps[step.code]}
        if step.kind in ("sign-result", "register-result", "issue") and "prepare-result" not in before:
            message = "nothing is prepared before {step}; let a step of kind prepare-result come before it"
            yield RegulationFault((*loc, "after"), translate_message(message, step=step.code))
        if step.kind == "prepare-result" and "decide" not in before:
            message = "no body decides before {step}; add a decide step, or a notify step for an official's decision"
            yield RegulationFault((*loc, "after"), translate_message(message, step=step.code))


def _check_parallel_steps_run_in_one_service(procedure: Procedure) -> Iterator[RegulationFault]:
    """Check that steps which open in parallel belong to one service.

    Only one service at a time is responsible for a case. Steps that notify the applicant are exempt.
    """
    for loc, _, step in procedure.steps_with_key_paths:
        for outcome in sorted(get_possible_step_outcomes(procedure, step)):
            opened = [
                s
                for _, s in procedure.steps.values()
                for a in s.after
                if _precondition_matches_outcome(a, step.code, outcome)
            ]
            if len({get_service_responsible_for_step_kind(s.kind) for s in opened} - {None}) > 1:
                message = "{steps} are open at the same time but belong to different services; let one follow the other"
                yield RegulationFault(loc, translate_message(message, steps=[s.code for s in opened]))
                break


def _precondition_matches_outcome(after: StepPrecondition, step: str, outcome: str) -> bool:
    return after.step == step and after.outcome in (None, outcome)


def _check_action_results_and_case_endings(procedure: Procedure) -> Iterator[RegulationFault]:
    codes = {a.code for a in procedure.actions}
    for i, action in enumerate(procedure.actions):
        for started in action.result.started_actions if action.result else ():
            if started not in codes:
                message = "there is no action {action}; name one by its code"
                yield RegulationFault(("actions", i, "result", "starts"), translate_message(message, action=started))
    if procedure.result not in {e.outcome for e in procedure.ends}:
        yield RegulationFault(
            ("result",),
            translate_message("no end gives {result}; add an end with this outcome", result=procedure.result),
        )
    reached = _find_reachable_steps(procedure)
    for i, end in enumerate(procedure.ends):
        if end.outcome not in ("refused", procedure.result):
            message = "a case ends refused or with {result}, not {outcome}"
            yield RegulationFault(
                ("ends", i, "outcome"), translate_message(message, result=procedure.result, outcome=end.outcome)
            )
        if not all(_can_precondition_be_met(procedure, a, reached) for a in end.after):
            yield RegulationFault(
                ("ends", i), translate_message("this end can never be reached; name step outcomes that can occur")
            )
    deciding = [
        s for _, s in procedure.steps.values() if s.kind in DECISION_STEP_KINDS
    ]  # Other steps only repeat a decision.
    if set(DECISION_OUTCOMES) - {o for s in deciding for o in get_possible_step_outcomes(procedure, s)}:
        yield RegulationFault(("actions",), translate_message("no step decides; one of them must grant or refuse"))


def _check_portal_steps(procedure: Procedure) -> Iterator[RegulationFault]:
    kinds = {s.code: s.kind for s in procedure.portal}
    for i, step in enumerate(procedure.portal):
        for transition in step.after:
            if transition.step not in kinds:
                message = "there is no portal step {step}; name one by its code"
                yield RegulationFault(("portal", i, "after"), translate_message(message, step=transition.step))
            elif (kinds[transition.step] == "condition") != (transition.answer is not None):
                message = "{way}: a condition is followed by .yes or .no, a process by neither"
                yield RegulationFault(("portal", i, "after"), translate_message(message, way=str(transition)))


def _check_deciding_body_steps(procedure: Procedure) -> Iterator[RegulationFault]:
    """Check the steps that involve a commission or council.

    A procedure with sitting steps must define a commission or council. If it defines one, an official may decide only
    after the protocol (minutes) is complete.
    """
    kinds = {step.kind: (loc, step) for loc, _, step in procedure.steps_with_key_paths}
    if procedure.body is None and (body_kinds := kinds.keys() & COMMISSION_OR_COUNCIL_STEP_KINDS):
        loc, step = kinds[min(body_kinds)]
        message = "nobody can do {step}: the procedure has no body; add it, or let an official determine"
        yield RegulationFault(loc, translate_message(message, step=step.code))
    if procedure.body and "determine" in kinds:
        loc, step = kinds["determine"]
        if not {procedure.steps[code][1].kind for code in procedure.preceding_steps[step.code]} & set(
            STEP_KINDS_THAT_FINALISE_PROTOCOL
        ):
            message = "a body decides here: let an official decide on its protocol, or leave the body out"
            yield RegulationFault(loc, translate_message(message))


def _check_custom_message_texts(procedure: Procedure) -> Iterator[RegulationFault]:
    for code, texts in procedure.messages.items():
        for loc, message in check_message_text(code, texts):
            yield RegulationFault(("messages", code, *loc), message)


def _check_corrections_and_extensions(procedure: Procedure) -> Iterator[RegulationFault]:
    """Check the procedure's rules for document corrections and time limit extensions.

    Corrections must be requested during a `check` step. An extension must lengthen an existing time limit and use the
    same unit.
    """
    if corrections := procedure.corrections:
        step = procedure.steps.get(corrections.during)
        if step is None or step[1].kind != "check":
            message = "{step} is not a step of kind check; name the step that is"
            yield RegulationFault(("corrections", "during"), translate_message(message, step=corrections.during))
    actions = {a.code: a for a in procedure.actions}
    for code, max_term in (procedure.extension.actions if procedure.extension else {}).items():
        term = actions[code].term if code in actions else None
        if term is None or term.unit != max_term.unit or max_term.count <= term.count:
            message = "there is no timed action {action}; name one that has a time limit"
            message = "{action} has {count} {unit}; name a longer time limit in the same unit" if term else message
            message_params = {"count": term.count, "unit": term.unit} if term else {}
            yield RegulationFault(
                ("extension", "actions", code), translate_message(message, action=code, **message_params)
            )
