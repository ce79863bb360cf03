"""Lint rules that find contradictions in an act's text. No rule is specific to any procedure.

Rationale: docs/decisions/0013-detect-contradictions-with-lint-rules.md
"""

from collections.abc import Callable, Iterator

from services.intake.regulations.lint.finding import LintFinding, ProcedureLintInput
from services.intake.regulations.lint.phrases import describe_legal_source_of_rule
from services.intake.regulations.lint.restatements import (
    find_act_sections_that_omit_actions,
    find_actions_with_conflicting_actors,
    find_conflicting_time_limit_starts,
    find_conflicting_time_limits,
)
from services.intake.regulations.lint.totals import find_total_time_limit_mismatches
from shared.identity.roles import Role
from shared.procedure.format import PrescribedAction
from shared.procedure.kinds import APPLICANT_PARTY_CODE
from shared.texts.sentences import translate_message

LintRule = Callable[[ProcedureLintInput], Iterator[LintFinding]]


def find_actions_triggered_by_themselves(text: ProcedureLintInput) -> Iterator[LintFinding]:
    """Yield a lint finding for each action that, according to the legal text, is triggered by its own result."""
    for action in text.procedure.actions:
        if action.result and action.code in action.result.started_actions:
            message = translate_message("the result of {action} is said to start {action} itself", action=action.code)
            yield text.make_finding("own-result", action.code, message, action.result.paragraph)


def find_actions_without_trigger(text: ProcedureLintInput) -> Iterator[LintFinding]:
    """Yield a lint finding for each action that has no trigger in the legal text.

    A trigger is the result of another action. The rule applies only if the text names a trigger for at least one
    action.
    """
    results = [(a, a.result) for a in text.procedure.actions if a.result]
    started = {code for action, result in results for code in result.started_actions if code != action.code}
    for action in text.procedure.actions[1:] if started else ():
        if action.paragraph and action.code not in started:
            message = translate_message("no result is said to start {action}", action=action.code)
            section = results[0][1].paragraph.rpartition(".")[0]
            yield text.make_finding("no-trigger", action.code, message, section)


def find_trigger_and_start_mismatches(text: ProcedureLintInput) -> Iterator[LintFinding]:
    """Yield a lint finding for each action whose trigger and time limit refer to different earlier actions.

    For example, the result of action A triggers action C, but the time limit of C is counted from action B.
    """
    for started in text.procedure.actions:
        grounds = [a for a in text.procedure.actions if a.result and started.code in a.result.started_actions]
        moment = started.runs_from
        step = moment and (moment.first or moment.latest)
        if step and any(g is not started for g in grounds) and text.get_action_for_step(step) not in grounds:
            template = "{action} is started by {grounds}, but its time limit runs from {step}"
            message = translate_message(template, action=started.code, grounds=[g.code for g in grounds], step=step)
            location = (g.result.paragraph for g in grounds if g.result)
            yield text.make_finding("ground-and-term", started.code, message, *location, started.paragraph)


def find_unreachable_time_limit_starts(text: ProcedureLintInput) -> Iterator[LintFinding]:
    """Yield a lint finding for each time limit that is counted from a step that the legal text never describes as an
    action.
    """
    presumed = [s.code for _, s in text.procedure.steps.values() if s.assumed and not s.automatic]
    moments = [a.runs_from.latest for a in text.procedure.actions if a.runs_from and a.runs_from.latest]
    for step in dict.fromkeys(m for m in moments if m in presumed):
        counting = [a for a in text.procedure.actions if a.runs_from and a.runs_from.latest == step]
        template = "{action} runs from {step}, which no action performs; other assumed steps: {others}"
        message = translate_message(
            template, action=counting[0].code, step=step, others=[s for s in presumed if s != step]
        )
        yield text.make_finding("moment-never-made", step, message, *(a.paragraph for a in counting))


def find_case_outcomes_without_action(text: ProcedureLintInput) -> Iterator[LintFinding]:
    """Yield a lint finding for each final outcome of a case that the legal text mentions without describing an action
    that produces it.
    """
    for end in text.procedure.ends:
        for after in end.after:
            action, step = text.procedure.steps[after.step]
            if step.assumed:
                template = "the end {outcome} is promised in {paragraph}, but no action has {step}"
                message = translate_message(
                    template,
                    outcome=end.outcome,
                    paragraph=describe_legal_source_of_rule(end.paragraph),
                    step=step.code,
                )
                yield text.make_finding("branch-without-action", step.code, message, end.paragraph, action.paragraph)


def find_actors_missing_from_role_list(text: ProcedureLintInput) -> Iterator[LintFinding]:
    """Yield a lint finding for each actor who takes part in the procedure but is missing from the legal text's list of
    participants.
    """
    participants = text.procedure.participants
    for actor, location in _map_actors_to_their_first_action(text).items() if participants else ():
        if participants and actor not in participants.listed:
            template = "{actor} takes part in {action}, but isn't listed in {paragraph}"
            message = translate_message(template, actor=actor, action=location, paragraph=participants.paragraph)
            yield text.make_finding("unlisted-actor", actor, message, participants.paragraph)


def _map_actors_to_their_first_action(text: ProcedureLintInput) -> dict[str, str]:
    """Map each actor (participant) named in the legal text to the code of the first action they take part in.

    Besides the actor who performs an action, these take part in it:

    - The parties to a contract in the action.
    - The role that performs one of the action's steps, if that step cites its own paragraph of the legal text.
    - The role that performs one of the steps, if another procedure of the same act lists that role as a participant.
    """
    by_actor: dict[str, str] = {}
    for action in text.procedure.actions:
        parties = [p for s in action.steps for p in s.parts if p not in ("provider", APPLICANT_PARTY_CODE)]
        named = [s.role for s in action.steps if s.paragraph and s.role is not Role.SYSTEM]
        for actor in (action.actor, *parties, *named, *_get_roles_listed_by_other_procedures(text, action)):
            by_actor.setdefault(str(actor), action.code)
    return {actor: location for actor, location in by_actor.items() if actor != "provider"}


def _get_roles_listed_by_other_procedures(text: ProcedureLintInput, action: PrescribedAction) -> list[str]:
    listed_roles = {str(w) for s in text.siblings if s.participants for w in s.participants.listed}
    return [s.role for s in action.steps if s.role in listed_roles]


def find_outcomes_without_time_limit(text: ProcedureLintInput) -> Iterator[LintFinding]:
    """Yield a lint finding for each action that has a time limit for one of its outcomes but none for the others."""
    for action in text.procedure.actions:
        if action.term_for:
            template = "the time limit of {action} applies only to {outcome}; other outcomes have none"
            message = translate_message(template, action=action.code, outcome=str(action.term_for))
            yield text.make_finding("untimed-outcome", action.code, message, action.paragraph)


def find_total_time_limit_start_mismatches(text: ProcedureLintInput) -> Iterator[LintFinding]:
    """Yield a lint finding if a long call for applications could make a case exceed its total time limit.

    This happens when the total time limit starts at receipt of the application, but an action's time limit starts when
    the call closes. An application received early then uses up its total time while waiting for the call to close.
    """
    total = text.procedure.total
    for action in text.procedure.actions:
        if (
            total
            and total.runs_from.moment == "receipt"
            and action.runs_from
            and action.runs_from.moment == "call-close"
        ):
            template = (
                "the total runs from the receipt, but {action} from the close of the call: a long call exceeds it"
            )
            message = translate_message(template, action=action.code)
            yield text.make_finding("total-and-call", action.code, message, total.paragraph, action.paragraph)


def find_contract_without_signing_action(text: ProcedureLintInput) -> Iterator[LintFinding]:
    """Yield a lint finding if the procedure results in a contract but contains no action in which the parties sign
    it.
    """
    procedure = text.procedure
    if procedure.result == "contract" and not any(s.kind == "sign-contract" for _, s in procedure.steps.values()):
        message = translate_message("the result is a contract, but no action has its parties sign it")
        location = procedure.given.paragraph if procedure.given else None
        yield text.make_finding("parties-without-signature", "contract", message, location)


def find_result_issued_without_signature(text: ProcedureLintInput) -> Iterator[LintFinding]:
    """Yield a lint finding if the result document is issued without the signature of the head of the office.

    The rule applies only if another procedure of the same legal act requires that signature.
    """
    kinds = {s.kind for _, s in text.procedure.steps.values()}
    signing = [s for s in text.siblings if any(step.kind == "sign-result" for _, step in s.steps.values())]
    if "issue" in kinds and "sign-result" not in kinds and signing:
        action = next(a for a, s in text.procedure.steps.values() if s.kind == "issue")
        message = translate_message(
            "the result is issued without the head's signature, which {sister} has", sister=signing[0].code
        )
        yield text.make_finding("unsigned-result", "issue", message, action.paragraph)


def find_conditions_missing_yes_or_no_branch(text: ProcedureLintInput) -> Iterator[LintFinding]:
    """Yield a lint finding for each yes/no condition that lacks a "yes" or a "no" branch.

    The conditions come from the legal text's description of applying through the web portal (the `portal` key).
    """
    for step in text.procedure.portal:
        branches = {str(w) for s in text.procedure.portal for w in s.after}
        missing = [a for a in ("yes", "no") if f"{step.code}.{a}" not in branches]
        if step.kind == "condition" and missing:
            message = translate_message("condition {step} has no branch for {answers}", step=step.code, answers=missing)
            yield text.make_finding("portal-branch", step.code, message, step.paragraph)


PROCEDURE_LINT_RULES: tuple[LintRule, ...] = (
    find_conflicting_time_limits,
    find_actions_with_conflicting_actors,
    find_conflicting_time_limit_starts,
    find_act_sections_that_omit_actions,
    find_total_time_limit_mismatches,
    find_actions_triggered_by_themselves,
    find_actions_without_trigger,
    find_trigger_and_start_mismatches,
    find_unreachable_time_limit_starts,
    find_case_outcomes_without_action,
    find_actors_missing_from_role_list,
    find_outcomes_without_time_limit,
    find_total_time_limit_start_mismatches,
    find_contract_without_signing_action,
    find_result_issued_without_signature,
    find_conditions_missing_yes_or_no_branch,
)
