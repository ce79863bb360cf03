"""Checks whether a row's sum is plausible. A function raises a problem, and yields warnings."""

from collections.abc import Iterator
from decimal import Decimal

from services.intake.cases.takeover import refusals
from shared.contracts.takeover import OldGrant
from shared.refusal import Refused

TIMES_THE_ACT_THAT_IS_A_TYPO = 10
LEAST_USUAL_TENGE, MOST_USUAL_TENGE = 1_000, 50_000_000
"""Less suggests a sum in thousands or in MCI, and more a lost decimal comma."""


def compare_sum_with_act(stated: Decimal, most: Decimal, *, may_be_less: bool) -> Iterator[Refused]:
    if stated >= most * TIMES_THE_ACT_THAT_IS_A_TYPO:
        raise refusals.RowSumFarAboveAct(sum=f"{most:.2f}")
    if stated > most or (stated < most and not may_be_less):
        yield refusals.RowSumDiffersFromAct(sum=f"{most:.2f}")


def require_sum_of_one_payment(grant: OldGrant, most: Decimal) -> None:
    """A column headed «Сумма» may hold the sum of all months, which would then be paid every month."""
    assert grant.gives
    multiple, payments, paid = Decimal(grant.gives.sum) / most, grant.gives.payments, len(grant.paid_months)
    if multiple > 1 and multiple in (payments, paid, payments - paid):
        raise refusals.SumMayBeTotal(sum=f"{most:.2f}")


def check_sum_is_usual(stated: Decimal) -> Iterator[Refused]:
    if not LEAST_USUAL_TENGE <= stated <= MOST_USUAL_TENGE:
        yield refusals.RowSumUnusual(least=str(LEAST_USUAL_TENGE), most=str(MOST_USUAL_TENGE))
