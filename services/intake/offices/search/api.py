"""REST routes to list, count and search applications in the search index."""

from typing import Annotated

from fastapi import APIRouter, Depends, Query, Request

from services.intake.access import INTAKE_API_PREFIX
from services.intake.offices.search import projections
from services.intake.offices.search.commands import ApplicationFilters, ApplicationListParameters, SearchApplications
from services.intake.offices.search.conditions import (
    CallerAllowedToSearch,
    build_application_number_condition,
    build_search_condition,
)
from services.intake.offices.search.schemas import (
    ApplicationCountsResponse,
    ApplicationListItem,
    build_counts_response,
    build_page_response,
)
from shared.calendar.today import end_of_day
from shared.case.people.read_access import (
    CasePart,
    list_offices_where_caller_reads_all_cases,
    list_roles_reading_all_office_cases,
)
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.pagination import Page
from shared.web.access import allow_roles
from shared.web.command_request import begin_unit_of_work_for_reading, log_data_access
from shared.web.idempotency import allow_without_idempotency_key
from shared.web.language import RequestLanguage
from shared.web.read_your_writes import ReadYourWrites

CallerAllowedToListApplications = Annotated[
    Caller, Depends(allow_roles(*list_roles_reading_all_office_cases(CasePart.PROGRESS)))
]

router = APIRouter(
    prefix=f"{INTAKE_API_PREFIX}/applications",
    tags=["applications"],
    dependencies=[Depends(ReadYourWrites("applications"))],
)


@router.get("", summary="Applications of the caller's providers, newest first")
async def list_applications(
    request: Request,
    caller: CallerAllowedToListApplications,
    language: RequestLanguage,
    asked: Annotated[ApplicationListParameters, Query()],
) -> Page[ApplicationListItem]:
    work = await begin_unit_of_work_for_reading(request, caller)
    query = asked.to_application_query(
        await _list_offices_readable_by_caller(work, caller, CasePart.PROGRESS), work.now
    )
    if asked.number:
        by_number = await build_application_number_condition(work, asked.number)
        rows = await projections.search_application_rows(work.store, by_number, query, asked.limit + 1)
    else:
        rows = await projections.list_application_rows(work.store, query, asked.limit + 1)
    return await build_page_response(work, caller, rows, asked.limit, query.order, language)


@router.get("/counts", summary="Count matching applications: in total, overdue, and due today")
async def count_applications(
    request: Request, caller: CallerAllowedToListApplications, asked: Annotated[ApplicationFilters, Query()]
) -> ApplicationCountsResponse:
    work = await begin_unit_of_work_for_reading(request, caller)
    query = asked.to_application_query(
        await _list_offices_readable_by_caller(work, caller, CasePart.PROGRESS), work.now
    )
    return build_counts_response(
        await projections.count_application_rows(work.store, query, work.now, end_of_day(work.now))
    )


@router.post(
    "/searches",
    name="search",
    summary="Search applications by number, applicant or title",
    dependencies=[Depends(allow_without_idempotency_key)],
)
async def search_applications(
    request: Request,
    caller: CallerAllowedToSearch,
    language: RequestLanguage,
    asked: SearchApplications,
) -> Page[ApplicationListItem]:
    """Search applications. The results include applicants' names, so each result is written to the access log."""
    work = await begin_unit_of_work_for_reading(request, caller)
    query = asked.to_application_query(await _list_offices_readable_by_caller(work, caller, CasePart.SUMMARY), work.now)
    search = await build_search_condition(request, work, asked.sought)
    rows = await projections.search_application_rows(work.store, search, query, asked.limit + 1)
    page = await build_page_response(work, caller, rows, asked.limit, query.order, language, with_names=True)
    await log_data_access(request, caller, [line.id for line in page.items])
    return page


async def _list_offices_readable_by_caller(work: UnitOfWork, caller: Caller, part: CasePart) -> list[str]:
    """Return the offices in whose applications the caller may read `part`, such as the progress or the summary."""
    providers = list_offices_where_caller_reads_all_cases(caller, part)
    return await projections.list_providers(work.store) if providers is None else providers
