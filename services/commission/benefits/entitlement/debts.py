"""Command handlers with which an executor gives up a debt, or claims one that was given up or overlooked."""

from uuid import UUID

from services.commission.benefits.entitlement.chain import load_chain
from services.commission.benefits.entitlement.commands import CancelWriteOff, CorrectBalance, WriteOffDebt
from services.commission.benefits.entitlement.payee import get_payee
from services.commission.benefits.entitlement.payment_handlers import (
    load_entitlement_for_executor,
    open_entitlement_for_update,
)
from services.commission.benefits.entitlement.rebalancing import needs_correction
from services.commission.benefits.entitlement.refusals import BalanceAlreadyCorrect, UnknownWriteOff
from services.commission.benefits.entitlement.updates import save_entitlement_and_budget_on_exit
from services.commission.duties import require_not_barred_from_paying_case
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.commands import ActorContext


async def write_off_debt(work: UnitOfWork, acting: ActorContext, key: UUID, command: WriteOffDebt) -> str:
    async with open_entitlement_for_update(work, acting, key) as (case, entitlement):
        await require_not_barred_from_paying_case(work, case, acting.account)
        reason = get_payee(case, entitlement).as_personal_data(command.reason)
        entitlement.write_off_debt(command.sum, reason, acting.account, work.now)
    return str(key)


async def cancel_write_off(work: UnitOfWork, acting: ActorContext, key: UUID, command: CancelWriteOff) -> str:
    case, entitlement = await load_entitlement_for_executor(work, acting, key)
    if command.write_off not in entitlement.write_offs:
        raise UnknownWriteOff
    async with save_entitlement_and_budget_on_exit(work, entitlement):
        if command.write_off in entitlement.write_offs:  # Otherwise its debt had gone, and it has just lapsed.
            reason = get_payee(case, entitlement).as_personal_data(command.reason)
            entitlement.cancel_write_off(command.write_off, reason, acting.account, work.now)
    return str(key)


async def correct_balance(work: UnitOfWork, acting: ActorContext, key: UUID, command: CorrectBalance) -> str:
    case, entitlement = await load_entitlement_for_executor(work, acting, key)
    members = (await load_chain(work, case, entitlement)).entitlements
    if entitlement.annulled or not needs_correction(members):
        raise BalanceAlreadyCorrect
    reason = get_payee(case, entitlement).as_personal_data(command.reason)
    async with save_entitlement_and_budget_on_exit(work, entitlement):
        for member in members:
            if member.unclaimed_sums:
                member.claim_debt(reason, acting.account, work.now)
    return str(key)
