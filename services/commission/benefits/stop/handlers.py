"""Command handlers for reasons to stop a person's benefits (circumstances), such as death or moving away.

Each reason is recorded once. The same commit stops all benefits that the person has from this service provider.
"""

from collections.abc import AsyncIterator, Sequence
from contextlib import suppress
from functools import partial
from uuid import UUID, uuid4

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.benefits.confirmation.domain import ConfirmationRequest, Proposal
from services.commission.benefits.confirmation.handlers import queue_if_effective
from services.commission.benefits.entitlement.chain import BenefitChain, load_chain
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.earlier_grants import (
    claim_coverage,
    exclude_sum_awaiting_claim,
    is_stopped_sum_granted_again,
)
from services.commission.benefits.entitlement.grant_coverage import load_coverage
from services.commission.benefits.entitlement.payee import get_payee
from services.commission.benefits.entitlement.payer import PayingProvider, load_payer
from services.commission.benefits.entitlement.payment_handlers import (
    authorize_caller_as_executor,
    load_entitlement_with_case,
)
from services.commission.benefits.entitlement.recipient import BenefitRecipient, ReasonToStopBenefits
from services.commission.benefits.entitlement.refusals import BenefitStopDateInFuture
from services.commission.benefits.entitlement.stop_rules import find_stop_ground
from services.commission.benefits.entitlement.updates import (
    load_benefit_recipients,
    save_entitlement_and_budget_on_exit,
    save_recipient_with_changed_stop_reasons,
)
from services.commission.benefits.recipient_list.shares import (
    load_listed_person_entitlement,
    stop_benefit_for_recorded_reasons,
)
from services.commission.benefits.stop.commands import CancelReasonToStopBenefits, RecordReasonToStopBenefits
from services.commission.benefits.stop.own_benefits import require_no_personal_interest_in_benefits
from services.commission.benefits.stop.refusals import GrantIsRevoked, GroundIsPermanent
from services.commission.benefits.stop.registry import BenefitStopTableEntry
from shared.case.case import Case
from shared.case.disputes.complaints import list_quashed_stops_awaiting_resumption
from shared.case.disputes.revocation import is_revoked_in_chain
from shared.case.disputes.stops import find_death_without_stop, get_stop_id
from shared.case.loading import load_case
from shared.case.money.benefit_texts import get_benefit_definition
from shared.case.refusals import UnknownRefusalGround
from shared.contracts.money import StandingChanged
from shared.identity.digests import compute_person_pseudonym
from shared.identity.names import hash_name_words_for_same_person_check
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

router = CommandRouter(prefix=COMMISSION_API_PREFIX + "/payments/{provider}/circumstances", tags=["payments"])


@router.command(
    "",
    "Record that a person died or left, and stop all their benefits",
    roles=[Role.EXECUTOR],
    status_code=201,
    name="tell",
)
async def record_reason_to_stop_benefits(
    work: UnitOfWork, acting: ActorContext, secret: bytes, provider: str, command: RecordReasonToStopBenefits
) -> str:
    entry = BenefitStopTableEntry(iin=command.number, since=command.since)
    await record_reasons_to_stop_benefits(work, acting, secret, provider, command.ground, [entry])
    return provider


async def record_reasons_to_stop_benefits(
    work: UnitOfWork,
    acting: ActorContext,
    secret: bytes,
    provider: str,
    ground: str,
    entries: Sequence[BenefitStopTableEntry],
) -> str:
    """Record a reason to stop benefits (such as death) for each person in `entries`, and stop their benefits.

    Return the provider's code and the indexes of the entries that stopped a benefit, separated by spaces.

    People without a benefit are recorded too, because a list of benefit recipients may name them later. Repeating the
    command changes nothing. Raises BenefitStopDateInFuture.
    """
    today = (await load_payer_and_check_benefit_stop_reason(work, acting, provider, ground)).today
    if any(entry.since > today for entry in entries):
        raise BenefitStopDateInFuture
    await require_no_personal_interest_in_benefits(work, acting.identity, provider, [entry.iin for entry in entries])
    marks = [compute_person_pseudonym(secret, entry.iin) for entry in entries]
    recipients_by_mark = await load_benefit_recipients(work, provider, marks)
    stopped = [
        str(index)
        for index, (mark, entry) in enumerate(zip(marks, entries, strict=True))
        if await stop_all_entitlements(
            work,
            recipients_by_mark[mark],
            ReasonToStopBenefits(ground, entry.since, acting.account),
            hash_name_words_for_same_person_check(secret, mark, entry.name),
        )
    ]
    return " ".join([provider, *stopped])


async def stop_all_entitlements(
    work: UnitOfWork, recipient: BenefitRecipient, circumstance: ReasonToStopBenefits, name_words: tuple[str, ...] = ()
) -> bool:
    """Record a new reason to stop a person's benefits, such as death, and stop the benefits to which it applies.

    Return whether any benefit was stopped. A reason that is already recorded changes nothing.
    """
    has_stopped = False
    if recipient.record_reason_to_stop_benefits(circumstance, work.now, name_words):
        await save_recipient_with_changed_stop_reasons(work, recipient)
        async for case, entitlement in iter_entitlements(work, recipient):
            has_stopped |= await stop_benefit_for_recorded_reasons(work, case, entitlement, [circumstance])
            await _publish_death_without_stop(work, case, entitlement, recipient)
    return has_stopped


async def _publish_death_without_stop(
    work: UnitOfWork, case: Case, entitlement: Entitlement, recipient: BenefitRecipient
) -> None:
    """Tell the case of a death that no stop tells of, or that it was a mistake. Nothing is sent to a dead person."""
    if entitlement.share or entitlement.annulled:
        return
    chain = await load_chain(work, case, entitlement)
    deaths = [
        (code, since)
        for code, since, _ in recipient.circumstances
        if (ground := find_stop_ground(case, code)) and ground.for_good and not chain.was_stop_quashed(code, since)
    ]
    was_told = find_death_without_stop(case) is not None
    is_news = not deaths if was_told else any(not chain.is_stopped_for(*death) for death in deaths)
    if is_news:
        told = StandingChanged(happened_at=work.now, standing=entitlement.payment_status, has_died=not was_told)
        work.record_integration_event(case.subject, told)


@router.command(
    "/lifted",
    "Lift a circumstance that was a mistake or no longer applies",
    roles=[Role.EXECUTOR],
    status_code=201,
    name="lift",
)
async def cancel_stop_reason_or_queue_for_confirmation(
    work: UnitOfWork, acting: ActorContext, secret: bytes, provider: str, command: CancelReasonToStopBenefits
) -> str:
    """Queue the cancellation of a reason to stop a person's benefits for a second official.

    If the person has no benefit, the command is never queued: it releases no money, and the person has no key with
    which to encrypt a queued command.
    """
    cancel = partial(cancel_reason_to_stop_benefits, acting=acting, secret=secret, provider=provider, command=command)
    authorize_caller_as_executor(work, acting, provider)
    mark = compute_person_pseudonym(secret, command.number)
    benefit = await anext(iter_entitlements(work, (await load_benefit_recipients(work, provider, [mark]))[mark]), None)
    if benefit is None:
        return await cancel(work)
    await queue_if_effective(work, cancel, build_lifting_request(work, *benefit, command, acting.account))
    return provider


def build_lifting_request(
    work: UnitOfWork, case: Case, entitlement: Entitlement, command: CancelReasonToStopBenefits, by: UUID
) -> ConfirmationRequest:
    payee = get_payee(case, entitlement)
    proposal = Proposal(
        provider=case.registered.provider,
        kind="lifting",
        target=f"lifting:{payee.person}",
        application=case.application,
    )
    body, name = payee.as_personal_data(command.model_dump_json()), payee.as_personal_data(payee.name)
    return ConfirmationRequest(uuid4(), proposal, body, name, by, work.now)


async def cancel_reason_to_stop_benefits(
    work: UnitOfWork, acting: ActorContext, secret: bytes, provider: str, command: CancelReasonToStopBenefits
) -> str:
    """Cancel a recorded reason to stop a person's benefits. If it was a mistake, also resume the payments that it
    stopped.

    Raises GroundIsPermanent, BenefitStopReasonNotRecorded, InsufficientBudget or
    MonthsAlreadyCoveredByLaterGrant.
    """
    payer = await load_payer_and_check_benefit_stop_reason(work, acting, provider, command.ground)
    await require_no_personal_interest_in_benefits(work, acting.identity, provider, [command.number])
    mark, mistaken = compute_person_pseudonym(secret, command.number), command.why == "mistaken"
    if command.ground in payer.permanent_grounds and not mistaken:
        raise GroundIsPermanent
    recipient = (await load_benefit_recipients(work, provider, [mark]))[mark]
    lifted = recipient.cancel_reason_to_stop_benefits(command.ground, mistaken, acting.account, work.now)
    await save_recipient_with_changed_stop_reasons(work, recipient)
    if mistaken:
        await resume_all_entitlements(work, recipient, lifted._replace(by=acting.account), command.reason)
    return provider


async def resume_all_entitlements(
    work: UnitOfWork, recipient: BenefitRecipient, mistake: ReasonToStopBenefits, reason: str
) -> None:
    """Resume every benefit that was stopped for a mistakenly recorded reason, such as a wrong report of death.

    `mistake.by` is the official who cancels that record. A one-time sum that the family was granted again stays
    stopped: a refusal would leave a living person recorded as dead.
    """
    async for case, entitlement in iter_entitlements(work, recipient):
        chain = await load_chain(work, case, entitlement)
        is_for_values = get_benefit_definition(case.procedure, entitlement.gives).once_for
        if is_for_values or not await is_stopped_sum_granted_again(work, chain, counts_debts=True):
            with suppress(GrantIsRevoked):
                await resume_chain(work, chain, mistake, reason)
        await _publish_death_without_stop(work, case, entitlement, recipient)


async def resume_chain(
    work: UnitOfWork, chain: BenefitChain, mistake: ReasonToStopBenefits, reason: str, *, is_quashed: bool = False
) -> None:
    """Undo a stop in every case of a chain, in the name of `mistake.by`.

    Annulled benefits are included, because a corrected decision can grant them again. Raises GrantIsRevoked, before any
    change, for the stop of a revocation that stands.
    """
    stopped = [
        (case, entitlement, stop)
        for case, entitlement in chain.links
        if entitlement and (stop := entitlement.find_payment_stop(mistake.ground, mistake.since))
    ]
    is_revocation = any(stop == entitlement.revocation_stop for _, entitlement, stop in stopped)
    if is_revocation and await is_revoked_in_chain(work, chain.case):
        raise GrantIsRevoked
    is_quashed |= is_undoing_awaited(chain, mistake)
    if not stopped:
        return
    before = None
    if chain.grants:
        newest = chain.entitlements[-1]
        undone = [stop for _, entitlement, stop in stopped if entitlement is newest]
        before = exclude_sum_awaiting_claim(await load_coverage(work, *chain.grants[-1]), newest, undone)
    async with save_entitlement_and_budget_on_exit(work, (chain.entitlements or [stopped[-1][1]])[-1]):
        for case, entitlement, stop in stopped:
            personal_reason = get_payee(case, entitlement).as_personal_data(reason)
            entitlement.resume_benefit(stop, personal_reason, mistake.by, work.now, quashed=is_quashed)
    for _, entitlement, _ in stopped:
        if entitlement.annulled:
            work.save_aggregate(entitlement)
    if before:
        await claim_coverage(work, *chain.grants[-1], before)


def is_undoing_awaited(chain: BenefitChain, report: ReasonToStopBenefits) -> bool:
    """Return whether a complaint has quashed the stop in force, and this is one of its reports."""
    return any(
        get_stop_id(contested) == entitlement.stop_entries[stop].id
        for case, entitlement in chain.links
        if entitlement and (stop := entitlement.find_payment_stop(report.ground, report.since))
        for contested in list_quashed_stops_awaiting_resumption(case)
    )


async def load_payer_and_check_benefit_stop_reason(
    work: UnitOfWork, acting: ActorContext, provider: str, ground: str
) -> PayingProvider:
    """Return the service provider that pays the benefits.

    The caller must be its executor, and `ground` must be one of its reasons to stop payments. Raises
    CallerLacksRoleInGovernmentOffice, NotFound or UnknownRefusalGround.
    """
    authorize_caller_as_executor(work, acting, provider)
    payer = await load_payer(work, provider)
    if ground not in payer.stop_grounds:
        raise UnknownRefusalGround
    return payer


async def iter_entitlements(work: UnitOfWork, recipient: BenefitRecipient) -> AsyncIterator[tuple[Case, Entitlement]]:
    """Yield each benefit granted to the person, with its case: from their own applications and from lists of
    recipients.
    """
    for application in recipient.applications:  # First, so that a standing which is older than its case is a conflict.
        await load_case(work, application)
    own = [await load_entitlement_with_case(work, application) for application in sorted(recipient.applications)]
    listed = [await load_listed_person_entitlement(work, list_id, recipient.mark) for list_id in recipient.lists]
    for case, entitlement in own + listed:
        if not get_payee(case, entitlement).is_personal_data_erased:
            yield case, entitlement
