"""The response schema of the head's review of payments: changed and shared accounts, repeats and undone returns."""

from collections import Counter
from collections.abc import Iterator
from datetime import date, datetime
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from services.commission.benefits.confirmation.unconfirmed_grants import find_unconfirmed_grants
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.payee import (
    format_payment_details,
    get_applicant_name,
    get_payee,
    list_payment_details_changes,
)
from services.commission.payments.contract.money import ContractMoney, find_contract_money
from services.commission.payments.oversight import projections
from services.commission.payments.payment.queued_grants import describe_departure
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.money.payment_details import get_payment_details_filed_with_application, pays_by_contract
from shared.case.money.recalculations import iter_raises
from shared.case.people.officials import load_official_name
from shared.case.takeover import ImportResponse, list_imports
from shared.contracts.commission import ApplicationDetermined
from shared.contracts.payment_orders import ContractBalanceChanged
from shared.contracts.recalculations import BenefitRecalculated
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language

SUSPICIOUS_PAYMENTS_PER_PAGE = 25
MAX_PEOPLE_NAMED_PER_SHARED_ACCOUNT = 20
Surplus = tuple[datetime, UUID | None, str, str, bool]
"""The values of a `SurplusResponse`, with the id of its author."""


class ReviewedRecipient(BaseModel):
    """A recipient named in the review of suspicious payments. `entitlement` is null if there is no benefit to link to."""

    application: UUID
    entitlement: UUID | None
    number: str = Field(description="Of the case")
    name: str


class AccountChangeResponse(BaseModel):
    """One change of a recipient's payment details. `was` and `now` each hold an IBAN, the word for cash, or a dash."""

    at: AwareDatetime
    was: str
    now: str
    by: str | None
    confirmed_by: str | None


class ChangedAccountFinding(ReviewedRecipient):
    """A recipient whose payment details were changed, as listed in the review of suspicious payments."""

    changes: list[AccountChangeResponse]


class SentPaymentResponse(BaseModel):
    month: date
    at: AwareDatetime
    sum: str
    account: str


class RepeatedPaymentFinding(ReviewedRecipient):
    """A recipient who was paid more than once for the same month or contract. `payments` lists all those payments."""

    payments: list[SentPaymentResponse]


class SharedAccountFinding(BaseModel):
    """A bank account that was entered for several people. `people` counts them, and `recipients` names the first twenty."""

    account: str
    people: int
    recipients: list[ReviewedRecipient]


class DepartureFinding(ReviewedRecipient):
    """A decision in which the head departed from the calculation."""

    at: AwareDatetime
    by: str | None
    is_refusal: bool
    calculated: str | None = Field(None, description="What the calculation advised")
    total: str | None = Field(None, description="What is granted now, in tenge")
    departure: str | None = Field(None, description="The head's reasons")
    is_waiting: bool = Field(description="Nothing is paid until a second official confirms it")


class RaiseResponse(BaseModel):
    """A recalculation that raised the benefit's total from `before` to `total` tenge."""

    at: AwareDatetime
    by: str | None
    before: str
    total: str
    reasons: str | None


class RaiseFinding(ReviewedRecipient):
    """A recipient whose benefit an official has raised by recalculating it."""

    raises: list[RaiseResponse]


class SurplusResponse(BaseModel):
    """A repayment of `sum` tenge, of which `surplus` was not owed and is paid back."""

    at: AwareDatetime
    by: str | None
    sum: str
    surplus: str
    is_cancelled: bool


class SurplusFinding(ReviewedRecipient):
    """A recipient for whom an official has recorded more than was owed."""

    repayments: list[SurplusResponse]


class PaymentReviewResponse(BaseModel):
    """One page of the review of suspicious payments. `more` is true if any of its lists continues on the next page."""

    changed_accounts: list[ChangedAccountFinding]
    repeated_payments: list[RepeatedPaymentFinding]
    shared_accounts: list[SharedAccountFinding]
    undone_returns: list[ReviewedRecipient] = Field(description="An official made a returned payment count again")
    departures: list[DepartureFinding]
    raised_benefits: list[RaiseFinding]
    surpluses: list[SurplusFinding]
    imports: list[ImportResponse] = Field(
        description="Imports of old work, which create claims. Only on the first page"
    )
    page: int
    more: bool

    def list_applications(self) -> set[UUID]:
        sharing = (recipient for finding in self.shared_accounts for recipient in finding.recipients)
        named = (*self.changed_accounts, *self.repeated_payments, *self.undone_returns, *self.departures, *sharing)
        return {recipient.application for recipient in (*named, *self.raised_benefits, *self.surpluses)}


async def build_review_of_suspicious_payments(
    work: UnitOfWork, provider: str, page: int, language: Language
) -> PaymentReviewResponse:
    skip, size = (page - 1) * SUSPICIOUS_PAYMENTS_PER_PAGE, SUSPICIOUS_PAYMENTS_PER_PAGE
    changed, repeated, undone, departed, raised, surpluses = [
        await projections.query_recipients_with_suspicious_payments(work, sql, provider, size + 1, skip)
        for sql in (
            projections.CHANGED_PAYMENT_DETAILS_SQL,
            projections.REPEATED_PAYMENTS_SQL,
            projections.UNDONE_RETURNS_SQL,
            projections.DEPARTURES_SQL,
            projections.RAISES_SQL,
            projections.SURPLUSES_SQL,
        )
    ]
    shared = await projections.query_shared_accounts(work, provider, size + 1, skip)
    repeats = [await _build_repeated_payment_finding(work, *found, language) for found in repeated[:size]]
    return PaymentReviewResponse(
        changed_accounts=[await _build_changed_account_finding(work, *found, language) for found in changed[:size]],
        repeated_payments=[finding for finding in repeats if finding.payments],
        shared_accounts=[await _build_shared_account_finding(work, *found) for found in shared[:size]],
        undone_returns=[
            _describe_recipient(
                await load_case(work, application), await work.find_aggregate(Entitlement, Entitlement.create_id(key))
            )
            for application, key in undone[:size]
        ],
        departures=[await _build_departure_finding(work, application, language) for application, _ in departed[:size]],
        raised_benefits=[await _build_raise_finding(work, application) for application, _ in raised[:size]],
        surpluses=[await _build_surplus_finding(work, *found) for found in surpluses[:size]],
        imports=await list_imports(work, provider) if page == 1 else [],
        page=page,
        more=any(len(findings) > size for findings in (changed, repeated, undone, departed, raised, surpluses, shared)),
    )


def _describe_recipient(case: Case, entitlement: Entitlement | None) -> ReviewedRecipient:
    return ReviewedRecipient(
        application=case.application,
        entitlement=entitlement.key if entitlement else None,
        number=case.registered.number,
        name=get_payee(case, entitlement).name if entitlement else get_applicant_name(case),
    )


async def _build_departure_finding(work: UnitOfWork, application: UUID, language: Language) -> DepartureFinding:
    case = await load_case(work, application)
    decisions = (event for event in case.events.values() if isinstance(event.body, ApplicationDetermined))
    event = max(decisions, key=lambda event: event.version)
    return DepartureFinding(
        **dict(_describe_recipient(case, None)),
        **await describe_departure(work, case, language),
        at=event.body.happened_at.astimezone(case.calendar.zone),
        by=await load_official_name(work, event.author),
        is_refusal=bool(event.step and event.step.outcome == "refused"),
        is_waiting=application in await find_unconfirmed_grants(work, case, ["departure"]),
    )


async def _build_raise_finding(work: UnitOfWork, application: UUID) -> RaiseFinding:
    case, raises = await load_case(work, application), []
    grants = [
        (event.body, event.author)
        for event in sorted(case.events.values(), key=lambda event: event.version)
        if isinstance(event.body, ApplicationDetermined | BenefitRecalculated)
    ]
    for index, before, after in iter_raises(body for body, _ in grants):
        change, author = grants[index]
        raises.append(
            RaiseResponse(
                at=change.happened_at.astimezone(case.calendar.zone),
                by=await load_official_name(work, author),
                before=before.total,
                total=after.total,
                reasons=change.reasons.text if change.reasons else None,
            )
        )
    return RaiseFinding(**dict(_describe_recipient(case, None)), raises=raises)


async def _build_surplus_finding(work: UnitOfWork, application: UUID, key: UUID) -> SurplusFinding:
    case = await load_case(work, application)
    entitlement = await work.find_aggregate(Entitlement, Entitlement.create_id(key))
    money = None if entitlement else await find_contract_money(work, case)
    repayments = [
        SurplusResponse(
            at=at.astimezone(case.calendar.zone),
            by=await load_official_name(work, by),
            sum=repaid,
            surplus=surplus,
            is_cancelled=is_cancelled,
        )
        for at, by, repaid, surplus, is_cancelled in (
            *_iter_benefit_surpluses(entitlement),
            *_iter_contract_surpluses(money),
        )
    ]
    return SurplusFinding(**dict(_describe_recipient(case, entitlement)), repayments=repayments)


def _iter_benefit_surpluses(entitlement: Entitlement | None) -> Iterator[Surplus]:
    if entitlement:
        for one in entitlement.repayments_with_surplus:
            yield one.at, one.by, f"{one.sum:.2f}", f"{one.surplus:.2f}", one not in entitlement.recorded_repayments


def _iter_contract_surpluses(money: ContractMoney | None) -> Iterator[Surplus]:
    """Each repayment has published one event, which alone states its surplus."""
    if money and not money.case.is_erased:
        entries = (entry for entry in money.contract.entries.values() if entry.kind in ("repaid", "given-back"))
        for event in sorted(money.case.events.values(), key=lambda event: event.version):
            if isinstance(change := event.body, ContractBalanceChanged) and change.cause == "repaid":
                entry = next(entries)
                if change.sum:
                    yield event.at, event.author, f"{entry.sum:.2f}", change.sum, entry.reversal is not None


async def _build_changed_account_finding(
    work: UnitOfWork, application: UUID, key: UUID, language: Language
) -> ChangedAccountFinding:
    case = await load_case(work, application)
    entitlement = await work.find_aggregate(Entitlement, Entitlement.create_id(key))
    was = (
        entitlement.share.payment_details
        if entitlement and entitlement.share
        else get_payment_details_filed_with_application(case)
    )
    changes = []
    for change in list_payment_details_changes(case, entitlement):
        changes.append(
            AccountChangeResponse(
                at=change.happened_at.astimezone(case.calendar.zone),
                was=format_payment_details(was, language),
                now=format_payment_details(change.payment, language),
                by=await load_official_name(work, change.by),
                confirmed_by=await load_official_name(work, change.confirmed_by),
            )
        )
        was = change.payment
    return ChangedAccountFinding(**dict(_describe_recipient(case, entitlement)), changes=changes)


async def _build_repeated_payment_finding(
    work: UnitOfWork, application: UUID, key: UUID, language: Language
) -> RepeatedPaymentFinding:
    case = await load_case(work, application)
    if pays_by_contract(case.procedure) and (money := await find_contract_money(work, case)):
        return _build_repeated_contract_finding(money, language)
    entitlement = await work.load_aggregate(Entitlement, Entitlement.create_id(key))
    times_sent = Counter(payment.month for payment in entitlement.sent_payments)
    payments = [
        SentPaymentResponse(
            month=month,
            at=at.astimezone(case.calendar.zone),
            sum=f"{amount:.2f}",
            account=format_payment_details(to, language),
        )
        for month, at, to, amount, *_ in entitlement.sent_payments
        if times_sent[month] > 1 and not get_payee(case, entitlement).is_personal_data_erased
    ]
    return RepeatedPaymentFinding(**dict(_describe_recipient(case, entitlement)), payments=payments)


def _build_repeated_contract_finding(money: ContractMoney, language: Language) -> RepeatedPaymentFinding:
    calendar, orders = money.case.calendar, money.contract.orders
    payments = [
        SentPaymentResponse(
            month=calendar.to_local_date(orders[1].at).replace(day=1),
            at=order.at.astimezone(calendar.zone),
            sum=f"{order.sum:.2f}",
            account=format_payment_details(money.get_account_of_order(order), language),
        )
        for order in orders.values()
    ]
    return RepeatedPaymentFinding(**dict(_describe_recipient(money.case, None)), payments=payments)


async def _build_shared_account_finding(work: UnitOfWork, digest: UUID, people: int) -> SharedAccountFinding:
    named, recipients = await projections.query_account_holders(work, digest, MAX_PEOPLE_NAMED_PER_SHARED_ACCOUNT), []
    keys = await work.vault.load_keys(holder.person for holder in named)
    for holder in named:
        recipient = _describe_recipient(await load_case(work, holder.application), None)
        listed_name = {"name": keys.open(holder.person, holder.name) or ""} if holder.name else {}
        recipients.append(recipient.model_copy(update=listed_name))
    account = next(filter(None, (keys.open(holder.person, holder.account) for holder in named)), "")
    return SharedAccountFinding(account=account, people=people, recipients=recipients)
