"""Which month and case a voluntary return counts for."""

from dataclasses import replace
from datetime import date
from decimal import Decimal

from services.commission.benefits.entitlement.case_balance import CaseBalance
from services.commission.benefits.entitlement.chain_balance import balance_chain

DECEMBER, JANUARY = date(2026, 12, 1), date(2027, 1, 1)
RETURNED = {"forfeited": Decimal(100), "repaid": Decimal(100), "voluntary": Decimal(100)}


def build_sums(*tenge: int) -> dict[date, Decimal]:
    return dict(zip((DECEMBER, JANUARY), map(Decimal, tenge), strict=False))


def test_return_stays_in_its_budget_year_after_a_reduction() -> None:
    balance = CaseBalance(build_sums(400, 400), build_sums(600, 600), DECEMBER, paid=build_sums(600, 600), **RETURNED)
    assert (balance.owed, balance.repaid_beyond_grant) == (build_sums(200, 200), build_sums(100))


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
