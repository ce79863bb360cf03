"""Lists the expressions of a procedure, with the type that each must have and the step at which it is needed."""

from collections.abc import Iterator
from typing import NamedTuple

from shared.procedure.benefits import MONTHLY_CALCULATION_INDEX_CODE
from shared.procedure.checks import DECISION_STEP_KINDS
from shared.procedure.compiling import get_figure_code
from shared.procedure.format import Procedure
from shared.rules.functions import Kind
from shared.rules.parsing import parse_expression
from shared.rules.rule_set import Formula
from shared.texts.strict_yaml import YamlKeyPath

AFTER_GRANT = "after the grant"
"""Stands for the step of an expression that is needed after all steps, but before the recipient reports."""


class ExpressionPlace(NamedTuple):
    """An expression outside `rules`. `step` is None if it is needed when the application is filed."""

    loc: YamlKeyPath
    text: str
    kind: Kind
    step: str | None = None
    rows: str | None = None

    def compile(self) -> Formula:
        return Formula.of(str(self.loc[-1]), parse_expression(self.text), rows=self.rows)


def iter_expression_texts(procedure: Procedure) -> Iterator[tuple[YamlKeyPath, str]]:
    for i, rule in enumerate(procedure.rules):
        if rule.value is not None:
            yield ("rules", i, "value"), rule.value
        for j, case in enumerate(rule.cases):
            texts = {"when": case.when, "value": case.value}
            yield from ((("rules", i, "cases", j, key), text) for key, text in texts.items() if text is not None)
    yield from ((place.loc, place.text) for place in iter_expression_places(procedure))


def iter_expression_places(procedure: Procedure) -> Iterator[ExpressionPlace]:
    for loc, field, rows, step in procedure.form.fields_with_key_paths:
        if field.when is not None:
            yield ExpressionPlace((*loc, "when"), field.when, "yes-no", step, rows)
    for i, document in enumerate(procedure.documents):
        if document.when is not None:
            yield ExpressionPlace(("documents", i, "when"), document.when, "yes-no")
    for loc, _, procedure_step in procedure.steps_with_key_paths:
        if procedure_step.when is not None:
            yield ExpressionPlace((*loc, "when"), procedure_step.when, "yes-no")
    for key, stated in (("asks", procedure.asks), ("fee", procedure.fee)):
        if stated and stated.amount is not None:
            yield ExpressionPlace((key, "amount"), stated.amount, "number")
    yield from _iter_places_of_decision(procedure)
    yield from _iter_places_of_obligations(procedure)


def _iter_places_of_obligations(procedure: Procedure) -> Iterator[ExpressionPlace]:
    kind_by_key: dict[str, Kind] = {"when": "yes-no", "until": "date", "breach": "yes-no", "repay": "number"}
    for i, obligation in enumerate(procedure.obligations):
        for key, kind in kind_by_key.items():
            if (text := getattr(obligation, key)) is not None:
                step = obligation.code if key in ("breach", "repay") else AFTER_GRANT
                yield ExpressionPlace(("obligations", i, key), text, kind, step)


def _iter_places_of_decision(procedure: Procedure) -> Iterator[ExpressionPlace]:
    """A benefit is needed at the first decision, which may be a commission's vote, and a ground at the last."""
    deciding = [code for code, (_, step) in procedure.steps.items() if step.kind in DECISION_STEP_KINDS]
    deciding.sort(key=lambda code: len(procedure.preceding_steps[code]))
    for i, ground in enumerate(procedure.refusal_grounds):
        if ground.when is not None:
            yield ExpressionPlace(("refusal_grounds", i, "when"), ground.when, "yes-no", deciding[-1])
    kind_by_key: dict[str, Kind] = {"when": "yes-no", "amount": "number", "until": "date"}
    for i, benefit in enumerate(procedure.gives.what if procedure.gives else ()):
        for key, kind in kind_by_key.items():
            if (text := getattr(benefit, key)) is not None:
                yield ExpressionPlace(("gives", "what", i, key), text, kind, deciding[0])


def list_figure_codes(procedure: Procedure) -> set[str]:
    """Return the codes of the figures that the procedure's expressions and shorthands read."""
    rule_set = procedure.rule_set
    formulas = [*rule_set.rules.values(), *(place.compile() for place in iter_expression_places(procedure))]
    codes = {get_figure_code(name) for formula in formulas for name in formula.names if rule_set.is_figure(name)}
    if any(s and s.mci for s in (procedure.asks, procedure.fee, *(procedure.gives.what if procedure.gives else ()))):
        codes.add(MONTHLY_CALCULATION_INDEX_CODE)
    return codes | ({procedure.means.at_most.of} if procedure.means else set())
