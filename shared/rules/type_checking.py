"""Finds unknown names, unknown options and mismatched types in expressions, so that the evaluator meets none."""

from collections.abc import Collection, Sequence
from datetime import date
from difflib import get_close_matches
from fractions import Fraction
from itertools import pairwise

from shared.rules.expression import (
    Aggregate,
    Arithmetic,
    Call,
    Comparison,
    Conditional,
    Constant,
    Expression,
    ExpressionFault,
    Logic,
    Membership,
    Name,
    iter_names,
)
from shared.rules.functions import FUNCTIONS, MONTHS_BY_PERIOD, Kind
from shared.rules.rule_set import MONTH, RECEIVED, RuleSet, ValueType
from shared.texts.sentences import translate_message
from shared.texts.texts import load_display_names

NUMBER, DATE, YES_NO = ValueType("number"), ValueType("date"), ValueType("yes-no")
_ORDERED_KINDS: tuple[Kind, ...] = ("number", "date")
_TYPE_BY_CLASS: dict[type, ValueType] = {Fraction: NUMBER, date: DATE, bool: YES_NO}


class ReadsFaultyRule(Exception):
    """The expression reads a rule whose own mistake is reported, so its type is unknown."""


class TypeChecker:
    """Infers types. Enter each rule's type in `rule_types` before checking the expressions that read it."""

    def __init__(self, rule_set: RuleSet, figures: Collection[str]) -> None:
        self.rule_set, self.figures = rule_set, figures
        self.rule_types: dict[str, ValueType] = {}

    def require_kind(self, expression: Expression, rows: str | None, *kinds: Kind) -> ValueType:
        """Return the expression's type, which must be of one of these kinds. Raise ExpressionFault."""
        return _require_kind(_describe(expression), self.infer_type(expression, rows), kinds)

    def infer_type(self, expression: Expression, rows: str | None) -> ValueType:
        """Return the expression's type. It may read the columns of `rows` by their bare names. Raise ExpressionFault."""
        match expression:
            case Constant(value):
                return (
                    ValueType("choice", frozenset([value])) if isinstance(value, str) else _TYPE_BY_CLASS[type(value)]
                )
            case Name(name):
                return self._find_type_of_name(name, rows)
            case Aggregate():
                return self._infer_aggregate_type(expression)
            case Call():
                return self._infer_call_type(expression, rows)
            case Arithmetic(_, operands) | Logic(_, operands):
                result = NUMBER if isinstance(expression, Arithmetic) else YES_NO
                for operand in operands:
                    self.require_kind(operand, rows, result.kind)
                return result
            case Comparison(operators, operands):
                for operator, (left, right) in zip(operators, pairwise(operands), strict=True):
                    self._check_comparable(left, right, rows, needs_order=operator not in ("==", "!="))
                return YES_NO
            case Membership(operands):
                for candidate in operands[1:]:
                    self._check_comparable(operands[0], candidate, rows, needs_order=False)
                return YES_NO
            case Conditional((condition, then, otherwise)):
                self.require_kind(condition, rows, "yes-no")
                return self.infer_common_type([then, otherwise], rows)

    def infer_common_type(self, alternatives: Sequence[Expression], rows: str | None) -> ValueType:
        """Return the type of a value that is one of these expressions."""
        first = self.infer_type(alternatives[0], rows)
        others = [self.require_kind(alternative, rows, first.kind) for alternative in alternatives[1:]]
        return ValueType(first.kind, first.options.union(*(other.options for other in others)))

    def _find_type_of_name(self, name: str, rows: str | None) -> ValueType:
        if (own_rows := self.rule_set.get_rows_of_column(name)) not in (None, rows):
            message = "{name} is a column of {rows}; read it as sum({rows}.{name}), or in a rule with for: {rows}"
            raise ExpressionFault(translate_message(message, name=name, rows=own_rows))
        if name in self.rule_set.rules:
            if name not in self.rule_types:
                raise ReadsFaultyRule
            return self.rule_types[name]
        if question := self.rule_set.questions.get(name):
            self._require_readable(name)
            if question.type is None:
                message = "{name} has rows; read one of its columns, as in sum({name}.column)"
                raise ExpressionFault(translate_message(message, name=name))
            return question.type
        if name not in (RECEIVED, MONTH, *self.figures):
            raise self._build_unknown_name_fault(name)
        return NUMBER if name in self.figures else DATE

    def _require_readable(self, name: str) -> None:
        if not self.rule_set.questions[name].is_readable:
            message = "{name} may stay unanswered, so no expression can read it; give it a default"
            raise ExpressionFault(translate_message(message, name=name))

    def _build_unknown_name_fault(self, name: str) -> ExpressionFault:
        known = [*self.rule_set.questions, *self.rule_set.rules, *self.figures, RECEIVED, MONTH]
        if similar := get_close_matches(name, known, 1):
            message = "there is no field, rule or figure {name}; did you mean {similar}?"
            return ExpressionFault(translate_message(message, name=name, similar=similar))
        message = "there is no field, rule or figure {name}; the code of an option stands in quotes"
        return ExpressionFault(translate_message(message, name=name))

    def _infer_aggregate_type(self, aggregate: Aggregate) -> ValueType:
        if self.rule_set.get_rows_of_column(aggregate.column) != aggregate.rows:
            message = "there are no rows {rows} with a column {column}"
            raise ExpressionFault(translate_message(message, rows=aggregate.rows, column=aggregate.column))
        if aggregate.rows not in self.rule_set.questions:
            raise ReadsFaultyRule
        self._require_readable(aggregate.rows)
        column, name = self._find_type_of_name(aggregate.column, aggregate.rows), aggregate.column
        if aggregate.function in ("min", "max"):
            return _require_kind(name, column, _ORDERED_KINDS)
        _require_kind(name, column, ("number" if aggregate.function == "sum" else "yes-no",))
        return NUMBER if aggregate.function in ("sum", "count") else YES_NO

    def _infer_call_type(self, call: Call, rows: str | None) -> ValueType:
        function = FUNCTIONS[call.function]
        if function.parameters is None or function.result is None:
            if len(call.operands) < 2:
                message = "{function} takes two or more values, or one column"
                raise ExpressionFault(translate_message(message, function=call.function))
            return _require_kind(_describe(call), self.infer_common_type(call.operands, rows), _ORDERED_KINDS)
        if len(call.operands) != len(function.parameters):
            message = "{function} takes these values: {kinds}"
            kinds = [load_display_names("value-kinds")[kind] for kind in function.parameters]
            raise ExpressionFault(translate_message(message, function=call.function, kinds=kinds))
        for operand, kind in zip(call.operands, function.parameters, strict=True):
            if unknown := self.require_kind(operand, rows, kind).options - MONTHS_BY_PERIOD.keys():
                raise _build_unknown_option_fault(call.function, unknown, MONTHS_BY_PERIOD)
        return ValueType(function.result)

    def _check_comparable(self, left: Expression, right: Expression, rows: str | None, *, needs_order: bool) -> None:
        if isinstance(left, Constant):  # Blame the constant.
            left, right = right, left
        first = self.require_kind(left, rows, *_ORDERED_KINDS) if needs_order else self.infer_type(left, rows)
        if first.kind == "text" and isinstance(right, Constant) and isinstance(right.value, str):
            return
        second = self.require_kind(right, rows, first.kind)
        if first.kind == "choice" and first.options.isdisjoint(second.options):
            raise _build_unknown_option_fault(_describe(left), second.options, first.options)


def _require_kind(name: str, found: ValueType, kinds: Sequence[Kind]) -> ValueType:
    if found.kind not in kinds:
        titles = load_display_names("value-kinds")
        message = "{name} is {found}, but here it must be: {expected}"
        expected = [titles[kind] for kind in kinds]
        raise ExpressionFault(translate_message(message, name=name, found=titles[found.kind], expected=expected))
    return found


def _build_unknown_option_fault(name: str, unknown: Collection[str], known: Collection[str]) -> ExpressionFault:
    message = "{name} has no option {option}; available: {known}"
    return ExpressionFault(translate_message(message, name=name, option=sorted(unknown), known=sorted(known)))


def _describe(expression: Expression) -> str:
    """Return enough of an expression for its author to find it."""
    match expression:
        case Name(name):
            return name
        case Constant(value):
            return f'"{value}"' if isinstance(value, str) else str(value).lower()
        case Aggregate(function, rows, column):
            return f"{function}({rows}.{column})"
        case Call(function, operands):
            return f"{function}({', '.join(map(_describe, operands))})"
    return f"(… {next(iter_names(expression), None) or _describe(expression.operands[0])} …)"
