"""Compares a household's monthly income per head with a threshold. The comparison avoids division, so it is exact."""

from collections.abc import Collection
from decimal import Decimal
from typing import Literal

from shared.contracts.expertise import Income
from shared.contracts.personal import Personal
from shared.procedure.benefits import HouseholdIncomeTest
from shared.procedure.figures import ReferenceAmount, round_to_tiyn


def assess_income(
    means: HouseholdIncomeTest, incomes: Collection[Decimal], base_figure: ReferenceAmount
) -> tuple[Literal["positive", "negative"], Decimal]:
    """Return whether a household's income is low enough to qualify, and its monthly income per person.

    `incomes` holds the total income of each household member.
    """
    total, person_months = sum(incomes, Decimal(0)), len(incomes) * means.months
    limit = base_figure.tenge * means.at_most.percent
    return "positive" if total * 100 <= limit * person_months else "negative", round_to_tiyn(total / person_months)


def build_income_details(
    means: HouseholdIncomeTest, members: int, per_head: Personal, base_figure: ReferenceAmount
) -> Income:
    """Return the amounts used in a household's income assessment, to be shown with its outcome."""
    percent = means.at_most.percent
    limit = round_to_tiyn(base_figure.tenge * percent / 100)
    return Income(
        members=members,
        months=means.months,
        per_head=per_head,
        at_most=f"{limit:.2f}",
        percent=percent,
        of=means.at_most.of,
        figure=f"{base_figure.tenge:.2f}",
        source=base_figure.source.en,
    )
