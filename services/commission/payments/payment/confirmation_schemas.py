"""Response schemas of the commands that wait for a second official."""

from uuid import UUID
from zoneinfo import ZoneInfo

from pydantic import AwareDatetime, BaseModel, Field

from services.commission.benefits.confirmation.domain import ConfirmationKind, ConfirmationRequest, ConfirmationState
from services.commission.benefits.entitlement.payee import (
    get_payee,
    get_personal_text_or_empty,
    list_payment_details_changes,
)
from services.commission.benefits.entitlement.payer import load_payer
from services.commission.benefits.recipient_list.unbanked import load_payable_people
from services.commission.payments.payment.confirmation_values import describe_queued_command, format_payment_details
from services.commission.payments.payment.handlers import DuePayment, load_queued_pay_list_payments
from shared.case.loading import load_case
from shared.case.people.officials import UNKNOWN_NAME_PLACEHOLDER, load_official_name
from shared.contracts.commission import ApplicationDetermined
from shared.contracts.payment_details import PaymentDetails
from shared.contracts.people import PeopleProposed
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code
from shared.web.available_commands.schemas import CommandConfirmationValue, format_confirmation_values

PAYEES_PER_PAGE = 100


class ConfirmationListItem(BaseModel):
    """One row in the list of commands about money that need a second official's confirmation.

    - `author`: the name of the official who sent it.
    - `closed_by`: the name of the official who confirmed, rejected or replaced it.
    - `note`: the reason for a rejection, or the reference of the bank's document about a returned payment.
    """

    id: UUID
    provider: str
    kind: ConfirmationKind
    title: str
    state: ConfirmationState
    application: UUID | None
    entitlement: UUID | None
    recipient: str | None
    author: str
    at: AwareDatetime
    closed_by: str | None
    note: str | None


class ConfirmationQueueResponse(BaseModel):
    """A provider's oldest commands that wait for a second official, and the most recently rejected ones.

    `count` is the number of all waiting commands, including those that are not listed.
    """

    count: int
    waiting: list[ConfirmationListItem]
    rejected: list[ConfirmationListItem]


class ConfirmationLineResponse(BaseModel):
    """One payee in a queued command that creates a pay list or pays a list of recipients."""

    application: UUID
    entitlement: UUID | None = None
    name: str
    iin: str
    account: str = Field(description="The account, the word for cash, or a dash")
    sum: str
    left_off: bool = Field(False, description="The benefit changed after the list was drawn, so it is not paid now")
    account_changed: bool = Field(False, description="An official has set the payment details since the last payment")
    repeated: bool = Field(False, description="One of the months was sent before, and recorded as returned")


class ConfirmationResponse(ConfirmationListItem):
    """A command that needs a second official's confirmation, with its details (`says`) and one page of its payees
    (`lines`).
    """

    says: list[CommandConfirmationValue]
    lines: list[ConfirmationLineResponse]
    page: int
    pages: int


async def build_confirmation_list_item(
    work: UnitOfWork, request: ConfirmationRequest, zone: ZoneInfo, language: Language
) -> ConfirmationListItem:
    proposal = request.proposal
    return ConfirmationListItem(
        id=request.request,
        provider=proposal.provider,
        kind=proposal.kind,
        title=get_display_name_for_code("confirmations", proposal.kind, language),
        state=request.state,
        application=proposal.application,
        entitlement=proposal.entitlement,
        recipient=request.recipient.text if request.recipient else None,
        author=await load_official_name(work, request.requested_by) or UNKNOWN_NAME_PLACEHOLDER,
        at=request.requested_at.astimezone(zone),
        closed_by=await load_official_name(work, request.closed_by),
        note=request.note.text if request.note else None,
    )


async def build_confirmation_response(
    work: UnitOfWork, request: ConfirmationRequest, page: int, language: Language
) -> ConfirmationResponse:
    proposal, lines, pages = request.proposal, list[ConfirmationLineResponse](), 0
    if request.state == "waiting" and proposal.kind == "pay-list":
        keys = list(proposal.pinned_versions)
        drawn = await load_queued_pay_list_payments(
            work, request, keys[(page - 1) * PAYEES_PER_PAGE : page * PAYEES_PER_PAGE]
        )
        lines, pages = (
            [_build_payee_line_for_pay_list(payment, language) for payment in drawn],
            -(-len(keys) // PAYEES_PER_PAGE),
        )
    elif request.state == "waiting" and proposal.kind == "list-payment" and proposal.application:
        lines, pages = await _build_payee_lines_for_recipient_list(work, proposal.application, page, language)
    item = await build_confirmation_list_item(work, request, (await load_payer(work, proposal.provider)).zone, language)
    values = await describe_queued_command(work, request, language)
    if request.state == "confirmed" and "new_account" in values:  # The replaced details are not kept in the request.
        values.pop("account", None)
    says = format_confirmation_values("confirm-request", values, language)
    return ConfirmationResponse(**dict(item), says=says, lines=lines, page=page, pages=pages)


def _build_payee_line_for_pay_list(payment: DuePayment, language: Language) -> ConfirmationLineResponse:
    case, entitlement, months = payment
    payee, sent = get_payee(case, entitlement), entitlement.sent_payments
    return ConfirmationLineResponse(
        application=case.application,
        entitlement=entitlement.key,
        name=payee.name,
        iin=payee.number,
        account=format_payment_details(payee.details, language),
        sum=f"{entitlement.calculate_unpaid_sum_for_months(months):.2f}",
        left_off=not months,
        account_changed=sent[-1].to != payee.details if sent else bool(list_payment_details_changes(case, entitlement)),
        repeated=any(earlier.month in months for earlier in sent),
    )


async def _build_payee_lines_for_recipient_list(
    work: UnitOfWork, application: UUID, part: int, language: Language
) -> tuple[list[ConfirmationLineResponse], int]:
    """Return the payees of one batch of a list of people, and the number of batches."""
    case = await load_case(work, application)
    listed, determined = case.get_latest_event(PeopleProposed), case.get_latest_event(ApplicationDetermined)
    if not (listed and determined and determined.gives):
        return [], 0
    lines = [
        ConfirmationLineResponse(
            application=application,
            name=get_personal_text_or_empty(person.name),
            iin=get_personal_text_or_empty(person.number),
            account=format_payment_details(PaymentDetails(iban=person.account), language),
            sum=determined.gives.sum,
        )
        for person in (await load_payable_people(work, case, part) if part <= listed.parts else ())
    ]
    return lines, listed.parts
