"""Checks that a competition's scoring rules and budgets are consistent with the rest of its procedure."""

from collections.abc import Iterator

from shared.procedure.checks import RegulationFault, find_duplicate_codes
from shared.procedure.format import Procedure
from shared.procedure.scores import ScoringRules
from shared.texts.sentences import translate_message

SCORING_RULES_YAML_KEY_PATH = ("body", "scores")


def check_competition_rules(procedure: Procedure) -> Iterator[RegulationFault]:
    calls = procedure.calls.announced if procedure.calls else ()
    scores = procedure.scores
    for i, call in enumerate(calls):
        if call.tenge is not None and not procedure.awards_sum:
            message = "no commission grants a requested sum here, so the call has no money to share; leave tenge out"
            yield RegulationFault(("calls", "announced", i, "tenge"), translate_message(message))
        elif call.tenge is None and procedure.requires_budget_per_call and procedure.awards_sum:
            message = "the winners share the money of the call {call}; state it in tenge"
            yield RegulationFault(("calls", "announced", i), translate_message(message, call=call.code))
    if scores or any(call.tenge for call in calls):
        yield from find_duplicate_codes([call.code for call in calls], "calls", "announced")
    if scores:
        yield from _check_scoring_rules(procedure, scores)
        yield from _check_rule_for_choosing_winners(procedure, scores)


def _check_scoring_rules(procedure: Procedure, scores: ScoringRules) -> Iterator[RegulationFault]:
    yield from find_duplicate_codes(
        [criterion.code for criterion in scores.criteria], *SCORING_RULES_YAML_KEY_PATH, "criteria"
    )
    if scores.at_least > scores.most:
        message = "the criteria give at most {most} points together, so nobody could win; lower at_least"
        yield RegulationFault((*SCORING_RULES_YAML_KEY_PATH, "at_least"), translate_message(message, most=scores.most))
    if procedure.calls is None:
        message = "the applications of one call are ranked together; add calls"
        yield RegulationFault(SCORING_RULES_YAML_KEY_PATH, translate_message(message))
    if procedure.gives or procedure.people:
        message = "benefits are not ranked by points; leave out either scores, or gives and people"
        yield RegulationFault(SCORING_RULES_YAML_KEY_PATH, translate_message(message))
    if sum(step.kind == "decide" for _, step in procedure.steps.values()) != 1:
        message = "a call is ranked once; let the procedure have exactly one step of kind decide"
        yield RegulationFault(SCORING_RULES_YAML_KEY_PATH, translate_message(message))


def _check_rule_for_choosing_winners(procedure: Procedure, scores: ScoringRules) -> Iterator[RegulationFault]:
    required, field = procedure.form.project.get("required", ()), scores.winners.one_for
    if field and field not in required:
        message = "every application must name its lot: add {field} to the form, and list it under required"
        yield RegulationFault(
            (*SCORING_RULES_YAML_KEY_PATH, "winners", "one_for"), translate_message(message, field=field)
        )
    if scores.winners.within and "amount" not in required:
        message = "the winners share the call's money: add {field} to the form, and list it under required"
        yield RegulationFault(
            (*SCORING_RULES_YAML_KEY_PATH, "winners", "within"), translate_message(message, field="amount")
        )
