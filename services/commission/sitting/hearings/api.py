"""HTTP routes for the hearings of applicants whom a commission or council has voted to refuse."""

from uuid import UUID

from fastapi import APIRouter, Request

from services.commission.access import COMMISSION_API_PREFIX, SittingViewerCaller
from services.commission.sitting.access import load_cases, load_sitting_for_reader
from services.commission.sitting.hearings.schemas import RefusedItemResponse, load_refused_item_response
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
