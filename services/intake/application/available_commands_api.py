"""The REST route that lists the commands available to the caller for an application."""

from uuid import UUID

from fastapi import APIRouter, Depends, Request

from services.intake.access import INTAKE_API_PREFIX, AnyCaller
from services.intake.application.available_commands import list_available_commands
from shared.case.loading import load_case
from shared.web.available_commands import filter_available_commands
from shared.web.available_commands.schemas import AvailableCommandResponse
from shared.web.command_execution import get_service_node
from shared.web.language import RequestLanguage
from shared.web.read_your_writes import ReadYourWrites

router = APIRouter(prefix=INTAKE_API_PREFIX, tags=["commands"], dependencies=[Depends(ReadYourWrites())])


@router.get(
    "/applications/{application}/commands",
    name="of_application",
    summary="List the commands available for this application",
)
async def list_application_commands(
    request: Request, application: UUID, caller: AnyCaller, language: RequestLanguage
) -> list[AvailableCommandResponse]:
    case = await load_case(await get_service_node(request).begin_unit_of_work(), application)
    return await filter_available_commands(request, list_available_commands(case, caller, language), case)
