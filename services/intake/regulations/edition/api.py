"""Public REST routes for reading public-service procedures.

They return the edition in force, the contradictions in its legal text, and how each contradiction is interpreted.
"""

from datetime import date
from typing import Annotated

from fastapi import APIRouter, Depends, Query, Request

from services.intake.access import INTAKE_API_PREFIX
from services.intake.regulations.edition.editions import (
    list_current_editions,
    load_regulation_editions,
    select_current_edition,
)
from services.intake.regulations.edition.estimate_form import build_estimate_form
from services.intake.regulations.edition.guide import ServiceGuideResponse, build_service_guide
from services.intake.regulations.edition.schemas import (
    ProcedureDetailsResponse,
    ProcedureListItem,
    build_procedure_response,
    build_procedure_summary,
)
from shared.case.money.figures import load_entered_reference_amounts
from shared.refusal import NotFound
from shared.web.access import allow_anyone
from shared.web.command_execution import get_service_node
from shared.web.language import RequestLanguage

DateQueryParameter = Annotated[
    date | None, Query(description="The day to ask about; today by the legal clock, if left out")
]

router = APIRouter(prefix=f"{INTAKE_API_PREFIX}/procedures", tags=["procedures"], dependencies=[Depends(allow_anyone)])


@router.get("", summary="List all procedures as of a given day")
async def list_procedures(request: Request, on: DateQueryParameter = None) -> list[ProcedureListItem]:
    node = get_service_node(request)
    now = await node.read_clock()
    return [
        build_procedure_summary(published, day, now)
        for published, day in await list_current_editions(node.store, now, on)
    ]


@router.get("/{act}/{procedure}", name="show_procedure", summary="Get a procedure as of a given day")
async def get_procedure_details(
    request: Request, act: str, procedure: str, on: DateQueryParameter = None
) -> ProcedureDetailsResponse:
    node = get_service_node(request)
    editions = await load_regulation_editions(node.store, f"{act}/{procedure}")
    if not editions:
        raise NotFound
    now = await node.read_clock()
    return build_procedure_response(*select_current_edition(editions, now, on), now)


@router.get("/{act}/{procedure}/guide", summary="Get who can apply, how much is paid in tenge and how long it takes")
async def get_service_guide(
    request: Request, act: str, procedure: str, language: RequestLanguage, on: DateQueryParameter = None
) -> ServiceGuideResponse:
    node = get_service_node(request)
    editions = await load_regulation_editions(node.store, f"{act}/{procedure}")
    if not editions:
        raise NotFound
    work = await node.begin_unit_of_work()
    published, day = select_current_edition(editions, work.now, on)
    guide = build_service_guide(published.edition, day, await load_entered_reference_amounts(work, act))
    today = published.edition.provider_calendar.to_local_date(work.now)  # An estimate is never for another day.
    return guide.model_copy(update={"estimate_form": build_estimate_form(published.edition, today, language)})
