"""Evaluates formulas in exact fractions. A rule is evaluated only when it is needed, and once per row and period.

The formulas must have passed the type checker.
"""

import operator
from collections.abc import Callable, Generator, Iterable, Mapping
from dataclasses import dataclass, field
from datetime import date
from fractions import Fraction
from typing import Any, NamedTuple, cast

from shared.calendar.calendar import Calendar
from shared.refusal import Refused
from shared.rules.expression import (
    Aggregate,
    Arithmetic,
    Call,
    Comparison,
    Conditional,
    Constant,
    Expression,
    Logic,
    Membership,
    Name,
    Value,
)
from shared.rules.functions import MAX_DIGITS, ImpossibleValue, call_function
from shared.rules.rule_set import MONTH, RECEIVED, Branch, Formula, RuleSet

MAX_OPERATIONS = 1_000_000
_NUMBER_LIMIT = 10**MAX_DIGITS
OPERATIONS: dict[str, Callable[[Any, Any], Any]] = {
    "+": operator.add,
    "-": operator.sub,
    "*": operator.mul,
    "/": operator.truediv,
    "==": operator.eq,
    "!=": operator.ne,
    "<": operator.lt,
    "<=": operator.le,
    ">": operator.gt,
    ">=": operator.ge,
}


class CalculationFailed(Refused):
    """The act's formula `rule` has no result for these answers, for example because it divides by zero."""

    status = 422
    param_names = ("rule", "cause")


@dataclass(frozen=True, slots=True)
class Unknown:
    """A value that depends on missing answers. `missing` has their paths, such as `household.1.income`."""

    missing: tuple[str, ...]

    def __bool__(self) -> bool:
        raise TypeError("an unknown value is neither true nor false")


Result = Value | Unknown


class Period(NamedTuple):
    """The value of the name `month`, and the day whose figures apply."""

    month: date
    figures_on: date


@dataclass(eq=False, slots=True)
class Outcome:
    """One evaluation of a formula. `values` has the value of each node that was reached, for the explanation."""

    formula: Formula
    period: Period
    row: int | None
    value: Result = field(init=False)
    branch: Branch | None = None
    values: dict[Expression, Result] = field(default_factory=dict)


_Steps = Generator[Outcome, None, Result]
"""An evaluation that yields each rule which must be evaluated before it can go on."""


def build_answer_path(code: str, rows: str | None, row: int | None) -> str:
    return f"{rows}.{row}.{code}" if rows else code


def merge_unknowns(results: Iterable[Result]) -> Unknown | None:
    """Return one unknown value with the missing answers of all these results, or None if they are all known."""
    unknowns = dict.fromkeys(result for result in results if isinstance(result, Unknown))
    return Unknown(tuple(dict.fromkeys(path for u in unknowns for path in u.missing))) if unknowns else None


class Evaluator:
    """One calculation over one set of answers.

    `answers` are keyed by path, and the path of `rows` has their number. `trace` lists the evaluated rules, each after
    those that it read.
    """

    def __init__(
        self,
        rule_set: RuleSet,
        answers: Mapping[str, Value],
        received: date,
        calendar: Calendar,
        get_figure: Callable[[str, date], Fraction],
    ) -> None:
        self.rule_set, self.answers, self.received = rule_set, answers, received
        self.calendar, self.get_figure = calendar, get_figure
        self.trace: list[Outcome] = []
        self._outcomes: dict[tuple[str, int | None, date | None, date | None], Outcome] = {}
        self._operations = 0

    def evaluate(self, formula: Formula, period: Period, row: int | None = None) -> Outcome:
        """Raise CalculationFailed, or whatever `get_figure` raises.

        Rules wait on a list instead of Python's stack, which a chain of 200 rules would overflow.
        """
        first = Outcome(formula, period, row)
        waiting = [(first, self._evaluate_formula(first))]
        while waiting:
            outcome, steps = waiting[-1]
            try:
                needed = next(steps)
                waiting.append((needed, self._evaluate_formula(needed)))
            except StopIteration as finished:
                outcome.value = finished.value
                waiting.pop()
            except ImpossibleValue as error:
                raise CalculationFailed(rule=outcome.formula.code, cause=error.args[0]) from None
        return first

    def _evaluate_formula(self, outcome: Outcome) -> _Steps:
        for branch in outcome.formula.branches:
            holds = (yield from self._evaluate(branch.when, outcome)) if branch.when else True
            if isinstance(holds, Unknown):
                return holds
            if holds:
                outcome.branch = branch
                return (yield from self._evaluate(branch.value, outcome))
        raise AssertionError("the last case of a rule has no condition")

    def _evaluate(self, node: Expression, outcome: Outcome) -> _Steps:
        self._count_operations(1)
        result: Result
        match node:
            case Constant():
                result = node.value
            case Name():
                result = yield from self._read(node.name, outcome.period, outcome.row)
            case Aggregate():
                result = yield from self._aggregate(node, outcome.period)
            case Logic():
                result = yield from self._evaluate_logic(node, outcome)
            case Comparison():
                result = yield from self._compare(node, outcome)
            case Conditional((condition, then, otherwise)):
                result = yield from self._evaluate(condition, outcome)
                if not isinstance(result, Unknown):
                    result = yield from self._evaluate(then if result else otherwise, outcome)
            case _:
                operands = []
                for operand in node.operands:
                    operands.append((yield from self._evaluate(operand, outcome)))
                result = self._combine(node, operands)
        outcome.values[node] = result
        return result

    def _read(self, name: str, period: Period, row: int | None) -> _Steps:
        if question := self.rule_set.questions.get(name):
            path = build_answer_path(name, question.rows, row)
            answer = self.answers.get(path, question.default)
            return Unknown((path,)) if answer is None else answer
        if rule := self.rule_set.rules.get(name):
            row = row if rule.rows else None
            month = period.month if name in self.rule_set.rules_reading_month else None
            key = name, row, month, period.figures_on if name in self.rule_set.rules_reading_figures else None
            if key not in self._outcomes:
                yield (outcome := Outcome(rule, period, row))
                self._outcomes[key] = outcome
                self.trace.append(outcome)
            return self._outcomes[key].value
        if name in (RECEIVED, MONTH):
            return self.received if name == RECEIVED else period.month
        return self.get_figure(name, period.figures_on)

    def _aggregate(self, node: Aggregate, period: Period) -> _Steps:
        count = yield from self._read(node.rows, period, None)
        if not isinstance(count, Fraction):
            return count
        self._count_operations(int(count))
        column = []
        for row in range(1, int(count) + 1):
            column.append((yield from self._read(node.column, period, row)))
        if node.function in ("any", "all"):
            return self._combine_conditions(column, decisive=node.function == "any")
        if (unknown := self._merge_unknowns(column)) is not None:
            return unknown
        numbers = cast("list[Fraction]", column)
        if node.function in ("sum", "count"):
            return _calculate(("+",) * len(numbers), [Fraction(0), *numbers])
        if not numbers:
            raise ImpossibleValue("no-rows")
        return min(numbers) if node.function == "min" else max(numbers)

    def _evaluate_logic(self, node: Logic, outcome: Outcome) -> _Steps:
        decisive, results = node.operator == "or", []
        for operand in node.operands:
            result = yield from self._evaluate(operand, outcome)
            if node.operator == "not":
                return result if isinstance(result, Unknown) else not result
            results.append(result)
            if result is decisive:
                break
        return self._combine_conditions(results, decisive=decisive)

    def _compare(self, node: Comparison, outcome: Outcome) -> _Steps:
        left, results = (yield from self._evaluate(node.operands[0], outcome)), []
        for sign, operand in zip(node.operators, node.operands[1:], strict=True):
            right = yield from self._evaluate(operand, outcome)
            results.append(self._apply_sign(sign, left, right))
            if results[-1] is False:
                break
            left = right
        return self._combine_conditions(results, decisive=False)

    def _combine(self, node: Arithmetic | Call | Membership, operands: list[Result]) -> Result:
        if isinstance(node, Membership):
            matches = [self._apply_sign("==", operands[0], candidate) for candidate in operands[1:]]
            return self._combine_conditions(matches, decisive=True)
        if (unknown := self._merge_unknowns(operands)) is not None:
            return unknown
        if isinstance(node, Call):
            return call_function(node.function, cast("list[Value]", operands), self.calendar)
        return _calculate(node.operators, cast("list[Fraction]", operands))

    def _apply_sign(self, sign: str, left: Result, right: Result) -> Result:
        unknown = self._merge_unknowns([left, right])
        return bool(OPERATIONS[sign](left, right)) if unknown is None else unknown

    def _combine_conditions(self, results: list[Result], *, decisive: bool) -> Result:
        """One true condition decides `or` and one false condition decides `and`, whatever else is unknown."""
        if any(result is decisive for result in results):
            return decisive
        unknown = self._merge_unknowns(results)
        return not decisive if unknown is None else unknown

    def _merge_unknowns(self, results: list[Result]) -> Unknown | None:
        """Count the merged paths as operations, so that missing answers cannot make a calculation endless."""
        unknowns = {id(result): result for result in results if isinstance(result, Unknown)}
        if len(unknowns) < 2:
            return next(iter(unknowns.values()), None)
        self._count_operations(sum(len(unknown.missing) for unknown in unknowns.values()) // 100)
        return merge_unknowns(unknowns.values())

    def _count_operations(self, count: int) -> None:
        self._operations += count
        if self._operations > MAX_OPERATIONS:
            raise ImpossibleValue("too-many-operations")


def _calculate(signs: Iterable[str], numbers: list[Fraction]) -> Fraction:
    result = numbers[0]
    for sign, number in zip(signs, numbers[1:], strict=True):
        if sign == "/" and not number:
            raise ImpossibleValue("division-by-zero")
        result = OPERATIONS[sign](result, number)
        if abs(result.numerator) >= _NUMBER_LIMIT or result.denominator >= _NUMBER_LIMIT:
            raise ImpossibleValue("too-many-digits")
    return result
