"""The HTTP route that appoints a person to a commission or council. It also updates the upcoming sittings."""

from uuid import UUID

from fastapi import APIRouter

from services.commission.access import COMMISSION_API_PREFIX, OperatorCommandRequest
from services.commission.body.commands import AppointToDecidingBody
from services.commission.handlers import appoint_to_deciding_body
from shared.web.command_execution import CommandAcceptedResponse

router = APIRouter(prefix=COMMISSION_API_PREFIX, tags=["bodies"])


@router.post("/bodies/{body}/appointments", name="give_seat", summary="Appoint a person to a seat from a given day")
async def appoint_person_to_deciding_body(
    body: UUID, by: OperatorCommandRequest, command: AppointToDecidingBody
) -> CommandAcceptedResponse:
    return await by.execute(appoint_to_deciding_body, body, command)
