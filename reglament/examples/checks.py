"""Validate an example case against its procedure without running it.

The expected times can only be checked by running the case.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import datetime

from reglament.examples.form_answers import find_valid_sample_value_for_field
from reglament.examples.format import (
    BACKDATABLE_ACTIONS,
    CASE_OUTCOME_BY_ENDING_ACTION,
    COMPLAINT_OUTCOMES,
    DEMAND_ACTIONS,
    EXCLUDE_ACTION,
    REPORT_ACTIONS,
    RUNNING_CASE_OUTCOME,
    SCORE_ACTION,
    ExampleCase,
    ScriptedCaseAction,
)
from shared.case.disputes.refusal_grounds import list_refusal_grounds
from shared.case.money.payment_details import pays_by_contract
from shared.procedure.act import LegalActValidityPeriod
from shared.procedure.answers import flatten_answers
from shared.procedure.checks import RegulationFault
from shared.procedure.field_checks import STEP_KINDS_WITH_ANSWERS
from shared.procedure.figures import load_reference_amounts
from shared.procedure.format import PrescribedAction, Procedure, ProcedureStep, StepPrecondition
from shared.procedure.kinds import STEP_KINDS

STEP_KINDS_REQUIRING_OUTCOME = ("check", "inquire", "report", "compute-income", "determine")
"""The kinds of procedure step for which an example case's script must state the outcome."""


def find_example_case_errors(
    example_case: ExampleCase, procedure: Procedure, in_force: LegalActValidityPeriod | None = None
) -> list[RegulationFault]:
    """Return all validation errors of an example case.

    If `in_force` is given, also check that the legal act is in force on the day when the application is filed.
    """
    rules = (
        _check_application_filing_channel,
        _check_scripted_actions,
        _check_form_can_be_filled,
        _check_typed_answers,
        _check_step_prerequisites,
        _check_call_for_applications_is_open,
        _check_competition_points,
        _check_expected_outcome,
        _check_expected_actions,
    )
    faults = [
        *_check_actions_in_time_order(example_case),
        *_check_vote_counts(example_case),
        *(fault for rule in rules for fault in rule(example_case, procedure)),
    ]
    return [*faults, *(_check_legal_act_in_force(example_case, in_force) if in_force else ())]


def _check_legal_act_in_force(example_case: ExampleCase, in_force: LegalActValidityPeriod) -> Iterator[RegulationFault]:
    first = example_case.acts[0]
    day = _parse_time(first.receipt or first.at).date()
    if not in_force.includes_day(day):
        until = f" until {in_force.until}" if in_force.until else ""
        message = f"the act isn't in force on {day}; it applies from {in_force.since}{until}"
        yield RegulationFault(("acts", 0, "receipt" if first.receipt else "at"), message)


def _check_application_filing_channel(example_case: ExampleCase, procedure: Procedure) -> Iterator[RegulationFault]:
    if example_case.channel not in procedure.channels:
        yield RegulationFault(("channel",), f"the procedure's channels are: {', '.join(procedure.channels)}")
    elif example_case.channel == "portal" and example_case.acts[0].receipt:
        yield RegulationFault(
            ("acts", 0, "receipt"), "an online application is received when it is registered: give only `at`"
        )


def _check_scripted_actions(example_case: ExampleCase, procedure: Procedure) -> Iterator[RegulationFault]:
    if example_case.acts[0].do != "register":
        yield RegulationFault(("acts", 0, "do"), "a case begins with register")
    elif all(act.refused_with for act in example_case.acts):
        yield RegulationFault(("acts", 0, "refused_with"), "add a register that is accepted, so that there is a case")
    for i, act in enumerate(example_case.acts):
        if act.do != "register" and all(other.refused_with for other in example_case.acts[:i]) and i:
            yield RegulationFault(("acts", i, "do"), "nothing is registered yet: add a register that is accepted")
        earlier = {other.do for other in example_case.acts[:i]}
        faults = (*_check_scripted_action(act, procedure), *_check_refusal_ground(act, procedure, earlier))
        yield from (RegulationFault(("acts", i, key), message) for key, message in faults)
        if act.do == "decide-complaint" and "complain" not in earlier:
            yield RegulationFault(("acts", i, "do"), "decide-complaint waits for a complaint: add complain before it")


def _check_refusal_ground(
    act: ScriptedCaseAction, procedure: Procedure, earlier: Collection[str]
) -> Iterator[tuple[str, str]]:
    """Check that a scripted refusal names one of the procedure's grounds for refusal.

    The action may omit the ground if an earlier `intend-refusal` action has announced the refusal.
    """
    grounds = {ground.code for ground in list_refusal_grounds(procedure, _parse_time(act.at).date())}
    needs_ground = act.do == EXCLUDE_ACTION or (act.outcome == "refused" and "intend-refusal" not in earlier)
    is_missing = needs_ground and act.ground is None
    takes_ground = act.outcome == "refused" or act.do in ("intend-refusal", "decide", SCORE_ACTION, EXCLUDE_ACTION)
    if is_missing or (takes_ground and act.ground and act.ground not in grounds and not act.refused_with):
        yield "ground", f"name the ground of the refusal, one of: {', '.join(sorted(grounds))}"


def _check_scripted_action(act: ScriptedCaseAction, procedure: Procedure) -> Iterator[tuple[str, str]]:
    steps = [step for _, step in procedure.steps.values() if step.kind == act.do]
    pays_applicant = act.do == "pay" and (procedure.gives is not None or pays_by_contract(procedure))
    if act.do in STEP_KINDS and not steps and not pays_applicant:
        yield "do", f"no action of this procedure has a step of the kind {act.do}"
    outcomes = STEP_KINDS[act.do].outcomes if act.do in STEP_KINDS else ()
    outcomes = COMPLAINT_OUTCOMES if act.do == "decide-complaint" else outcomes
    if act.do in STEP_KINDS_REQUIRING_OUTCOME and act.outcome is None:
        yield "do", f"give the outcome of {act.do}: {' or '.join(outcomes)}"
    if act.outcome is not None and act.outcome not in outcomes:
        yield "outcome", f"{act.do} cannot have the outcome {act.outcome}; write {' or '.join(outcomes) or 'none'}"
    if act.do in (*REPORT_ACTIONS, *DEMAND_ACTIONS):
        yield from _check_action_after_grant(act, procedure)
    elif act.amount is not None and (act.do != "register" or not procedure.form.has_field("amount")):
        yield "amount", "only register takes an amount, and only if the form asks for one"
    if act.do == "sign-contract" and steps and act.party not in steps[0].parts:
        yield "party", f"name who signs, one of: {', '.join(steps[0].parts)}"
    if act.stated and act.do not in BACKDATABLE_ACTIONS:
        yield "stated", f"only these actions can be backdated: {', '.join(BACKDATABLE_ACTIONS)}"


def _check_action_after_grant(act: ScriptedCaseAction, procedure: Procedure) -> Iterator[tuple[str, str]]:
    if act.do in REPORT_ACTIONS and not procedure.obligations:
        yield "do", "this procedure has no obligations"
    elif act.step and act.step not in procedure.obligations_by_code:
        yield (
            "step",
            f"there is no obligation {act.step}; there are: {', '.join(procedure.obligations_by_code) or 'none'}",
        )
    if act.do in REPORT_ACTIONS and act.amount is not None:
        yield "amount", "a report states its sums in `answers`"
    if act.do == "repay" and act.amount is None:
        yield "do", "give the amount that is repaid"


def _check_form_can_be_filled(_: ExampleCase, procedure: Procedure) -> Iterator[RegulationFault]:
    form = procedure.form.project
    for name in form.get("required", ()):
        if (
            name in form.get("properties", {})
            and find_valid_sample_value_for_field(name, form["properties"][name]) is None
        ):
            message = f"the demo applicant has no answer to {name}; give that question `examples` in the form"
            yield RegulationFault(("acts", 0, "do"), message)


def _check_typed_answers(example_case: ExampleCase, procedure: Procedure) -> Iterator[RegulationFault]:
    """Check the answers' shape and names. Their values are checked when the case runs."""
    for i, entered in enumerate(example_case.figures):
        if entered.figure not in (known := load_reference_amounts()):
            yield RegulationFault(("figures", i, "figure"), f"write one of: {', '.join(known)}")
    for i, act in enumerate(example_case.acts):
        if act.answers is not None and act.do not in ("register", "hand-in-report", *STEP_KINDS_WITH_ANSWERS):
            yield RegulationFault(
                ("acts", i, "answers"), "only register, check, report and hand-in-report take answers"
            )
        flat = flatten_answers(procedure.form, act.answers or {})
        for fault in flat.faults:
            message = f"{fault.path}: write rows as a list of mappings, and a number with a fraction in quotes"
            yield RegulationFault(("acts", i, "answers"), message)
        for path in () if act.refused_with else flat.answers:
            if not procedure.form.has_field(path):
                yield RegulationFault(("acts", i, "answers"), f"the form has no field {path}")


def _check_actions_in_time_order(example_case: ExampleCase) -> Iterator[RegulationFault]:
    """Check the times in an example case's script.

    Actions must be in time order, a backdated time must be in the past, and a sitting must be scheduled for the future.
    """
    earlier = example_case.acts[0].at
    for i, act in enumerate(example_case.acts):
        if _parse_time(act.at) < _parse_time(earlier):
            yield RegulationFault(("acts", i, "at"), f"{act.at} is before {earlier}, the time of the previous action")
        for key, moment in (("stated", act.stated), ("receipt", act.receipt)):
            if moment and _parse_time(moment) > _parse_time(act.at):
                yield RegulationFault(("acts", i, key), f"{moment} is later than {act.at}, when it is entered")
        if act.sitting and _parse_time(act.sitting) <= _parse_time(act.at):
            yield RegulationFault(("acts", i, "sitting"), f"the sitting must be later than {act.at}")
        earlier = act.at


def _check_step_prerequisites(example_case: ExampleCase, procedure: Procedure) -> Iterator[RegulationFault]:
    """Check that an example case's script performs the procedure's steps in an allowed order.

    A step may depend on an earlier manual step. The script must then perform the earlier step first, with the required
    outcome, unless the earlier step is skipped in this case.
    """
    for i, act in enumerate(example_case.acts):
        earlier = _list_accepted_actions(example_case.acts[:i])
        done, skipped = {a.do: a.outcome for a in earlier}, _find_skipped_steps(earlier, procedure)
        kind = "decide" if act.do in (SCORE_ACTION, EXCLUDE_ACTION) else act.do
        for after in (a for step in _find_unique_step(procedure, kind) for a in step.after if not act.refused_with):
            before = procedure.steps[after.step][1]
            if before.automatic or before.code in skipped or len(_find_steps_of_kind(procedure, before.kind)) > 1:
                continue
            if before.kind not in done:
                yield RegulationFault(
                    ("acts", i, "do"), f"{act.do} waits for {after}, but no earlier action does {before.kind}"
                )
            elif _differs_from_required_outcome(after, done[before.kind]):
                yield RegulationFault(
                    ("acts", i, "do"), f"{act.do} waits for {after}, but its outcome is {done[before.kind]}"
                )


def _list_accepted_actions(acts: Sequence[ScriptedCaseAction]) -> list[ScriptedCaseAction]:
    """Return the scripted actions that the API is expected to accept, with each `score` action turned into `decide`."""
    accepted = (act for act in acts if not act.refused_with)
    return [act.model_copy(update={"do": "decide"}) if act.do == SCORE_ACTION else act for act in accepted]


def _find_skipped_steps(acts: Sequence[ScriptedCaseAction], procedure: Procedure) -> set[str]:
    """Return the codes of the procedure's conditional steps that an example case's script does not reach.

    A conditional step requires a certain outcome of an earlier step. It is skipped if the earlier step had another
    outcome or was itself skipped. A step with `when` counts as skipped unless the script does it.
    """
    ended = {a.step or step.code: a.outcome for a in acts for step in _find_steps_of_kind(procedure, a.do)[:1]}
    skipped: set[str] = set()
    for _, step in procedure.steps.values():
        if (step.when and step.code not in ended) or any(
            only.step in skipped or _differs_from_required_outcome(only, ended.get(only.step)) for only in step.only
        ):
            skipped.add(step.code)
    return skipped


def _check_vote_counts(example_case: ExampleCase) -> Iterator[RegulationFault]:
    absent, body_size = 0, example_case.members
    for i, act in enumerate(example_case.acts):
        absent = act.absent if act.do == "sit" else absent
        present_count = body_size - absent
        message = f"{present_count} members can vote: the demo body has {body_size}, with {absent} absent"
        if not 0 <= absent <= body_size:
            yield RegulationFault(("acts", i, "absent"), f"the demo body has {body_size} members")
        elif min(act.in_favour, act.against) < 0 or act.in_favour + act.against > present_count:
            yield RegulationFault(("acts", i, "in_favour"), message)
        elif act.do == SCORE_ACTION:
            too_many = (path for path, points in _list_member_points(example_case, i) if len(points) > present_count)
            yield from (RegulationFault(path, message) for path in too_many)


def _list_member_points(example_case: ExampleCase, index: int) -> list[tuple[tuple[str | int, ...], tuple[int, ...]]]:
    """Return the points that commission members give in one `score` action: to the example case, then to each competing one.

    Each list of points is paired with its path in the YAML file, for error messages.
    """
    own = ("acts", index, "points"), example_case.acts[index].points or ()
    return [own, *((("rivals", i, "points"), rival.points) for i, rival in enumerate(example_case.rivals))]


def _check_competition_points(example_case: ExampleCase, procedure: Procedure) -> Iterator[RegulationFault]:
    scores = procedure.body and procedure.body.scores
    message = "this procedure is not decided by points: its body has no scores"
    if example_case.rivals and not scores:
        yield RegulationFault(("rivals",), message)
    for i, act in enumerate(example_case.acts):
        if act.points and act.do != SCORE_ACTION:
            yield RegulationFault(("acts", i, "points"), "only score takes points")
        elif act.do in (SCORE_ACTION, EXCLUDE_ACTION) and not scores:
            yield RegulationFault(("acts", i, "do"), message)
        elif act.do == SCORE_ACTION and scores and not act.refused_with:
            too_high = (
                path for path, points in _list_member_points(example_case, i) if max(points, default=0) > scores.most
            )
            yield from (RegulationFault(path, f"a member gives at most {scores.most} points") for path in too_high)
    yield from _check_competing_applications(example_case)


def _check_competing_applications(example_case: ExampleCase) -> Iterator[RegulationFault]:
    """Check that an example's competing applications have distinct names, and are filed before any later step is performed."""
    names = [rival.name for rival in example_case.rivals]
    shared = next((act for act in example_case.acts if act.do != "register"), None)
    for i, rival in enumerate(example_case.rivals):
        if rival.name in names[:i]:
            yield RegulationFault(("rivals", i, "name"), f"another rival is called {rival.name}")
        if rival.at and shared and _parse_time(rival.at) > _parse_time(shared.at):
            message = f"rivals share the case's {shared.do}, so file them by {shared.at}"
            yield RegulationFault(("rivals", i, "at"), message)
    for i, place in enumerate(example_case.expect.ranking or ()):
        if place.name is not None and place.name not in names:
            message = f"there is no rival {place.name}; omit the name for the case's own application"
            yield RegulationFault(("expect", "ranking", i, "name"), message)


def _check_call_for_applications_is_open(example_case: ExampleCase, procedure: Procedure) -> Iterator[RegulationFault]:
    first = example_case.acts[0]
    if (
        procedure.calls
        and not first.refused_with
        and not procedure.calls.find_application_period_at_local_time(_parse_time(first.receipt or first.at))
    ):
        key = "receipt" if first.receipt else "at"
        announced = ", ".join(f"{c.opens} – {c.closes}" for c in procedure.calls.announced)
        yield RegulationFault(("acts", 0, key), f"applications are accepted only during a call: {announced}")


def _check_expected_outcome(example_case: ExampleCase, procedure: Procedure) -> Iterator[RegulationFault]:
    acts = _list_accepted_actions(example_case.acts)
    chosen = [CASE_OUTCOME_BY_ENDING_ACTION[act.do] for act in acts if act.do in CASE_OUTCOME_BY_ENDING_ACTION]
    possible_outcomes = chosen[-1:] or ["refused", procedure.result]
    if example_case.expect.outcome not in (*possible_outcomes, RUNNING_CASE_OUTCOME):
        message = (
            f"this case cannot have the outcome {example_case.expect.outcome}; write {' or '.join(possible_outcomes)}"
        )
        yield RegulationFault(("expect", "outcome"), message)


def _check_expected_actions(example_case: ExampleCase, procedure: Procedure) -> Iterator[RegulationFault]:
    """Check that an example case's expected result (`expect.actions`) agrees with its script.

    The expected result lists actions of the procedure, and each such action consists of steps. The script must start
    every listed action. If the script completes an action, that action must be listed, unless a cancelled
    decision makes the script run through two cases.
    """
    if example_case.expect.actions is None:
        return
    expected = [action.code for action in example_case.expect.actions]
    actions_by_code = {action.code: action for action in procedure.actions}
    for i, code in enumerate(expected):
        if code not in actions_by_code:
            message = f"there is no action {code}; there are: {', '.join(actions_by_code)}"
            yield RegulationFault(("expect", "actions", i, "code"), message)
        elif not _is_action_started(actions_by_code[code], example_case):
            kinds = " or ".join(step.kind for step in actions_by_code[code].steps)
            yield RegulationFault(
                ("expect", "actions", i, "code"), f"{code} can't be complete: no scripted action does {kinds}"
            )
    for action in () if example_case.has_action_that_cancels_decision else procedure.actions:
        if action.code not in expected and _is_action_completed(action, example_case, procedure):
            yield RegulationFault(("expect", "actions"), f"{action.code} is missing, although the script completes it")


def _is_action_started(action: PrescribedAction, example_case: ExampleCase) -> bool:
    done = {act.do for act in _list_accepted_actions(example_case.acts)}
    return any(step.automatic or step.kind in done for step in action.steps)


def _is_action_completed(action: PrescribedAction, example_case: ExampleCase, procedure: Procedure) -> bool:
    """Return True if a procedure's action has a time limit, and the example case's script performs all of its steps.

    Steps that cannot happen, because of the outcome of an earlier step, are ignored.
    """
    done = {act.do: act.outcome for act in _list_accepted_actions(example_case.acts)}
    timed = action.term is not None and action.term_for is None
    reachable_steps = [
        step for step in action.steps if not _is_step_skipped_due_to_earlier_outcome(step, done, procedure)
    ]
    begun = any(step.kind in done for step in reachable_steps)
    return (
        timed
        and begun
        and all(_is_step_completed_by_example_case(step, example_case, procedure) for step in reachable_steps)
    )


def _is_step_completed_by_example_case(step: ProcedureStep, example_case: ExampleCase, procedure: Procedure) -> bool:
    times = sum(act.do == step.kind for act in _list_accepted_actions(example_case.acts))
    return step.automatic or (times >= max(1, len(step.parts)) and len(_find_steps_of_kind(procedure, step.kind)) == 1)


def _is_step_skipped_due_to_earlier_outcome(
    step: ProcedureStep, done: Mapping[str, str | None], procedure: Procedure
) -> bool:
    return any(
        _differs_from_required_outcome(after, done.get(procedure.steps[after.step][1].kind)) for after in step.after
    )


def _differs_from_required_outcome(after: StepPrecondition, outcome: str | None) -> bool:
    """Return True if a step's outcome differs from the outcome that a later step requires.

    Return False if either is not stated.
    """
    return None not in (after.outcome, outcome) and after.outcome != outcome


def _find_steps_of_kind(procedure: Procedure, kind: str) -> list[ProcedureStep]:
    return [step for _, step in procedure.steps.values() if step.kind == kind]


def _find_unique_step(procedure: Procedure, kind: str) -> list[ProcedureStep]:
    """Return `[step]` if the procedure has exactly one step of this kind, or else an empty list.

    If there are several, only running the case shows which one the script performs.
    """
    steps = _find_steps_of_kind(procedure, kind)
    return steps if len(steps) == 1 else []


def _parse_time(text: str) -> datetime:
    return datetime.fromisoformat(text)
