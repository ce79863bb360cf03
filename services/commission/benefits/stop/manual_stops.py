"""Command handlers with which an official stops or resumes one granted benefit, together with the rest of its chain.

A permanent ground, such as death, applies to the person. It has the same effect as when it is reported to the office.
"""

from collections.abc import Iterator
from datetime import timedelta
from uuid import UUID

from services.commission.benefits.entitlement.chain import BenefitChain, load_chain
from services.commission.benefits.entitlement.chain_stops import would_stop_claim_money
from services.commission.benefits.entitlement.commands import ResumePayments, StopPayments
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.payment_handlers import load_entitlement_for_executor
from services.commission.benefits.entitlement.recipient import BenefitRecipient, ReasonToStopBenefits
from services.commission.benefits.entitlement.refusals import (
    BenefitAlreadyStopped,
    BenefitEndsBeforeStopDate,
    BenefitStopDateInFuture,
    BenefitStopReasonNotRecorded,
    ClaimNeedsHearing,
    DateTooLongBeforeApplication,
    PaidSumNotClaimable,
    StopWasQuashed,
    UnknownStop,
)
from services.commission.benefits.entitlement.stop_rules import (
    does_claim_need_hearing,
    find_stop_ground,
    is_paid_sum_claimed_by,
    list_codes_open_to_claim,
)
from services.commission.benefits.entitlement.updates import (
    get_payee_pseudonym,
    load_benefit_recipients,
    save_recipient_with_changed_stop_reasons,
    stop_chain,
)
from services.commission.benefits.entitlement.values import PaymentStop
from services.commission.benefits.recipient_list.shares import stop_benefit_for_recorded_reasons
from services.commission.benefits.stop.handlers import (
    is_undoing_awaited,
    resume_all_entitlements,
    resume_chain,
    stop_all_entitlements,
)
from shared.case.case import Case
from shared.case.disputes.complaints import list_quashed_stops_awaiting_resumption
from shared.case.disputes.stops import get_stop_id
from shared.case.refusals import UnknownRefusalGround
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.general_law import is_paid_sum_claimed
from shared.web.commands import ActorContext

ONE_YEAR = timedelta(days=365)


async def stop_payments(work: UnitOfWork, acting: ActorContext, key: UUID, command: StopPayments) -> str:
    """Stop the payments of a granted benefit for a legal reason, such as moving away.

    Raises UnknownRefusalGround, PaidSumNotClaimable, BenefitStopDateInFuture, DateTooLongBeforeApplication,
    ClaimNeedsHearing, StopWasQuashed, BenefitAlreadyStopped or BenefitEndsBeforeStopDate.
    """
    case, entitlement = await load_entitlement_for_executor(work, acting, key)
    if (ground := find_stop_ground(case, command.ground)) is None:
        raise UnknownRefusalGround
    if command.claims_paid_sum and not (is_paid_sum_claimed(ground) or ground.code in list_codes_open_to_claim(case)):
        raise PaidSumNotClaimable
    if command.since > case.calendar.to_local_date(work.now):
        raise BenefitStopDateInFuture
    if command.since < case.calendar.to_local_date(case.applied_at) - ONE_YEAR:
        raise DateTooLongBeforeApplication
    if entitlement.annulled:
        raise BenefitEndsBeforeStopDate
    chain, rows_before = await load_chain(work, case, entitlement), len(work.pending_rows)
    if chain.was_stop_quashed(command.ground, command.since):
        raise StopWasQuashed
    reason = ReasonToStopBenefits(command.ground, command.since, acting.account)
    claims = is_paid_sum_claimed_by(chain, reason, is_claim_asked=command.claims_paid_sum)
    if _would_only_claim(chain, reason, claims_paid_sum=claims) and does_claim_need_hearing(
        case, command.ground, work.now, is_claim_asked=claims
    ):
        raise ClaimNeedsHearing
    if ground.for_good:
        await stop_benefit_for_recorded_reasons(work, case, entitlement, [reason])
    elif not chain.ends_before(command.ground, command.since):
        await stop_chain(work, chain, reason, claims_paid_sum=claims)
    if recipient := await load_recipient_if_stop_is_permanent(work, case, entitlement, command.ground):
        await stop_all_entitlements(work, recipient, reason)
    if len(work.pending_rows) == rows_before:
        same = entitlement.find_payment_stop(command.ground, command.since)
        raise BenefitAlreadyStopped(since=same.since) if same else BenefitEndsBeforeStopDate
    return str(key)


def _would_only_claim(chain: BenefitChain, reason: ReasonToStopBenefits, *, claims_paid_sum: bool) -> bool:
    """Return whether the stop would claim money, and nothing is left to pay."""
    claims = would_stop_claim_money(chain.entitlements, reason, chain.case, claims_paid_sum=claims_paid_sum)
    return claims and not chain.entitlements[-1].balance.unpaid


async def resume_payments(work: UnitOfWork, acting: ActorContext, key: UUID, command: ResumePayments) -> str:
    """Resume the payments of a granted benefit that was stopped by mistake.

    Raises BenefitStopReasonNotRecorded, GrantIsRevoked, InsufficientBudget if the freed money was granted to other people, and
    MonthsAlreadyCoveredByLaterGrant if the freed months were granted to the same person again.
    """
    case, entitlement = await load_entitlement_for_executor(work, acting, key)
    await resume_stopped_benefit(work, case, entitlement, command, acting.account)
    return str(key)


async def resume_stopped_benefit(
    work: UnitOfWork, case: Case, entitlement: Entitlement, command: ResumePayments, by: UUID
) -> None:
    """Resume a stopped benefit in the name of the official `by`. Raises the same errors as `resume_payments`."""
    chain = await load_chain(work, case, entitlement)
    if not (reports := _select_reports_to_undo(chain, entitlement, command)):
        raise UnknownStop if command.stop else BenefitStopReasonNotRecorded
    mistakes = [ReasonToStopBenefits(report.ground, report.arose, by) for report in reports]
    # Undoing the first report may put another stop in force, which hides the complaint.
    is_quashed = is_undoing_awaited(chain, mistakes[0])
    for mistake in mistakes:
        chain = await load_chain(work, case, entitlement)
        await resume_chain(work, chain, mistake, command.reason, is_quashed=is_quashed)
        await retract_ground_if_permanent(work, case, entitlement, mistake, command.reason)


def _select_reports_to_undo(
    chain: BenefitChain, entitlement: Entitlement, command: ResumePayments
) -> list[PaymentStop]:
    """Without an id, the command means a revocation's stop, or else the quashed one, or else the ground's earliest report."""
    if command.stop:
        return [report for report in entitlement.list_reports_of_stop(command.stop) if report.ground == command.ground]
    if (revoked := entitlement.revocation_stop) and revoked.ground == command.ground:
        return [revoked]
    for report in _iter_quashed_reports(chain):
        if report.ground == command.ground and (own := entitlement.find_payment_stop(report.ground, report.arose)):
            return entitlement.list_reports_of_stop(entitlement.stop_entries[own].id)
    earliest = entitlement.find_payment_stop(command.ground)
    return [earliest] if earliest else []


def _iter_quashed_reports(chain: BenefitChain) -> Iterator[PaymentStop]:
    """The complaint may be in a cancelled case, whose successor has the same reports."""
    for case, entitlement in chain.links:
        for quashed in list_quashed_stops_awaiting_resumption(case):
            yield from entitlement.list_reports_of_stop(get_stop_id(quashed)) if entitlement else ()


async def retract_ground_if_permanent(
    work: UnitOfWork, case: Case, entitlement: Entitlement, mistake: ReasonToStopBenefits, reason: str
) -> None:
    """Retract it on the person, and resume their other benefits."""
    if recipient := await load_recipient_if_stop_is_permanent(work, case, entitlement, mistake.ground):
        recipient.retract_mistaken_benefit_stop_reason(*mistake, work.now)
        await save_recipient_with_changed_stop_reasons(work, recipient)
        await resume_all_entitlements(work, recipient, mistake, reason)


async def load_recipient_if_stop_is_permanent(
    work: UnitOfWork, case: Case, entitlement: Entitlement, code: str
) -> BenefitRecipient | None:
    """Return the benefit's recipient if the reason to stop payments is permanent, such as death.

    Otherwise return None, because the reason may concern only this one benefit.
    """
    ground, mark = find_stop_ground(case, code), get_payee_pseudonym(case, entitlement)
    if not (ground and ground.for_good and mark):
        return None
    return (await load_benefit_recipients(work, case.registered.provider, [mark]))[mark]
