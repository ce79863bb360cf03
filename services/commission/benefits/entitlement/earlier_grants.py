"""Finds earlier grants of the same benefit to the same people, so that no month is granted twice.

It includes grants under earlier acts of the same provider.
"""

from collections.abc import Iterable, Mapping
from datetime import date
from typing import NamedTuple
from uuid import UUID

from services.commission.benefits.entitlement.claim import YearlyBenefitClaim
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.once_for import (
    claim_values,
    find_claims_of_other_cases,
    select_months_paid_for_all,
)
from services.commission.benefits.entitlement.paid_for import find_months_paid_for_people, list_paid_periods
from services.commission.benefits.entitlement.payment_handlers import load_entitlement_with_case
from services.commission.benefits.entitlement.recipient import BenefitRecipient
from services.commission.benefits.entitlement.refusals import (
    BenefitAlreadyGrantedThisYear,
    MonthsAlreadyCoveredByLaterGrant,
)
from services.commission.benefits.entitlement.succession import find_earlier_entitlement
from services.commission.benefits.entitlement.updates import load_benefit_recipients
from shared.case.answers import collect_case_answers
from shared.case.case import Case
from shared.case.money.benefit_texts import get_benefit_definition
from shared.case.money.figures import load_entered_reference_amounts
from shared.case.successors import get_ids_of_case_and_predecessors, get_year_that_grant_counts_for
from shared.contracts.commission import ApplicationDetermined
from shared.contracts.intake import Relative
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.answers import list_column_answers
from shared.procedure.benefits import BenefitDefinition


class EarlierGrant(NamedTuple):
    """An earlier grant of a benefit: its application number, the year for which it counts, and the months that it
    covers.
    """

    number: str
    year: int
    covered_months: set[date]


def list_beneficiary_pseudonyms(case: Case, definition: BenefitDefinition, household: Iterable[Relative]) -> list[str]:
    """Return the marks (pseudonymous ids) of the applicant and, for a family benefit, of the household's members."""
    relatives = household if definition.family else ()
    return [mark for mark in (case.registered.applicant.mark, *(relative.mark for relative in relatives)) if mark]


async def load_once_a_year_benefit_grant_records(
    work: UnitOfWork, case: Case, definition: BenefitDefinition, years: Iterable[int]
) -> list[YearlyBenefitClaim]:
    """Return the records (claims) which show that the case's beneficiaries got this once-a-year benefit in `years`.

    Only earlier releases recorded such claims. A claim made by a predecessor (a case whose cancelled decision this case
    makes again) is left out, because it must not block this case.
    """
    streams = [
        YearlyBenefitClaim.create_id(case.registered.procedure, definition.code, year, mark)
        for year in years
        for mark in list_beneficiary_pseudonyms(case, definition, case.household)
    ]
    await work.prefetch_events((), streams)
    claims = [await work.find_aggregate(YearlyBenefitClaim, stream) for stream in streams]
    inherited = get_ids_of_case_and_predecessors(case) - {case.application}
    return [claim for claim in claims if claim and claim.is_held and claim.application not in inherited]


async def link_application_to_beneficiaries(
    work: UnitOfWork, case: Case, entitlement: Entitlement
) -> BenefitRecipient | None:
    """Record the application on the `BenefitRecipient` of each person that the benefit is for.

    Return the applicant's `BenefitRecipient`. Two concurrent grants for the same person then write to the same
    aggregate and cause a version conflict. The second grant is retried and sees the first.
    """
    definition, applicant_mark = (
        get_benefit_definition(case.procedure, entitlement.gives),
        case.registered.applicant.mark,
    )
    members = {one.mark: one for period in await list_paid_periods(work, case, entitlement) for one in period.household}
    marks = list_beneficiary_pseudonyms(case, definition, members.values())
    recipients_by_mark = await load_benefit_recipients(work, case.registered.provider, marks)
    for mark, recipient in recipients_by_mark.items():
        (recipient.add_entitlement if mark == applicant_mark else recipient.include_in_household)(case.application)
        work.save_aggregate(recipient)
    return recipients_by_mark[applicant_mark] if applicant_mark else None


async def find_earlier_grants(
    work: UnitOfWork,
    case: Case,
    definition: BenefitDefinition,
    answers: Mapping[str, str] | None = None,
    household: Iterable[Relative] | None = None,
) -> list[EarlierGrant]:
    """Return earlier grants of this benefit to the person or household, excluding this case and the cases that it replaces.

    With `once_for`, return instead the grants for the values in `answers`. The answers and the household default to the
    application's.
    """
    if definition.once_for:
        answers = answers or await load_case_answers(work, case)
        return await _find_grants_for_values(
            work, case, definition, {*list_column_answers(definition.once_for, answers).values()}
        )
    marks = list_beneficiary_pseudonyms(case, definition, case.household if household is None else household)
    application_ids = {
        key
        for recipient in (await load_benefit_recipients(work, case.registered.provider, marks)).values()
        for key in recipient.applications | (recipient.households if definition.family else set())
    }
    application_ids |= (
        await _find_recently_granted_application_ids(work, case, definition) if definition.every else set()
    )
    entitlements = [
        await load_entitlement_with_case(work, key)
        for key in sorted(application_ids - get_ids_of_case_and_predecessors(case))
    ]
    return [
        EarlierGrant(other.registered.number, get_year_that_grant_counts_for(other, decided.happened_at), months)
        for other, entitlement in entitlements
        if (other.procedure.code, entitlement.gives.what) == (case.procedure.code, definition.code)
        and not (entitlement.annulled or entitlement.replaced_by)
        and (decided := other.get_latest_event(ApplicationDetermined))
        and (months := await find_months_paid_for_people(work, other, entitlement, {*marks})) is not None
    ]


async def load_case_answers(work: UnitOfWork, case: Case) -> dict[str, str]:
    return collect_case_answers(case, await load_entered_reference_amounts(work, case.edition.act.code))


async def _find_grants_for_values(
    work: UnitOfWork, case: Case, definition: BenefitDefinition, values: set[str]
) -> list[EarlierGrant]:
    claims = await find_claims_of_other_cases(work, case, definition, values)
    covered = select_months_paid_for_all(values, claims)
    return [
        EarlierGrant(
            other.registered.number, get_year_that_grant_counts_for(other, decided.happened_at), months & covered
        )
        for other, _, _, months in claims
        if (decided := other.get_latest_event(ApplicationDetermined))
    ]


async def _find_recently_granted_application_ids(
    work: UnitOfWork, case: Case, definition: BenefitDefinition
) -> set[UUID]:
    """Return the ids of recent applications through which the same people already got this once-a-year benefit.

    Older versions of the software did not link an application to the applicant's relatives. They stored only the claim.
    Without this lookup, those earlier grants to a relative would be missed.
    """
    application_year, current_year = (case.calendar.to_local_date(at).year for at in (case.applied_at, work.now))
    years = range(application_year - 1, current_year + 1)
    return {claim.application for claim in await load_once_a_year_benefit_grant_records(work, case, definition, years)}


def collect_covered_months(grants: Iterable[EarlierGrant]) -> set[date]:
    return {month for grant in grants for month in grant.covered_months}


async def require_no_overlapping_grant(work: UnitOfWork, case: Case, resumed: Entitlement) -> None:
    """Raise MonthsAlreadyCoveredByLaterGrant if resuming this benefit would pay for months that a later grant covers.

    With `once_for`, raise ValueAlreadyPaidFor instead. Otherwise link the benefit to the people that it now pays for.
    """
    definition = case.procedure.gives.find_benefit(resumed.gives.what) if case.procedure.gives else None
    if definition and definition.once_for:
        await claim_values(work, case, resumed)
        return
    if definition is None or resumed.replaced_by or not (resumed.months_covered_by_benefit or resumed.gives.schedule):
        return
    for period in await list_paid_periods(work, case, resumed):
        for other in await find_earlier_grants(work, case, definition, household=period.household):
            if other.covered_months & period.months:
                raise MonthsAlreadyCoveredByLaterGrant(number=other.number)
    await link_application_to_beneficiaries(work, case, resumed)


async def require_restored_benefit_not_granted_since(work: UnitOfWork, case: Case) -> None:
    """Check the calculated benefit that is in force again, because the decision of its successor `case` was taken back.

    Raises MonthsAlreadyCoveredByLaterGrant, ValueAlreadyPaidFor or BenefitAlreadyGrantedThisYear.
    """
    if not ((earlier := await find_earlier_entitlement(work, case)) and earlier[1].gives.schedule):
        return
    restored, entitlement = earlier
    await require_no_overlapping_grant(work, restored, entitlement)
    definition = get_benefit_definition(restored.procedure, entitlement.gives)
    year = find_year_of_once_a_year_grant(restored)
    for period in await list_paid_periods(work, restored, entitlement) if year and not definition.once_for else ():
        for other in await find_earlier_grants(work, restored, definition, household=period.household):
            if other.year == year:
                raise BenefitAlreadyGrantedThisYear(number=other.number, what=definition.title)


def find_year_of_once_a_year_grant(case: Case) -> int | None:
    """Return the year for which the case's grant counts, if its procedure allows one grant in a year."""
    rules, decision = case.procedure.gives, case.get_latest_event(ApplicationDetermined)
    if not (rules and rules.once_a_year and decision):
        return None
    return get_year_that_grant_counts_for(case, decision.happened_at)
