"""The REST routes of the register of complaints."""

from typing import Annotated

from fastapi import APIRouter, Depends, Query, Request

from services.intake.access import INTAKE_API_PREFIX
from services.intake.offices.complaint_register.commands import ComplaintRegisterParameters, SearchComplaints
from services.intake.offices.complaint_register.projections import (
    COMPLAINTS_PROJECTION,
    count_overdue_complaints,
    fetch_complaints,
)
from services.intake.offices.complaint_register.schemas import (
    ComplaintRegisterPage,
    OverdueComplaints,
    build_complaint_register_row,
)
from services.intake.offices.register.filters import CallerAllowedToReadRegister, PeriodAndServiceFilters
from services.intake.offices.search.conditions import CallerAllowedToSearch, build_search_condition
from shared.case.loading import load_regulation_editions
from shared.identity.tokens import Caller
from shared.texts.languages import Language
from shared.web.command_request import begin_unit_of_work_for_reading, log_data_access
from shared.web.idempotency import allow_without_idempotency_key
from shared.web.language import RequestLanguage
from shared.web.read_your_writes import ReadYourWrites

router = APIRouter(
    prefix=f"{INTAKE_API_PREFIX}/register",
    tags=["register"],
    dependencies=[Depends(ReadYourWrites(COMPLAINTS_PROJECTION.name))],
)


@router.get("/complaints", summary="List the complaints in the cases of the caller's offices, newest first")
async def list_register_of_complaints(
    request: Request,
    caller: CallerAllowedToReadRegister,
    language: RequestLanguage,
    asked: Annotated[ComplaintRegisterParameters, Query()],
) -> ComplaintRegisterPage:
    """List one page of complaints. Each applicant whose name is returned is recorded in the access log."""
    return await _build_page(request, caller, language, asked, None)


@router.post(
    "/complaints/searches",
    summary="Search the complaints by number, applicant or subject",
    dependencies=[Depends(allow_without_idempotency_key)],
)
async def search_register_of_complaints(
    request: Request,
    caller: CallerAllowedToSearch,
    language: RequestLanguage,
    asked: SearchComplaints,
) -> ComplaintRegisterPage:
    """Return all complaints in the matching cases. Each applicant whose name is returned is recorded in the access log."""
    return await _build_page(request, caller, language, asked, asked.sought)


async def _build_page(
    request: Request, caller: Caller, language: Language, asked: ComplaintRegisterParameters, sought: str | None
) -> ComplaintRegisterPage:
    work = await begin_unit_of_work_for_reading(request, caller)
    search = await build_search_condition(request, work, sought) if sought else None
    found = await fetch_complaints(work, caller, asked, search)
    editions = await load_regulation_editions(work.store, {row["edition"] for row in found.rows})
    items = [
        build_complaint_register_row(row, editions[row["edition"]].edition, caller, work.now, language)
        for row in found.rows
    ]
    await log_data_access(request, caller, {item.application for item in items if item.applicant})
    return ComplaintRegisterPage(items=items, next=found.next, total=found.total)


@router.get("/complaints/overdue", summary="Count the open complaints that are past a deadline")
async def get_overdue_complaints(
    request: Request, caller: CallerAllowedToReadRegister, filters: Annotated[PeriodAndServiceFilters, Query()]
) -> OverdueComplaints:
    work = await begin_unit_of_work_for_reading(request, caller)
    return OverdueComplaints(count=await count_overdue_complaints(work, caller, filters))
