"""Queues a command on one entitlement for a second official.

A command that stops a benefit is never queued. It sends no money anywhere, and waiting could cause an overpayment.
"""

from collections.abc import Awaitable, Callable
from uuid import UUID, uuid4

from services.commission.benefits.confirmation.confirmable import Confirmable
from services.commission.benefits.confirmation.domain import ConfirmationKind, ConfirmationRequest, Proposal
from services.commission.benefits.confirmation.handlers import (
    queue_if_effective,
)
from services.commission.benefits.confirmation.refusals import ConfirmationOutdated
from services.commission.benefits.entitlement import commands
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.payee import get_payee
from services.commission.benefits.entitlement.payment_handlers import (
    load_entitlement_for_executor,
    load_entitlement_with_case,
    resolve_day_money_came,
)
from services.commission.benefits.entitlement.payout import (
    plan_payout,
)
from services.commission.benefits.entitlement.refusals import PaymentSumChanged
from services.commission.benefits.entitlement.returns import identify_returned_payment
from services.commission.benefits.entitlement.values import get_payment_outcomes_stream_id
from shared.case.case import Case
from shared.case.successors import get_original_application_id
from shared.contracts.people import part_of
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.commands import ActorContext, Command

ORDERS_PAID_SINCE_REQUEST_SQL = """select data::json ->> 'order' as path from events
  where stream = $1 and type = 'payment-outcomes.reported' and data::json ->> 'outcome' = 'paid'
    and position > (select position from events where stream = $2 and version = 1)"""


async def queue_on_entitlement[CommandT: Command](
    work: UnitOfWork, acting: ActorContext, confirmable: Confirmable[CommandT], key: UUID, command: CommandT
) -> str:
    case, entitlement = await load_entitlement_for_executor(work, acting, key)
    command = await _pin_command(work, case, entitlement, command)
    request = build_entitlement_request(work, confirmable, acting.account, case, entitlement, command)
    await queue_if_effective(work, lambda within: confirmable.run(within, acting, request, command), request)
    return str(key)


def run_on_entitlement[CommandT: Command](
    handler: Callable[[UnitOfWork, ActorContext, UUID, CommandT], Awaitable[str]],
) -> Callable[[UnitOfWork, ActorContext, ConfirmationRequest, CommandT], Awaitable[str]]:
    return lambda work, acting, request, command: handler(work, acting, request.entitlement, command)


async def _pin_command[CommandT: Command](
    work: UnitOfWork, case: Case, entitlement: Entitlement, command: CommandT
) -> CommandT:
    """Fill in the day, payment and sum that a command means now, so that it means the same when it is confirmed."""
    fields: dict[str, object] = {}
    if isinstance(command, commands.RecordPaymentReturnedByBank | commands.QueuedRepayment):
        fields["on"] = resolve_day_money_came(work, case, command.on)
    if isinstance(command, commands.RecordPaymentReturnedByBank):
        fields["payment"] = (await identify_returned_payment(work, case, entitlement, command)).ordinal
    if isinstance(command, commands.WriteOffDebt):
        fields["sum"] = command.sum or entitlement.overpaid_amount or None
    if isinstance(command, commands.RecordPayment):
        payout = await plan_payout(work, case, entitlement, case.calendar.to_local_date(work.now))
        if not payout.is_empty and command.total not in (None, payout.sent):
            raise PaymentSumChanged(total=f"{payout.sent:.2f}")
        fields["total"] = payout.sent
    return command.model_copy(update=fields)


def build_entitlement_request[CommandT: Command](
    work: UnitOfWork,
    confirmable: Confirmable[CommandT],
    author: UUID,
    case: Case,
    entitlement: Entitlement,
    command: CommandT,
) -> ConfirmationRequest:
    proposal = Proposal(
        provider=case.registered.provider,
        kind=confirmable.kind,
        target=_build_target(confirmable.kind, case, entitlement, command),
        application=case.application,
        entitlement=entitlement.key,
        pinned_versions={entitlement.key: entitlement.version},
    )
    payee = get_payee(case, entitlement)
    body = payee.as_personal_data(command.model_dump_json())
    return ConfirmationRequest(uuid4(), proposal, body, payee.as_personal_data(payee.name), author, work.now)


def _build_target(kind: ConfirmationKind, case: Case, entitlement: Entitlement, command: Command) -> str:
    """Name the entitlement and the kind of change. A return's payment and month, or a write-off's number, are added."""
    if isinstance(command, commands.SetBankAccount | commands.ChooseCashPayment):
        return build_details_target(case, entitlement)
    month = getattr(command, "month", None)
    parts = (
        kind,
        entitlement.key,
        month and f"{month:%Y-%m}",
        getattr(command, "payment", None),
        getattr(command, "write_off", None),
    )
    return ":".join(str(part) for part in parts if part is not None)


def build_details_target(case: Case, entitlement: Entitlement | None = None) -> str:
    """Return the one target of all changes of payment details in a chain."""
    return f"details:{entitlement.key if entitlement and entitlement.share else get_original_application_id(case)}"


async def require_entitlement_unchanged(work: UnitOfWork, request: ConfirmationRequest, _: Command) -> None:
    """The `require_current` of a command whose effect depends on the entitlement's state."""
    for key, version in request.proposal.pinned_versions.items():
        if (await work.load_aggregate(Entitlement, Entitlement.create_id(key))).version != version:
            raise ConfirmationOutdated


async def require_same_payment_due(
    work: UnitOfWork, request: ConfirmationRequest, command: commands.RecordPayment
) -> None:
    """The sum can change without the entitlement: by a debt in another case, a complaint or a confirmed raise."""
    await require_entitlement_unchanged(work, request, command)
    case, entitlement = await load_entitlement_with_case(work, request.entitlement)
    due_then = entitlement.get_months_due_for_payment(case.calendar.to_local_date(request.requested_at))
    today = case.calendar.to_local_date(work.now)
    payout = await plan_payout(work, case, entitlement, today)
    if due_then != entitlement.get_months_due_for_payment(today) or command.total not in (None, payout.sent):
        raise ConfirmationOutdated


async def require_not_reported_paid_since(
    work: UnitOfWork, request: ConfirmationRequest, command: commands.RecordPaymentReturnedByBank
) -> None:
    """Raise ConfirmationOutdated if the treasury has reported the payment as paid since its return was queued.

    A report does not change the entitlement's version. It is published in the case or the list's batch, which is read
    first, so a concurrent one conflicts. An earlier release's pay list names no payment, so its report always counts.
    """
    case, entitlement = await load_entitlement_with_case(work, request.entitlement)
    if entitlement.share:
        await work.load_stream_version_before_append(part_of(case.application, entitlement.share.part))
    sent = await identify_returned_payment(work, case, entitlement, command)
    other_orders = {path for ordinal, path in entitlement.payment_orders.items() if ordinal != sent.ordinal}
    stream = get_payment_outcomes_stream_id(entitlement.key)
    reports = await work.store.pool.fetch(ORDERS_PAID_SINCE_REQUEST_SQL, stream, request.id)
    if any(report["path"] not in other_orders for report in reports):
        raise ConfirmationOutdated
