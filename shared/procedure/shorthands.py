"""Evaluates a benefit's shorthands `mci`, `tenge` and `times`, which need no application and no answers."""

from datetime import date
from decimal import Decimal
from fractions import Fraction
from typing import cast

from shared.calendar.calendar import get_calendar
from shared.calendar.today import DEFAULT_TIME_ZONE
from shared.procedure.benefits import BenefitDefinition, StatedAmount
from shared.procedure.calculator import list_months_through
from shared.procedure.compiling import compile_amount, compile_end_of_payments
from shared.rules.evaluation import Evaluator, Period, Result
from shared.rules.expression import Expression
from shared.rules.numbers import round_half_up
from shared.rules.rule_set import Formula, RuleSet
from shared.texts.amounts import TENGE_DECIMAL_PLACES

_NO_RULES = RuleSet({}, {})


def calculate_payment_of_count(count: Decimal, index: Decimal | None) -> Decimal:
    """Return one payment of `count` MCI, each worth `index` tenge. Without an `index`, `count` is in tenge."""
    stated = StatedAmount.model_construct(mci=count if index else None, tenge=count)
    return round_half_up(cast("Fraction", _evaluate(compile_amount(stated), index)), TENGE_DECIMAL_PLACES)


def count_payments(benefit: BenefitDefinition, starts_on: date, decided: date) -> int:
    """Return the number of payments of a benefit that has no `until`."""
    if benefit.every is None:
        return 1
    first = starts_on.replace(day=1)
    end = cast("date", _evaluate(compile_end_of_payments(benefit, first, decided)))
    return len(list_months_through(first, end, benefit.every))


def _evaluate(expression: Expression, index: Decimal | None = None) -> Result:
    """A shorthand reads no day and no calendar, so any will do."""
    day, calendar = date.min, get_calendar(DEFAULT_TIME_ZONE.key)
    evaluator = Evaluator(_NO_RULES, {}, day, calendar, lambda *_: Fraction(index or 0))
    return evaluator.evaluate(Formula.of("shorthand", expression, None), Period(day, day)).value
