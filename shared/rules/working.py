"""Writes down how a formula got its value, in a form that is stored once and can be shown in any language.

The text has its words and values in braces:

| Placeholder | Stands for |
|---|---|
| `{33333.333333~}` | A number. The tilde says that it is rounded. |
| `{2026-02-10}`, `{true}` | A date, and a yes or no |
| `{@members}` | The title of a field, rule or figure |
| `{away=conscript}` | An option of that field or rule |
| `{ceil}` | The name of a function |

A condition is written as the facts that decided it, and each is true as written: a failed `a > b` becomes `a ≤ b`. What
people typed as free text is never included.
"""

from collections.abc import Iterator, Sequence
from datetime import date
from fractions import Fraction
from itertools import pairwise

from shared.rules.evaluation import OPERATIONS, Outcome, Unknown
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
from shared.rules.numbers import format_number

FACT_SEPARATOR = "; "
_PRINTED_SIGNS = {
    "+": "+",
    "-": "−",
    "*": "×",
    "/": "÷",
    "==": "=",
    "!=": "≠",
    "<": "<",
    "<=": "≤",
    ">": ">",
    ">=": "≥",
}
_OPPOSITE_SIGNS = {"==": "!=", "!=": "==", "<": ">=", "<=": ">", ">": "<=", ">=": "<"}


def write_value(value: Value, name: str) -> str:
    """Return the placeholder for the value of the field or rule `name`. A text must be an option's code."""
    if isinstance(value, bool):
        return f"{{{str(value).lower()}}}"
    if isinstance(value, Fraction):
        text = format_number(value)
        return f"{{{text}{'' if Fraction(text) == value else '~'}}}"
    return f"{{{value.isoformat()}}}" if isinstance(value, date) else f"{{{name}={value}}}"


def write_working(outcome: Outcome, text_names: frozenset[str]) -> str:
    """Return the facts and the arithmetic behind a known value. `text_names` are the names that hold free text."""
    assert outcome.branch
    writer = _WorkingWriter(outcome, text_names)
    conditions = [branch.when for branch in outcome.formula.branches if branch.when in outcome.values]
    deciding = [outcome.branch.when] if outcome.branch.when else conditions
    facts = [fact for condition in deciding if condition for fact in writer.iter_facts(condition)]
    facts += writer.iter_facts(outcome.branch.value)
    value = writer.select_branch(outcome.branch.value)
    if isinstance(outcome.value, Fraction | date) and not isinstance(value, Constant):
        facts.append(f"{{@{value.name}}}" if isinstance(value, Name) else writer.write_term(value))
    return FACT_SEPARATOR.join(dict.fromkeys(facts))


class _WorkingWriter:
    def __init__(self, outcome: Outcome, text_names: frozenset[str]) -> None:
        self.values = {node: value for node, value in outcome.values.items() if not isinstance(value, Unknown)}
        self.text_names = text_names

    def select_branch(self, node: Expression) -> Expression:
        while isinstance(node, Conditional):
            node = node.operands[1 if self.values[node.operands[0]] else 2]
        return node

    def iter_facts(self, node: Expression) -> Iterator[str]:
        """Yield the conditions that were reached in the node, and the options that were read."""
        if node not in self.values or isinstance(node, Constant):
            return
        value = self.values[node]
        if isinstance(node, Name):
            if isinstance(value, bool) or (isinstance(value, str) and node.name not in self.text_names):
                yield f"{{@{node.name}}}: {write_value(value, node.name)}"
        elif isinstance(node, Aggregate):
            if isinstance(value, bool):
                yield f"{self.write_term(node)}: {write_value(value, node.column)}"
        else:
            for operand in node.operands:
                yield from self.iter_facts(operand)
            if isinstance(node, Comparison | Membership):
                yield from self._iter_comparisons(node)

    def _iter_comparisons(self, node: Comparison | Membership) -> Iterator[str]:
        """Write a chain that holds as a whole. Of any other, write the links that failed."""
        operands = [operand for operand in node.operands if isinstance(self.values.get(operand), Fraction | date)]
        for operand in map(self.select_branch, operands):
            if not isinstance(operand, Name | Constant):
                yield f"{self.write_term(operand)} = {write_value(self.values[operand], '')}"
        if isinstance(node, Membership):
            yield from (self._write_side(operand) for operand in operands[:1] if isinstance(operand, Name))
        elif self.values[node] and operands:
            yield _join_with_signs(node.operators, list(map(self._write_side, operands)))
        else:
            for sign, (left, right) in zip(node.operators, pairwise(node.operands), strict=True):
                if (
                    left in operands
                    and right in operands
                    and not OPERATIONS[sign](self.values[left], self.values[right])
                ):
                    yield _join_with_signs([_OPPOSITE_SIGNS[sign]], [self._write_side(left), self._write_side(right)])

    def _write_side(self, node: Expression) -> str:
        value = write_value(self.values[node], "")
        return f"{{@{node.name}}} {value}" if isinstance(node, Name) else value

    def write_term(self, node: Expression) -> str:
        """Write a calculation with values in place of its names."""
        match node := self.select_branch(node):
            case Aggregate(function, _, column):
                return f"{{{function}}} ({{@{column}}})"
            case Call("ceil" | "floor", (operand,)) if self.values[operand] == self.values[node]:
                return self._write_operand(operand, in_product=True)
            case Call(function, operands) if function != "date":
                return f"{{{function}}} ({FACT_SEPARATOR.join(map(self._write_argument, operands))})"
            case Arithmetic(operators, operands):
                in_product = operators[0] in "*/"
                return _join_with_signs(operators, [self._write_operand(o, in_product=in_product) for o in operands])
        assert not isinstance(node, Logic)
        return write_value(self.values[node], "")

    def _write_argument(self, node: Expression) -> str:
        value = self.values[node]
        return f"{{{value}}}" if isinstance(value, str) else self.write_term(node)  # The period of `end_of`.

    def _write_operand(self, node: Expression, *, in_product: bool) -> str:
        node = self.select_branch(node)
        if isinstance(node, Aggregate):
            return write_value(self.values[node], "")
        needs_brackets = isinstance(node, Arithmetic) and (in_product or node.operators[0] in "+-")
        return f"({self.write_term(node)})" if needs_brackets else self.write_term(node)


def _join_with_signs(signs: Sequence[str], terms: Sequence[str]) -> str:
    return terms[0] + "".join(f" {_PRINTED_SIGNS[sign]} {term}" for sign, term in zip(signs, terms[1:], strict=True))
