"""Response schemas of the commands that wait for a second official."""

from uuid import UUID
from zoneinfo import ZoneInfo

from pydantic import AwareDatetime, BaseModel

from services.commission.benefits.confirmation.domain import ConfirmationKind, ConfirmationRequest, ConfirmationState
from services.commission.benefits.confirmation.schemas import ConfirmationLineResponse
from services.commission.benefits.entitlement.payer import load_payer
from services.commission.payments.payment.confirmables import describe_queued_command, get_confirmable, load_author_name
from shared.case.people.officials import load_official_name
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code
from shared.web.available_commands.schemas import CommandConfirmationValue, format_confirmation_values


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
        author=await load_author_name(work, request, language),
        at=request.requested_at.astimezone(zone),
        closed_by=await load_official_name(work, request.closed_by),
        note=request.note.text if request.note else None,
    )


async def build_confirmation_response(
    work: UnitOfWork, request: ConfirmationRequest, page: int, language: Language
) -> ConfirmationResponse:
    proposal = request.proposal
    list_payees = get_confirmable(request).list_payees if request.state == "waiting" else None
    lines, pages = await list_payees(work, request, page, language) if list_payees else ([], 0)
    item = await build_confirmation_list_item(work, request, (await load_payer(work, proposal.provider)).zone, language)
    values = await describe_queued_command(work, request, language)
    if request.state == "confirmed" and "new_account" in values:  # The replaced details are not kept in the request.
        values.pop("account", None)
    says = format_confirmation_values("confirm-request", values, language)
    return ConfirmationResponse(**dict(item), says=says, lines=lines, page=page, pages=pages)
