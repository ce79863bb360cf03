"""What a successor counts of the cancelled decision's money, in memory. That decision is made on 20 April."""

from decimal import Decimal

from tests.commission.chains import Chain, grant_calculated, grant_monthly, grant_once, grant_quarter, pay_first
from tests.commission.entitlements import BUDGET_2027


def test_successor_owes_what_it_sent_again() -> None:
    chain = pay_first(grant_once(1000))
    chain.return_april()
    chain.replace_with(grant_once(1500))
    assert chain.pay_in_cash() == 1500
    chain.undo_return(case=0)
    assert chain.get_reserved_and_owed() == (2500, 1000)
    chain.repay(1000)
    chain.return_april(case=0)
    assert chain.pay_in_cash() == 1000


def test_second_payment_counts_towards_the_successor() -> None:
    chain = pay_first(grant_once(1000))
    chain.return_april()
    chain.pay_in_cash()
    chain.undo_return()
    chain.replace_with(grant_once(1500))
    assert chain.get_reserved_and_owed() == (2000, 500)
    chain.repay(500, case=0)
    assert (chain.pay(), chain.get_reserved_and_owed()) == (0, (1500, 0))


def test_repayment_settles_the_successors_debt_before_a_raised_month_reopens() -> None:
    """Of April's second 600, the raise leaves 300 owed. The successor overpays May by 300."""
    chain = pay_first(grant_quarter())
    chain.return_april()
    chain.pay_in_cash()
    chain.undo_return()
    chain.replace_with(grant_calculated([900] * 3))
    chain.set_date(5, 26)
    chain.pay()
    chain.set_rate(600, month=5)
    chain.repay(600, case=0)
    assert (chain.pay(), chain.get_reserved_and_owed()) == (0, (900 + 600 + 600, 0))


def test_unpaid_old_benefit_is_never_paid() -> None:
    chain = Chain(old := grant_once(1000))
    chain.replace_with(grant_monthly(200))
    assert (old.due_sum_by_month, chain.pay()) == ({}, 200)
    assert chain.get_reserved_and_owed() == (1800, 0)


def test_old_reservation_stays_in_its_year() -> None:
    chain = pay_first(grant_once(1000))
    chain.set_date(13, 16)
    successor = chain.replace_with(grant_once(1500, month=13, budget=BUDGET_2027))
    chain.return_april(case=0)
    assert sum(successor.due_sum_by_month.values()) == 1500
    assert [chain.budgets[year].reserved for year in (2026, 2027)] == [1000, 500]


def test_successor_counts_what_each_month_has_got() -> None:
    chain = Chain(grant_calculated([200, 0, 200]))
    chain.set_date(6, 20)
    assert chain.pay() == 400
    chain.replace_with(grant_calculated([1000, 0, "333.33"]))
    assert chain.pay() == Decimal("933.33")
    assert chain.get_reserved_and_owed() == (Decimal("1333.33"), 0)


def pay_and_reduce(month: int) -> Chain:
    """Of 900 a month from April to July, pay what is due by this month. Then reduce all four to 400."""
    chain = Chain(grant_calculated([900] * 4))
    chain.set_date(month, 20)
    assert chain.pay()
    chain.set_rate(400)
    return chain


def test_successor_counts_the_excess_of_a_reduction_less_its_repayment() -> None:
    chain = pay_and_reduce(4)
    chain.repay(200)
    chain.replace_with(grant_calculated([900] * 4))
    assert chain.pay() == 200
    assert chain.get_reserved_and_owed() == (3600, 0)
    assert chain.read_totals() == {"committed": 3800, "sent": 1100, "due": 2700, "repaid": 200}


def test_excess_beyond_the_successors_total_stays_owed() -> None:
    chain = pay_and_reduce(7)
    chain.replace_with(grant_calculated([600] * 4))
    assert (chain.pay(), chain.get_reserved_and_owed()) == (0, (3600, 1200))
    assert chain.read_totals() == {"committed": 3600, "sent": 3600, "owed": 1200}


def test_successor_counts_a_month_that_was_reduced_to_nothing() -> None:
    chain = pay_and_reduce(7)
    chain.set_rate(0, month=6)
    chain.replace_with(grant_calculated([900] * 4))
    assert (chain.pay(), chain.get_reserved_and_owed()) == (0, (3600, 0))
    assert chain.read_totals() == {"committed": 3600, "sent": 3600}
