"""REST routes that list the account commands available to the operator."""

from uuid import UUID

from fastapi import APIRouter, Depends, Request

from services.intake.access import INTAKE_API_PREFIX, OperatorOrAuditorCaller
from services.intake.identity.account import accounts
from services.intake.offices.staff.available_commands import (
    build_command_to_create_account,
    build_import_staff_command,
    list_account_commands,
)
from services.intake.offices.staff.lookup import must_hide_name_and_email_of_account
from shared.case.loading import load_regulation_edition_contents
from shared.web.available_commands import filter_available_commands
from shared.web.available_commands.schemas import AvailableCommandResponse
from shared.web.command_request import begin_unit_of_work_for_reading
from shared.web.language import RequestLanguage
from shared.web.read_your_writes import ReadYourWrites

router = APIRouter(prefix=f"{INTAKE_API_PREFIX}/accounts", tags=["commands"], dependencies=[Depends(ReadYourWrites())])


@router.get("/commands", name="about_accounts", summary="List the commands available for accounts")
async def get_account_collection_commands(
    request: Request, caller: OperatorOrAuditorCaller, language: RequestLanguage
) -> list[AvailableCommandResponse]:
    work = await begin_unit_of_work_for_reading(request, caller)
    open_account = build_command_to_create_account(
        await load_regulation_edition_contents(work.store, work.now), language
    )
    return await filter_available_commands(request, [open_account, build_import_staff_command()])


@router.get("/{account}/commands", name="about_account", summary="List the commands available for this account")
async def get_account_commands(
    request: Request, account: UUID, caller: OperatorOrAuditorCaller, language: RequestLanguage
) -> list[AvailableCommandResponse]:
    work = await begin_unit_of_work_for_reading(request, caller)
    aggregate = await accounts.load_account_by_id(work, account)
    editions = await load_regulation_edition_contents(work.store, work.now)
    is_withheld = await must_hide_name_and_email_of_account(work, caller, aggregate)
    return await filter_available_commands(request, list_account_commands(aggregate, editions, language, is_withheld))
