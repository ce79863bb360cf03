"""The HTTP route that appoints a person to a seat. It changes both a body and its sittings."""

from uuid import UUID

from fastapi import APIRouter

from services.commission.access import PREFIX, ByOperator
from services.commission.body.commands import Appoint
from services.commission.handlers import appoint
from shared.web.command_execution import Accepted

router = APIRouter(prefix=PREFIX, tags=["bodies"])


@router.post("/bodies/{body}/appointments", summary="Appoint a person to a seat from a given day")
async def give_seat(body: UUID, by: ByOperator, command: Appoint) -> Accepted:
    return await by.execute(appoint, body, command)
