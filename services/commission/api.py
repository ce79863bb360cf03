"""HTTP routes that appoint a person to a commission or council, and add that person to its upcoming sittings."""

from uuid import UUID

from fastapi import APIRouter

from services.commission.access import COMMISSION_API_PREFIX, OperatorCommandRequest
from services.commission.body.commands import AppointMemberWithoutAccount, AppointToDecidingBody
from services.commission.handlers import appoint_member_without_account, appoint_to_deciding_body
from shared.web.command_execution import CommandAcceptedResponse

router = APIRouter(prefix=COMMISSION_API_PREFIX, tags=["bodies"])


@router.post("/bodies/{body}/appointments", name="give_seat", summary="Appoint a person to a seat from a given day")
async def appoint_person_to_deciding_body(
    body: UUID, by: OperatorCommandRequest, command: AppointToDecidingBody
) -> CommandAcceptedResponse:
    return await by.execute(appoint_to_deciding_body, body, command)


@router.post("/bodies/{body}/appointments-by-name", summary="Appoint a member who has no account")
async def appoint_by_name(
    body: UUID, by: OperatorCommandRequest, command: AppointMemberWithoutAccount
) -> CommandAcceptedResponse:
    """Returns the new member's `id`. Use that id in every request that asks for a member's account."""
    return await by.execute(appoint_member_without_account, body, command, by.document_issuer)
