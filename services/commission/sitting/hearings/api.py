"""HTTP routes for the hearings of applicants whom a commission or council has voted to refuse."""

from uuid import UUID

from fastapi import APIRouter, Request

from services.commission.access import COMMISSION_API_PREFIX, SecretaryCommandRequest, SittingViewerCaller
from services.commission.sitting import commands
from services.commission.sitting.access import load_cases, load_sitting_for_reader
from services.commission.sitting.hearings import handlers as hearing_handlers
from services.commission.sitting.hearings.schemas import RefusedItemResponse, load_refused_item_response
from shared.web.command_execution import CommandAcceptedResponse
from shared.web.command_request import begin_unit_of_work_for_reading, log_data_access
from shared.web.language import RequestLanguage

router = APIRouter(prefix=COMMISSION_API_PREFIX + "/sittings/{sitting}", tags=["sittings"])


@router.get("/refused-items", summary="The refused items, and what their hearings wait for")
async def list_refused_items(
    sitting: UUID, request: Request, caller: SittingViewerCaller, language: RequestLanguage
) -> list[RefusedItemResponse]:
    work = await begin_unit_of_work_for_reading(request, caller)
    loaded, _ = await load_sitting_for_reader(work, sitting, caller)
    refused = [i.application for i in loaded.active_agenda_items if i.vote_count and i.vote_count.outcome == "refused"]
    await log_data_access(request, caller, refused)
    cases = await load_cases(work, refused)
    return [
        await load_refused_item_response(work, sitting, loaded.items[case.application], case, language)
        for case in cases
    ]


@router.post("/items/{application}/announcement", summary="Announce a vote against that was closed without a hearing")
async def announce_vote(sitting: UUID, application: UUID, by: SecretaryCommandRequest) -> CommandAcceptedResponse:
    """Notify the applicant that the commission voted to refuse the application, so that they can object.

    This is needed only for a vote that was closed before the policy `hearing` was switched on. Later votes are
    announced automatically.
    """
    return await by.execute(hearing_handlers.announce_vote, sitting, application, by.document_issuer)


@router.post("/items/{application}/answers", summary="Record the body's answers to the applicant's objections")
async def answer_objections(
    sitting: UUID, application: UUID, by: SecretaryCommandRequest, command: commands.AnswerObjections
) -> CommandAcceptedResponse:
    return await by.execute(hearing_handlers.answer_objections, sitting, application, command)


@router.post("/items/{application}/deferral", summary="Undo the vote on an item, and leave it to another sitting")
async def defer_item(
    sitting: UUID, application: UUID, by: SecretaryCommandRequest, command: commands.DeferAgendaItem
) -> CommandAcceptedResponse:
    """Undo the vote on an agenda item and take the item off the agenda.

    Signatures on a drafted protocol become void. The other agenda items keep their decisions and their hearings.
    """
    return await by.execute(hearing_handlers.defer_item, sitting, application, command)
