"""Builds entitlements in memory, with months from November 2026."""

from datetime import UTC, date, datetime
from decimal import Decimal
from uuid import UUID, uuid4

from services.commission.benefits.entitlement.budget import YearlyBudget
from services.commission.benefits.entitlement.domain import Entitlement
from shared.contracts.calculation import CalculatedPayment
from shared.contracts.commission import Giving

OFFICIAL = UUID(int=1)
NOW = datetime(2026, 11, 20, tzinfo=UTC)
NUMBER = "SZK/2026/000001"
MONTHS = [date(2026, 11, 1), date(2026, 12, 1), date(2027, 1, 1), date(2027, 2, 1), date(2028, 1, 1)]
BUDGET_2026, BUDGET_2027, BUDGET_2028 = (YearlyBudget.create_id("sozak-social", year) for year in (2026, 2027, 2028))


def by_month(sums: list[int]) -> dict[date, Decimal]:
    return {month: Decimal(amount) for month, amount in zip(MONTHS, sums, strict=False) if amount}


def build_benefit(sums: list[int]) -> Giving:
    schedule = tuple(CalculatedPayment(month=month, sum=str(amount)) for month, amount in by_month(sums).items())
    return Giving(
        what="help",
        count="1",
        sum=schedule[0].sum,
        first=schedule[0].month,
        every="month",
        payments=len(schedule),
        total=str(sum(sums)),
        schedule=schedule,
    )


def grant(sums: list[int], budget: str | None = BUDGET_2026, *, by_payment_year: bool = True) -> Entitlement:
    return Entitlement(uuid4(), build_benefit(sums), NOW, budget, by_payment_year=by_payment_year)


def pay(entitlement: Entitlement, sums: list[int]) -> Entitlement:
    entitlement.record_payment(by_month(sums), {}, OFFICIAL, NOW)
    return entitlement


def recalculate(entitlement: Entitlement, sums: list[int]) -> Entitlement:
    entitlement.recalculate(build_benefit(sums), OFFICIAL, NOW)
    return entitlement
