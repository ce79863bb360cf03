"""The names that expressions can read: answers, formulas, figures, and the dates `received` and `month`."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from functools import cached_property
from graphlib import TopologicalSorter
from typing import NamedTuple

from shared.rules.expression import Expression, Value, iter_names
from shared.rules.functions import Kind

RECEIVED, MONTH = "received", "month"


class ValueType(NamedTuple):
    """`options` are the codes that a `choice` can have."""

    kind: Kind
    options: frozenset[str] = frozenset()


@dataclass(frozen=True, slots=True)
class Question:
    """A form's field, or a column of `rows`. `type` is None for the rows themselves.

    An optional question without a default cannot be read, because it might stay unknown for ever.
    """

    code: str
    type: ValueType | None
    rows: str | None = None
    default: Value | None = None
    is_readable: bool = True


class Branch(NamedTuple):
    """One case of a formula. `when` is None in the last."""

    when: Expression | None
    value: Expression
    paragraph: str | None


@dataclass(frozen=True, eq=False)
class Formula:
    """A rule, or an expression that stands elsewhere in a procedure. With `rows`, it has a value for each row."""

    code: str
    branches: tuple[Branch, ...]
    rows: str | None = None

    @classmethod
    def of(cls, code: str, expression: Expression, paragraph: str | None = None, rows: str | None = None) -> Formula:
        return cls(code, (Branch(None, expression, paragraph),), rows)

    @cached_property
    def names(self) -> tuple[str, ...]:
        expressions = (e for branch in self.branches for e in (branch.when, branch.value) if e)
        return tuple(dict.fromkeys(name for expression in expressions for name in iter_names(expression)))


@dataclass(frozen=True, eq=False)
class RuleSet:
    """The questions and rules of one procedure, by code. Any other name but `received` and `month` is a figure."""

    questions: Mapping[str, Question]
    rules: Mapping[str, Formula]

    def is_figure(self, name: str) -> bool:
        return name not in self.questions and name not in self.rules and name not in (RECEIVED, MONTH)

    def get_rows_of_column(self, name: str) -> str | None:
        definition = self.questions.get(name) or self.rules.get(name)
        return definition.rows if definition else None

    def iter_rules_in_order(self) -> Iterator[Formula]:
        """Yield each rule after the rules that it reads. Raise graphlib.CycleError."""
        sorter = TopologicalSorter({code: rule.names for code, rule in self.rules.items()})
        return (self.rules[code] for code in sorter.static_order() if code in self.rules)

    def find_inputs(self, formula: Formula) -> frozenset[str]:
        """Return the questions, figures and dates that the formula can read, directly or through rules."""
        return _collect_inputs(formula.names, self._inputs_by_rule)

    @cached_property
    def rules_reading_month(self) -> frozenset[str]:
        return frozenset(code for code, inputs in self._inputs_by_rule.items() if MONTH in inputs)

    @cached_property
    def rules_reading_figures(self) -> frozenset[str]:
        return frozenset(code for code, inputs in self._inputs_by_rule.items() if any(map(self.is_figure, inputs)))

    @cached_property
    def _inputs_by_rule(self) -> dict[str, frozenset[str]]:
        inputs: dict[str, frozenset[str]] = {}
        for rule in self.iter_rules_in_order():
            inputs[rule.code] = _collect_inputs(rule.names, inputs)
        return inputs


def _collect_inputs(names: Iterable[str], inputs_by_rule: Mapping[str, frozenset[str]]) -> frozenset[str]:
    return frozenset().union(*(inputs_by_rule.get(name, {name}) for name in names))
