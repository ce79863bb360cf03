"""Creates a list of payees for the bank (a pay list), and records its payments as sent in one commit.

The commit fails if another command changed one of the benefits after it was read. So no month is paid twice, or after
payments were stopped.
"""

from collections.abc import AsyncIterator, Sequence
from datetime import date
from itertools import islice
from uuid import UUID, uuid4

from services.commission.benefits.confirmation.domain import ConfirmationRequest, Proposal
from services.commission.benefits.confirmation.handlers import (
    queue_for_confirmation,
)
from services.commission.benefits.confirmation.refusals import DepartureNotConfirmed, RaiseNotConfirmed
from services.commission.benefits.entitlement.chain import load_chain
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.payee import find_reason_payment_cannot_be_sent, get_payee
from services.commission.benefits.entitlement.payer import load_payer
from services.commission.benefits.entitlement.payment_handlers import (
    authorize_caller_as_executor,
    iter_entitlements_with_cases,
)
from services.commission.benefits.entitlement.payout import (
    Payout,
    PayoutSums,
    plan_payout,
    require_more_than_raise_due,
)
from services.commission.benefits.entitlement.refusals import NobodyCanBePaid, NoPaymentDue, PaymentAwaitsCheckOfReturn
from services.commission.benefits.entitlement.returned_accounts import (
    has_bank_account_bounced_payment,
    query_entitlements_with_returned_payment,
)
from services.commission.benefits.entitlement.updates import (
    notify_recipient_if_payment_is_on_hold,
    prepare_for_payment,
)
from services.commission.duties import require_not_barred_from_paying_case
from services.commission.payments.payment import projections
from services.commission.payments.payment.commands import MAX_PAY_LIST_LINES, CreateBankPayList
from services.commission.payments.payment.domain import PayListRegister
from services.commission.payments.payment.pay_list_draft import PayListDraft
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.people.parties import is_caller_party_to_case, require_caller_not_party_to_case
from shared.case.refusals import OfficialBarredFromCase
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.commands import ActorContext


async def issue_pay_list(work: UnitOfWork, acting: ActorContext, provider: str, command: CreateBankPayList) -> str:
    """Queue a pay list of the provider's due entitlements, and return its number, or nothing if all is withheld.

    The list is created when a second official confirms it.
    People without usable payment details are left off, and their money stays due. Raises NoPaymentDue or
    NobodyCanBePaid.
    """
    authorize_caller_as_executor(work, acting, provider)
    today = (await load_payer(work, provider)).today
    draft = await begin_pay_list(work, acting, provider)
    versions = {}
    has_lines = False
    async for payment in _iter_due_payments(work, acting, provider, today, command.most):
        versions[payment.entitlement.key] = payment.entitlement.version
        has_lines |= bool(payment.sums)
    if not versions:
        totals = await projections.query_payment_totals(work.store, provider, today)
        held = totals["unbanked"] + totals["returned"]
        raise NobodyCanBePaid(people=held) if held else NoPaymentDue
    proposal = Proposal(provider=provider, kind="pay-list", target="pay-list", pinned_versions=versions)
    request = ConfirmationRequest(uuid4(), proposal, None, None, acting.account, work.now)
    await queue_for_confirmation(work, request)
    return str(draft.number) if has_lines else ""


async def begin_pay_list(work: UnitOfWork, acting: ActorContext, provider: str) -> PayListDraft:
    return PayListDraft(work, provider, await load_pay_list_register(work, provider), acting.account)


async def finish_pay_list(draft: PayListDraft, acting: ActorContext) -> str:
    if number := await draft.issue():
        await notify_recipients_who_cannot_be_paid(draft.work, acting, draft.provider)
    return number


async def iter_queued_pay_list_payments(work: UnitOfWork, request: ConfirmationRequest) -> AsyncIterator[Payout]:
    """Yield the payments of a pay list that waits for a second official's confirmation.

    Each payment has the months that were due when the list was queued. If the entitlement has changed since then, for
    example by a stop or a new bank account, the payment is empty and will be left off the list.
    """
    earlier: list[PayoutSums] = []
    async for case, entitlement in iter_entitlements_with_cases(
        work, [*request.proposal.pinned_versions], is_paying=True
    ):
        is_unchanged = entitlement.version == request.proposal.pinned_versions[entitlement.key]
        until = case.calendar.to_local_date(request.requested_at)
        chain = await load_chain(work, case, entitlement)
        is_payable = is_unchanged and not (
            get_payee(case, entitlement).is_personal_data_erased
            or chain.lags_behind(case, entitlement)
            or chain.find_case_with_contradicted_return()
        )
        payment = await plan_payout(work, case, entitlement, until if is_payable else date.min, earlier)
        earlier.append(payment.copy_sums())
        yield payment


async def _iter_due_payments(
    work: UnitOfWork, acting: ActorContext, provider: str, today: date, limit: int
) -> AsyncIterator[Payout]:
    """Yield up to `limit` payments that are due and that the calling official may make. The rest wait for another official.

    Raises OfficialIsPartyToCase, DeciderMayNotPay, PaymentAwaitsCheckOfReturn, DepartureNotConfirmed or
    RaiseNotConfirmed if that keeps every due payment back.
    """
    planned: dict[UUID, PayoutSums] = {}
    first_bar = None
    # One query, because pages would shift while the read model takes in the previous list.
    due = iter(await projections.query_entitlements_in_category(work.store, provider, today, "payable", limit=None))
    while keys := list(islice(due, limit - len(planned))):
        async for case, entitlement in iter_entitlements_with_cases(work, keys, is_paying=True):
            try:
                payment = await _plan_line(work, acting, case, entitlement, today, list(planned.values()))
            except (
                OfficialBarredFromCase,
                PaymentAwaitsCheckOfReturn,
                DepartureNotConfirmed,
                RaiseNotConfirmed,
            ) as bar:
                first_bar = first_bar or bar
                continue
            if payment:
                planned[entitlement.key] = payment.copy_sums()
                yield payment
    if first_bar and not planned:
        raise first_bar


async def _plan_line(
    work: UnitOfWork,
    acting: ActorContext,
    case: Case,
    entitlement: Entitlement,
    today: date,
    others: Sequence[PayoutSums],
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
        await require_caller_not_party_to_case(work, acting.identity, await load_case(work, withholding.application))
    return None if payout.is_empty else payout


async def notify_recipients_who_cannot_be_paid(work: UnitOfWork, acting: ActorContext, provider: str) -> str:
    """Notify the recipients whose due money cannot be sent for lack of usable payment details, unless they already
    know.

    This covers, for example, benefits that an earlier release granted without such a notice.
    """
    today = (await load_payer(work, provider)).today
    keys = await projections.query_benefits_on_hold_without_notice(work.store, provider, today, MAX_PAY_LIST_LINES)
    async for case, entitlement in iter_entitlements_with_cases(work, keys):
        is_erased = get_payee(case, entitlement).is_personal_data_erased
        if not (is_erased or await is_caller_party_to_case(work, acting.identity, case)):
            await notify_recipient_if_payment_is_on_hold(work, case, entitlement)
    return provider


async def find_cases_whose_account_bounced_payment(work: UnitOfWork, provider: str, today: date) -> tuple[str, ...]:
    """Return the numbers of the cases that are due to be paid into an account from which another payment was returned."""
    returned, numbers = await query_entitlements_with_returned_payment(work, provider), set()
    marks = await projections.query_payable_entitlements_of_people(work.store, provider, today, returned)
    keys = [key for key, mark in marks.items() if returned[mark] != [key]]
    async for case, entitlement in iter_entitlements_with_cases(work, keys):
        of_person = {entitlement.key, *returned[marks[entitlement.key]]}
        if await has_bank_account_bounced_payment(work, get_payee(case, entitlement).account, of_person):
            numbers.add(case.registered.number)
    return tuple(sorted(numbers))


async def load_pay_list_register(work: UnitOfWork, provider: str) -> PayListRegister:
    return await work.find_aggregate(PayListRegister, PayListRegister.create_id(provider)) or PayListRegister(provider)
