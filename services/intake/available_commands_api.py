"""The REST route that lists the commands available for a procedure: register, apply online, or amend its act."""

from zoneinfo import ZoneInfo

from fastapi import APIRouter, Depends, Request

from services.intake.access import INTAKE_API_PREFIX, AnyCaller
from services.intake.cases.application.available_commands import build_register_application_command
from services.intake.cases.application.fee import add_fee_to_filing_forms
from services.intake.cases.application.sum_ceiling import add_maximum_sum_hint_to_forms
from services.intake.cases.draft.available_commands import list_start_application_commands
from services.intake.cases.incomplete.available_commands import list_commands_to_record_missing_documents
from services.intake.regulations.act.available_commands import build_copy_example_procedure_command
from services.intake.regulations.act.available_commands import list_available_commands as list_act_commands
from services.intake.regulations.edition.editions import load_edition_in_force, load_regulation_editions
from services.intake.regulations.edition.refusals import LegalActNotInForce
from shared.case.loading import load_regulation_edition_contents
from shared.case.money.figures import load_entered_reference_amounts
from shared.identity.roles import Role
from shared.web.available_commands import filter_available_commands
from shared.web.available_commands.offer import CandidateCommand
from shared.web.available_commands.schemas import AvailableCommandResponse
from shared.web.command_execution import get_service_node
from shared.web.language import RequestLanguage
from shared.web.read_your_writes import ReadYourWrites

router = APIRouter(prefix=INTAKE_API_PREFIX, tags=["commands"], dependencies=[Depends(ReadYourWrites())])


@router.get(
    "/procedures/{act}/{procedure}/commands",
    name="of_procedure",
    summary="List the commands available for this procedure",
)
async def list_procedure_commands(
    request: Request, act: str, procedure: str, caller: AnyCaller, language: RequestLanguage
) -> list[AvailableCommandResponse]:
    work, code = await get_service_node(request).begin_unit_of_work(), f"{act}/{procedure}"
    available, editions = list[CandidateCommand](), await load_regulation_editions(work.store, code)
    if (
        not editions
        and caller.has_role(Role.OPERATOR)
        and (example := build_copy_example_procedure_command(code, language))
    ):
        return await filter_available_commands(request, [example], zone=ZoneInfo("UTC"))
    if is_operator := caller.has_role(Role.OPERATOR) and editions:
        sibling_editions = [
            other
            for other in await load_regulation_edition_contents(work.store)
            if other.act.code == act and other.code != code
        ]
        available += list_act_commands(
            editions[-1].edition, sibling_editions, await load_entered_reference_amounts(work, act), work.now, language
        )
    try:
        edition = (await load_edition_in_force(work.store, code, work.now)).edition
        now = work.now.astimezone(ZoneInfo(edition.act.zone)).isoformat(timespec="minutes")
        register = await add_fee_to_filing_forms(
            work, edition, [build_register_application_command(edition, caller, now, language)]
        )
        available += [
            *await add_maximum_sum_hint_to_forms(work, edition, work.now, register, language),
            *list_start_application_commands(edition),
            *list_commands_to_record_missing_documents(edition, language),
        ]
    except LegalActNotInForce:
        if not is_operator:
            raise
    return await filter_available_commands(request, available, zone=ZoneInfo(editions[-1].edition.act.zone))
