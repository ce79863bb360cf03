"""Find the benefits and grants that a person has under an agency's procedures, from the cases listed in their account."""

from collections.abc import Collection

from services.intake.agencies.disclosure.grants import (
    Grant,
    get_benefit_granted_to_applicant,
    load_benefits_granted_to_recipient_batch,
)
from services.intake.agencies.disclosure.schemas import HelpPeriodResponse
from services.intake.identity.account.domain import Account
from shared.case.case import Case
from shared.case.loading import load_case
from shared.kernel.commands.unit_of_work import UnitOfWork


async def find_benefit_periods(
    work: UnitOfWork, account: Account, procedures: Collection[str], year: int
) -> list[HelpPeriodResponse]:
    """Return the person's benefits and grants that applied on any day of the year, oldest first. An erased person has none."""
    if account.erased:
        return []
    applications = dict.fromkeys((*account.applications, *account.list_part_by_application))
    await work.prefetch_events(map(str, applications))
    found = []
    for case in [await load_case(work, application) for application in applications]:
        grant = (
            await _find_benefit_granted_to_account(work, case, account)
            if case.registered.procedure in procedures
            else None
        )
        if grant and grant.is_in_force_in_year(year):
            found.append(_describe_benefit_period(case, grant))
    return sorted(found, key=lambda period: (period.since, period.number))


async def _find_benefit_granted_to_account(work: UnitOfWork, case: Case, account: Account) -> Grant | None:
    if part := account.list_part_by_application.get(case.application):
        return (await load_benefits_granted_to_recipient_batch(work, case, part, [account.account]) or {}).get(
            account.account
        )
    return get_benefit_granted_to_applicant(case) if case.person == account.account else None


def _describe_benefit_period(case: Case, grant: Grant) -> HelpPeriodResponse:
    return HelpPeriodResponse(
        case=case.application,
        number=case.registered.number,
        procedure=case.registered.procedure,
        provider=case.registered.provider,
        since=grant.since,
        until=grant.last_day_in_force,
        stopped=grant.last_day_in_force < grant.until,
    )
