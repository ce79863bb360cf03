"""When a change of a chain may overdraw a yearly budget."""

from decimal import Decimal

import pytest

from services.commission.benefits.entitlement.budget import YearlyBudget
from services.commission.benefits.entitlement.chain_changes import ReservationChange, change_chain
from services.commission.benefits.entitlement.refusals import InsufficientBudget
from tests.commission.chains import Chain, grant_monthly
from tests.commission.entitlements import (
    BUDGET_2026,
    BUDGET_2027,
    NOW,
    OFFICIAL,
    build_benefit,
    grant,
    pay,
    recalculate,
)


def reserve_in_empty_budget(entitlement, year, *, awaits_amount):
    budget = YearlyBudget("sozak-social", year, "0.00", OFFICIAL, NOW, awaits_amount)
    ReservationChange(entitlement.application, entitlement.gives, {}, {budget.id: Decimal(10)}).apply_to(budget, NOW)
    return budget


@pytest.mark.parametrize("is_calculated", [False, True])
def test_payment_overdraws_a_coming_year_that_awaits_its_amount(is_calculated) -> None:
    assert (
        reserve_in_empty_budget(grant([10]) if is_calculated else grant_monthly(10), 2027, awaits_amount=True).overdraft
        == 10
    )


@pytest.mark.parametrize(
    ("is_calculated", "year", "awaits_amount"), [(False, 2027, False), (True, 2026, True), (True, 2027, False)]
)
def test_any_other_payment_needs_money(is_calculated, year, awaits_amount) -> None:
    with pytest.raises(InsufficientBudget):
        reserve_in_empty_budget(grant([10]) if is_calculated else grant_monthly(10), year, awaits_amount=awaits_amount)


def test_only_a_change_that_costs_no_more_in_all_may_overdraw_a_year() -> None:
    chain = Chain(grant([20, 0, 10]), NOW)
    chain.budgets[2027].change_budget_amount(Decimal(10), OFFICIAL, NOW)
    with chain.change() as newest:
        recalculate(newest, [10, 0, 20])
    assert (chain.budgets[2026].reserved, chain.budgets[2027].overdraft) == (10, 10)
    with pytest.raises(InsufficientBudget), chain.change() as newest:
        recalculate(newest, [10, 0, 21])


def test_misplaced_debt_moves_before_the_change_and_may_overdraw() -> None:
    """An earlier release charged the 1,000 that 2027 had overpaid to 2026."""
    entitlement = pay(grant([600] * 4), [600] * 4)
    entitlement._record_benefit_recalculated(build_benefit([600, 600, 100, 100]), OFFICIAL, NOW, False, False)
    with change_chain([entitlement], entitlement, NOW, unconfirmed_raise={}, is_correctable=False) as changes:
        recalculate(entitlement, [700, 600, 100, 100])
    assert [(change.differences, change.may_overdraw) for change in changes] == [
        ({BUDGET_2026: -1000, BUDGET_2027: 1000}, True),
        ({BUDGET_2026: 100}, False),
    ]
