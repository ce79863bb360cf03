"""What a stop leaves due and owed in a chain, in memory. The first decision is made on 20 April."""

from datetime import date

import pytest

from tests.commission.chains import Chain, grant_monthly, grant_once, grant_quarter, pay_first


@pytest.fixture
def half_paid() -> Chain:
    """Pay 1,000 on 20 April, and grant a successor 1,500 on 20 May."""
    chain = pay_first(grant_once(1000))
    chain.set_date(5, 20)
    chain.replace_with(grant_once(1500, month=5))
    return chain


def test_stop_spares_the_part_that_was_paid_in_time(half_paid: Chain) -> None:
    half_paid.stop(4, 25)
    assert [bool(member.stops) for member in half_paid.members] == [True, True]
    assert half_paid.get_reserved_and_owed() == (1000, 0)


def test_stop_of_a_paid_sum_claims_both_parts(half_paid: Chain) -> None:
    half_paid.pay()
    half_paid.set_date(6, 20)
    assert half_paid.loaded.ends_before("death", date(2026, 6, 1))
    half_paid.stop(4, 25)
    assert half_paid.get_reserved_and_owed() == (1500, 500)
    assert not half_paid.loaded.ends_before("death", date(2026, 5, 25))
    half_paid.stop(5, 25, "unreliable-data")
    assert half_paid.get_reserved_and_owed() == (1500, 1500)


@pytest.mark.parametrize(("ground", "owed"), [("moved-away", 0), ("unreliable-data", 1000)])
def test_month_that_counts_towards_a_one_time_sum_is_spared_like_it(ground: str, owed: int) -> None:
    chain = pay_first(grant_monthly(1000))
    chain.replace_with(grant_once(20_000))
    chain.stop(4, 20, ground)
    assert chain.get_reserved_and_owed() == (1000, owed)


def test_successor_takes_over_a_stop() -> None:
    chain = Chain(grant_monthly(100))
    chain.stop(3, 1)
    chain.replace_with(grant_monthly(200))
    assert chain.get_reserved_and_owed() == (0, 0)


def test_stop_leaves_the_debt_of_a_reduced_successor() -> None:
    chain = pay_first(grant_quarter())
    chain.replace_with(grant_quarter())
    chain.set_rate(300)
    chain.set_date(5, 20)
    chain.stop(5, 15)
    assert chain.read_totals() == {"committed": 600, "sent": 600, "owed": 300}


def test_one_time_sum_paid_after_a_death_is_owed() -> None:
    chain = Chain(grant_once(5000))
    chain.set_date(5, 5)
    chain.pay()
    chain.report_death(5, 2)
    assert chain.get_reserved_and_owed() == (5000, 5000)


def test_only_the_part_that_was_sent_after_a_death_is_owed() -> None:
    chain = pay_first(grant_once(1000))
    chain.replace_with(grant_once(1500))
    chain.pay()
    chain.set_date(6, 20)
    chain.return_april(case=0)
    assert chain.pay_in_cash() == 1000
    chain.report_death(6, 2)
    assert chain.get_reserved_and_owed() == (1500, 1000)


@pytest.mark.parametrize("is_stopped_first", [True, False])
def test_stop_does_not_cancel_what_was_repaid_beyond_a_raised_sum(is_stopped_first: bool) -> None:
    """Of the second 1,000, the raise leaves 500 owed. The recipient repays all 1,000."""
    chain = pay_first(grant_once(1000))
    chain.return_april()
    chain.pay_in_cash()
    chain.undo_return()
    chain.replace_with(grant_once(1500))
    chain.set_date(4, 28)
    steps = [lambda: chain.stop(4, 25), lambda: chain.repay(1000, case=0)]
    for step in steps if is_stopped_first else reversed(steps):
        step()
    assert chain.pay() == 500
    assert chain.get_reserved_and_owed() == (1500, 0)


def test_repaid_second_payment_does_not_spare_a_later_one() -> None:
    chain = pay_first(grant_once(1000))
    chain.return_april()
    chain.pay_in_cash()
    chain.undo_return()
    chain.repay(1000)
    chain.replace_with(grant_once(1500))
    chain.set_date(4, 28)
    assert chain.pay()
    chain.report_death(4, 25)
    assert chain.read_totals()["owed"] == 500
