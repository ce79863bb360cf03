"""Creates a list of payees for the bank (a pay list), and records its payments as sent in one commit.

The commit fails if another command changed one of the benefits after it was read. So no month is paid twice, or after
payments were stopped.
"""

import asyncio
from collections import defaultdict
from collections.abc import Sequence
from datetime import date
from decimal import Decimal
from functools import partial
from uuid import UUID, uuid4

from services.commission.benefits.confirmation.domain import ConfirmationRequest, Proposal
from services.commission.benefits.confirmation.handlers import run_or_queue
from services.commission.benefits.confirmation.refusals import DepartureNotConfirmed, RaiseNotConfirmed
from services.commission.benefits.entitlement.chain import load_chain
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.payee import find_reason_payment_cannot_be_sent, get_payee
from services.commission.benefits.entitlement.payer import load_payer
from services.commission.benefits.entitlement.payment_handlers import (
    authorize_caller_as_executor,
    load_entitlement_with_case,
)
from services.commission.benefits.entitlement.payout import (
    Payout,
    plan_payout,
    require_more_than_raise_due,
    withhold_for_debts,
)
from services.commission.benefits.entitlement.refusals import NobodyCanBePaid, NoPaymentDue, PaymentAwaitsCheckOfReturn
from services.commission.benefits.entitlement.returned_accounts import (
    has_bank_account_bounced_payment,
    query_entitlements_with_returned_payment,
)
from services.commission.benefits.entitlement.updates import (
    notify_recipient_if_payment_is_on_hold,
    prepare_for_payment,
    save_entitlement_and_budget_on_exit,
)
from services.commission.duties import require_not_barred_from_paying_case
from services.commission.payments.payment import projections
from services.commission.payments.payment.commands import MAX_PAY_LIST_LINES, CreateBankPayList
from services.commission.payments.payment.domain import IssuedPayList, PayListLine, PayListRegister
from shared.case.case import Case
from shared.case.people.parties import is_caller_party_to_case, require_caller_not_party_to_case
from shared.case.refusals import OfficialBarredFromCase
from shared.contracts.payment_orders import PayListDrawn, build_pay_list_order_path
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.commands import ActorContext


async def issue_pay_list(work: UnitOfWork, acting: ActorContext, provider: str, command: CreateBankPayList) -> str:
    """Pay the provider's due entitlements and return the number of the new pay list, or nothing if all is withheld.

    Under the policy `four-eyes`, the command is only queued, and the list is created when a second official confirms
    it. People without usable payment details are left off, and their money stays due. Raises NoPaymentDue or
    NobodyCanBePaid.
    """
    authorize_caller_as_executor(work, acting, provider)
    today = (await load_payer(work, provider)).today
    payments = await select_payments_for_next_pay_list(work, acting, provider, today, command.most)
    number = len((await load_pay_list_register(work, provider)).lists) + 1
    versions = {payment.entitlement.key: payment.entitlement.version for payment in payments}
    proposal = Proposal(provider=provider, kind="pay-list", target="pay-list", pinned_versions=versions)
    request = ConfirmationRequest(uuid4(), proposal, None, None, acting.account, work.now)
    pay = partial(record_payments_on_new_pay_list, acting=acting, provider=provider, payments=payments)
    await run_or_queue(work, pay, request, is_checked=True)
    return str(number) if any(payment.sums for payment in payments) else ""


async def load_queued_pay_list_payments(
    work: UnitOfWork, request: ConfirmationRequest, keys: Sequence[UUID]
) -> list[Payout]:
    """Return the payments for these entitlement keys on a pay list that waits for a second official's confirmation.

    Each payment has the months that were due when the list was queued. If the entitlement has changed since then, for
    example by a stop or a new bank account, the payment is empty and will be left off the list.
    """
    payments: list[Payout] = []
    for case, entitlement in await load_entitlements_with_cases(work, keys):
        is_unchanged = entitlement.version == request.proposal.pinned_versions[entitlement.key]
        until = case.calendar.to_local_date(request.requested_at)
        chain = await load_chain(work, case, entitlement)
        is_payable = is_unchanged and not (
            get_payee(case, entitlement).is_personal_data_erased
            or chain.lags_behind(case, entitlement)
            or chain.find_case_with_contradicted_return()
        )
        payments.append(await plan_payout(work, case, entitlement, until if is_payable else date.min, payments))
    return payments


async def select_payments_for_next_pay_list(
    work: UnitOfWork, acting: ActorContext, provider: str, today: date, limit: int
) -> list[Payout]:
    """Return the payments for the next pay list. Raises NoPaymentDue or NobodyCanBePaid."""
    payments = await _load_due_payments(work, acting, provider, today, limit)
    if not payments:
        totals = await projections.query_payment_totals(work.store, provider, today)
        held = totals["unbanked"] + totals["returned"]
        raise NobodyCanBePaid(people=held) if held else NoPaymentDue
    return payments


async def record_payments_on_new_pay_list(
    work: UnitOfWork, acting: ActorContext, provider: str, payments: Sequence[Payout]
) -> str:
    """Record the payments as sent, put them on a new pay list and return its number. What is withheld gets no line."""
    for payment in payments:
        await withhold_for_debts(work, payment, acting.account)
    if not (payments := [payment for payment in payments if payment.sums]):
        return ""
    register = await load_pay_list_register(work, provider)
    await work.load_person_keys([register.key_id])
    await _emit_pay_list_drawn_event(work, provider, len(register.lists) + 1, payments)
    order = build_pay_list_order_path(provider, len(register.lists) + 1)
    lines = [await _pay_line(work, payment, order, acting.account) for payment in payments]
    await notify_recipients_who_cannot_be_paid(work, acting, provider)
    register.add_pay_list_to_register(
        len(lines), f"{sum(Decimal(line.sum) for line in lines):.2f}", acting.account, work.now
    )
    work.save_aggregate(register)
    work.save_aggregate(IssuedPayList(provider, len(register.lists), tuple(lines)))
    return str(len(register.lists))


async def _pay_line(work: UnitOfWork, payment: Payout, order: str, by: UUID) -> PayListLine:
    entitlement = payment.entitlement
    payee = get_payee(payment.case, entitlement)
    async with save_entitlement_and_budget_on_exit(work, entitlement):
        entitlement.record_payment(payment.sums, payment.refund, by, work.now, payee.details, order=order)
    return PayListLine(
        application=entitlement.application,
        sum=f"{payment.sent:.2f}",
        cash=payee.cash,
        payment=entitlement.sent_payments[-1].ordinal,
        part=entitlement.share.part if entitlement.share else None,
        **{name: payee.as_personal_data(getattr(payee, name)) for name in ("number", "name", "account", "address")},
    )


async def _emit_pay_list_drawn_event(work: UnitOfWork, provider: str, number: int, payments: Sequence[Payout]) -> None:
    """Emit the integration event `PayListDrawn`, which says that a new list of payments for the bank was created.

    Call this before recording the payments, so that the command's consistency token refers to a case and not to the pay
    list.
    """
    sums = defaultdict[str, list[Decimal]](list)
    for payment in payments:
        sums[payment.case.registered.procedure].append(payment.sent)
    drawn = PayListDrawn(
        happened_at=work.now,
        provider=provider,
        number=number,
        order=build_pay_list_order_path(provider, number),
        lines={procedure: len(amounts) for procedure, amounts in sums.items()},
        sums={procedure: f"{sum(amounts):.2f}" for procedure, amounts in sums.items()},
    )
    await work.load_stream_version_before_append(subject := IssuedPayList.create_id(provider, number))
    work.record_integration_event(subject, drawn)


async def _load_due_payments(
    work: UnitOfWork, acting: ActorContext, provider: str, today: date, limit: int
) -> list[Payout]:
    """Return up to `limit` payments that are due and that the calling official may make. The rest wait for another official.

    Raises OfficialIsPartyToCase, DeciderMayNotPay, PaymentAwaitsCheckOfReturn, DepartureNotConfirmed or
    RaiseNotConfirmed if that keeps every due payment back.
    """
    payments: list[Payout] = []
    bars: list[OfficialBarredFromCase | PaymentAwaitsCheckOfReturn | DepartureNotConfirmed | RaiseNotConfirmed] = []
    seen = 0
    while (wanted := limit - len(payments)) > 0:
        keys = list(
            await projections.query_entitlements_in_category(work.store, provider, today, "payable", wanted, seen)
        )
        seen += len(keys)
        for case, entitlement in await load_entitlements_with_cases(work, keys):
            try:
                if payment := await _plan_line(work, acting, case, entitlement, today, payments):
                    payments.append(payment)
            except (
                OfficialBarredFromCase,
                PaymentAwaitsCheckOfReturn,
                DepartureNotConfirmed,
                RaiseNotConfirmed,
            ) as bar:
                bars.append(bar)
        if len(keys) < wanted:
            break
    if bars and not payments:
        raise bars[0]
    return payments


async def _plan_line(
    work: UnitOfWork, acting: ActorContext, case: Case, entitlement: Entitlement, today: date, others: Sequence[Payout]
) -> Payout | None:
    await require_caller_not_party_to_case(work, acting.identity, case)
    await require_not_barred_from_paying_case(work, case, acting.account)
    if get_payee(case, entitlement).is_personal_data_erased:
        return None
    await prepare_for_payment(work, case, entitlement)
    if find_reason_payment_cannot_be_sent(case, entitlement):
        return None
    payout = await plan_payout(work, case, entitlement, today, others)
    await require_more_than_raise_due(work, payout)
    for withholding in payout.withholdings:
        await require_caller_not_party_to_case(work, acting.identity, withholding.case)
    return None if payout.is_empty else payout


async def notify_recipients_who_cannot_be_paid(work: UnitOfWork, acting: ActorContext, provider: str) -> str:
    """Notify the recipients whose due money cannot be sent for lack of usable payment details, unless they already
    know.

    This covers, for example, benefits that an earlier release granted without such a notice.
    """
    today = (await load_payer(work, provider)).today
    keys = await projections.query_benefits_on_hold_without_notice(work.store, provider, today, MAX_PAY_LIST_LINES)
    for case, entitlement in await load_entitlements_with_cases(work, keys):
        is_erased = get_payee(case, entitlement).is_personal_data_erased
        if not (is_erased or await is_caller_party_to_case(work, acting.identity, case)):
            await notify_recipient_if_payment_is_on_hold(work, case, entitlement)
    return provider


async def find_cases_whose_account_bounced_payment(work: UnitOfWork, provider: str, today: date) -> tuple[str, ...]:
    """Return the numbers of the cases that are due to be paid into an account from which another payment was returned."""
    returned, numbers = await query_entitlements_with_returned_payment(work, provider), set()
    for key, mark in (
        await projections.query_payable_entitlements_of_people(work.store, provider, today, returned)
    ).items():
        if returned[mark] != [key]:
            case, entitlement = await load_entitlement_with_case(work, key)
            if await has_bank_account_bounced_payment(
                work, get_payee(case, entitlement).account, {key, *returned[mark]}
            ):
                numbers.add(case.registered.number)
    return tuple(sorted(numbers))


async def load_pay_list_register(work: UnitOfWork, provider: str) -> PayListRegister:
    return await work.find_aggregate(PayListRegister, PayListRegister.create_id(provider)) or PayListRegister(provider)


async def load_entitlements_with_cases(work: UnitOfWork, keys: Sequence[UUID]) -> list[tuple[Case, Entitlement]]:
    await work.prefetch_events(map(str, keys), map(Entitlement.create_id, keys))
    loaded = []
    for key in keys:
        await asyncio.sleep(0)  # yield to other tasks: loading a thousand entitlements takes seconds
        loaded.append(await load_entitlement_with_case(work, key))
    return loaded
