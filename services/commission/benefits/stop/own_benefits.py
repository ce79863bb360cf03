"""Conflict-of-interest check for stopping and resuming benefits.

An executor may not record or cancel a reason to stop a benefit in which they have a personal interest.
"""

from collections.abc import Sequence

from services.commission.benefits.entitlement.recipient import BenefitRecipient
from services.commission.benefits.stop.refusals import OwnBenefit
from shared.case.loading import load_case
from shared.case.people.parties import CallerIdentity, is_caller_party_to_case
from shared.identity.digests import compute_person_pseudonym
from shared.kernel.commands.unit_of_work import UnitOfWork


async def require_no_personal_interest_in_benefits(
    work: UnitOfWork, identity: CallerIdentity, provider: str, numbers: Sequence[str]
) -> None:
    """Raise OwnBenefit if the calling official has a personal interest in the benefits of anyone with these IINs (`numbers`).

    The caller has an interest if the IIN is their own, or if they are a party to a case that granted the person a
    benefit. The conflict-of-interest check that every command passes is not enough here: a recorded reason to stop
    benefits also affects later grants, and one uploaded table is recorded by several commands.
    """
    if any(map(identity.has_iin, numbers)):
        raise OwnBenefit
    streams = [BenefitRecipient.create_id(provider, compute_person_pseudonym(identity.secret, n)) for n in numbers]
    await work.prefetch_events((), streams)
    recipients = list(filter(None, [await work.find_aggregate(BenefitRecipient, stream) for stream in streams]))
    applications = {a for r in recipients for a in (*r.applications, *(entry.application for entry in r.lists))}
    for application in applications:
        if await is_caller_party_to_case(work, identity, await load_case(work, application)):
            raise OwnBenefit
