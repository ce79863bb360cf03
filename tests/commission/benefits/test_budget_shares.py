"""Which year's budget holds a chain's debts and returns. The first case is granted in 2026, and pays 600 a month."""

from contextlib import contextmanager
from datetime import UTC
from decimal import Decimal
from uuid import uuid4

import pytest

from services.commission.benefits.entitlement.budget_shares import keep_money_in_its_budget
from services.commission.benefits.entitlement.rebalancing import add_reservations, rebalance_chain
from services.commission.benefits.entitlement.succession import take_over_chain
from shared.contracts.personal import Personal
from tests.commission.entitlements import (
    BUDGET_2026,
    BUDGET_2027,
    MONTHS,
    NOW,
    NUMBER,
    OFFICIAL,
    build_benefit,
    grant,
    pay,
    recalculate,
)

NOVEMBER_TO_FEBRUARY = [600] * 4
REASON = Personal(person=OFFICIAL, text="Closed account")


@contextmanager
def change(chain):
    with keep_money_in_its_budget(chain, NOW):
        yield chain[-1]
        rebalance_chain(chain, NOW)


def succeed(chain, sums, budget=BUDGET_2027):
    earlier = chain[-1]
    successor = grant(sums, budget, by_payment_year=earlier.by_payment_year)
    take_over_chain(successor, chain, NOW)
    with change([*chain, successor]):
        earlier.hand_over(successor.application, NUMBER, NOW)
    return [*chain, successor]


def start(sums, paid_months, successors=1, budget=BUDGET_2027):
    chain = [pay(grant(sums), sums[:paid_months]) if paid_months else grant(sums)]
    for _ in range(successors):
        chain = succeed(chain, sums, budget)
    return chain


def read_years(chain):
    reserved = add_reservations(chain)
    return [reserved.get(budget, 0) for budget in (BUDGET_2026, BUDGET_2027)]


@pytest.mark.parametrize("successors", [1, 2])
def test_demand_moves_no_money_and_its_repayment_frees_the_year_that_paid(successors) -> None:
    chain = start(NOVEMBER_TO_FEBRUARY, 2, successors)
    with change(chain) as newest:
        newest.forfeit(uuid4(), Decimal(100), OFFICIAL, NOW)
    assert read_years(chain) == [1200, 1200]
    with change(chain):
        chain[0].record_repayment(Decimal(100), OFFICIAL, NOW)
    assert read_years(chain) == [1100, 1200]


def test_withdrawn_demand_moves_no_money() -> None:
    chain, demand = start(NOVEMBER_TO_FEBRUARY, 2), uuid4()
    with change(chain) as newest:
        newest.forfeit(demand, Decimal(100), OFFICIAL, NOW)
    with change(chain) as newest:
        newest.lift_forfeit(demand, OFFICIAL, NOW)
    assert read_years(chain) == [1200, 1200]


def test_reduction_frees_only_the_unpaid_months() -> None:
    chain = start(NOVEMBER_TO_FEBRUARY, 2)
    with change(chain) as newest:
        recalculate(newest, [400] * 4)
    assert read_years(chain) == [1200, 800]


@pytest.mark.parametrize(("months", "years"), [(2, [1200, 0]), (4, [1200, 1200])])
def test_debt_of_a_successor_that_paid_from_the_earlier_budget_stays_there(months, years) -> None:
    chain = start([600] * months, 0)
    with change(chain) as newest:
        pay(newest, [600, 600]).forfeit(uuid4(), Decimal(100), OFFICIAL, NOW)
    assert read_years(chain) == read_years(succeed(chain, [600] * months)) == years


@pytest.mark.parametrize("successors", [0, 1, 2])
@pytest.mark.parametrize("budget", [BUDGET_2026, BUDGET_2027])
@pytest.mark.parametrize(("returned", "years"), [(100, [1100, 1200]), (1300, [0, 1100])])
def test_voluntary_return_frees_the_years_that_paid(successors, budget, returned, years) -> None:
    chain = start(NOVEMBER_TO_FEBRUARY, 3, successors, budget)
    with change(chain) as newest:
        newest.record_repayment(Decimal(returned), OFFICIAL, NOW, is_voluntary=True)
    assert read_years(chain) == years


def test_voluntary_return_stays_in_its_year_after_a_reduction() -> None:
    [entitlement] = chain = start(NOVEMBER_TO_FEBRUARY, 4, successors=0)
    entitlement.record_repayment(Decimal(100), OFFICIAL, NOW, is_voluntary=True)
    recalculate(entitlement, [400] * 4)
    assert read_years(chain) == [1100, 1200]


@pytest.mark.parametrize("order", ["demand return lift undo", "return demand undo", "demand return undo"])
def test_mistaken_return_by_the_bank_moves_no_money(order) -> None:
    first, successor = chain = start(NOVEMBER_TO_FEBRUARY, 2)
    demand = uuid4()
    steps = {
        "demand": lambda: successor.forfeit(demand, Decimal(100), OFFICIAL, NOW),
        "lift": lambda: successor.lift_forfeit(demand, OFFICIAL, NOW),
        "return": lambda: first.record_payment_returned_by_bank(MONTHS[0], REASON, OFFICIAL, NOW),
        "undo": lambda: first.cancel_return(1, None, REASON, OFFICIAL, NOW),
    }
    for step in order.split():
        with change(chain):
            steps[step]()
    assert read_years(chain) == [1200, 1200]


def test_voluntary_return_takes_no_month_from_a_repaid_debt() -> None:
    chain = succeed(start(NOVEMBER_TO_FEBRUARY, 4, successors=0), [400] * 4)
    with change(chain):
        chain[0].record_repayment(Decimal(800), OFFICIAL, NOW)
    with change(chain) as newest:
        newest.record_repayment(Decimal(700), OFFICIAL, NOW, is_voluntary=True)
    assert read_years(chain) == [100, 800]


def test_year_that_paid_nothing_gets_nothing_back() -> None:
    chain = succeed(start(NOVEMBER_TO_FEBRUARY, 1, successors=0), [800] * 4)
    with change(chain) as newest:
        newest.record_repayment(Decimal(100), OFFICIAL, NOW, is_voluntary=True)
    with change(chain):
        for entitlement in chain:
            entitlement.stop_benefit("death", MONTHS[0], OFFICIAL, NOW, UTC)
    assert read_years(chain) == [500, 0]


def test_refund_costs_nothing_in_the_year_that_got_the_repayment() -> None:
    chain = start(NOVEMBER_TO_FEBRUARY, 4)
    with change(chain) as newest:
        recalculate(newest, [600, 600, 100, 100])
    with change(chain):
        chain[0].record_repayment(Decimal(1000), OFFICIAL, NOW)
    assert read_years(chain) == [1200, 200]
    with change(chain) as newest:
        recalculate(newest, NOVEMBER_TO_FEBRUARY)
    assert read_years(chain) == [1200, 1200]


def test_voluntary_return_counts_once_beside_a_repayment_that_is_due_again() -> None:
    [first] = chain = start(NOVEMBER_TO_FEBRUARY, 4, successors=0)
    recalculate(first, [600, 600, 100, 100]).record_repayment(Decimal(1000), OFFICIAL, NOW)
    with change(chain := succeed(chain, NOVEMBER_TO_FEBRUARY)) as newest:
        newest.record_repayment(Decimal(700), OFFICIAL, NOW, is_voluntary=True)
    assert read_years(chain) == [500, 1200]


def test_repayment_follows_a_payment_that_counts_for_another_year() -> None:
    """All 2,400 tenge come back, so neither year holds anything."""
    [first] = chain = start(NOVEMBER_TO_FEBRUARY, 4, successors=0)
    recalculate(first, [600, 600, 100, 100]).record_repayment(Decimal(1000), OFFICIAL, NOW)
    with change(chain := succeed(chain, [400] * 4, BUDGET_2026)) as newest:
        newest.record_repayment(Decimal(1400), OFFICIAL, NOW, is_voluntary=True)
    with change(chain):
        for entitlement in chain:
            entitlement.stop_benefit("death", MONTHS[0], OFFICIAL, NOW, UTC)
    assert read_years(chain) == [0, 0]


def test_double_payment_is_charged_to_the_year_that_sent_it() -> None:
    [first] = chain = start(NOVEMBER_TO_FEBRUARY, 2, successors=0)
    first.record_payment_returned_by_bank(MONTHS[0], REASON, OFFICIAL, NOW, was_skipped=True)
    pay(first, [600])
    with change(chain := succeed(chain, NOVEMBER_TO_FEBRUARY)):
        first.cancel_return(1, None, REASON, OFFICIAL, NOW)
    assert read_years(chain) == [1800, 1200]


def test_double_payment_of_a_later_year_is_charged_to_that_year() -> None:
    [only] = chain = start(NOVEMBER_TO_FEBRUARY, 3, successors=0)
    only.record_payment_returned_by_bank(MONTHS[2], REASON, OFFICIAL, NOW, was_skipped=True)
    pay(only, [0, 0, 600])
    with change(chain):
        only.cancel_return(1, None, REASON, OFFICIAL, NOW)
    assert read_years(chain) == [1200, 1800]


@pytest.mark.parametrize(
    ("successors", "reduced", "stored"),
    [(0, [600, 600, 100, 100], [2200, 200]), (1, [100] * 4, [400, 2000])],
)
def test_any_change_corrects_the_years_of_an_earlier_release(successors, reduced, stored) -> None:
    chain = start(NOVEMBER_TO_FEBRUARY, 0, successors)
    newest = pay(chain[-1], NOVEMBER_TO_FEBRUARY)
    newest.charges_debts_to_earlier_budgets = False
    newest._record_benefit_recalculated(build_benefit(reduced), OFFICIAL, NOW, False, False)
    assert (read_years(chain), bool(newest.misplaced_debt)) == (stored, True)
    with change(chain):
        pass
    assert (read_years(chain), bool(newest.misplaced_debt)) == ([1200, 1200], False)


def test_raise_after_a_smaller_successor_takes_nothing_from_the_closed_year() -> None:
    chain = succeed([pay(grant(NOVEMBER_TO_FEBRUARY, by_payment_year=False), [600])], [400] * 4)
    assert read_years(chain) == [1600, 0]
    assert read_years(succeed(chain, [800] * 4)) == [1600, 1600]


@pytest.mark.parametrize(("by_payment_year", "years"), [(True, [1100, 1200]), (False, [2300, 0])])
def test_voluntary_return_frees_the_first_year_under_either_policy(by_payment_year, years) -> None:
    first = pay(grant(NOVEMBER_TO_FEBRUARY, by_payment_year=by_payment_year), [600, 600])
    with change(chain := succeed([first], NOVEMBER_TO_FEBRUARY)) as newest:
        newest.record_repayment(Decimal(100), OFFICIAL, NOW, is_voluntary=True)
    assert read_years(chain) == years


def test_voluntary_return_frees_the_year_of_an_unpaid_raise() -> None:
    """The budget of 2027 pays the raise of November, the month for which the return counts."""
    chain = succeed(start(NOVEMBER_TO_FEBRUARY, 2, successors=0), [800] * 4)
    assert read_years(chain) == [1200, 2000]
    with change(chain) as newest:
        newest.record_repayment(Decimal(100), OFFICIAL, NOW, is_voluntary=True)
    assert read_years(chain) == [1200, 1900]
