"""The REST route that lists the commands available for a draft."""

from typing import Annotated, Literal
from uuid import UUID

from fastapi import APIRouter, Query, Request

from services.intake.access import INTAKE_API_PREFIX
from services.intake.cases.application.fee import add_fee_to_filing_forms
from services.intake.cases.application.sum_ceiling import add_maximum_sum_hint_to_forms
from services.intake.cases.draft.api import ApplicantCaller, list_missing_documents
from services.intake.cases.draft.available_commands import list_available_commands
from services.intake.cases.draft.handlers import load_visible_draft
from shared.web.available_commands import filter_available_commands
from shared.web.available_commands.offer import CandidateCommand
from shared.web.available_commands.schemas import AvailableCommandResponse
from shared.web.command_execution import get_service_node
from shared.web.language import RequestLanguage

router = APIRouter(prefix=f"{INTAKE_API_PREFIX}/drafts", tags=["commands"])


@router.get("/{draft}/commands", name="of_draft", summary="List the commands available for this draft")
async def list_draft_commands(
    request: Request,
    draft: UUID,
    caller: ApplicantCaller,
    language: RequestLanguage,
    members: Annotated[
        Literal["own-data", "project"],
        Query(description="The form that names the household's members, if each has answers"),
    ] = "own-data",
) -> list[AvailableCommandResponse]:
    work = await get_service_node(request).begin_unit_of_work()
    current_draft = await load_visible_draft(work, caller, draft)
    edition = current_draft.edition
    candidates = list_available_commands(current_draft, caller, language, has_members_in_answers=members == "project")
    offers = await add_fee_to_filing_forms(work, edition, candidates)
    if current_draft.content.list_missing_documents(current_draft.asked_documents):
        offers = [*offers, CandidateCommand("list-missing-documents", list_missing_documents, {"draft": draft})]
    return await filter_available_commands(
        request,
        await add_maximum_sum_hint_to_forms(work, edition, work.now, offers, language),
        zone=edition.provider_calendar.zone,
    )
