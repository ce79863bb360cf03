"""Loads what a grant covers, and links the grant to those people or values so that other grants find it.

A value of `once_for` has the stream of a `BenefitRecipient` too, named by a digest under the provider's key.
"""

from collections.abc import Collection, Iterable, Mapping
from typing import NamedTuple
from uuid import UUID

from services.commission.benefits.entitlement.chain import iter_earlier_entitlements
from services.commission.benefits.entitlement.claim import YearlyBenefitClaim
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.monthly_sums import cap, deduct
from services.commission.benefits.entitlement.recipient import BenefitRecipient
from services.commission.benefits.entitlement.succession import find_earlier_entitlement
from services.commission.benefits.entitlement.updates import load_benefit_recipients
from services.commission.benefits.entitlement.values import RecipientListPersonEntry
from shared.case.case import Case
from shared.case.money.benefit_texts import get_benefit_definition
from shared.case.money.coverage import CaseGrant, Coverage, build_coverage, find_all_subjects, list_beneficiaries
from shared.case.money.recalculations import find_household_of_month, list_period_starts
from shared.case.successors import get_year_that_grant_counts_for
from shared.contracts.commission import ApplicationDetermined
from shared.contracts.personal import derive_provider_encryption_key_id
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.benefits import BenefitDefinition


class PendingDecision(NamedTuple):
    """What the coverage needs from a decision that is not stored yet."""

    year: int
    answers: Mapping[str, str]


async def load_coverage(
    work: UnitOfWork, case: Case, entitlement: Entitlement, pending: PendingDecision | None = None
) -> Coverage:
    if entitlement.annulled or entitlement.replaced_by or entitlement.share or case.is_erased:
        return Coverage()
    chain = [entitlement, *[earlier async for _, earlier in iter_earlier_entitlements(work, case)]]
    is_spared = not entitlement.gives.every and any(one.balance.rightly_paid for one in chain)
    grants = await load_grants(work, case, entitlement, pending)
    year = pending.year if pending else get_year_of_grant(case)
    standing = entitlement.payment_status
    if entitlement.gives.every:  # Only the case that sent a month's money knows whether it was all given back.
        kept = (month for one in chain if one.gives.what == entitlement.gives.what for month in one.balance.unsettled)
        balance = entitlement.balance
        spared = deduct(balance.select_keeping(balance.received), balance.select_running(balance.received))
        standing = standing.model_copy(update={"kept": (*kept, *cap(spared, balance.granted))})
    elif any(one.balance.unsettled for one in chain if not one.gives.every):  # It may have been sent for another month.
        standing = standing.model_copy(update={"kept": (entitlement.gives.first,)})
    elif not is_spared:  # What is owed for an earlier case's monthly benefit does not hold this one.
        standing = standing.model_copy(update={"kept": ()})
    return build_coverage(grants, standing, year, is_spared=is_spared)


async def load_coverage_in_force(work: UnitOfWork, case: Case) -> Coverage:
    """Return the coverage of the case's grant or, until it has one, of the grant that it will replace.

    An entitlement may have been stored after the case was read. It does not count, and the command then conflicts.
    """
    own = await work.find_aggregate(Entitlement, Entitlement.create_id(case.application))
    is_decided = case.get_latest_event(ApplicationDetermined) is not None
    in_force = (case, own) if own and is_decided and not own.annulled else await find_earlier_entitlement(work, case)
    return await load_coverage(work, *in_force) if in_force else Coverage()


async def load_grants(
    work: UnitOfWork, case: Case, entitlement: Entitlement, pending: PendingDecision | None = None
) -> list[CaseGrant]:
    """Return the chain's grants up to this one, oldest first."""
    earlier = [CaseGrant(one, granted.gives) async for one, granted in iter_earlier_entitlements(work, case)]
    return [*reversed(earlier), CaseGrant(case, entitlement.gives, pending.answers if pending else None)]


def get_year_of_grant(case: Case) -> int:
    decision = case.get_latest_event(ApplicationDetermined)
    assert decision, "an entitlement is stored together with its decision"
    return get_year_that_grant_counts_for(case, decision.happened_at)


async def link_application_to_beneficiaries(
    work: UnitOfWork, case: Case, entitlement: Entitlement, pending: PendingDecision | None = None
) -> BenefitRecipient | None:
    """Record the application on each person and value that the benefit is for, and return the payee's record.

    Two concurrent grants for one of them then write to the same stream. The second is retried and sees the first.
    """
    if entitlement.share:
        listed = await load_listed_recipient(work, case, entitlement.share)
        listed.record_missed_payment(entitlement.key)
        work.save_aggregate(listed)
        return listed
    definition = get_benefit_definition(case.procedure, entitlement.gives)
    subjects = list(find_all_subjects(await load_grants(work, case, entitlement, pending)))
    marks = subjects
    if definition.once_for:
        for stream in await _load_value_streams(work, case, subjects):
            stream.add_entitlement(case.application)
            work.save_aggregate(stream)
        members = (one for since in list_period_starts(case) for one in find_household_of_month(case, since))
        marks = list_beneficiaries(case, definition, members)
    applicant = case.registered.applicant.mark
    recipients = await load_benefit_recipients(work, case.registered.provider, marks)
    for mark, recipient in recipients.items():
        (recipient.add_entitlement if mark == applicant else recipient.include_in_household)(case.application)
        work.save_aggregate(recipient)
    return recipients[applicant] if applicant else None


async def load_listed_recipient(work: UnitOfWork, case: Case, share: RecipientListPersonEntry) -> BenefitRecipient:
    return (await load_benefit_recipients(work, case.registered.provider, [share.of.mark]))[share.of.mark]


async def find_linked_applications(
    work: UnitOfWork, case: Case, definition: BenefitDefinition, subjects: Collection[str]
) -> set[UUID]:
    """Return the applications that were ever granted anything for these people or values."""
    if definition.once_for:
        return {one for stream in await _load_value_streams(work, case, subjects) for one in stream.applications}
    linked = await _find_applications_with_yearly_claim(work, case, definition, subjects)
    for recipient in (await load_benefit_recipients(work, case.registered.provider, list(subjects))).values():
        linked |= recipient.applications | (recipient.households if definition.family else set())
    return linked


async def list_streams_of_rivals(
    work: UnitOfWork, case: Case, definition: BenefitDefinition, subjects: Collection[str]
) -> list[str]:
    """Return the other applications for these people or values, and the streams to which a new one would write."""
    if definition.once_for:
        links = await _load_value_streams(work, case, subjects)
    else:
        links = list((await load_benefit_recipients(work, case.registered.provider, list(subjects))).values())
    applications = await find_linked_applications(work, case, definition, subjects)
    return [*sorted(map(str, applications)), *(link.id for link in links)]


async def _find_applications_with_yearly_claim(
    work: UnitOfWork, case: Case, definition: BenefitDefinition, marks: Collection[str]
) -> set[UUID]:
    """Earlier releases linked an application to the applicant's relatives only by such a claim."""
    years = range(case.calendar.to_local_date(case.applied_at).year - 1, case.calendar.to_local_date(work.now).year + 1)
    streams = [
        YearlyBenefitClaim.create_id(case.registered.procedure, definition.code, year, mark)
        for year in years
        for mark in marks
    ]
    await work.prefetch_events((), streams)
    claims = [await work.find_aggregate(YearlyBenefitClaim, stream) for stream in streams]
    return {claim.application for claim in claims if claim and claim.is_held}


async def _load_value_streams(work: UnitOfWork, case: Case, values: Iterable[str]) -> list[BenefitRecipient]:
    provider = case.registered.provider
    await work.load_person_keys([key_id := derive_provider_encryption_key_id(provider)])
    marks = [work.key_ring.compute_digest(key_id, f"once-for:{case.procedure.code}:{one}").hex for one in values]
    return list((await load_benefit_recipients(work, provider, sorted(marks))).values())
