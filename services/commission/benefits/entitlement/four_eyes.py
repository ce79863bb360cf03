"""Runs a command on one entitlement at once or, under the policy `four-eyes`, queues it for a second official.

A command that stops a benefit is never queued. It sends no money anywhere, and waiting could cause an overpayment.
"""

from collections.abc import Awaitable, Callable
from typing import Any, TypeVar
from uuid import UUID, uuid4

from services.commission.benefits.confirmation.domain import ConfirmationKind, ConfirmationRequest, Proposal
from services.commission.benefits.confirmation.handlers import (
    close_duplicate_confirmation_requests,
    is_confirmation_required,
    list_duplicate_confirmation_requests,
    queue_for_confirmation,
    run_command_without_commit,
)
from services.commission.benefits.entitlement import commands
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.payee import get_payee
from services.commission.benefits.entitlement.payment_handlers import (
    load_entitlement_for_executor,
    resolve_day_money_came,
)
from services.commission.benefits.entitlement.refusals import RepaymentNeedsReference
from services.commission.benefits.entitlement.returns import identify_returned_payment
from shared.case.case import Case
from shared.case.successors import get_original_application_id
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.commands import ActorContext, Command

CommandT = TypeVar("CommandT", bound=Command)
EntitlementHandler = Callable[[UnitOfWork, ActorContext, UUID, CommandT], Awaitable[str]]
CONFIRMATION_KIND_BY_COMMAND_TYPE: dict[type[Any], ConfirmationKind] = {
    commands.SetBankAccount: "account",
    commands.ChooseCashPayment: "cash",
    commands.RecordPaymentReturnedByBank: "sent-back",
    commands.CancelPaymentReturn: "sent-back-undone",
    commands.ConfirmPaymentReturn: "sent-back-confirmed",
    commands.RecordPayment: "payment",
    commands.RecordOverpaymentRepayment: "repayment",
    commands.CancelLastRepayment: "repayment-undone",
    commands.ResumePayments: "resumption",
}
COMMAND_KINDS_TIED_TO_BENEFIT_STATE = (
    "payment",
    "sent-back-undone",
    "sent-back-confirmed",
    "repayment-undone",
    "resumption",
)
"""The kinds of queued command that cannot be confirmed if the entitlement has changed since they were queued.

Their effect, such as the sum paid, depends on the entitlement's state and not on the request body.
"""


async def run_or_queue_for_confirmation(
    work: UnitOfWork, acting: ActorContext, handler: EntitlementHandler[CommandT], key: UUID, command: CommandT
) -> str:
    case, entitlement = await load_entitlement_for_executor(work, acting, key)
    command = await pin_command(work, case, entitlement, command)
    request = build_entitlement_confirmation_request(work, acting.account, case, entitlement, command)
    is_bare_repayment = isinstance(command, commands.RecordOverpaymentRepayment) and not command.reference
    if is_bare_repayment and await list_duplicate_confirmation_requests(work, request):
        raise RepaymentNeedsReference
    if not await is_confirmation_required(work, case.registered.provider):
        result = await handler(work, acting, key, command)
        await close_duplicate_confirmation_requests(work, request)
        return result
    result, has_effect = await run_command_without_commit(
        work, lambda rehearsal: handler(rehearsal, acting, key, command)
    )
    if has_effect:
        await queue_for_confirmation(work, request)
    return result


async def pin_command(work: UnitOfWork, case: Case, entitlement: Entitlement, command: CommandT) -> CommandT:
    """Fill in the day and the payment that a command means now, so that it means the same when it is confirmed."""
    fields: dict[str, object] = {}
    if isinstance(command, commands.RecordPaymentReturnedByBank | commands.RecordOverpaymentRepayment):
        fields["on"] = resolve_day_money_came(work, case, command.on)
    if isinstance(command, commands.RecordPaymentReturnedByBank):
        fields["payment"] = (await identify_returned_payment(work, case, entitlement, command)).ordinal
    return command.model_copy(update=fields)


def build_entitlement_confirmation_request(
    work: UnitOfWork, author: UUID, case: Case, entitlement: Entitlement, command: Command
) -> ConfirmationRequest:
    kind, payee = CONFIRMATION_KIND_BY_COMMAND_TYPE[type(command)], get_payee(case, entitlement)
    is_for_chain = kind in ("account", "cash") and not entitlement.share
    key = get_original_application_id(case) if is_for_chain else entitlement.key
    proposal = Proposal(
        provider=case.registered.provider,
        kind=kind,
        target=build_queued_command_deduplication_key(key, command),
        application=case.application,
        entitlement=entitlement.key,
        pinned_versions={entitlement.key: entitlement.version} if kind in COMMAND_KINDS_TIED_TO_BENEFIT_STATE else {},
    )
    body, name = payee.as_personal_data(command.model_dump_json()), payee.as_personal_data(payee.name)
    return ConfirmationRequest(uuid4(), proposal, body, name, author, work.now)


def build_queued_command_deduplication_key(key: UUID, command: Command) -> str:
    """Return the key that identifies duplicates among the commands that wait for a second official.

    The key names the entitlement and the kind of change. Setting a bank account and choosing cash share one key for the
    whole chain. Commands about a return get a separate key for each payment and month.
    """
    if isinstance(command, commands.SetBankAccount | commands.ChooseCashPayment):
        return f"details:{key}"
    month, payment = getattr(command, "month", None), getattr(command, "payment", None)
    parts = (CONFIRMATION_KIND_BY_COMMAND_TYPE[type(command)], key, month and f"{month:%Y-%m}", payment)
    return ":".join(str(part) for part in parts if part is not None)
