"""Finds whom and what a calculated benefit pays for in each month, after its recalculations."""

from datetime import date
from typing import NamedTuple

from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.succession import find_earlier_entitlement
from shared.case.case import Case
from shared.case.money.payment_status import list_payment_months
from shared.case.money.recalculations import find_household_of_month, list_period_starts
from shared.contracts.commission import Giving
from shared.contracts.intake import Relative
from shared.kernel.commands.unit_of_work import UnitOfWork


class PaidPeriod(NamedTuple):
    """Months whose sums rest on the answers and the household that `case` has from the month `since`."""

    case: Case
    since: date
    months: set[date]

    @property
    def household(self) -> tuple[Relative, ...]:
        return find_household_of_month(self.case, self.since)


async def list_paid_periods(work: UnitOfWork, case: Case, entitlement: Entitlement) -> list[PaidPeriod]:
    """Group the months that the benefit covers by the answers that their sums rest on.

    A period whose payments were all stopped has no months. Nor has the only period of a one-time benefit. A payment that
    a successor has kept belongs to a period of the case whose decision was cancelled.
    """
    gives, covered = entitlement.gives, entitlement.months_covered_by_benefit
    if not gives.schedule:
        return [PaidPeriod(case, date.min, covered)]
    periods: dict[tuple[str, date], PaidPeriod] = {}
    for month in sorted(covered.union(list_payment_months(gives))) if gives.every else [date.max]:
        source = await _find_case_behind_payment(work, case, gives, month)
        since = max(start for start in list_period_starts(source) if start <= month)
        periods.setdefault((source.subject, since), PaidPeriod(source, since, set())).months.update(covered & {month})
    return list(periods.values())


async def _find_case_behind_payment(work: UnitOfWork, case: Case, gives: Giving, month: date) -> Case:
    made = [payment for payment in gives.schedule or () if payment.month <= month]
    if made and made[-1].kept and (earlier := await find_earlier_entitlement(work, case)):
        return await _find_case_behind_payment(work, earlier[0], earlier[1].gives, month)
    return case


async def find_months_paid_for_people(
    work: UnitOfWork, case: Case, entitlement: Entitlement, marks: set[str]
) -> set[date] | None:
    """Return the months that the benefit covers for any of these people, whom it was linked to at some time.

    Return None if a recalculation has left it paying for none of them. An empty set still counts as a grant to them,
    for example a one-time sum.
    """
    periods = [
        period
        for period in await list_paid_periods(work, case, entitlement)
        if not entitlement.gives.schedule
        or marks & {case.registered.applicant.mark, *(member.mark for member in period.household)}
    ]
    return {month for period in periods for month in period.months} if periods else None
