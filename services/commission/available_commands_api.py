"""HTTP routes that list the caller's available commands for an application, a sitting or a deciding body."""

from typing import Annotated
from uuid import UUID
from zoneinfo import ZoneInfo

from fastapi import APIRouter, Depends, Query, Request

from services.commission.access import COMMISSION_API_PREFIX, OperatorOrAuditorCaller
from services.commission.available_commands import (
    list_streams_of_application,
    offer_application_commands,
    offer_sitting_commands,
)
from services.commission.benefits.entitlement.household_record import load_household_record
from services.commission.benefits.stop.other_names import build_iin_name_mismatch_warnings
from services.commission.body.access import get_local_date_of_body, load_all_deciding_bodies, load_deciding_body
from services.commission.body.titles import collect_required_deciding_bodies
from services.commission.body_available_commands import offer_create_deciding_body_commands, offer_membership_commands
from services.commission.decisions.determination.available_commands import (
    build_announce_refusal_commands,
)
from services.commission.decisions.determination.outdated_reports import warn_of_outdated_reports
from services.commission.decisions.review.available_commands import GRANTING_COMMANDS
from services.commission.sitting.access import load_cases
from services.commission.sitting.agenda_available_commands import list_applications_in_agenda_form_choices
from services.commission.sitting.model.domain import Sitting
from shared.case.case import Case
from shared.case.loading import load_case, load_regulation_edition_contents
from shared.case.people.read_access import CaseAccessScope, CasePart, can_read_case_part
from shared.identity.roles import ACCOUNT_ROLES
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language
from shared.web.access import allow_roles
from shared.web.available_commands import filter_available_commands
from shared.web.available_commands.hearing import adapt_commands_to_hearing, has_prefilled_refusal_reasons
from shared.web.available_commands.schemas import AvailableCommandResponse, format_confirmation_values
from shared.web.available_commands.selection import SelectedCommands
from shared.web.command_request import begin_unit_of_work_for_reading, log_data_access
from shared.web.documents import issues_specimens
from shared.web.language import RequestLanguage, negotiate_language
from shared.web.read_your_writes import ReadYourWrites

AnyCaller = Annotated[Caller, Depends(allow_roles(*ACCOUNT_ROLES))]

COMMANDS_THAT_WARN_OF_IIN_REPORTED_UNDER_OTHER_NAME = ("grant-service", "grant-instead", "refuse-service", "pay-list")
COMMANDS_THAT_SHOW_HOUSEHOLD_RECORD = GRANTING_COMMANDS | {"refuse-service"}

router = APIRouter(prefix=COMMISSION_API_PREFIX, tags=["commands"], dependencies=[Depends(ReadYourWrites())])


@router.get(
    "/applications/{application}/commands",
    name="of_application",
    summary="Commands available to me for this application",
)
async def list_application_commands(
    request: Request, application: UUID, caller: AnyCaller, language: RequestLanguage, selection: SelectedCommands
) -> list[AvailableCommandResponse]:
    work = await begin_unit_of_work_for_reading(request, caller)
    await work.prefetch_events([str(application)], list_streams_of_application(application))
    case = await load_case(work, application)
    offers = await offer_application_commands(work, case, caller, language, is_specimen=issues_specimens(request))
    offers = await adapt_commands_to_hearing(
        work, case, caller, offers, build_announce_refusal_commands(case), language
    )
    offers = [warn_of_outdated_reports(case, offer, language) for offer in offers]
    commands = await filter_available_commands(request, selection.apply(offers, case), case)
    if has_prefilled_refusal_reasons(commands) or any(map(_shows_household, commands)):
        await log_data_access(request, caller, [application])
    await _log_access_to_personal_data_in_forms(request, caller, commands)
    await _show_household_record(request, work, caller, case, commands, language)
    warned = [
        command
        for command in commands
        if command.name in COMMANDS_THAT_WARN_OF_IIN_REPORTED_UNDER_OTHER_NAME and not command.blocked
    ]
    if not (warned and case.procedure.gives):
        return commands
    if people := await build_iin_name_mismatch_warnings(work, request.app.state.secret, case, language):
        await log_data_access(request, caller, [application])
        for command in warned:
            command.says.extend(format_confirmation_values(command.name, {"other_name": people}, language))
    return commands


async def _show_household_record(
    request: Request,
    work: UnitOfWork,
    caller: Caller,
    case: Case,
    commands: list[AvailableCommandResponse],
    language: Language,
) -> None:
    """Add the household's stops and debts to the decision forms, if the caller may read the provider's other cases."""
    forms = [command for command in commands if command.name in COMMANDS_THAT_SHOW_HOUSEHOLD_RECORD]
    if not (forms and can_read_case_part(caller, CasePart.EARLIER_HELP, CaseAccessScope(case.registered.provider))):
        return
    record = await load_household_record(work, case, language)
    if record.applications:
        await log_data_access(request, caller, record.applications)
    for command in forms:
        command.says.extend(format_confirmation_values(command.name, record.lines, language))


@router.get(
    "/bodies/commands",
    name="of_bodies",
    summary="Commands available to me for forming bodies",
    dependencies=[Depends(negotiate_language)],
)
async def list_commands_to_form_deciding_bodies(
    request: Request, caller: OperatorOrAuditorCaller
) -> list[AvailableCommandResponse]:
    work = await begin_unit_of_work_for_reading(request, caller)
    editions = await load_regulation_edition_contents(work.store, work.now)
    required_bodies = collect_required_deciding_bodies([one for one in editions if not one.is_unlisted_example])
    return await filter_available_commands(
        request, offer_create_deciding_body_commands(required_bodies, await load_all_deciding_bodies(work))
    )


@router.get(
    "/bodies/{body}/commands",
    name="of_one_body",
    summary="Commands available to me for this body",
    dependencies=[Depends(negotiate_language)],
)
async def list_deciding_body_commands(
    request: Request, body: UUID, caller: OperatorOrAuditorCaller
) -> list[AvailableCommandResponse]:
    work = await begin_unit_of_work_for_reading(request, caller)
    loaded_body = await load_deciding_body(work, body)
    today = get_local_date_of_body(loaded_body, await load_regulation_edition_contents(work.store), work.now)
    return await filter_available_commands(request, offer_membership_commands(loaded_body, today, caller.account))


@router.get("/sittings/{sitting}/commands", name="of_sitting", summary="Commands available to me in this sitting")
async def list_sitting_commands(
    request: Request,
    sitting: UUID,
    caller: AnyCaller,
    language: RequestLanguage,
    item: Annotated[UUID | None, Query(description="An application on the agenda")] = None,
) -> list[AvailableCommandResponse]:
    """Lists the commands for the sitting and its current agenda items.

    With `item`, it lists the commands for that item instead, including its corrections.
    """
    work = await begin_unit_of_work_for_reading(request, caller)
    loaded_sitting = await work.load_aggregate(Sitting, Sitting.create_id(sitting))
    selected = [entry for entry in loaded_sitting.active_agenda_items if entry.application == item]
    offers = await offer_sitting_commands(work, loaded_sitting, caller, language, *selected)
    items = selected or loaded_sitting.current_agenda_items or loaded_sitting.active_agenda_items[:1]
    cases = await load_cases(work, [entry.application for entry in items])
    commands = await filter_available_commands(request, offers, *cases, zone=ZoneInfo(loaded_sitting.terms.zone))
    await _log_access_to_personal_data_in_forms(request, caller, commands)
    return commands


def _shows_household(command: AvailableCommandResponse) -> bool:
    names = {value.name for value in command.says}
    return command.name == "recalculate-benefit" or not names.isdisjoint(
        {"review_causes", "review_after_grant", "left_out", "other_birth_date"}
    )


async def _log_access_to_personal_data_in_forms(
    request: Request, caller: Caller, commands: list[AvailableCommandResponse]
) -> None:
    """Write an access log entry for each case whose personal data appears in the forms of the commands offered to the caller."""
    objected = {UUID(command.item) for command in commands if command.name == "answer-objections" and command.item}
    if applications := list_applications_in_agenda_form_choices(commands) | objected:
        await log_data_access(request, caller, applications)
