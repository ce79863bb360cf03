"""Build the list of the benefits that each person was granted in a case, for an outside agency such as social protection."""

from collections.abc import Sequence
from uuid import UUID

from services.intake.agencies.disclosure.grants import (
    Grant,
    get_benefit_granted_to_applicant,
    load_benefits_granted_to_recipient_batch,
)
from services.intake.agencies.disclosure.people import CasePerson
from services.intake.agencies.disclosure.refusals import ListStillBeingGranted
from services.intake.agencies.disclosure.schemas import BenefitStopResponse, GivenBenefitResponse
from shared.case.case import Case
from shared.case.money.benefit_texts import get_benefit_definition
from shared.case.money.granted_sum import get_granted_sum
from shared.case.money.payment_status import get_granted_sum_by_month
from shared.contracts.commission import ApplicationDetermined
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.display_names import get_display_names
from shared.texts.languages import Language


async def load_benefits_granted_in_case(
    work: UnitOfWork, case: Case, people: Sequence[CasePerson], language: Language
) -> dict[UUID, GivenBenefitResponse]:
    """Return the benefit that each of these people was granted in the case, by person id. People without one are left out."""
    grants = await _load_granted_benefits_by_person(work, case, people)
    return {p.id: _describe_granted_benefit(case, p, grants[p.id], language) for p in people if p.id in grants}


async def _load_granted_benefits_by_person(
    work: UnitOfWork, case: Case, people: Sequence[CasePerson]
) -> dict[UUID, Grant]:
    """Return what each of these people was granted in the case, by person id.

    Raise ListStillBeingGranted if an approved list of recipients is only partly processed, because an incomplete result
    would look complete.
    """
    if not case.procedure.people:
        grant = get_benefit_granted_to_applicant(case)
        return {case.person: grant} if grant else {}
    determination = case.get_latest_event(ApplicationDetermined)
    if determination is None or determination.gives is None:
        return {}
    grants: dict[UUID, Grant] = {}
    for part in {person.part for person in people if person.part}:
        granted = await load_benefits_granted_to_recipient_batch(work, case, part, {person.id for person in people})
        if granted is None:
            raise ListStillBeingGranted
        grants |= granted
    return grants


def _describe_granted_benefit(case: Case, person: CasePerson, grant: Grant, language: Language) -> GivenBenefitResponse:
    gives, status, determination = grant.gives, grant.status, case.get_latest_event(ApplicationDetermined)
    title = get_benefit_definition(case.procedure, gives).title if gives else get_display_names(case.edition).short
    sums = get_granted_sum_by_month(gives) if gives else {}
    return GivenBenefitResponse(
        person=person.named,
        kind=gives.what if gives else None,
        title=getattr(title, language),
        sum=(None if gives.last else gives.sum) if gives else get_granted_sum(case),
        goods=determination.in_kind.text if determination and determination.in_kind else None,
        months=list(sums),
        sums=[f"{each:.2f}" for each in sums.values()],
        since=grant.since,
        until=grant.until,
        stop=BenefitStopResponse(since=status.since, ground=status.ground) if status and status.since else None,
    )
