"""Queues a command on a contract's money, and runs it when a second official confirms it."""

from collections.abc import Awaitable, Callable
from uuid import UUID, uuid4

from services.commission.benefits.confirmation.confirmable import Confirmable
from services.commission.benefits.confirmation.domain import ConfirmationRequest, Proposal
from services.commission.benefits.confirmation.handlers import queue_if_effective
from services.commission.benefits.confirmation.refusals import ConfirmationOutdated
from services.commission.contract.account import build_confirmation_request
from services.commission.payments.contract.commands import WriteOffContractDebt
from services.commission.payments.contract.money import find_contract_money
from shared.case.case import Case
from shared.case.loading import load_case
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.commands import ActorContext, Command


async def queue_on_contract[CommandT: Command](
    work: UnitOfWork, acting: ActorContext, confirmable: Confirmable[CommandT], application: UUID, command: CommandT
) -> str:
    case = await load_case(work, application)
    request = await build_contract_request(work, confirmable, acting.account, case, command)
    await queue_if_effective(work, lambda within: confirmable.run(within, acting, request, command), request)
    return case.subject


def run_on_contract[CommandT: Command](
    handler: Callable[[UnitOfWork, ActorContext, UUID, CommandT], Awaitable[str]],
) -> Callable[[UnitOfWork, ActorContext, ConfirmationRequest, CommandT], Awaitable[str]]:
    return lambda work, acting, request, command: handler(work, acting, request.application, command)


async def build_contract_request[CommandT: Command](
    work: UnitOfWork, confirmable: Confirmable[CommandT], author: UUID, case: Case, command: CommandT
) -> ConfirmationRequest:
    """Build the request. It replaces a waiting one of its kind about the same order or entry, or an equal repayment."""
    fields = dict(command)
    about = fields.get("order") or fields.get("entry") or ""
    proposal = Proposal(
        provider=case.registered.provider,
        kind=confirmable.kind,
        target=f"{confirmable.kind}:{case.application}:{about}",
        application=case.application,
        pinned_versions=await _pin_order(work, case, command),
    )
    return build_confirmation_request(work, case, uuid4(), proposal, command, author)


async def fill_in_sum_to_write_off(
    work: UnitOfWork, application: UUID, command: WriteOffContractDebt
) -> WriteOffContractDebt:
    """State the debt that the author saw, so that a second official cannot confirm a larger one."""
    money = await find_contract_money(work, await load_case(work, application))
    if command.sum or not (money and money.balance.owed):
        return command
    return command.model_copy(update={"sum": money.balance.owed})


async def require_order_unchanged(work: UnitOfWork, request: ConfirmationRequest, command: Command) -> None:
    if request.proposal.pinned_versions != await _pin_order(work, await load_case(work, request.application), command):
        raise ConfirmationOutdated


async def _pin_order(work: UnitOfWork, case: Case, command: Command) -> dict[UUID, int]:
    """Return the version of the order that the command is about: the number of its reports, entries and reversals.

    A write-off is about the whole contract.
    """
    if (money := await find_contract_money(work, case)) is None:
        return {}
    if isinstance(command, WriteOffContractDebt):
        return {case.application: money.contract.version}
    fields = dict(command)
    reversed_entry = money.contract.entries.get(fields["entry"]) if "entry" in fields else None
    number = reversed_entry.order if reversed_entry else fields.get("order")
    if number is None or number not in money.contract.orders:
        return {}
    entries = [entry for entry in money.contract.entries.values() if entry.order == number]
    reversals = sum(entry.reversal is not None for entry in entries)
    return {case.application: len(money.balance.orders[number].reports) + len(entries) + reversals}
