"""The syntax tree of an expression. Nodes compare by identity, so that an evaluation can record a value for each."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date
from fractions import Fraction

Value = Fraction | bool | date | str
"""A number, a yes or no, a date, or a text such as an option's code."""


@dataclass(frozen=True, eq=False, slots=True)
class Constant:
    value: Value


@dataclass(frozen=True, eq=False, slots=True)
class Name:
    name: str


@dataclass(frozen=True, eq=False, slots=True)
class Aggregate:
    """A function of a whole column, such as `sum(household.income)`."""

    function: str
    rows: str
    column: str


@dataclass(frozen=True, eq=False, slots=True)
class Call:
    function: str
    operands: tuple[Expression, ...]


@dataclass(frozen=True, eq=False, slots=True)
class Arithmetic:
    """Operands that are combined from left to right. `operators` are all of `+ -`, or all of `* /`."""

    operators: tuple[str, ...]
    operands: tuple[Expression, ...]


@dataclass(frozen=True, eq=False, slots=True)
class Comparison:
    """A comparison, which may be chained as in `1 <= age <= 6`."""

    operators: tuple[str, ...]
    operands: tuple[Expression, ...]


@dataclass(frozen=True, eq=False, slots=True)
class Membership:
    """Tests whether the first operand equals one of the others."""

    operands: tuple[Expression, ...]


@dataclass(frozen=True, eq=False, slots=True)
class Logic:
    """`and` or `or` of several operands, or `not` of one."""

    operator: str
    operands: tuple[Expression, ...]


@dataclass(frozen=True, eq=False, slots=True)
class Conditional:
    """The operands are the condition, the value if it holds, and the value otherwise."""

    operands: tuple[Expression, Expression, Expression]


Expression = Constant | Name | Aggregate | Call | Arithmetic | Comparison | Membership | Logic | Conditional


class ExpressionFault(ValueError):
    """A mistake in an expression. Its only argument is a translated message that names the mistake."""


def iter_names(expression: Expression) -> Iterator[str]:
    """Yield the names that the expression reads, in the order of writing."""
    match expression:
        case Constant():
            return
        case Name(name):
            yield name
        case Aggregate(_, rows, column):
            yield from (rows, column)
        case _:
            for operand in expression.operands:
                yield from iter_names(operand)
