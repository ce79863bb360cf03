"""What a write-off forgives, in memory. The benefit is 600 tenge a month from April to June, and April is paid."""

import pytest

from tests.commission.chains import Chain, grant_quarter, pay_first


@pytest.fixture
def chain() -> Chain:
    return pay_first(grant_quarter())


def test_forgiven_money_is_not_paid_again(chain: Chain) -> None:
    chain.set_rate(400)
    chain.write_off()
    chain.set_rate(600)
    chain.set_date(6, 20)
    assert chain.pay() == 1200
    assert chain.read_totals() == {"committed": 1800, "sent": 1800}


def test_write_off_forgives_no_later_debt_of_its_month(chain: Chain) -> None:
    chain.stop(4, 15)
    chain.write_off()
    chain.resume()
    chain.set_rate(400)
    assert chain.get_reserved_and_owed() == (1400, 200)


@pytest.mark.parametrize(("forgiving", "repaid", "debt"), [(0, 0, 10), (1, 0, 50), (0, 70, 10)])
def test_partial_raise_keeps_what_any_case_wrote_off(chain: Chain, forgiving: int, repaid: int, debt: int) -> None:
    """The successor adds 100 to April. At 460, the cases owe 140 and 100. At 550, the excess is 150."""
    chain.replace_with(grant_quarter())
    chain.set_rate(700)
    assert chain.pay() == 100
    chain.set_rate(460)
    if repaid:
        chain.repay(repaid, case=0)
    chain.write_off(case=forgiving)
    chain.set_rate(550)
    assert chain.read_totals()["owed"] == debt
    chain.set_rate(680)
    chain.set_rate(550)
    april = chain.read_month(4)
    assert (april["written_off"], april["owed"]) == (20, 130 - repaid)


def test_write_off_outlives_a_mistaken_return(chain: Chain) -> None:
    chain.set_rate(599, month=5)
    chain.set_rate(400)
    chain.write_off()
    chain.return_april()
    chain.pay_in_cash()
    chain.set_rate(700, month=6)
    chain.undo_return()
    assert chain.read_totals()["owed"] == 400


def test_voluntary_return_keeps_no_write_off_alive(chain: Chain) -> None:
    chain.repay(100, is_voluntary=True)
    chain.stop(4, 15)
    chain.write_off()
    chain.resume()
    chain.set_rate(400)
    assert chain.read_totals()["owed"] == 200


def test_voluntary_return_settles_no_later_debt(chain: Chain) -> None:
    """The return lowers April. The stop claims all of June's 600, so that is what the write-off forgives."""
    chain.set_date(6, 20)
    chain.pay()
    chain.repay(100, is_voluntary=True)
    chain.stop(6, 15)
    assert [chain.read_month(month).get("owed") for month in (4, 5, 6)] == [None, None, 600]
    chain.write_off()
    chain.undo_repayment()
    assert chain.read_totals() == {"committed": 1800, "sent": 1800, "written_off": 600}


def test_refund_keeps_no_write_off_alive(chain: Chain) -> None:
    chain.set_rate(400)
    chain.repay(200)
    chain.set_rate(600)
    assert chain.pay() == 200
    chain.set_rate(400)
    chain.write_off()
    chain.set_rate(600)
    chain.set_rate(400)
    assert chain.read_totals()["owed"] == 200
    chain.undo_repayment()
    chain.write_off()
    assert chain.read_totals()["written_off"] == 400


def test_write_off_of_a_mistaken_refund_forgives_only_its_own_sum(chain: Chain) -> None:
    """Of a debt of 200, half is recorded as repaid and half is forgiven. The bank returns April, so 100 is refunded."""
    chain.set_rate(400)
    chain.repay(100)
    chain.write_off()
    chain.return_april()
    chain.pay_in_cash()
    chain.undo_repayment()
    chain.write_off(1, reason="Refund")
    assert chain.read_totals().get("owed") == 99
    chain.set_rate(350)
    assert chain.read_totals()["owed"] == 149
    assert [one.reason for one in chain.newest.write_offs.values()] == ["Refund"]


def test_write_off_of_a_refund_lapses_when_the_bank_returns_it(chain: Chain) -> None:
    """A repayment of 200 exceeds the debt of 100, so 100 is refunded. Then the repayment turns out to be a mistake."""
    chain.set_rate(300)
    chain.repay(200)
    chain.set_rate(500)
    assert chain.pay() == 100
    chain.set_rate(300)
    chain.write_off(reason="Reduction")
    chain.undo_repayment()
    chain.write_off(reason="Refund")
    chain.return_april(payment=2)
    chain.set_rate(250)
    kept = [(one.reason, sum(one.sums.values())) for one in chain.newest.write_offs.values()]
    assert kept == [("Reduction", 200), ("Refund", 100)]
