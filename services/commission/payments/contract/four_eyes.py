"""Runs a command on a contract's money at once or, under the policy `four-eyes`, when a second official confirms it."""

from collections.abc import Awaitable, Callable
from typing import Any
from uuid import UUID, uuid4

from services.commission.benefits.confirmation.domain import ConfirmationKind, ConfirmationRequest, Proposal
from services.commission.benefits.confirmation.handlers import (
    close_duplicate_confirmation_requests,
    is_confirmation_required,
    queue_for_confirmation,
    run_command_without_commit,
)
from services.commission.benefits.confirmation.refusals import ConfirmationOutdated
from services.commission.benefits.entitlement.commands import ChooseCashPayment, SetBankAccount
from services.commission.contract.account import build_confirmation_request
from services.commission.payments.contract import commands, handlers
from services.commission.payments.contract.account import apply_confirmed_account
from services.commission.payments.contract.money import load_contract_money
from shared.case.case import Case
from shared.case.loading import load_case
from shared.documents.issuing import DocumentIssuer
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.commands import ActorContext, Command

ContractHandler = Callable[[UnitOfWork, ActorContext, UUID, Any], Awaitable[str]]
KIND_AND_HANDLER_BY_COMMAND_TYPE: dict[type[Any], tuple[ConfirmationKind, ContractHandler]] = {
    commands.RecordContractPayment: ("contract-payment", handlers.record_payment),
    commands.RecordContractReturn: ("contract-return", handlers.record_return),
    commands.RecordContractRepayment: ("contract-repayment", handlers.record_repayment),
    commands.ReverseContractEntry: ("contract-reversal", handlers.reverse_entry),
    commands.RestoreContract: ("contract-restoration", handlers.restore_grant),
}
CONTRACT_COMMAND_TYPE_BY_KIND: dict[ConfirmationKind, type[Any]] = {
    "contract-account": SetBankAccount,
    "contract-cash": ChooseCashPayment,
    **{kind: command_type for command_type, (kind, _) in KIND_AND_HANDLER_BY_COMMAND_TYPE.items()},
}


async def run_or_queue_contract_command(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: Command
) -> str:
    case, (_, handler) = await load_case(work, application), KIND_AND_HANDLER_BY_COMMAND_TYPE[type(command)]
    if await is_confirmation_required(work, case.registered.provider):
        await run_command_without_commit(work, lambda rehearsal: handler(rehearsal, acting, application, command))
        pinned = await _pin_order(work, application, command)
        await queue_for_confirmation(
            work, build_request_to_confirm_command(work, case, command, acting.account, pinned)
        )
    else:
        await handler(work, acting, application, command)
        request = build_request_to_confirm_command(work, case, command, acting.account)
        await close_duplicate_confirmation_requests(work, request)
    return case.subject


async def _pin_order(work: UnitOfWork, application: UUID, command: Command) -> dict[UUID, int]:
    """Return the version of the order that the command is about: the number of its reports, entries and reversals."""
    money, fields = await load_contract_money(work, application), dict(command)
    number = money.contract.entries[fields["entry"]].order if "entry" in fields else fields.get("order")
    if number is None:
        return {}
    entries = [entry for entry in money.contract.entries.values() if entry.order == number]
    reversals = sum(entry.reversal is not None for entry in entries)
    return {application: len(money.balance.orders[number].reports) + len(entries) + reversals}


def build_request_to_confirm_command(
    work: UnitOfWork, case: Case, command: Command, author: UUID, pinned: dict[UUID, int] | None = None
) -> ConfirmationRequest:
    """Build the request. It replaces a waiting one of its kind about the same order or entry, or an equal repayment."""
    (kind, _), request, fields = KIND_AND_HANDLER_BY_COMMAND_TYPE[type(command)], uuid4(), dict(command)
    about = fields.get("order") or fields.get("entry") or ""
    target = f"{kind}:{case.application}:{about}"
    proposal = Proposal(
        provider=case.registered.provider,
        kind=kind,
        target=target,
        application=case.application,
        pinned_versions=pinned or {},
    )
    return build_confirmation_request(work, case, request, proposal, command, author)


async def run_confirmed_contract_command(
    work: UnitOfWork, acting: ActorContext, request: ConfirmationRequest, command: Any, issuer: DocumentIssuer
) -> str:
    if command is None or (application := request.proposal.application) is None:
        raise ConfirmationOutdated
    if isinstance(command, SetBankAccount | ChooseCashPayment):
        return await apply_confirmed_account(work, acting, request, await load_case(work, application), command, issuer)
    if request.proposal.pinned_versions != await _pin_order(work, application, command):
        raise ConfirmationOutdated
    return await KIND_AND_HANDLER_BY_COMMAND_TYPE[type(command)][1](work, acting, application, command)
