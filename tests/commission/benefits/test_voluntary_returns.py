"""Which month and case a voluntary return counts for."""

from dataclasses import replace
from datetime import date
from decimal import Decimal

from services.commission.benefits.entitlement.case_balance import CaseBalance
from services.commission.benefits.entitlement.chain_balance import balance_chain
from services.commission.benefits.entitlement.domain import Entitlement
from shared.contracts.personal import Personal
from tests.commission.entitlements import NOW, OFFICIAL, by_month, grant, pay, recalculate

DECEMBER, JANUARY = date(2026, 12, 1), date(2027, 1, 1)
RETURNED = {"forfeited": Decimal(100), "repaid": Decimal(100), "voluntary": Decimal(100)}


def build_sums(*tenge: int) -> dict[date, Decimal]:
    return dict(zip((DECEMBER, JANUARY), map(Decimal, tenge), strict=False))


def test_return_stays_in_its_month_after_a_reduction() -> None:
    balance = CaseBalance(build_sums(400, 400), build_sums(600, 600), DECEMBER, paid=build_sums(600, 600), **RETURNED)
    assert (balance.owed, balance.settled) == (build_sums(200, 200), build_sums(100))


def test_refunded_return_lets_no_write_off_count_twice() -> None:
    """800 were sent and 100 came back, against a grant of 400 less 100. That leaves 400 to repay."""
    first = CaseBalance(build_sums(400), build_sums(400), DECEMBER, paid=build_sums(400), **RETURNED)
    successor = CaseBalance(
        build_sums(400),
        build_sums(200),
        DECEMBER,
        paid=build_sums(300),
        refunded=build_sums(100),
        forfeited=Decimal(100),
    )
    chain = balance_chain([replace(first, write_offs=build_sums(200)), successor])
    assert [case.owed for case in chain] == [{}, build_sums(200)]


def test_return_stored_without_its_mark_keeps_the_write_off_that_followed() -> None:
    """It settled 100 of December, so the write-off of the whole debt names 300 of November and 100 of December."""
    entitlement = pay(grant([600, 600]), [600, 600])
    entitlement.forfeit(entitlement.derive_forfeit_id(1), Decimal(100), OFFICIAL, NOW)
    entitlement.trigger_event(Entitlement.OverpaymentRepaid, sum="100.00", by=OFFICIAL, at=NOW)
    recalculate(entitlement, [400, 400])
    reason = Personal(person=OFFICIAL, text="No estate")
    entitlement.trigger_event(Entitlement.DebtWrittenOff, sums=by_month([300, 100]), reason=reason, by=OFFICIAL, at=NOW)
    status = entitlement.payment_status
    assert (status.owed, status.written_off, status.given_back) == ("0.00", "400.00", "100.00")


def test_monthly_successor_does_not_claim_a_refunded_return() -> None:
    """900 are kept of a one-time 1,000. The successor grants 1,200, less the 100 that were given up."""
    sent = {"paid": build_sums(900), "refunded": build_sums(100)}
    first = CaseBalance(build_sums(1000), build_sums(1000), DECEMBER, is_one_time=True, **sent, **RETURNED)
    successor = CaseBalance(build_sums(600, 600), build_sums(600, 600), DECEMBER, forfeited=Decimal(100))
    assert [(case.owed, case.due) for case in balance_chain([first, successor])] == [({}, {}), ({}, {JANUARY: 200})]
