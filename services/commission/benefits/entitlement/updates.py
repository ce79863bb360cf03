"""Updates a granted benefit, the rest of its chain and their budgets in one commit."""

from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager
from uuid import UUID

from services.commission.benefits.confirmation.unconfirmed_grants import (
    queue_rejected_grants_again,
    require_grant_confirmed,
)
from services.commission.benefits.entitlement.budget import YearlyBudget
from services.commission.benefits.entitlement.chain import BenefitChain, load_chain
from services.commission.benefits.entitlement.chain_changes import ReservationChange, change_chain
from services.commission.benefits.entitlement.chain_stops import stop_entitlements
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.erasures import hide_benefit_stop_reasons_of_erased_people
from services.commission.benefits.entitlement.payee import find_reason_payment_cannot_be_sent
from services.commission.benefits.entitlement.recipient import BenefitRecipient, ReasonToStopBenefits
from services.commission.benefits.entitlement.refusals import PaymentAwaitsCheckOfReturn
from services.commission.benefits.entitlement.stop_rules import (
    does_claim_need_hearing,
    find_stop_ground,
    is_chain_stopped_by,
)
from services.commission.benefits.entitlement.unconfirmed_raises import find_unconfirmed_raise
from services.commission.benefits.entitlement.values import PaymentDetailsChange
from services.commission.benefits.entitlement.write_offs import ChainChange
from shared.case.case import Case
from shared.case.loading import load_case
from shared.contracts.payment_details import PaymentDetailsChanged
from shared.contracts.people import part_of
from shared.kernel.commands.unit_of_work import UnitOfWork


@asynccontextmanager
async def save_entitlement_and_budget_on_exit(
    work: UnitOfWork, entitlement: Entitlement, *, may_overdraw: bool = False, rehearsal: ChainChange | None = None
) -> AsyncIterator[list[Entitlement]]:
    """Balance and save the entitlement's whole chain on exit, and adjust the budgets to its new cost.

    The block may change any entitlement of the yielded chain, and must not be nested. A change that may cause a new debt
    needs a `rehearsal`, or an old write-off could forgive that debt. Raises InsufficientBudget.
    """
    case = await load_case(work, entitlement.application)
    grants = [(case, entitlement)]
    if (entitlement.replaced_by or case.registered.predecessors) and not (entitlement.annulled or case.is_erased):
        grants = (await load_chain(work, case, entitlement)).grants
    members = [member for _, member in grants]
    newest_case, newest = grants[-1]
    before = newest.balance
    has_write_offs = any(member.write_offs for member in members)
    with change_chain(
        members,
        entitlement,
        work.now,
        unconfirmed_raise=await find_unconfirmed_raise(work, newest_case, newest) if has_write_offs else {},
        is_correctable=has_write_offs and len(members) > 1 and not newest_case.progress.ended,
        may_overdraw=may_overdraw,
        rehearsal=rehearsal,
    ) as changes:
        yield members
    await adjust_money_reserved_in_budgets(work, *changes)
    if entitlement.share:
        await work.load_stream_version_before_append(part_of(entitlement.application, entitlement.share.part))
    elif not before.due and newest.due_sum_by_month:
        await queue_rejected_grants_again(work, newest_case)
    for member in members:
        work.save_aggregate(member)
    if newest is not entitlement and newest.chain_share.earlier != before.share.earlier:
        await reapply_reasons_to_stop_benefit(work, newest_case, newest)


async def make_change_that_may_cause_debt(
    work: UnitOfWork, entitlement: Entitlement, change: ChainChange, *, may_overdraw: bool = False
) -> None:
    """Rehearse the change on copies, then make it in the entitlement's chain and save that."""
    async with save_entitlement_and_budget_on_exit(
        work, entitlement, may_overdraw=may_overdraw, rehearsal=change
    ) as members:
        change(members, entitlement)


async def adjust_money_reserved_in_budgets(work: UnitOfWork, *changes: ReservationChange) -> None:
    """Raises InsufficientBudget."""
    for change in changes:
        for stream in change.differences:
            budget = await load_or_open_budget(work, stream, work.actor.account or UUID(int=0))
            change.apply_to(budget, work.now)
            await save_budget(work, budget)


async def notify_recipient_if_payment_is_on_hold(work: UnitOfWork, case: Case, entitlement: Entitlement) -> None:
    """Notify the recipient if their benefit cannot be paid, for example because they have no bank account."""
    if find_reason_payment_cannot_be_sent(case, entitlement):
        async with save_entitlement_and_budget_on_exit(work, entitlement):
            entitlement.tell_recipient_of_hold(work.now)


async def load_or_open_budget(work: UnitOfWork, stream: str, by: UUID) -> YearlyBudget:
    """Open a missing budget with no money, so that what a takeover brings counts once the head enters the amount."""
    provider, _, year = stream.removeprefix("budget:").rpartition(":")
    found = await work.find_aggregate(YearlyBudget, stream)
    return found or YearlyBudget(provider, int(year), "0.00", by, work.now, awaits_amount=True)


async def save_budget(work: UnitOfWork, budget: YearlyBudget) -> None:
    await work.load_person_keys([budget.key_id])
    work.save_aggregate(budget)


async def save_recipient_with_changed_stop_reasons(work: UnitOfWork, recipient: BenefitRecipient) -> None:
    """Save a recipient whose reasons to stop benefits have changed.

    If the person has ever applied, the reasons are encrypted with their own key, so that erasing their data destroys
    the reasons.
    """
    cases = [await load_case(work, application) for application in recipient.applications]
    recipient.key_id = next((case.person for case in cases if not case.is_erased), recipient.key_id)
    await work.load_person_keys([recipient.key_id])
    work.save_aggregate(recipient)


async def load_benefit_recipients(work: UnitOfWork, provider: str, marks: Sequence[str]) -> dict[str, BenefitRecipient]:
    """Return the service provider's benefit recipients, keyed by pseudonymous person id.

    Unknown people get a new, unsaved recipient.
    """
    streams = {mark: BenefitRecipient.create_id(provider, mark) for mark in marks}
    await work.prefetch_events((), streams.values())
    recipients = {
        mark: await work.find_aggregate(BenefitRecipient, stream) or BenefitRecipient(provider, mark)
        for mark, stream in streams.items()
    }
    await hide_benefit_stop_reasons_of_erased_people(work, list(recipients.values()))
    return recipients


async def change_payment_details(work: UnitOfWork, chain: BenefitChain, change: PaymentDetailsChange) -> None:
    """Record new payment details in every case of a chain: on its benefit or, if none is granted, on the case itself."""
    change = change.model_copy(update={"entered_in": chain.case.application})
    for case, entitlement in chain.links:
        if entitlement:
            async with save_entitlement_and_budget_on_exit(work, entitlement):
                entitlement.set_payment_details(change)
        else:
            work.record_integration_event(case.subject, PaymentDetailsChanged(**dict(change)))


async def prepare_for_payment(work: UnitOfWork, case: Case, entitlement: Entitlement) -> None:
    """Apply any stop, account or balance that an earlier release left out of the entitlement's chain.

    Raises PaymentAwaitsCheckOfReturn if the money may have arrived already, or DepartureNotConfirmed.
    """
    await require_grant_confirmed(work, case, ["departure"])
    chain = await load_chain(work, case, entitlement)
    if doubted := chain.find_case_with_contradicted_return():
        raise PaymentAwaitsCheckOfReturn(number=doubted.registered.number)
    if len(chain.links) > 1 or chain.lags_behind(case, entitlement):
        async with save_entitlement_and_budget_on_exit(work, entitlement):
            chain.bring_up_to_date(case, entitlement, work)


async def stop_chain(
    work: UnitOfWork,
    chain: BenefitChain,
    reason: ReasonToStopBenefits,
    *,
    claims_paid_sum: bool = False,
    is_heard: bool = False,
) -> None:
    """Stop every benefit of a chain. With `claims_paid_sum`, even a one-time sum that was paid in time is owed."""
    case = chain.case
    spares = not is_heard and does_claim_need_hearing(case, reason.ground, work.now, is_claim_asked=claims_paid_sum)
    claims = claims_paid_sum and not spares

    def stop(members: Sequence[Entitlement], _: Entitlement) -> None:
        stop_entitlements(members, reason, work.now, case, claims_paid_sum=claims, spares_paid=spares)

    await make_change_that_may_cause_debt(work, chain.entitlements[-1], stop)


async def apply_reasons_to_stop_benefit(
    work: UnitOfWork, case: Case, entitlement: Entitlement, recipient: BenefitRecipient
) -> None:
    """Stop the benefit's chain for the circumstances that were recorded about its recipient earlier.

    A temporary circumstance stays on the person when its stop is undone for one chain, so that chain skips it.
    One that was reported after the undoing counts.
    """
    chain = await load_chain(work, case, entitlement)
    for circumstance in recipient.circumstances:
        code, since, _ = circumstance
        ground, recorded_at = find_stop_ground(case, code), recipient.get_time_of_record(circumstance)
        is_undone = ground and not ground.for_good and chain.was_stop_undone(code, since, recorded_at)
        if not is_undone and is_chain_stopped_by(chain, circumstance):
            await stop_chain(work, chain, circumstance)


async def reapply_reasons_to_stop_benefit(work: UnitOfWork, case: Case, entitlement: Entitlement) -> None:
    """Check again whether a one-time or calculated benefit must be stopped, for example because of a death.

    Call this when a sum has become due, such as after a return or a recalculation. A reason that was ignored because the
    sum had been paid, or because no later month had a sum, may now stop the benefit.
    """
    if (mark := get_payee_pseudonym(case, entitlement)) and (entitlement.gives.schedule or not entitlement.gives.every):
        recipient = (await load_benefit_recipients(work, case.registered.provider, [mark]))[mark]
        recipient.record_missed_payment(entitlement.key)
        work.save_aggregate(recipient)
        await apply_reasons_to_stop_benefit(work, case, entitlement, recipient)


def get_payee_pseudonym(case: Case, entitlement: Entitlement) -> str | None:
    return entitlement.share.of.mark if entitlement.share else case.registered.applicant.mark
