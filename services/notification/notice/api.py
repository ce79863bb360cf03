"""Routes to list the available commands about an application's notices."""

from decimal import Decimal
from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Request

from services.notification.delivery.available_commands import list_hand_over_commands
from services.notification.notice import handlers
from services.notification.notice.handlers import APPLICATION_URL_PREFIX
from services.notification.result_mail.available_commands import build_choose_result_by_email_command
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.people.notice_channels import build_notice_channel_choices
from shared.contracts.commission import ApplicationDetermined
from shared.identity.roles import ACCOUNT_ROLES
from shared.identity.tokens import Caller
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code
from shared.web.access import allow_roles
from shared.web.available_commands import filter_available_commands
from shared.web.available_commands.offer import CandidateCommand
from shared.web.available_commands.schemas import AvailableCommandResponse, format_confirmation_values
from shared.web.available_commands.selection import SelectedCommands
from shared.web.command_execution import get_service_node
from shared.web.language import RequestLanguage
from shared.web.read_your_writes import ReadYourWrites

router = APIRouter(prefix=APPLICATION_URL_PREFIX, tags=["commands"], dependencies=[Depends(ReadYourWrites())])


@router.get("/commands", name="of_application", summary="The notice commands available to me now")
async def list_application_commands(
    request: Request,
    application: UUID,
    _: Annotated[Caller, Depends(allow_roles(*ACCOUNT_ROLES))],
    language: RequestLanguage,
    selection: SelectedCommands,
) -> list[AvailableCommandResponse]:
    work = await get_service_node(request).begin_unit_of_work()
    case = await load_case(work, application)
    is_open = any(opened.step.kind == handlers.NOTIFY_STEP_KIND for opened in case.progress.open_steps)
    choices = {"channel": await build_notice_channel_choices(work, case, language)} if is_open else {}
    command_offer = CandidateCommand(
        "notify", handlers.notify_applicant, {"application": application}, choices=choices, step_kind="notify"
    )
    mailing = (
        [await build_choose_result_by_email_command(work, case)] if "mail" in get_service_node(request).loops else []
    )
    offers = [command_offer, *mailing, *list_hand_over_commands(case, work.now, language)]
    commands = await filter_available_commands(request, selection.apply(offers, case), case)
    for command in commands:
        if (
            command.name == "notify" and is_open and not command.blocked
        ):  # A barred official must not learn the decision.
            command.says.extend(format_confirmation_values(command.name, _summarize_notice(case, language), language))
    return commands


def _summarize_notice(case: Case, language: Language) -> dict[str, str]:
    """Return the outcome that the next notice announces and, for a grant of money, its sum."""
    _, outcome = handlers.get_reported_step_kind_and_outcome(case, handlers.find_manual_notice_step(case))
    decision, vote = case.get_latest_event(ApplicationDetermined), case.standing_vote
    total = decision.gives.total if decision and decision.gives else vote and vote.sum
    summary = {"outcome": get_display_name_for_code("outcomes", outcome, language)}
    return summary | {"total": total} if outcome == "granted" and total and Decimal(total) else summary
