"""REST routes to list, search, count and export the register, which is the table of all cases of an office."""

from collections.abc import Sequence
from typing import Annotated

from fastapi import APIRouter, Depends, Query, Request, Response

from services.intake.access import INTAKE_API_PREFIX
from services.intake.offices.register import projections
from services.intake.offices.register.choices import build_register_filter_choices
from services.intake.offices.register.commands import (
    RegisterPageParameters,
    RegisterSort,
    SearchRegister,
    SortedRegisterFilters,
)
from services.intake.offices.register.export import MAX_EXPORTED_ROWS, OFFICE_REGISTER_LAYOUT, export_matching_cases
from services.intake.offices.register.filters import (
    CallerAllowedToReadRegister,
    RegisterFilters,
    RegisterSqlCondition,
    build_case_register_sql_condition,
)
from services.intake.offices.register.schemas import (
    RegisterChoices,
    RegisterCounts,
    RegisterPage,
    RegisterRow,
    build_counts_response,
    build_register_row_responses,
)
from services.intake.offices.register.totals.projections import format_totals_sql
from services.intake.offices.search.conditions import CallerAllowedToSearch, build_search_condition
from shared.case.excerpts import load_case_excerpts
from shared.case.people.address import get_applicant_address
from shared.case.people.read_access import (
    CasePart,
    list_offices_where_caller_reads_all_cases,
)
from shared.contracts.payment_details import ApplicantDetailsGiven
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.tables.xlsx import XLSX_MEDIA_TYPE
from shared.texts.languages import Language
from shared.web.command_request import begin_unit_of_work_for_reading, log_data_access
from shared.web.commands import FilterText
from shared.web.idempotency import allow_without_idempotency_key
from shared.web.language import RequestLanguage
from shared.web.openapi import describe_file_response
from shared.web.read_your_writes import ReadYourWrites

router = APIRouter(
    prefix=f"{INTAKE_API_PREFIX}/register", tags=["register"], dependencies=[Depends(ReadYourWrites("register"))]
)


@router.get("", summary="List the cases of the caller's offices, with the person first")
async def list_register(
    request: Request,
    caller: CallerAllowedToReadRegister,
    language: RequestLanguage,
    asked: Annotated[RegisterPageParameters, Query()],
) -> RegisterPage:
    """Return one page of cases. Each applicant whose name is returned is recorded in the access log."""
    work = await begin_unit_of_work_for_reading(request, caller)
    return await _build_register_page(
        request, work, caller, await build_case_register_sql_condition(work, caller, asked), asked, language
    )


@router.post(
    "/searches",
    summary="Search the register by number, applicant or subject",
    dependencies=[Depends(allow_without_idempotency_key)],
)
async def search_register(
    request: Request,
    caller: CallerAllowedToSearch,
    language: RequestLanguage,
    asked: SearchRegister,
) -> RegisterPage:
    """Return one page of cases. Each applicant whose name is returned is recorded in the access log."""
    work = await begin_unit_of_work_for_reading(request, caller)
    predicate = await build_case_register_sql_condition(work, caller, asked, CasePart.SUMMARY)
    projections.add_search_condition(predicate, await build_search_condition(request, work, asked.sought))
    return await _build_register_page(request, work, caller, predicate, asked, language)


@router.get("/counts", summary="Count the matching cases by outcome and by lateness")
async def count_register(
    request: Request, caller: CallerAllowedToReadRegister, filters: Annotated[RegisterFilters, Query()]
) -> RegisterCounts:
    work = await begin_unit_of_work_for_reading(request, caller)
    predicate = await build_case_register_sql_condition(work, caller, filters)
    return build_counts_response(await projections.count_cases_by_status(work, predicate, filters))


@router.get("/choices", summary="List the values of the register's filters, with their titles")
async def list_register_choices(
    request: Request,
    caller: CallerAllowedToReadRegister,
    language: RequestLanguage,
    holder: Annotated[FilterText | None, Query(description="A value of the filter `holder`, to get its title")] = None,
) -> RegisterChoices:
    work = await begin_unit_of_work_for_reading(request, caller)
    return await build_register_filter_choices(work, caller, language, holder)


@router.get(
    "/export",
    summary=f"Download all matching cases, at most {MAX_EXPORTED_ROWS}, as a table",
    response_class=Response,
    responses=describe_file_response(XLSX_MEDIA_TYPE),
)
async def export_register(
    request: Request,
    caller: CallerAllowedToReadRegister,
    language: RequestLanguage,
    asked: Annotated[SortedRegisterFilters, Query()],
) -> Response:
    """Download the matching cases as XLSX. Each named applicant is recorded in the access log before the download starts."""
    work = await begin_unit_of_work_for_reading(request, caller)
    predicate = await build_case_register_sql_condition(work, caller, asked)
    sort = _choose_permitted_sort_order(caller, asked)
    return await export_matching_cases(
        request, work, caller, predicate, sort, OFFICE_REGISTER_LAYOUT, language, CasePart.SUMMARY
    )


async def _build_register_page(
    request: Request,
    work: UnitOfWork,
    caller: Caller,
    predicate: RegisterSqlCondition,
    asked: RegisterPageParameters,
    language: Language,
) -> RegisterPage:
    sort, totals_sql = _choose_permitted_sort_order(caller, asked), format_totals_sql(predicate, asked)
    found = await projections.fetch_register_page(work.store, predicate, sort, asked.cursor, asked.limit, totals_sql)
    items = await build_register_row_responses(work, caller, found.rows, language)
    if asked.addresses:
        await _add_addresses(work, [item for item in items if item.applicant])
    await log_data_access(request, caller, [item.id for item in items if item.applicant])
    return RegisterPage(items=items, next=found.next, total=found.total)


async def _add_addresses(work: UnitOfWork, rows: Sequence[RegisterRow]) -> None:
    cases = await load_case_excerpts(work, (row.id for row in rows), (ApplicantDetailsGiven,))
    for row in rows:
        row.address = get_applicant_address(cases[row.id])


def _choose_permitted_sort_order(caller: Caller, asked: SortedRegisterFilters) -> RegisterSort:
    """Return the requested sort order, but replace sorting by name with sorting by date if the caller may not read all names.

    The order of the rows would otherwise reveal something about the hidden names.
    """
    reads_all_names = list_offices_where_caller_reads_all_cases(
        caller, CasePart.SUMMARY
    ) == list_offices_where_caller_reads_all_cases(caller, CasePart.PROGRESS)
    return "received" if asked.sort == "applicant" and not reads_all_names else asked.sort
