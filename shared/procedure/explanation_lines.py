"""Builds the explanation that is stored with a calculation. Rows and months that came out alike share a line."""

from collections.abc import Iterable, Mapping
from datetime import date
from fractions import Fraction

from shared.contracts.calculation import ExplanationLine, LineKind
from shared.procedure.format import Procedure
from shared.rules.evaluation import Outcome, Unknown
from shared.rules.numbers import round_half_up
from shared.rules.rule_set import RuleSet
from shared.rules.working import write_value, write_working
from shared.texts.amounts import TENGE_DECIMAL_PLACES

MAX_EXPLANATION_BYTES = 200_000
"""An event must fit into one Kafka message. Lines about single rows are the first to be left out."""


def build_explanation_lines(
    procedure: Procedure, outcomes: Mapping[LineKind, Iterable[Outcome]], *, is_indexed: bool
) -> tuple[tuple[ExplanationLine, ...], int]:
    """Return the lines of the known values, and the number of lines that were left out for their size."""
    rule_set, text_names = procedure.rule_set, _find_names_of_free_text(procedure.rule_set)
    months_by_row: dict[tuple[LineKind, str, str, str, str | None], dict[int | None, list[date]]] = {}
    for kind, outcome in ((kind, outcome) for kind, group in outcomes.items() for outcome in group):
        value, code = outcome.value, outcome.formula.code
        if isinstance(value, Unknown) or (isinstance(value, str) and not text_names.isdisjoint(outcome.formula.names)):
            continue
        assert outcome.branch
        if kind in ("payment", "repay") and isinstance(value, Fraction):
            value = Fraction(round_half_up(value, TENGE_DECIMAL_PLACES))
        month = outcome.period.month if kind == "payment" else None
        month = find_month_of_rule(rule_set, outcome, is_indexed=is_indexed) if kind == "rule" else month
        key = kind, code, write_value(value, code), write_working(outcome, text_names), outcome.branch.paragraph
        months_by_row.setdefault(key, {}).setdefault(outcome.row, []).extend([month] if month else [])
    lines = [
        ExplanationLine(
            kind=kind, code=code, rows=rows, months=months, value=value, working=working, paragraph=paragraph
        )
        for (kind, code, value, working, paragraph), by_row in months_by_row.items()
        for months, rows in _group_rows_by_months(by_row).items()
    ]
    kept = _select_lines_that_fit(_group_lines_by_formula(lines))
    return kept, len(lines) - len(kept)


def find_month_of_rule(rule_set: RuleSet, outcome: Outcome, *, is_indexed: bool) -> date | None:
    """Return the month for which a rule was evaluated, or None if its value is the same in every month."""
    if outcome.formula.code in rule_set.rules_reading_month:
        return outcome.period.month
    if is_indexed and outcome.formula.code in rule_set.rules_reading_figures:
        return outcome.period.figures_on.replace(day=1)
    return None


def _find_names_of_free_text(rule_set: RuleSet) -> frozenset[str]:
    fields = frozenset(code for code, question in rule_set.questions.items() if question.type == ("text", frozenset()))
    return fields | {code for code, rule in rule_set.rules.items() if fields & rule_set.find_inputs(rule)}


def _group_rows_by_months(months_by_row: Mapping[int | None, list[date]]) -> dict[tuple[date, ...], tuple[int, ...]]:
    groups: dict[tuple[date, ...], list[int]] = {}
    for row, months in months_by_row.items():
        groups.setdefault(tuple(sorted(set(months))), []).extend([row] if row else [])
    return {months: tuple(sorted(rows)) for months, rows in groups.items()}


def _group_lines_by_formula(lines: list[ExplanationLine]) -> list[ExplanationLine]:
    groups: dict[tuple[str, str], list[ExplanationLine]] = {}
    for line in lines:
        groups.setdefault((line.kind, line.code), []).append(line)
    return [line for group in groups.values() for line in sorted(group, key=lambda line: (line.rows, line.months))]


def _select_lines_that_fit(lines: list[ExplanationLine]) -> tuple[ExplanationLine, ...]:
    room, kept = MAX_EXPLANATION_BYTES, set()
    for index, line in sorted(enumerate(lines), key=lambda pair: (pair[1].kind == "rule", pair[1].rows[:1])):
        if (room := room - len(line.model_dump_json())) < 0:
            break
        kept.add(index)
    return tuple(line for index, line in enumerate(lines) if index in kept)
