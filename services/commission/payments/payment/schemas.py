"""Response schemas for a provider's payments, as shown to its officials."""

from collections.abc import Sequence
from datetime import date
from itertools import groupby
from typing import Any
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from services.commission.benefits.confirmation.handlers import load_confirmation_queue
from services.commission.benefits.entitlement.budget import YearlyBudget
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.payee import (
    blank_entitlement_if_payee_erased,
    find_reason_payment_cannot_be_sent,
    get_payee,
)
from services.commission.benefits.entitlement.payer import PayingProvider
from services.commission.benefits.entitlement.schemas import YearlyBudgetResponse, build_budget_response
from services.commission.benefits.entitlement.values import Repayment, WriteOff
from services.commission.payments.contract.projections import count_contract_tasks
from services.commission.payments.payment import projections
from services.commission.payments.payment.handlers import load_pay_list_register
from services.commission.payments.payment.replaced_lines import (
    list_replaced_lines,
    query_entitlements_with_replaced_account,
)
from shared.calendar.reason import DeadlineReason
from shared.case.case import Case
from shared.case.excerpts import PAYEE_EVENT_TYPES, load_case_excerpts
from shared.case.money.benefit_texts import describe_benefit
from shared.case.money.carry_out import PaymentDueResponse
from shared.case.money.payment_details import PaymentHoldReason
from shared.case.money.payment_status import (
    describe_debt,
    get_titles_of_reasons_to_stop_benefit,
    is_granted_in_kind,
    list_uncancelled_returns,
)
from shared.case.people.read_access import CaseAccessScope, CasePart, can_read_case_part
from shared.case.takeover import find_time_of_old_payment
from shared.contracts.commission import ApplicationDetermined, PaymentSentBack
from shared.contracts.money import PaymentReturnCancelled
from shared.contracts.schema_names import published_as
from shared.identity.tokens import Caller
from shared.kernel.commands.chunks import iter_releasing_chunks
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language

ENTITLEMENT_RESPONSE_EVENT_TYPES = (*PAYEE_EVENT_TYPES, ApplicationDetermined, PaymentSentBack, PaymentReturnCancelled)
"""The event types of a case that `build_entitlement_response` reads."""


@published_as("PayerShown")
class PayerTotalsResponse(BaseModel):
    """A service provider's totals of benefit payments.

    - `due`: the amount payable by today, in tenge.
    - `payable`: the part of it that can be sent. The rest waits for payment details.
    - `owed`: the amount that recipients were overpaid and have not yet repaid, in tenge.
    - `counts`: the number of granted benefits in each category.
    """

    provider: str
    title: str
    short_title: str
    due: str = Field(examples=["636300.00"])
    payable: str
    owed: str
    disputed: str = Field("0.00", description="The part of `owed` that is not collected because of complaints")
    counts: dict[projections.EntitlementCategory, int]
    unconfirmed: int = Field(description="The number of commands that wait for a second official")
    contracts: int = Field(0, description="The number of contracts whose money waits for an official")
    ordered_contracts: int = Field(0, description="The number of contracts whose payment order has no outcome yet")


@published_as("PayListShown")
class BankPayListResponse(BaseModel):
    number: int
    people: int
    sum: str
    at: AwareDatetime


class ContradictedReturnResponse(BaseModel):
    """A benefit with a payment that is recorded as returned, although the treasury reports it as paid."""

    entitlement: UUID
    number: str = Field(description="Of the case")


class ReplacedLineResponse(BaseModel):
    """A payment whose account was replaced before it had an outcome. It counts as sent, but may have been skipped."""

    entitlement: UUID
    number: str = Field(description="Of the case")
    order: str = Field(description="The path of its payment order")
    sent_on: date
    sum: str = Field(description="Without the months that came back")


@published_as("PaymentsShown")
class PaymentsOverviewResponse(PayerTotalsResponse):
    """A provider's payment totals, its `budgets` for this year and the next (if set), and its `pay_lists`, newest
    first.
    """

    budgets: dict[int, YearlyBudgetResponse]
    pay_lists: list[BankPayListResponse]
    accounts_withheld: bool = Field(description="The caller may not see bank accounts or download the pay lists")
    contradicted: list[ContradictedReturnResponse] = Field(
        description="Returns that an executor must cancel or confirm"
    )
    replaced_lines: list[ReplacedLineResponse] = Field(description="Payments whose outcome an executor must find out")


class BankReturnResponse(BaseModel):
    """The day on which a payment, or some of its months, came back."""

    on: date
    reference: str | None


class BenefitPaymentResponse(BaseModel):
    """One payment of a benefit. `number` counts from 1, and is 0 for the payment of a whole list of recipients."""

    number: int
    sent_on: date
    sum: str
    months: list[date]
    order: str | None = Field(description="The path of its pay list, if that is known")
    reference: str | None = Field(description="The bank's document of a payment outside the pay lists")
    is_before_takeover: bool = Field(description="It stands for all that was paid before, so `sent_on` is approximate")
    returned: list[date] = Field(description="The months that came back")
    returns: list[BankReturnResponse] = Field(description="Empty for a person on a list, or if no day was recorded")
    contradicted: bool = Field(description="The treasury reports it as paid, although its return is recorded")


class RepaymentResponse(BaseModel):
    """Overpaid money that the recipient gave back."""

    number: int
    on: date
    sum: str
    reference: str | None


class WriteOffResponse(BaseModel):
    """A debt that the office no longer claims."""

    number: int
    on: date
    sum: str
    reason: str | None


@published_as("EntitlementShown")
class EntitlementResponse(BaseModel):
    """A granted benefit and its payment status.

    After the recipient's data is erased, the personal fields, the benefit and its payments are empty.

    - `gives`: texts that describe the benefit and its amount.
    - `goods`: whether goods are given instead of money.
    - `cash`: whether the recipient is paid in cash.
    - `held`: why no money can be sent to the recipient.
    - `due`: the amount payable by today, before any withholding.
    - `months`: the months that this amount is for.
    - `pay_by`: the deadline of the first payment, until it is made.
    - `next`: the first month still to be paid.
    - `paid`: the months whose payments were sent and have not come back.
    - `stopped`: the reason why payments were stopped.
    """

    id: UUID
    provider: str
    application: UUID
    number: str = Field(description="Of the case")
    replaced_by: UUID | None = Field(
        None, description="The benefit of a successor case that is paid instead of this one"
    )
    name: str
    iin: str
    account: str
    account_withheld: bool = Field(description="There is an account, but it is not shown to this caller")
    cash: bool
    held: PaymentHoldReason | None
    gives: dict[str, str]
    goods: bool
    due: str
    months: list[date]
    pay_by: PaymentDueResponse | None = None
    next: date | None
    paid: list[date]
    stopped: str | None
    since: date | None
    overpaid: str
    withheld: str = Field("0.00", description="The part of `overpaid` that was withheld from later payments")
    written_off: str = Field("0.00", description="The part of `overpaid` that the office no longer claims")
    returned: str
    owed: str
    disputed: bool = Field(False, description="A complaint suspends the stop, so `owed` is not collected")
    payments: list[BenefitPaymentResponse]
    repayments: list[RepaymentResponse]
    write_offs: list[WriteOffResponse]


async def build_payment_totals_response(
    work: UnitOfWork, payer: PayingProvider, language: Language
) -> PayerTotalsResponse:
    totals = await projections.query_payment_totals(work.store, payer.code, payer.today)
    return PayerTotalsResponse(
        provider=payer.code,
        title=getattr(payer.title, language),
        short_title=getattr(payer.short_title, language),
        due=f"{totals['sum']:.2f}",
        payable=f"{totals['payable_sum']:.2f}",
        owed=f"{totals['owed']:.2f}",
        disputed=f"{totals['disputed']:.2f}",
        unconfirmed=len((await load_confirmation_queue(work, payer.code)).waiting),
        **await count_contract_tasks(work.store, payer.code),
        counts={part: totals[part] for part in projections.SQL_FILTER_BY_ENTITLEMENT_CATEGORY},
    )


async def build_payments_overview_response(
    work: UnitOfWork, payer: PayingProvider, language: Language, reader: Caller
) -> PaymentsOverviewResponse:
    budgets = [
        await work.find_aggregate(YearlyBudget, YearlyBudget.create_id(payer.code, year)) for year in payer.budget_years
    ]
    pay_lists = reversed((await load_pay_list_register(work, payer.code)).lists)
    doubted = await load_entitlements_with_excerpts(
        work, await projections.query_contradicted_returns(work.store, payer.code)
    )
    return PaymentsOverviewResponse(
        **dict(await build_payment_totals_response(work, payer, language)),
        budgets={budget.year: build_budget_response(budget) for budget in budgets if budget},
        contradicted=[
            ContradictedReturnResponse(entitlement=entitlement.key, number=case.registered.number)
            for case, entitlement in doubted
            if entitlement.contradicted_returns  # not after an erasure
        ],
        replaced_lines=await _describe_replaced_lines(work, payer),
        accounts_withheld=not can_read_case_part(reader, CasePart.BANK_ACCOUNTS, CaseAccessScope(payer.code)),
        pay_lists=[
            BankPayListResponse(number=b.number, people=b.people, sum=b.sum, at=b.at.astimezone(payer.zone))
            for b in pay_lists
        ],
    )


async def _describe_replaced_lines(work: UnitOfWork, payer: PayingProvider) -> list[ReplacedLineResponse]:
    lines = []
    async for keys in iter_releasing_chunks(
        work, await query_entitlements_with_replaced_account(work.store, payer.code)
    ):
        for case, entitlement in await load_entitlements_with_excerpts(work, keys):
            lines += [
                ReplacedLineResponse(
                    entitlement=entitlement.key,
                    number=case.registered.number,
                    order=order,
                    sent_on=parts[0].at.astimezone(payer.zone).date(),
                    sum=f"{sum(part.sum for part in parts):.2f}",
                )
                for order, parts in await list_replaced_lines(work, payer.code, entitlement)
            ]
    return lines


async def load_entitlements_with_excerpts(work: UnitOfWork, keys: Sequence[UUID]) -> list[tuple[Case, Entitlement]]:
    """Load entitlements for a list, each with as much of its case as its response needs."""
    streams = [Entitlement.create_id(key) for key in keys]
    await work.prefetch_events((), streams)
    entitlements = [await work.load_aggregate(Entitlement, stream) for stream in streams]
    cases = await load_case_excerpts(work, (one.application for one in entitlements), ENTITLEMENT_RESPONSE_EVENT_TYPES)
    for entitlement in entitlements:
        blank_entitlement_if_payee_erased(cases[entitlement.application], entitlement)
    return [(cases[entitlement.application], entitlement) for entitlement in entitlements]


def build_entitlement_response(
    case: Case,
    entitlement: Entitlement,
    conditions: projections.PaymentConditions,
    today: date,
    language: Language,
    reader: Caller,
) -> EntitlementResponse:
    payee, status = get_payee(case, entitlement), entitlement.payment_status
    months = entitlement.get_months_due_for_payment(today)
    shows_account = can_read_case_part(reader, CasePart.BANK_ACCOUNTS, CaseAccessScope.from_registration(case))
    benefit_texts = {} if payee.is_personal_data_erased else describe_benefit(case.procedure, entitlement.gives)
    return EntitlementResponse(
        id=entitlement.key,
        provider=case.registered.provider,
        application=case.application,
        number=case.registered.number,
        replaced_by=entitlement.replaced_by,
        name=payee.name,
        iin=payee.number,
        account=payee.account if shows_account else "",
        account_withheld=bool(payee.account) and not shows_account,
        cash=payee.cash,
        held=find_reason_payment_cannot_be_sent(case, entitlement) if status.due else None,
        gives={name: texts[language] for name, texts in benefit_texts.items()},
        goods=is_granted_in_kind(case),
        due=f"{entitlement.calculate_unpaid_sum_for_months(months):.2f}",
        months=list(months),
        pay_by=_describe_deadline(case, conditions.pay_by, language),
        paid=sorted(entitlement.paid_months),
        stopped=status.ground and get_titles_of_reasons_to_stop_benefit(case, language)[status.ground],
        since=status.since,
        next=min(status.due, default=None),
        disputed=conditions.is_disputed,
        **describe_debt(status),
        payments=_list_payments(case, entitlement),
        repayments=[_describe_repayment(case, repayment) for repayment in entitlement.recorded_repayments],
        write_offs=[_describe_write_off(case, write_off) for write_off in entitlement.write_offs.values()],
    )


def _describe_deadline(case: Case, fields: dict[str, Any] | None, language: Language) -> PaymentDueResponse | None:
    """Return None for an erased person, even if the read model still has their deadline."""
    if fields is None or (case.is_erased and case.data_owner.is_private):
        return None
    why = [DeadlineReason.model_validate(reason).render(language, case.calendar.zone) for reason in fields["why"]]
    return PaymentDueResponse.model_validate(fields | {"why": why})


def _list_payments(case: Case, entitlement: Entitlement) -> list[BenefitPaymentResponse]:
    parts_by_number = {number: list(parts) for number, parts in groupby(entitlement.sent_payments, lambda p: p.ordinal)}
    return [
        BenefitPaymentResponse(
            number=number,
            sent_on=case.calendar.to_local_date(parts[0].at),
            sum=f"{sum(part.sum for part in parts):.2f}",
            months=[part.month for part in parts],
            order=entitlement.payment_orders.get(number),
            reference=entitlement.payment_references.get(number),
            is_before_takeover=number == 1 and find_time_of_old_payment(case) is not None,
            returned=[part.month for part in entitlement.list_returned_parts_of_payment(number)],
            returns=_list_returns(case, number) if entitlement.share is None else [],
            contradicted=number in entitlement.contradicted_returns,
        )
        for number, parts in parts_by_number.items()
    ]


def _list_returns(case: Case, payment: int) -> list[BankReturnResponse]:
    reports = {(one.on, one.reference) for one in list_uncancelled_returns(case) if one.payment == payment and one.on}
    return [BankReturnResponse(on=on, reference=reference or None) for on, reference in sorted(reports)]


def _describe_repayment(case: Case, repayment: Repayment) -> RepaymentResponse:
    on = repayment.on or case.calendar.to_local_date(repayment.at)
    return RepaymentResponse(number=repayment.ordinal, on=on, sum=f"{repayment.sum:.2f}", reference=repayment.reference)


def _describe_write_off(case: Case, write_off: WriteOff) -> WriteOffResponse:
    return WriteOffResponse(
        number=write_off.ordinal,
        on=case.calendar.to_local_date(write_off.at),
        sum=f"{sum(write_off.sums.values()):.2f}",
        reason=write_off.reason,
    )
