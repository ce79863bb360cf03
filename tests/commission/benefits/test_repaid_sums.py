"""What reductions, repayments and returns leave due and owed in a chain, in memory. The first case pays on 20 April."""

from tests.commission.chains import Chain, grant_calculated, grant_once, grant_quarter, pay_first


def test_repayment_is_refunded_when_its_stop_is_undone() -> None:
    chain = pay_first(grant_quarter())
    chain.stop(4, 15)
    chain.repay(10)
    chain.resume()
    assert chain.read_month(4) == {"granted": 600, "sent": 600, "repaid": 10, "due": 10}
    chain.set_date(6, 20)
    assert chain.pay() == 1210
    assert chain.newest.payment_status.overpaid == "0.00"
    assert chain.get_reserved_and_owed() == (1800, 0)
    assert chain.read_totals() == {"committed": 1810, "sent": 1810, "repaid": 10}


def test_repaid_month_can_be_raised_again() -> None:
    chain = pay_first(grant_quarter())
    chain.set_rate(400)
    chain.repay(200)
    chain.set_rate(600)
    chain.set_date(6, 20)
    assert chain.pay() == 1400
    assert chain.read_totals() == {"committed": 2000, "sent": 2000, "repaid": 200}


def test_latest_repayment_is_the_one_that_is_undone() -> None:
    chain = pay_first(grant_once(5000))
    chain.stop(4, 15, "unreliable-data")
    chain.repay(1000)
    chain.repay(4000)
    chain.undo_repayment()
    assert chain.get_reserved_and_owed() == (4000, 4000)


def test_voluntary_return_does_not_claim_its_payment_back() -> None:
    chain = pay_first(grant_quarter())
    chain.repay(100, is_voluntary=True)
    assert not chain.newest.is_payment_claimed_back(1)


def test_withheld_sum_is_refunded_with_its_debt() -> None:
    chain = pay_first(grant_quarter())
    chain.set_rate(550)
    chain.set_date(6, 20)
    chain.withhold_debt()
    chain.pay()
    chain.set_rate(600)
    assert chain.pay() == 150
    assert chain.read_totals() == {"committed": 1800, "sent": 1800}


def test_debt_stays_in_the_year_that_paid_it() -> None:
    """A family gets 600 from December to February. January is paid, and then falls to 400."""
    chain = Chain(grant_calculated([600] * 3, month=12))
    chain.set_date(13, 16)
    chain.pay()
    chain.set_rate(400, month=13)
    chain.repay(30)
    chain.write_off(20)
    assert chain.read_totals(2027)["owed"] == 150
    chain.set_date(14, 1)
    chain.withhold_debt()
    assert chain.pay() == 250
    assert chain.read_totals(2026) == {"committed": 600, "sent": 600}
    assert chain.read_totals(2027) == {"committed": 850, "sent": 850, "repaid": 30, "written_off": 20}
