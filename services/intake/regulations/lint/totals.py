"""The lint rule that checks whether the actions' time limits add up to the total stated in the legal text.

It calculates the total in several ways: as the sum of all actions, along the critical path, with the time limit for a
refusal added, and with each alternative time limit in the text.
"""

from collections.abc import Iterator

from services.intake.regulations.lint.action_path import ProcedureDurationCalculator
from services.intake.regulations.lint.durations import (
    convert_time_limit_to_duration,
    get_time_limit_length_in_unit,
    time_limits_differ,
)
from services.intake.regulations.lint.finding import LintFinding, ProcedureLintInput
from services.intake.regulations.lint.phrases import describe_time_limit
from shared.calendar.term import TIME_LIMIT_UNITS, Term
from shared.case.deadlines.total_deadline import BRING_DOCUMENTS_STEP_KIND
from shared.procedure.format import OverallTimeLimit, PrescribedAction, Procedure
from shared.procedure.text_details import OutcomeDependentTimeLimit
from shared.texts.sentences import TranslatedMessage, translate_message


def find_total_time_limit_mismatches(text: ProcedureLintInput) -> Iterator[LintFinding]:
    """Yield a lint finding if the actions' time limits do not add up to the total stated in the legal text.

    `compute_total_duration_variants` calculates the sum in several ways, and each result must equal the stated total.
    It is also a finding if the text states no total.
    """
    procedure = text.procedure
    if procedure.total is None:
        sum_in_words = _describe_time_limit_sum(procedure)
        message = translate_message("no total time limit is stated; the actions add up to {sum}", sum=sum_in_words)
        yield text.make_finding(
            "no-total",
            "total",
            message,
            *_find_paragraphs_listing_actions(procedure),
            numbers=" ".join(sum_in_words).replace(" ", "-"),
        )
    elif _are_time_units_comparable(procedure, procedure.total):
        stated = convert_time_limit_to_duration(procedure.total.term).number
        mismatches = {
            method: count
            for method, count in compute_total_duration_variants(procedure, procedure.total).items()
            if count != stated
        }
        if mismatches:
            counted = [
                translate_message("{count} {way}", count=count, way=method) for method, count in mismatches.items()
            ]
            message = translate_message(
                "the total is said to be {stated}; it is {others}",
                stated=describe_time_limit(procedure.total.term),
                others=counted,
            )
            paragraphs = (
                procedure.total.paragraph,
                *(source for source, _, _ in _iter_alternative_time_limits(procedure) if "§" in source),
            )
            numbers = "/".join(map(str, dict.fromkeys((stated, *mismatches.values()))))
            yield text.make_finding("sum", "total", message, *paragraphs, numbers=numbers)


def explain_incomparable_total_time_limit(text: ProcedureLintInput) -> Iterator[TranslatedMessage]:
    """Yield an explanation if the stated total cannot be compared with the actions because their units differ."""
    total = text.procedure.total
    if total and not _are_time_units_comparable(text.procedure, total):
        template = "the total, {total}: the actions use other units, {sum}"
        yield translate_message(
            template, total=describe_time_limit(total.term), sum=_describe_time_limit_sum(text.procedure)
        )


def compute_total_duration_variants(procedure: Procedure, total: OverallTimeLimit) -> dict[TranslatedMessage, int]:
    """Return the procedure's total duration, calculated in several ways and keyed by a description of each way.

    The ways are: all actions added, the critical path, the time limit for a refusal added, and each alternative time
    limit substituted.

    A time limit for only one outcome, such as a refusal, is left out of the basic sum. If the critical path equals the
    total stated in the legal text, the other actions are assumed to run in parallel. The critical path then replaces
    the basic sum in every calculation.
    """
    scale, stated = convert_time_limit_to_duration(total.term)
    path = ProcedureDurationCalculator(
        procedure,
        total.runs_from,
        {
            a.code: get_time_limit_length_in_unit(scale, a.term)
            for a in _list_actions_in_total_time_limit(procedure)
            if not a.term_for
        },
    )
    measure = (
        ProcedureDurationCalculator.compute_critical_path_duration
        if path.compute_critical_path_duration() == stated
        else ProcedureDurationCalculator.compute_sequential_duration
    )
    totals = {
        translate_message("when all actions are added"): measure(path),
        translate_message("on the path"): path.compute_critical_path_duration(),
    }
    if refusals := sum(get_time_limit_length_in_unit(scale, a.term) for a in procedure.actions if a.term_for):
        totals[translate_message("with the refusal's time limit added")] = measure(path) + refusals
    for source, action, term in _iter_alternative_time_limits(procedure):
        totals[translate_message("with the time limit of {place}", place=source)] = measure(
            path.copy_with_action_duration(action.code, get_time_limit_length_in_unit(scale, term))
        )
    return totals


def _iter_alternative_time_limits(procedure: Procedure) -> Iterator[tuple[str, PrescribedAction, Term]]:
    """Yield every time limit that an action of the procedure has besides its main one.

    Such a limit is a different limit stated in another paragraph of the legal text, or a limit for a specific outcome
    that does not end the case.
    """
    for action in procedure.actions:
        if not action.term_for:
            yield from (
                (p.paragraph, action, p.term) for p in action.also if p.term and time_limits_differ(p.term, action.term)
            )
            yield from (
                (str(o.outcome), action, o.term)
                for o in action.other_terms
                if _does_case_continue_after_outcome(procedure, o)
            )


def _does_case_continue_after_outcome(procedure: Procedure, other: OutcomeDependentTimeLimit) -> bool:
    following = [(s, a) for _, s in procedure.steps.values() for a in s.after if a.step == other.outcome.step]
    return any(s.kind != "notify" and a.outcome in (None, other.outcome.outcome) for s, a in following)


def _are_time_units_comparable(procedure: Procedure, total: OverallTimeLimit) -> bool:
    """Return whether the actions' time limits can be added up and compared with the total time limit.

    Working days cannot be compared with calendar days. Limits in minutes or hours never prevent the comparison.
    """
    scale = convert_time_limit_to_duration(total.term).scale
    return {
        convert_time_limit_to_duration(a.term).scale for a in _list_actions_in_total_time_limit(procedure) if a.term
    } <= {
        scale,
        "minutes",
    }


def _list_actions_in_total_time_limit(procedure: Procedure) -> list[PrescribedAction]:
    """Return the actions that count towards the procedure's total time limit.

    Time spent waiting for the applicant's documents does not count.
    """
    return [
        action for action in procedure.actions if all(step.kind != BRING_DOCUMENTS_STEP_KIND for step in action.steps)
    ]


def _describe_time_limit_sum(procedure: Procedure) -> list[TranslatedMessage]:
    """Return the sum of all actions' time limits in words, one phrase per unit."""
    terms = [a.term for a in _list_actions_in_total_time_limit(procedure) if a.term and a.term_for is None]
    units = {unit: sum(t.count for t in terms if t.unit == unit) for unit in reversed(TIME_LIMIT_UNITS)}
    return [describe_time_limit(Term(**{unit: count})) for unit, count in units.items() if count]


def _find_paragraphs_listing_actions(procedure: Procedure) -> list[str]:
    """Return the paragraphs of the act that list the actions."""
    return sorted({(a.paragraph or "").rpartition(".")[0] for a in procedure.actions} - {""})
