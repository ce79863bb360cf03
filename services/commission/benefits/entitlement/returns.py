"""Command handlers for a payment that the bank sent back: recording the return, cancelling it and confirming it."""

from collections.abc import Iterable
from datetime import date
from uuid import UUID

from services.commission.benefits.entitlement.chain import iter_earlier_entitlements, load_chain
from services.commission.benefits.entitlement.commands import (
    CancelPaymentReturn,
    ConfirmPaymentReturn,
    RecordPaymentReturnedByBank,
)
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.earlier_grants import is_stopped_sum_granted_again
from services.commission.benefits.entitlement.grant_coverage import link_application_to_beneficiaries
from services.commission.benefits.entitlement.payee import get_payee
from services.commission.benefits.entitlement.payment_handlers import (
    load_entitlement_for_executor,
    open_entitlement_for_update,
    require_money_sent_by,
    resolve_day_money_came,
    wrap_reference,
)
from services.commission.benefits.entitlement.refusals import (
    MonthAlreadyReturned,
    NoPaymentMadeForMonth,
    ReturnAlreadyRecorded,
    ReturnedPaymentUnclear,
    SendingDateOfOtherPayment,
    SendingDateTooLate,
    UnknownPaymentOfMonth,
)
from services.commission.benefits.entitlement.skipped_payments import was_to_be_skipped
from services.commission.benefits.entitlement.succession import (
    hold_payments_if_failed_account_is_reused,
    require_payment_not_sent_in_earlier_case,
)
from services.commission.benefits.entitlement.updates import (
    notify_recipient_if_payment_is_on_hold,
    reapply_reasons_to_stop_benefit,
    save_entitlement_and_budget_on_exit,
)
from services.commission.benefits.entitlement.values import BankReport, SentPayment
from shared.case.case import Case
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.commands import ActorContext


async def record_payment_returned_by_bank(
    work: UnitOfWork, acting: ActorContext, key: UUID, command: RecordPaymentReturnedByBank
) -> str:
    """Record that the bank returned one month's benefit payment, so that the month is due again."""
    case, entitlement = await load_entitlement_for_executor(work, acting, key)
    sent = await identify_returned_payment(work, case, entitlement, command)
    report = BankReport(
        on=resolve_day_money_came(work, case, command.on),
        reference=wrap_reference(case, entitlement, command.reference),
        sent_on=command.sent_on,
    )
    await make_returned_payments_due_again(work, case, entitlement, [sent], command.reason, acting.account, report)
    return str(key)


async def identify_returned_payment(
    work: UnitOfWork, case: Case, entitlement: Entitlement, command: RecordPaymentReturnedByBank
) -> SentPayment:
    """Return the one payment that a return can mean. Refuse a return that is impossible, unclear or already recorded."""
    month, zone = command.month.replace(day=1), case.calendar.zone
    came_on = resolve_day_money_came(work, case, command.on)
    if command.sent_on:
        if command.sent_on > came_on:
            raise SendingDateTooLate(latest=came_on)
        await require_payment_not_sent_in_earlier_case(work, case, command.sent_on)
    of_month = [payment for payment in entitlement.sent_payments if payment.month == month]
    sent: SentPayment | None
    if of_month and command.payment is not None:
        sent, is_unclear = _get_numbered_payment(case, entitlement, of_month, command), False
    elif command.sent_on:
        sent = entitlement.find_payment_sent_on(month, command.sent_on, zone)
        chain = await load_chain(work, case, entitlement)
        is_unclear = sent is not None and chain.is_sending_day_ambiguous(entitlement, sent, command.sent_on)
    else:
        sent = entitlement.find_payment_not_returned_by_bank(month)
        earlier_returns = [earlier.return_times async for _, earlier in iter_earlier_entitlements(work, case)]
        is_unclear = len(of_month) > 1 or any(earlier_returns)
    if sent is None:
        raise MonthAlreadyReturned if of_month else NoPaymentMadeForMonth
    if sent not in entitlement.unreturned_payments:
        raise ReturnAlreadyRecorded(sent=case.calendar.to_local_date(sent.at))
    if is_unclear:
        raise ReturnedPaymentUnclear
    require_money_sent_by(case, came_on, [sent])
    return sent


def _get_numbered_payment(
    case: Case, entitlement: Entitlement, of_month: list[SentPayment], command: RecordPaymentReturnedByBank
) -> SentPayment:
    if (sent := next((payment for payment in of_month if payment.ordinal == command.payment), None)) is None:
        raise UnknownPaymentOfMonth
    day = case.calendar.to_local_date(sent.at)
    dated = command.sent_on and entitlement.find_payment_sent_on(sent.month, command.sent_on, case.calendar.zone)
    if dated and case.calendar.to_local_date(dated.at) != day:
        raise SendingDateOfOtherPayment(sent=day)
    return sent


async def make_returned_payments_due_again(
    work: UnitOfWork,
    case: Case,
    entitlement: Entitlement,
    payments: Iterable[SentPayment],
    reason: str,
    by: UUID,
    report: BankReport,
) -> None:
    """Record that the bank returned these payments, so that their months are due again.

    If a later case's benefit has replaced this one, the money becomes due under that benefit.
    """
    personal_reason = get_payee(case, entitlement).as_personal_data(reason)
    for sent in payments:
        is_on_order = bool(report.order) or sent.ordinal in (0, *entitlement.payment_orders)
        was_skipped = is_on_order and await was_to_be_skipped(work, entitlement, sent.ordinal)
        async with save_entitlement_and_budget_on_exit(work, entitlement):
            entitlement.record_payment_returned_by_bank(
                sent.month, personal_reason, by, work.now, sent.ordinal, report, was_skipped=was_skipped
            )
    await reapply_reasons_to_stop_benefit(work, case, entitlement)
    newest_case, newest = (await load_chain(work, case, entitlement)).grants[-1]
    if newest is not entitlement and entitlement.has_returned_payment:
        async with save_entitlement_and_budget_on_exit(work, newest):
            hold_payments_if_failed_account_is_reused(work, newest_case, newest, case, entitlement)
    await notify_recipient_if_payment_is_on_hold(work, newest_case, newest)


async def cancel_payment_return(work: UnitOfWork, acting: ActorContext, key: UUID, command: CancelPaymentReturn) -> str:
    """Cancel a mistaken return, and unblock the account unless another return blocks it too.

    If the months were sent again meanwhile, the recipient owes that second payment. The budget must cover it until it
    is repaid, so this raises InsufficientBudget. A stopped one-time sum that was granted again is owed too.
    """
    async with open_entitlement_for_update(work, acting, key) as (case, entitlement):
        month: date | None = command.month and command.month.replace(day=1)
        reason = get_payee(case, entitlement).as_personal_data(command.reason)
        chain = await load_chain(work, case, entitlement)
        if entitlement.stops and await is_stopped_sum_granted_again(work, chain, counts_debts=False):
            entitlement.claim_spared_payment(command.payment)
        entitlement.cancel_return(command.payment, month, reason, acting.account, work.now)
    if entitlement.stops:
        await link_application_to_beneficiaries(work, *chain.grants[-1])
    if not any(member.returns_blocking_account for member in chain.entitlements):
        for member in chain.entitlements:
            if member.has_returned_payment:
                async with save_entitlement_and_budget_on_exit(work, member):
                    member.lift_hold(work.now)
    await notify_recipient_if_payment_is_on_hold(work, *chain.grants[-1])
    return str(key)


async def confirm_payment_return(
    work: UnitOfWork, acting: ActorContext, key: UUID, command: ConfirmPaymentReturn
) -> str:
    async with open_entitlement_for_update(work, acting, key) as (case, entitlement):
        reference = wrap_reference(case, entitlement, command.reference)
        report = BankReport(on=case.calendar.to_local_date(work.now), reference=reference)
        entitlement.confirm_return(command.payment, report, acting.account, work.now)
    return str(key)
