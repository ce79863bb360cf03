"""Compares a household's monthly income per head with the procedure's limit (`means`)."""

from collections.abc import Collection
from decimal import Decimal
from typing import Literal
from uuid import UUID

from shared.contracts.expertise import Income
from shared.contracts.personal import Personal
from shared.procedure.benefits import HouseholdIncomeTest
from shared.procedure.calculator import Calculator
from shared.procedure.stated_amounts import assess_income, find_income_limit


def build_income_report(
    calculator: Calculator, means: HouseholdIncomeTest, incomes: Collection[Decimal], person: UUID
) -> tuple[Literal["positive", "negative"], Income]:
    """Return the report's outcome, and the amounts to show with it. Raise ReferenceAmountNotSet."""
    is_low, per_head = assess_income(calculator, means, incomes)
    figure = calculator.figures[means.at_most.of, calculator.decided]
    details = Income(
        members=len(incomes),
        months=means.months,
        per_head=Personal(person=person, text=f"{per_head:.2f}"),
        at_most=f"{find_income_limit(calculator, means):.2f}",
        percent=means.at_most.percent,
        of=means.at_most.of,
        figure=figure.tenge,
        source=figure.source,
    )
    return "positive" if is_low else "negative", details
