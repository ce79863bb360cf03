"""Command handlers for one entitlement: payments, the bank account and repayments."""

from collections.abc import AsyncIterator, Iterable, Sequence
from contextlib import asynccontextmanager
from datetime import date
from uuid import UUID

from services.commission.benefits.confirmation.handlers import get_confirming_official
from services.commission.benefits.entitlement.chain import load_chain
from services.commission.benefits.entitlement.commands import (
    ChooseCashPayment,
    RecordPayment,
    SetBankAccount,
)
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.payee import blank_entitlement_if_payee_erased, get_payee
from services.commission.benefits.entitlement.payout import plan_payout, require_more_than_raise_due, withhold_for_debts
from services.commission.benefits.entitlement.refusals import (
    ApplicantNotNotifiedYet,
    BankDateBeforePayment,
    BankDateInFuture,
    BenefitReplaced,
    NoPaymentDue,
)
from services.commission.benefits.entitlement.updates import (
    change_payment_details,
    prepare_for_payment,
    save_entitlement_and_budget_on_exit,
)
from services.commission.benefits.entitlement.values import PaymentDetailsChange, SentPayment
from services.commission.duties import require_not_barred_from_paying_case
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.refusals import InvalidBankAccountNumber
from shared.case.settled_payments import load_cases_without_settled_payments
from shared.case.successors import find_grant_replaced_event
from shared.contracts.payment_details import PaymentDetails
from shared.contracts.personal import Personal
from shared.identity.roles import Role
from shared.kernel.commands.chunks import iter_releasing_chunks
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.refusal import NotFound
from shared.tables.iban import parse_iban
from shared.web.commands import ActorContext


async def record_payment(work: UnitOfWork, acting: ActorContext, key: UUID, command: RecordPayment) -> str:
    """Record that a benefit was paid for all months that are due.

    Raises NoPaymentDue, PaymentCameBackFromAccount, or ApplicantNotNotifiedYet if the applicant has not been notified.
    """
    case, entitlement = await load_entitlement_for_executor(work, acting, key)
    await require_not_barred_from_paying_case(work, case, acting.account)
    await prepare_for_payment(work, case, entitlement)
    payout = await plan_payout(work, case, entitlement, case.calendar.to_local_date(work.now))
    await require_more_than_raise_due(work, payout)
    if payout.is_empty:
        raise NoPaymentDue
    if not (case.progress.ended or entitlement.share):
        raise ApplicantNotNotifiedYet
    await withhold_for_debts(work, case, entitlement, payout.withholdings, acting.account)
    if payout.sums:
        to = None if payout.is_in_kind else get_payee(case, entitlement).details or PaymentDetails()
        reference = wrap_reference(case, entitlement, command.reference)
        async with save_entitlement_and_budget_on_exit(work, entitlement):
            entitlement.record_payment(payout.sums, payout.refund, acting.account, work.now, to, reference=reference)
    return str(key)


async def set_payment_details(
    work: UnitOfWork, acting: ActorContext, key: UUID, command: SetBankAccount | ChooseCashPayment
) -> str:
    """Set the recipient's bank account, or choose payment in cash, for the whole chain.

    After the bank has returned a payment, entering the same account again confirms it and lets payments continue.

    Raises InvalidBankAccountNumber if the IBAN is invalid, or BenefitReplaced.
    """
    case, entitlement = await load_entitlement_for_executor(work, acting, key)
    await require_not_barred_from_paying_case(work, case, acting.account)
    if replacement := find_grant_replaced_event(case):
        raise BenefitReplaced(number=replacement.number)
    payee, details = get_payee(case, entitlement), PaymentDetails(cash=True)
    if isinstance(command, SetBankAccount):
        if (iban := parse_iban(command.iban)) is None:
            raise InvalidBankAccountNumber
        details = PaymentDetails(iban=payee.as_personal_data(iban))
    chain = await load_chain(work, case, entitlement)
    if details != payee.details or entitlement.has_returned_payment or chain.find_newer_details(case, entitlement):
        change = PaymentDetailsChange(
            payment=details, by=acting.account, happened_at=work.now, confirmed_by=get_confirming_official(acting)
        )
        await change_payment_details(work, chain, change)
    return str(key)


def resolve_day_money_came(work: UnitOfWork, case: Case, on: date | None) -> date:
    """Return the day that a command states, or else today. Raises BankDateInFuture."""
    today = case.calendar.to_local_date(work.now)
    if on and on > today:
        raise BankDateInFuture
    return on or today


def require_money_sent_by(case: Case, day: date, payments: Iterable[SentPayment]) -> None:
    """Raise BankDateBeforePayment if the first of these payments was sent after this day."""
    earliest = min((case.calendar.to_local_date(payment.at) for payment in payments), default=day)
    if day < earliest:
        raise BankDateBeforePayment(earliest=earliest)


def wrap_reference(case: Case, entitlement: Entitlement, reference: str | None) -> Personal | None:
    return get_payee(case, entitlement).as_personal_data(reference) if reference else None


def authorize_caller_as_executor(work: UnitOfWork, acting: ActorContext, provider: str) -> None:
    """Require the caller to be an executor of the provider, and attribute the events to that role.

    No act says who pays, so any executor may. Raises CallerLacksRoleInGovernmentOffice.
    """
    if not get_confirming_official(acting):
        acting.caller.require_service_provider_role(Role.EXECUTOR, provider=provider)
        acting.set_actor_role(work, Role.EXECUTOR, provider=provider)


async def load_entitlement_with_case(work: UnitOfWork, key: UUID) -> tuple[Case, Entitlement]:
    """Load an entitlement together with the case that granted it. Raises NotFound.

    If the recipient's data was erased, the entitlement's benefit, payments and stops are empty.
    """
    entitlement = await work.load_aggregate(Entitlement, Entitlement.create_id(key))
    case = await load_case(work, entitlement.application)
    blank_entitlement_if_payee_erased(case, entitlement)
    return case, entitlement


async def iter_entitlements_with_cases(
    work: UnitOfWork, keys: Sequence[UUID], *, is_paying: bool = False
) -> AsyncIterator[tuple[Case, Entitlement]]:
    """Load any number of entitlements. Keep none of them, because they are released in chunks.

    A command that `is_paying` them gets the cases without their settled payments.
    """
    async for chunk in iter_releasing_chunks(work, keys):
        if is_paying:
            await load_cases_without_settled_payments(work, map(str, chunk))
        await work.prefetch_events(map(str, chunk), map(Entitlement.create_id, chunk))
        for key in chunk:
            yield await load_entitlement_with_case(work, key)


@asynccontextmanager
async def open_entitlement_for_update(
    work: UnitOfWork, acting: ActorContext, key: UUID
) -> AsyncIterator[tuple[Case, Entitlement]]:
    """Load an entitlement and its case for an executor to change, and save it on exit.

    Raises CallerLacksRoleInGovernmentOffice, or NotFound if it does not exist or its recipient was erased.
    """
    case, entitlement = await load_entitlement_for_executor(work, acting, key)
    async with save_entitlement_and_budget_on_exit(work, entitlement):
        yield case, entitlement


async def load_entitlement_for_executor(work: UnitOfWork, acting: ActorContext, key: UUID) -> tuple[Case, Entitlement]:
    case, entitlement = await load_entitlement_with_case(work, key)
    authorize_caller_as_executor(work, acting, case.registered.provider)
    if get_payee(case, entitlement).is_personal_data_erased:
        raise NotFound
    return case, entitlement
