"""Command handlers with which an official stops or resumes one granted benefit.

A permanent reason, such as death, applies to the person, so it affects all of that person's benefits.
"""

from datetime import timedelta
from uuid import UUID

from services.commission.benefits.entitlement.commands import ResumePayments, StopPayments
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.earlier_grants import require_no_overlapping_grant
from services.commission.benefits.entitlement.payee import get_payee
from services.commission.benefits.entitlement.payment_handlers import (
    load_entitlement_for_executor,
    open_entitlement_for_update,
)
from services.commission.benefits.entitlement.recipient import BenefitRecipient, ReasonToStopBenefits
from services.commission.benefits.entitlement.refusals import BenefitStopDateInFuture, DateTooLongBeforeApplication
from services.commission.benefits.entitlement.succession import list_replaced_and_replacing_entitlements
from services.commission.benefits.entitlement.updates import (
    apply_reasons_to_stop_benefit,
    get_payee_pseudonym,
    load_benefit_recipients,
    save_entitlement_and_budget_on_exit,
    save_recipient_with_changed_stop_reasons,
)
from services.commission.benefits.stop.handlers import resume_all_entitlements, stop_all_entitlements
from services.commission.benefits.stop.refusals import GrantIsRevoked
from shared.case.case import Case
from shared.case.disputes.revocation import is_revoked_in_chain
from shared.case.refusals import UnknownRefusalGround
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.commands import ActorContext

ONE_YEAR = timedelta(days=365)


async def stop_payments(work: UnitOfWork, acting: ActorContext, key: UUID, command: StopPayments) -> str:
    """Stop the payments of a granted benefit for a legal reason, such as moving away.

    Raises UnknownRefusalGround, BenefitStopDateInFuture or DateTooLongBeforeApplication.
    """
    async with open_entitlement_for_update(work, acting, key) as (case, entitlement):
        if not (case.procedure.gives and case.procedure.gives.find_benefit_stop_reason_by_code(command.ground)):
            raise UnknownRefusalGround
        if command.since > case.calendar.to_local_date(work.now):
            raise BenefitStopDateInFuture
        if command.since < case.calendar.to_local_date(case.applied_at) - ONE_YEAR:
            raise DateTooLongBeforeApplication
        entitlement.stop_benefit(command.ground, command.since, acting.account, work.now, case.calendar.zone)
    reason = ReasonToStopBenefits(command.ground, command.since, acting.account)
    for other_case, other in await list_replaced_and_replacing_entitlements(work, case, entitlement):
        await apply_reasons_to_stop_benefit(work, other_case, other, [reason])
    if recipient := await _load_recipient_if_stop_is_permanent(work, case, entitlement, command.ground):
        await stop_all_entitlements(work, recipient, reason)
    return str(key)


async def resume_payments(work: UnitOfWork, acting: ActorContext, key: UUID, command: ResumePayments) -> str:
    """Resume the payments of a granted benefit that was stopped by mistake.

    Raises InsufficientBudget if the freed money was granted to other people, and MonthsAlreadyCoveredByLaterGrant if
    the freed months were granted to the same person again.
    """
    case, entitlement = await load_entitlement_for_executor(work, acting, key)
    if await is_revoked_in_chain(work, case):
        raise GrantIsRevoked
    await resume_stopped_benefit(work, case, entitlement, command, acting.account)
    return str(key)


async def resume_stopped_benefit(
    work: UnitOfWork, case: Case, entitlement: Entitlement, command: ResumePayments, by: UUID
) -> None:
    """Resume a stopped benefit in the name of the official `by`. Raises the same errors as `resume_payments`."""
    mistaken_stop = entitlement.find_payment_stop(command.ground)
    async with save_entitlement_and_budget_on_exit(work, entitlement):
        reason = get_payee(case, entitlement).as_personal_data(command.reason)
        entitlement.resume_benefit(mistaken_stop, reason, by, work.now)
    await require_no_overlapping_grant(work, case, entitlement)
    for other_case, other in await list_replaced_and_replacing_entitlements(work, case, entitlement):
        if mistaken_stop and (same_stop := other.find_payment_stop(command.ground, mistaken_stop.arose)):
            async with save_entitlement_and_budget_on_exit(work, other):
                other.resume_benefit(same_stop, reason, by, work.now)
            await require_no_overlapping_grant(work, other_case, other)
    if mistaken_stop and (
        recipient := await _load_recipient_if_stop_is_permanent(work, case, entitlement, command.ground)
    ):
        recipient.retract_mistaken_benefit_stop_reason(mistaken_stop.ground, mistaken_stop.arose, by, work.now)
        await save_recipient_with_changed_stop_reasons(work, recipient)
        mistake = ReasonToStopBenefits(mistaken_stop.ground, mistaken_stop.arose, by)
        await resume_all_entitlements(work, recipient, mistake, command.reason)


async def _load_recipient_if_stop_is_permanent(
    work: UnitOfWork, case: Case, entitlement: Entitlement, ground: str
) -> BenefitRecipient | None:
    """Return the benefit's recipient if the reason to stop payments is permanent, such as death.

    Otherwise return None, because the reason may concern only this one benefit.
    """
    stop_ground, mark = (
        case.procedure.gives and case.procedure.gives.find_benefit_stop_reason_by_code(ground),
        get_payee_pseudonym(case, entitlement),
    )
    if not (stop_ground and stop_ground.for_good and mark):
        return None
    return (await load_benefit_recipients(work, case.registered.provider, [mark]))[mark]
