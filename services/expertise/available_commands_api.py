"""The HTTP route that lists the caller's available commands in the expertise service."""

from contextlib import suppress
from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Request

from services.expertise.access import API_PREFIX
from services.expertise.available_commands import list_examination_commands
from services.expertise.handlers import find_drafts, load_examination
from services.expertise.refusals import ApplicationNotUnderExamination
from services.expertise.report.available_commands import list_commands_for_filing_reports
from shared.case.loading import load_case
from shared.case.people.parties import is_caller_party_to_case
from shared.case.refusals import NoSuchStep
from shared.identity.roles import ACCOUNT_ROLES
from shared.identity.tokens import Caller
from shared.web.access import allow_roles
from shared.web.available_commands import filter_available_commands
from shared.web.available_commands.schemas import AvailableCommandResponse
from shared.web.available_commands.selection import SelectedCommands
from shared.web.available_commands.time_limits import list_suspend_resume_extend_commands
from shared.web.available_commands.typed_fields import shows_earlier_answers
from shared.web.command_execution import get_service_node
from shared.web.command_request import identify_caller, log_data_access
from shared.web.language import RequestLanguage
from shared.web.read_your_writes import ReadYourWrites

router = APIRouter(prefix=API_PREFIX, tags=["commands"], dependencies=[Depends(ReadYourWrites())])


@router.get(
    "/applications/{application}/commands",
    name="of_application",
    summary="Commands available to me in this application's expertise",
)
async def list_application_commands(
    request: Request,
    application: UUID,
    caller: Annotated[Caller, Depends(allow_roles(*ACCOUNT_ROLES))],
    language: RequestLanguage,
    selection: SelectedCommands,
) -> list[AvailableCommandResponse]:
    work = await get_service_node(request).begin_unit_of_work()
    case = await load_case(work, application)
    offers = [*list_commands_for_filing_reports(case, caller, language)]
    with suppress(NoSuchStep, ApplicationNotUnderExamination):
        examination = await load_examination(work, case)
        own = await find_drafts(work, examination, caller.account) if caller.account in examination.experts else None
        offers += list_examination_commands(case, examination, own.drafts if own else {}, caller, language)
        if await is_caller_party_to_case(work, identify_caller(request, caller), case):
            offers = [offer for offer in offers if offer.name != "replace-expert"]  # its URL names the expert
    if offers or case.is_this_service_responsible:
        offers += list_suspend_resume_extend_commands(case, language)
    commands = await filter_available_commands(request, selection.apply(offers, case), case)
    if any(shows_earlier_answers(command.form) for command in commands):
        await log_data_access(request, caller, [application])
    return commands
