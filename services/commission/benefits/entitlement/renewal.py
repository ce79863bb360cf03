"""Finds non-cash benefits (rights) that can be renewed.

A renewal starts when the old benefit ends, so applying early loses no days.
"""

from datetime import date
from typing import NamedTuple

from services.commission.benefits.entitlement.payment_handlers import load_entitlement_with_case
from services.commission.benefits.entitlement.updates import load_benefit_recipients
from shared.case.case import Case
from shared.case.successors import get_ids_of_case_and_predecessors
from shared.kernel.commands.unit_of_work import UnitOfWork


class RenewableNonCashBenefit(NamedTuple):
    """A non-cash benefit (right) that can be renewed, with the number and project title of the application that granted
    it.
    """

    number: str
    title: str
    benefit_code: str
    last_day: date


async def find_renewable_non_cash_benefits(work: UnitOfWork, case: Case) -> list[RenewableNonCashBenefit]:
    """Return the applicant's non-cash benefits (rights) that can be renewed on the day of this application.

    Stopped and already renewed ones are left out. Those granted under an earlier act of the same service provider are
    included.
    """
    gives, mark = case.procedure.gives, case.registered.applicant.mark
    if not (gives and mark and any(definition.renew for definition in gives.what)):
        return []
    holder = (await load_benefit_recipients(work, case.registered.provider, [mark]))[mark]
    entitlements = [
        await load_entitlement_with_case(work, application)
        for application in holder.applications - get_ids_of_case_and_predecessors(case)
    ]
    active = [
        (earlier_case, entitlement)
        for earlier_case, entitlement in entitlements
        if earlier_case.procedure.code == case.procedure.code
        and not (entitlement.annulled or entitlement.replaced_by or earlier_case.is_erased)
    ]
    renewed, applied = (
        {entitlement.gives.renews for _, entitlement in active},
        case.calendar.to_local_date(case.applied_at),
    )
    return sorted(
        RenewableNonCashBenefit(
            earlier_case.registered.number,
            earlier_case.corrected_fields.get("project.title") or earlier_case.registered.project.title,
            entitlement.gives.what,
            entitlement.last_benefit_date,
        )
        for earlier_case, entitlement in active
        if (entitlement.gives.renew or date.max) <= applied <= entitlement.last_benefit_date
        and not entitlement.benefit_stopped_since
        and earlier_case.registered.number not in renewed
        and renewed.isdisjoint(cancelled.number for cancelled in earlier_case.registered.predecessors)
    )
