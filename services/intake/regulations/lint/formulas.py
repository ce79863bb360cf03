"""Lint warnings about formulas that can have no result. They never make the lint fail.

A guard can be written in many ways, so a missing one is found by evaluating sample applications, not by its syntax.
"""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from datetime import date
from fractions import Fraction
from graphlib import TopologicalSorter
from itertools import groupby
from random import Random

from services.intake.regulations.lint.finding import ProcedureLintInput
from shared.procedure.checks import RegulationFault
from shared.procedure.expression_places import ExpressionPlace, iter_expression_places, iter_expression_texts
from shared.refusal import Refused
from shared.rules.evaluation import CalculationFailed, Evaluator, Period, Result, Unknown, build_answer_path
from shared.rules.expression import Aggregate, Arithmetic, Call, Constant, Expression, Name, Value, iter_names
from shared.rules.parsing import parse_expression
from shared.rules.rule_set import Formula, Question
from shared.texts.sentences import translate_message

MAX_SAMPLES = 200
MAX_NODES_IN_ALL_SAMPLES = 100_000
"""A large procedure gets fewer samples, because the check of an uploaded act has a time limit."""
SAMPLE_DAYS_FROM_RECEIPT = (-30_000, -10_000, -4_000, -1_000, -100, 0, 100, 4_000)
LATE_RECEIPT_DAYS = 4_000
PARTS_THAT_FIT_ANY_DATE = tuple(Constant(Fraction(part)) for part in (2000, 1, 1))
"""A leap year, a long month and a first day."""


def find_formulas_without_result(text: ProcedureLintInput) -> Iterator[RegulationFault]:
    nodes = [
        (loc, node)
        for loc, written in iter_expression_texts(text.procedure)
        for node in _iter_nodes(parse_expression(written))
    ]
    blank = _SampleApplication(text, numbers=(), seed=0)
    causes = ((loc, blank.find_cause_of_failure(part)) for loc, node in nodes for part in _iter_constant_parts(node))
    for loc, cause in dict.fromkeys((tuple(loc), cause) for loc, cause in causes if cause):
        yield RegulationFault(loc, translate_message("this has no result: {cause:calculation-faults}", cause=cause))
    if any(placed.field.when for placed in text.procedure.form.fields_by_code.values()):
        yield from _find_unguarded_reads(text, [node for _, node in nodes])


def _iter_nodes(node: Expression) -> Iterator[Expression]:
    yield node
    if not isinstance(node, Constant | Name | Aggregate):
        for operand in node.operands:
            yield from _iter_nodes(operand)


def _iter_constant_parts(node: Expression) -> Iterator[Expression]:
    """Yield expressions without names that fail only if the node always does, such as `1 / 0` for `pay / 0`."""
    match node:
        case Arithmetic(signs, operands):
            for sign, operand in zip(signs, operands[1:], strict=True):
                if sign == "/" and not any(iter_names(operand)):
                    yield Arithmetic(("/",), (Constant(Fraction(1)), operand))
        case Call("date", operands):
            pairs = zip(operands, PARTS_THAT_FIT_ANY_DATE, strict=True)
            yield Call("date", tuple(fitting if any(iter_names(part)) else part for part, fitting in pairs))


def _find_unguarded_reads(text: ProcedureLintInput, nodes: Sequence[Expression]) -> Iterator[RegulationFault]:
    constants = {node.value for node in nodes if isinstance(node, Constant) and isinstance(node.value, Fraction)}
    numbers = sorted({Fraction(0), Fraction(10**9), *(abs(one + step) for one in constants for step in (-1, 0, 1))})
    places, questions = list(iter_expression_places(text.procedure)), _sort_questions(text)
    found: set[tuple[ExpressionPlace, str]] = set()
    for seed in range(min(MAX_SAMPLES, MAX_NODES_IN_ALL_SAMPLES // len(nodes))):
        sample = _SampleApplication(text, numbers, seed)
        for question in questions:
            sample.answer_if_asked(question)
        found.update(sample.iter_missing_answers(places))
    for place, name in sorted(found, key=lambda pair: (places.index(pair[0]), pair[1])):
        message = "this needs {name} even when it is not asked; guard it with its condition, or give it a default"
        yield RegulationFault(tuple(place.loc), translate_message(message, name=name))


def _sort_questions(text: ProcedureLintInput) -> list[Question]:
    """Put each question after its rows, and after the questions that its condition reads."""
    rule_set = text.procedure.rule_set
    sorter = TopologicalSorter({code: [one.rows] if one.rows else [] for code, one in rule_set.questions.items()})
    for code, placed in text.procedure.form.fields_by_code.items():
        if placed.field.when:
            sorter.add(code, *sorted(rule_set.find_inputs(Formula.of(code, parse_expression(placed.field.when)))))
    return [rule_set.questions[code] for code in sorter.static_order() if code in rule_set.questions]


def _add_days(day: date, days: int) -> date:
    """Stop at the calendar's ends, because an act may be in force until 9999-12-31."""
    return date.fromordinal(min(max(day.toordinal() + days, 1), date.max.toordinal()))


class _SampleApplication:
    """An application with one row in each table. Its answers and figures depend only on `numbers` and `seed`."""

    def __init__(self, text: ProcedureLintInput, numbers: Sequence[Fraction], seed: int) -> None:
        self._fields, self._numbers = text.procedure.form.fields_by_code, numbers
        self._random = Random(seed)  # noqa: S311 - not a secret
        self._answers: dict[str, Value] = {}
        self._figures: dict[str, Fraction] = {}
        in_force, calendar = text.act.in_force, text.edition.provider_calendar
        received = self._random.choice((in_force.since, in_force.until or _add_days(in_force.since, LATE_RECEIPT_DAYS)))
        self._period = Period(received.replace(day=1), received)
        self._evaluator = Evaluator(text.procedure.rule_set, self._answers, received, calendar, self._choose_figure)

    def find_cause_of_failure(self, expression: Expression) -> str | None:
        try:
            self._evaluator.evaluate(Formula.of("", expression), self._period)
        except CalculationFailed as failed:
            return str(failed.params["cause"])
        return None

    def answer_if_asked(self, question: Question) -> None:
        placed = self._fields.get(question.code)
        if placed and placed.field.when and self._evaluate(placed.field.when) is False:
            return
        self._answers[build_answer_path(question.code, question.rows, 1)] = self._choose_answer(question)

    def iter_missing_answers(self, places: Sequence[ExpressionPlace]) -> Iterator[tuple[ExpressionPlace, str]]:
        """A ground that holds guards the decision. A `when` or `breach` that is false guards the keys that follow it."""
        is_refused = any(self._evaluate(place.text) is True for place in places if place.loc[0] == "refusal_grounds")
        for owner, own_places in groupby(places, key=lambda place: place.loc[:-1]):
            if is_refused and owner[0] in ("refusal_grounds", "gives", "obligations"):
                continue
            for place in own_places:
                if (place.rows and place.rows not in self._answers) or (result := self._evaluate(place.text)) is False:
                    break
                if isinstance(result, Unknown):
                    yield from ((place, path.rpartition(".")[2]) for path in result.missing)
                    break

    def _evaluate(self, written: str) -> Result | None:
        with suppress(Refused):
            return self._evaluator.evaluate(Formula.of("", parse_expression(written)), self._period, row=1).value
        return None

    def _choose_answer(self, question: Question) -> Value:
        if question.type is None:
            return Fraction(1)
        match question.type.kind:
            case "yes-no":
                return self._random.choice((True, False))
            case "date":
                return self._choose_date(question.code)
            case "number":
                return self._choose_number(question.code)
        return self._random.choice(sorted(question.type.options) or [""])

    def _choose_date(self, code: str) -> date:
        days, placed = self._random.choice(SAMPLE_DAYS_FROM_RECEIPT), self._fields.get(code)
        return _add_days(self._evaluator.received, days if placed and not placed.field.past else min(days, 0))

    def _choose_number(self, code: str) -> Fraction:
        number = self._random.choice(self._numbers)
        if placed := self._fields.get(code):
            field = placed.field
            number = Fraction(round(number)) if field.type == "integer" else number
            number = number if field.min is None else max(number, Fraction(field.min))
            number = number if field.max is None else min(number, Fraction(field.max))
        return number

    def _choose_figure(self, name: str, _day: date) -> Fraction:
        return self._figures.setdefault(name, self._random.choice(self._numbers) + 1)
