"""Converts a ceiling, a fee, a benefit's rate or an income limit to tenge, through the evaluator."""

from collections.abc import Collection
from contextlib import suppress
from decimal import Decimal
from fractions import Fraction
from typing import cast

from shared.procedure.benefits import HouseholdIncomeTest, StatedAmount
from shared.procedure.calculator import Calculator
from shared.procedure.compiling import compile_income_limit, compile_income_per_head
from shared.procedure.figures import ReferenceAmountNotSet
from shared.rules.evaluation import CalculationFailed, Unknown
from shared.rules.expression import Comparison, Expression
from shared.rules.numbers import round_half_up
from shared.texts.amounts import TENGE_DECIMAL_PLACES


def find_amount_in_tenge(calculator: Calculator, stated: StatedAmount | None) -> Decimal | None:
    """Return None if no amount is stated, or if it needs a figure or an answer that is not known."""
    if stated is not None and stated.count_stated_amounts():
        with suppress(CalculationFailed, ReferenceAmountNotSet):
            tenge = calculator.calculate_tenge("amount", stated)
            return None if isinstance(tenge, Unknown) else tenge
    return None


def find_income_limit(calculator: Calculator, means: HouseholdIncomeTest) -> Decimal | None:
    """Return the highest monthly income per person in tenge, or None while its figure is not entered."""
    with suppress(ReferenceAmountNotSet):
        return _evaluate_to_tiyn(calculator, compile_income_limit(means))
    return None


def assess_income(
    calculator: Calculator, means: HouseholdIncomeTest, incomes: Collection[Decimal]
) -> tuple[bool, Decimal]:
    """Return whether a household's income is within the limit, and its monthly income per person.

    `incomes` has the total of each member. They are compared before any rounding. Raise ReferenceAmountNotSet.
    """
    per_head = compile_income_per_head(means, incomes)
    is_low = calculator.evaluate("means", Comparison(("<=",), (per_head, compile_income_limit(means)))).value
    return is_low is True, _evaluate_to_tiyn(calculator, per_head)


def _evaluate_to_tiyn(calculator: Calculator, expression: Expression) -> Decimal:
    return round_half_up(cast("Fraction", calculator.evaluate("means", expression).value), TENGE_DECIMAL_PLACES)
