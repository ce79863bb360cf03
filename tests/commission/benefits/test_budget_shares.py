"""Which year's budget holds a chain's debts and returns. The first case is granted in 2026, and pays 600 a month."""

from decimal import Decimal
from uuid import uuid4

import pytest

from services.commission.benefits.entitlement.rebalancing import add_reservations
from shared.contracts.personal import Personal
from tests.commission.chains import Chain
from tests.commission.entitlements import (
    BUDGET_2026,
    BUDGET_2027,
    MONTHS,
    NOW,
    OFFICIAL,
    build_benefit,
    grant,
    pay,
    recalculate,
)

NOVEMBER_TO_FEBRUARY = [600] * 4
REASON = Personal(person=OFFICIAL, text="Closed account")


def succeed(chain, sums, budget=BUDGET_2027):
    chain.replace_with(grant(sums, budget, by_payment_year=chain.newest.by_payment_year))
    return chain


def start(sums, paid_months, successors=1, budget=BUDGET_2027):
    chain = Chain(pay(grant(sums), sums[:paid_months]) if paid_months else grant(sums), NOW)
    for _ in range(successors):
        succeed(chain, sums, budget)
    return chain


def read_years(chain):
    reserved = add_reservations(chain.members)
    return [reserved.get(budget, 0) for budget in (BUDGET_2026, BUDGET_2027)]


@pytest.mark.parametrize("successors", [1, 2])
def test_demand_moves_no_money_and_its_repayment_frees_the_year_that_paid(successors) -> None:
    chain = start(NOVEMBER_TO_FEBRUARY, 2, successors)
    with chain.change() as newest:
        newest.forfeit(uuid4(), Decimal(100), OFFICIAL, NOW)
    assert read_years(chain) == [1200, 1200]
    chain.repay(100, case=0)
    assert read_years(chain) == [1100, 1200]


def test_withdrawn_demand_moves_no_money() -> None:
    chain, demand = start(NOVEMBER_TO_FEBRUARY, 2), uuid4()
    with chain.change() as newest:
        newest.forfeit(demand, Decimal(100), OFFICIAL, NOW)
    with chain.change() as newest:
        newest.lift_forfeit(demand, OFFICIAL, NOW)
    assert read_years(chain) == [1200, 1200]


def test_reduction_frees_only_the_unpaid_months() -> None:
    chain = start(NOVEMBER_TO_FEBRUARY, 2)
    with chain.change() as newest:
        recalculate(newest, [400] * 4)
    assert read_years(chain) == [1200, 800]


@pytest.mark.parametrize(("months", "years"), [(2, [1200, 0]), (4, [1200, 1200])])
def test_debt_of_a_successor_that_paid_from_the_earlier_budget_stays_there(months, years) -> None:
    chain = start([600] * months, 0)
    with chain.change() as newest:
        pay(newest, [600, 600]).forfeit(uuid4(), Decimal(100), OFFICIAL, NOW)
    assert read_years(chain) == read_years(succeed(chain, [600] * months)) == years


@pytest.mark.parametrize("successors", [0, 1, 2])
@pytest.mark.parametrize("budget", [BUDGET_2026, BUDGET_2027])
@pytest.mark.parametrize(("returned", "years"), [(100, [1100, 1200]), (1300, [0, 1100])])
def test_voluntary_return_frees_the_years_that_paid(successors, budget, returned, years) -> None:
    chain = start(NOVEMBER_TO_FEBRUARY, 3, successors, budget)
    chain.repay(returned, is_voluntary=True)
    assert read_years(chain) == years


def test_voluntary_return_stays_in_its_year_after_a_reduction() -> None:
    chain = start(NOVEMBER_TO_FEBRUARY, 4, successors=0)
    [entitlement] = chain.members
    entitlement.record_repayment(Decimal(100), OFFICIAL, NOW, is_voluntary=True)
    recalculate(entitlement, [400] * 4)
    assert read_years(chain) == [1100, 1200]


@pytest.mark.parametrize("order", ["demand return lift undo", "return demand undo", "demand return undo"])
def test_mistaken_return_by_the_bank_moves_no_money(order) -> None:
    chain = start(NOVEMBER_TO_FEBRUARY, 2)
    first, successor = chain.members
    demand = uuid4()
    steps = {
        "demand": lambda: successor.forfeit(demand, Decimal(100), OFFICIAL, NOW),
        "lift": lambda: successor.lift_forfeit(demand, OFFICIAL, NOW),
        "return": lambda: first.record_payment_returned_by_bank(MONTHS[0], REASON, OFFICIAL, NOW),
        "undo": lambda: first.cancel_return(1, None, REASON, OFFICIAL, NOW),
    }
    for step in order.split():
        with chain.change():
            steps[step]()
    assert read_years(chain) == [1200, 1200]


def test_voluntary_return_takes_no_month_from_a_repaid_debt() -> None:
    chain = succeed(start(NOVEMBER_TO_FEBRUARY, 4, successors=0), [400] * 4)
    chain.repay(800, case=0)
    chain.repay(700, is_voluntary=True)
    assert read_years(chain) == [100, 800]


def test_year_that_paid_nothing_gets_nothing_back() -> None:
    chain = succeed(start(NOVEMBER_TO_FEBRUARY, 1, successors=0), [800] * 4)
    chain.repay(100, is_voluntary=True)
    chain.stop(11, 1, "death")
    assert read_years(chain) == [500, 0]


def test_refund_costs_nothing_in_the_year_that_got_the_repayment() -> None:
    chain = start(NOVEMBER_TO_FEBRUARY, 4)
    with chain.change() as newest:
        recalculate(newest, [600, 600, 100, 100])
    chain.repay(1000, case=0)
    assert read_years(chain) == [1200, 200]
    with chain.change() as newest:
        recalculate(newest, NOVEMBER_TO_FEBRUARY)
    assert read_years(chain) == [1200, 1200]


def test_voluntary_return_counts_once_beside_a_repayment_that_is_due_again() -> None:
    chain = start(NOVEMBER_TO_FEBRUARY, 4, successors=0)
    [first] = chain.members
    recalculate(first, [600, 600, 100, 100]).record_repayment(Decimal(1000), OFFICIAL, NOW)
    succeed(chain, NOVEMBER_TO_FEBRUARY)
    chain.repay(700, is_voluntary=True)
    assert read_years(chain) == [500, 1200]


def test_repayment_follows_a_payment_that_counts_for_another_year() -> None:
    """All 2,400 tenge come back, so neither year holds anything."""
    chain = start(NOVEMBER_TO_FEBRUARY, 4, successors=0)
    [first] = chain.members
    recalculate(first, [600, 600, 100, 100]).record_repayment(Decimal(1000), OFFICIAL, NOW)
    succeed(chain, [400] * 4, BUDGET_2026)
    chain.repay(1400, is_voluntary=True)
    chain.stop(11, 1, "death")
    assert read_years(chain) == [0, 0]


def test_double_payment_is_charged_to_the_year_that_sent_it() -> None:
    chain = start(NOVEMBER_TO_FEBRUARY, 2, successors=0)
    [first] = chain.members
    first.record_payment_returned_by_bank(MONTHS[0], REASON, OFFICIAL, NOW, was_skipped=True)
    pay(first, [600])
    succeed(chain, NOVEMBER_TO_FEBRUARY)
    chain.undo_return(case=0)
    assert read_years(chain) == [1800, 1200]


def test_double_payment_of_a_later_year_is_charged_to_that_year() -> None:
    chain = start(NOVEMBER_TO_FEBRUARY, 3, successors=0)
    [only] = chain.members
    only.record_payment_returned_by_bank(MONTHS[2], REASON, OFFICIAL, NOW, was_skipped=True)
    pay(only, [0, 0, 600])
    chain.undo_return(case=0)
    assert read_years(chain) == [1200, 1800]


@pytest.mark.parametrize(
    ("successors", "reduced", "stored"),
    [(0, [600, 600, 100, 100], [2200, 200]), (1, [100] * 4, [400, 2000])],
)
def test_any_change_corrects_the_years_of_an_earlier_release(successors, reduced, stored) -> None:
    chain = start(NOVEMBER_TO_FEBRUARY, 0, successors)
    newest = pay(chain.newest, NOVEMBER_TO_FEBRUARY)
    newest.charges_debts_to_earlier_budgets = False
    newest._record_benefit_recalculated(build_benefit(reduced), OFFICIAL, NOW, False, False)
    assert (read_years(chain), bool(newest.misplaced_debt)) == (stored, True)
    with chain.change():
        pass
    assert (read_years(chain), bool(newest.misplaced_debt)) == ([1200, 1200], False)


def test_raise_after_a_smaller_successor_takes_nothing_from_the_closed_year() -> None:
    chain = succeed(Chain(pay(grant(NOVEMBER_TO_FEBRUARY, by_payment_year=False), [600]), NOW), [400] * 4)
    assert read_years(chain) == [1600, 0]
    assert read_years(succeed(chain, [800] * 4)) == [1600, 1600]


@pytest.mark.parametrize(("by_payment_year", "years"), [(True, [1100, 1200]), (False, [2300, 0])])
def test_voluntary_return_frees_the_first_year_whichever_years_pay(by_payment_year, years) -> None:
    first = pay(grant(NOVEMBER_TO_FEBRUARY, by_payment_year=by_payment_year), [600, 600])
    chain = succeed(Chain(first, NOW), NOVEMBER_TO_FEBRUARY)
    chain.repay(100, is_voluntary=True)
    assert read_years(chain) == years


def test_voluntary_return_frees_the_year_of_an_unpaid_raise() -> None:
    """The budget of 2027 pays the raise of November, the month for which the return counts."""
    chain = succeed(start(NOVEMBER_TO_FEBRUARY, 2, successors=0), [800] * 4)
    assert read_years(chain) == [1200, 2000]
    chain.repay(100, is_voluntary=True)
    assert read_years(chain) == [1200, 1900]
