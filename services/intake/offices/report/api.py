"""HTTP routes of the report on the register's cases, and of the public statistics."""

import asyncio
from typing import Annotated

from fastapi import APIRouter, Depends, Query, Request, Response
from pydantic import BeforeValidator, Field

from services.intake.access import INTAKE_API_PREFIX
from services.intake.offices.register.filters import CallerAllowedToReadRegister, RegisterFilters
from services.intake.offices.report.actions import build_action_backlog_and_duration_report
from services.intake.offices.report.lines import build_case_statistics_report
from services.intake.offices.report.projections import query_grouped_report_rows
from services.intake.offices.report.schemas import (
    ActionReportResponse,
    PublicStatisticsResponse,
    RegisterReportResponse,
)
from services.intake.offices.report.statistics import STATISTICS_CACHE_LIFETIME, build_statistics_response
from services.intake.offices.report.workbook import render_report_workbook
from shared.calendar.today import date_in_default_zone
from shared.tables.xlsx import XLSX_MEDIA_TYPE
from shared.web.access import allow_anyone
from shared.web.command_execution import get_service_node
from shared.web.command_request import begin_unit_of_work_for_reading
from shared.web.commands import FilterText
from shared.web.language import RequestLanguage
from shared.web.openapi import describe_file_response
from shared.web.read_your_writes import ReadYourWrites

MAX_SAMPLE_SIZE = 100_000
READ_YOUR_WRITES_DEPENDENCIES = [Depends(ReadYourWrites("register")), Depends(ReadYourWrites("complaints"))]
OptionalYear = Annotated[
    Annotated[int, Field(ge=1991, le=9999)] | None, BeforeValidator(lambda year: None if year == "" else year)
]

router = APIRouter(prefix=INTAKE_API_PREFIX, tags=["register"])


@router.get(
    "/register/report", summary="Count and sum the register's cases", dependencies=READ_YOUR_WRITES_DEPENDENCIES
)
async def get_register_report(
    request: Request,
    caller: CallerAllowedToReadRegister,
    language: RequestLanguage,
    filters: Annotated[RegisterFilters, Query()],
) -> RegisterReportResponse:
    """Return counts and sums of the cases that the register lists under the same filters. No applicant is named."""
    work = await begin_unit_of_work_for_reading(request, caller)
    return await build_case_statistics_report(work, await query_grouped_report_rows(work, caller, filters), language)


@router.get(
    "/register/report/actions/{act}/{procedure}",
    summary="Count the cases that wait at each action of a service, with the action's median time",
    dependencies=[Depends(ReadYourWrites("register"))],
)
async def get_action_report(
    request: Request,
    caller: CallerAllowedToReadRegister,
    language: RequestLanguage,
    act: str,
    procedure: str,
    provider: Annotated[FilterText | None, Query(description="Only this provider's cases")] = None,
    sample: Annotated[
        int | None, Query(ge=1, le=MAX_SAMPLE_SIZE, description="Take the medians from at most this many random cases")
    ] = None,
) -> ActionReportResponse:
    """Return the number of waiting cases and the median duration for each action of a procedure.

    Only cases that the caller can list in the register are counted. Median durations cover the last 90 days.
    """
    work = await begin_unit_of_work_for_reading(request, caller)
    return await build_action_backlog_and_duration_report(
        work, caller, f"{act}/{procedure}", provider, sample, language
    )


@router.get(
    "/register/report/export",
    summary="The report on the register's cases, as XLSX",
    dependencies=READ_YOUR_WRITES_DEPENDENCIES,
    response_class=Response,
    responses=describe_file_response(XLSX_MEDIA_TYPE),
)
async def export_register_report(
    request: Request,
    caller: CallerAllowedToReadRegister,
    language: RequestLanguage,
    filters: Annotated[RegisterFilters, Query()],
) -> Response:
    work = await begin_unit_of_work_for_reading(request, caller)
    report = await build_case_statistics_report(work, await query_grouped_report_rows(work, caller, filters), language)
    content = await asyncio.to_thread(render_report_workbook, report, filters, work.now, language)
    days = [day for day in (filters.first_day, filters.last_day) if day] or [date_in_default_zone(work.now)]
    headers = {"Content-Disposition": f"attachment; filename=report_{'_'.join(map(str, days))}.xlsx"}
    return Response(content, media_type=XLSX_MEDIA_TYPE, headers=headers)


@router.get(
    "/statistics",
    summary="Public statistics of each service for a year",
    dependencies=[Depends(allow_anyone), *READ_YOUR_WRITES_DEPENDENCIES],
)
async def get_public_statistics(
    request: Request,
    response: Response,
    language: RequestLanguage,
    provider: Annotated[FilterText | None, Query(description="Only this provider's services")] = None,
    year: Annotated[OptionalYear, Query(description="By default the latest year with figures")] = None,
) -> PublicStatisticsResponse:
    """Return each service's statistics for a year. They are recalculated once an hour.

    A service with fewer than ten decisions in the year is left out.
    """
    node = get_service_node(request)
    now = await node.read_clock()
    counted = await request.app.state.statistics.load(node.store, now)
    seconds_left = (STATISTICS_CACHE_LIFETIME - abs(now - counted.at)).total_seconds()
    response.headers["Cache-Control"] = f"public, max-age={seconds_left:.0f}"
    return build_statistics_response(counted, provider or None, year, language)
