"""The REST route that lists the commands available to the caller for an application."""

from uuid import UUID

from fastapi import APIRouter, Depends, Request

from services.intake.access import INTAKE_API_PREFIX, AnyCaller
from services.intake.agencies.question.available_commands import list_commands_to_ask_agencies
from services.intake.cases.application.available_commands import list_available_commands
from services.intake.cases.application.domain import Application
from services.intake.cases.application.sum_ceiling import add_maximum_sum_hint_to_forms
from services.intake.cases.conversation.available_commands import list_conversation_commands
from services.intake.cases.conversation.domain import Conversation
from services.intake.cases.mistake.available_commands import list_commands_that_undo_mistakes
from services.intake.cases.obligation.available_commands import list_obligation_commands
from services.intake.cases.takeover.available_commands import list_takeover_commands
from services.intake.disputes.complaint.available_commands import list_complaint_commands
from services.intake.disputes.complaint.registering import have_decisions_arrived
from services.intake.disputes.demand.available_commands import list_demand_commands
from services.intake.disputes.hearing.available_commands import (
    build_announce_refusal_commands,
    list_hearing_reply_commands,
)
from services.intake.disputes.revocation.available_commands import list_revocation_commands
from services.intake.disputes.successor.available_commands import list_commands_to_cancel_refusal
from services.intake.identity.account.counter_api import list_commands_to_decide_clerk_requests
from shared.case.conversation import is_anybody_waiting_in_conversation
from shared.case.eligibility import list_usable_ground_titles
from shared.case.loading import load_case
from shared.case.people.parties import is_caller_party_to_case
from shared.identity.roles import Role
from shared.web.available_commands import filter_available_commands
from shared.web.available_commands.hearing import adapt_commands_to_hearing, has_prefilled_refusal_reasons
from shared.web.available_commands.schemas import AvailableCommandResponse
from shared.web.available_commands.selection import SelectedCommands
from shared.web.available_commands.typed_fields import shows_earlier_answers
from shared.web.command_execution import get_service_node
from shared.web.command_request import identify_caller, log_data_access
from shared.web.language import RequestLanguage
from shared.web.read_your_writes import ReadYourWrites

COMMAND_NAMES_WITH_APPLICANT_DATA = (
    "correct-registration",
    "correct-phone",
    "register-again",
    "revoke-grant",
    "demand-repayment",
    "intend-demand-for-breach",
    "record-breach",
)
"""The commands whose forms are prefilled with the applicant's name, contact details or objections.

A response that includes such a form reveals personal data, so it is recorded in the access log.
"""

router = APIRouter(prefix=INTAKE_API_PREFIX, tags=["commands"], dependencies=[Depends(ReadYourWrites())])


@router.get(
    "/applications/{application}/commands",
    name="of_application",
    summary="List the commands available for this application",
)
async def list_application_commands(
    request: Request,
    application: UUID,
    caller: AnyCaller,
    language: RequestLanguage,
    selection: SelectedCommands,
) -> list[AvailableCommandResponse]:
    work = await get_service_node(request).begin_unit_of_work()
    may_complain = caller.has_role(Role.APPLICANT) or caller.has_role(Role.CHANCELLERY)
    has_decisions = not may_complain or await have_decisions_arrived(work.store)
    # The dry runs load these aggregates.
    await work.prefetch_events(
        [str(application)], [Application.create_id(application), Conversation.create_id(application)]
    )
    case = await load_case(work, application)
    grounds = await list_usable_ground_titles(work, case, language) if case.get_steps_of_kind("check") else {}
    has_conversation = (
        not selection.is_awaited_conversation_only
        or is_anybody_waiting_in_conversation(case)
        or await is_caller_party_to_case(work, identify_caller(request, caller), case)  # Their dry run says so.
    )
    offers = [
        *await list_commands_to_decide_clerk_requests(work, case, caller),
        *list_available_commands(case, caller, language, grounds),
        *list_hearing_reply_commands(case, caller, work.now, language),
        *list_complaint_commands(case, caller, work.now, language, has_decisions=has_decisions),
        *(list_conversation_commands(case, caller, work.now, language) if has_conversation else ()),
        *await list_commands_to_ask_agencies(work, case, caller, language),
        *await list_commands_that_undo_mistakes(work, case, caller, language),
        *list_takeover_commands(case),
        *list_commands_to_cancel_refusal(case, caller),
        *await list_demand_commands(work, case, caller, language),
        *await list_obligation_commands(work, case, caller, language),
        *list_revocation_commands(case, caller, language),
    ]
    offers = await add_maximum_sum_hint_to_forms(work, case.edition, case.applied_at, offers, language)
    offers = await adapt_commands_to_hearing(
        work, case, caller, offers, build_announce_refusal_commands(case), language
    )
    commands = await filter_available_commands(request, selection.apply(offers, case), case)
    has_applicant_data = any(
        c.name in COMMAND_NAMES_WITH_APPLICANT_DATA or shows_earlier_answers(c.form) for c in commands
    )
    if has_applicant_data or has_prefilled_refusal_reasons(commands):
        await log_data_access(request, caller, [application])
    return commands
