"""Response schemas of a contract's money."""

from datetime import date
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from services.commission.benefits.confirmation.handlers import load_confirmation_queue
from services.commission.benefits.entitlement.payee import get_applicant_name
from services.commission.contract.values import EntryKind
from services.commission.payments.contract.money import ContractMoney
from services.commission.payments.outcome.commands import PaymentOutcome
from services.commission.payments.outcome.schemas import ReportedOutcomeResponse, build_payment_outcome_responses
from shared.case.disputes.complaints import is_benefit_resumption_awaited, is_overpayment_debt_disputed, list_complaints
from shared.case.people.read_access import CaseAccessScope, CasePart, can_read_case_part
from shared.contracts.payment_orders import ContractTask
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork


class ContractOrderResponse(BaseModel):
    """One payment order of a contract. `path` is where a treasury reads it."""

    number: int
    path: str
    sum: str
    at: AwareDatetime
    account_ending: str | None = Field(description="Null if there is none, or the caller may not see bank accounts")
    outcome: PaymentOutcome | None
    is_withheld: bool = Field(description="It has no outcome and must not be paid")
    is_in_conflict: bool = Field(description="The treasury contradicts an official. The order counts as paid")
    is_before_takeover: bool = Field(description="It is no order, but stands for what was paid before the takeover")
    reports: list[ReportedOutcomeResponse]


class ContractEntryResponse(BaseModel):
    """A payment, a return, a repayment or a write-off that an official recorded."""

    number: int
    kind: EntryKind
    order: int | None
    sum: str
    on: date
    reference: str
    reason: str | None
    reversal: str | None = Field(description="Why the entry was reversed. Null while it stands")


class ContractMoneyResponse(BaseModel):
    """The money of a contract in force, in tenge. `sent` was ordered and has no outcome; `due` is not ordered yet."""

    application: UUID
    provider: str
    number: str = Field(description="Of the case")
    name: str
    task: ContractTask | None
    is_revoked: bool
    awaits_restoration: bool = Field(
        description="A complaint has undone the revocation, but the money is still stopped"
    )
    disputed: bool = Field(description="A complaint suspends the debt, so `owed` is not collected")
    unconfirmed: list[UUID] = Field(description="The requests about this contract that wait for a second official")
    granted: str
    sent: str
    paid: str
    due: str
    owed: str
    repaid: str
    demanded: str = Field(description="What the head's demands have taken from the grant")
    given_back: str = Field(description="The part of `repaid` that was returned voluntarily")
    written_off: str = Field(description="Overpaid, but no longer claimed")
    orders: list[ContractOrderResponse]
    entries: list[ContractEntryResponse]


async def build_contract_money_response(
    work: UnitOfWork, money: ContractMoney, reader: Caller
) -> ContractMoneyResponse:
    case, balance = money.case, money.balance
    queue = await load_confirmation_queue(work, case.registered.provider)
    sums = {
        name: f"{getattr(balance, name):.2f}"
        for name in ("granted", "sent", "paid", "due", "owed", "repaid", "demanded", "given_back", "written_off")
    }
    return ContractMoneyResponse(
        application=case.application,
        provider=case.registered.provider,
        number=case.registered.number,
        name=get_applicant_name(case),
        task=money.task,
        is_revoked=money.contract.is_revoked,
        awaits_restoration=money.contract.is_revoked
        and any(is_benefit_resumption_awaited(case, complaint) for complaint in list_complaints(case)),
        disputed=is_overpayment_debt_disputed(case),
        unconfirmed=[entry.request for entry in queue.waiting.values() if entry.application == case.application],
        orders=_build_order_responses(money, reader),
        entries=[
            ContractEntryResponse(
                number=entry.number,
                kind=entry.kind,
                order=entry.order,
                sum=f"{entry.sum:.2f}",
                on=entry.on,
                reference=entry.reference,
                reason=entry.reason or None,
                reversal=entry.reversal,
            )
            for entry in money.contract.entries.values()
        ],
        **sums,
    )


def _build_order_responses(money: ContractMoney, reader: Caller) -> list[ContractOrderResponse]:
    shows_account = can_read_case_part(reader, CasePart.BANK_ACCOUNTS, CaseAccessScope.from_registration(money.case))
    return [
        ContractOrderResponse(
            number=number,
            path=state.path,
            sum=f"{state.order.sum:.2f}",
            at=state.order.at.astimezone(money.case.calendar.zone),
            account_ending=to.account_ending
            if (to := money.get_account_of_order(state.order)) and shows_account
            else None,
            outcome=state.outcome,
            is_withheld=money.is_withheld(state),
            is_in_conflict=state.is_in_conflict,
            is_before_takeover=money.contract.is_taken_over and number == 1,
            reports=build_payment_outcome_responses(state.reports),
        )
        for number, state in money.balance.orders.items()
    ]
