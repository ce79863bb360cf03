"""REST routes to list, search, count and export the institute's register."""

from typing import Annotated, get_args

from fastapi import APIRouter, Depends, Query, Request, Response

from services.intake.access import INTAKE_API_PREFIX
from services.intake.identity.account import accounts
from services.intake.offices.examination_register.commands import (
    ExaminationFilters,
    ExaminationPageParameters,
    SearchExaminations,
    SortedExaminationFilters,
)
from services.intake.offices.examination_register.export import EXAMINATION_REGISTER_LAYOUT
from services.intake.offices.examination_register.projections import (
    EXAMINATIONS_PROJECTION,
    build_examinations_condition,
    count_examinations,
    list_providers_with_role,
)
from services.intake.offices.examination_register.schemas import (
    ExaminationCounts,
    ExaminationPage,
    ExpertWorkload,
    build_examination_row_responses,
)
from services.intake.offices.register.export import MAX_EXPORTED_ROWS, export_matching_cases
from services.intake.offices.register.filters import RegisterSqlCondition
from services.intake.offices.register.projections import add_search_condition, fetch_register_page
from services.intake.offices.register.rows import build_name_sort_key
from services.intake.offices.search.conditions import build_search_condition
from shared.case.examination import ExaminationState
from shared.case.people.officials import load_names_of_officials
from shared.identity.roles import INSTITUTE_ROLES, AccountRoleGrant, Role
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.tables.xlsx import XLSX_MEDIA_TYPE
from shared.texts.languages import Language
from shared.web.access import allow_roles
from shared.web.command_request import begin_unit_of_work_for_reading, log_data_access
from shared.web.idempotency import allow_without_idempotency_key
from shared.web.language import RequestLanguage
from shared.web.openapi import describe_file_response
from shared.web.read_your_writes import ReadYourWrites

InstituteCaller = Annotated[Caller, Depends(allow_roles(*INSTITUTE_ROLES))]

router = APIRouter(
    prefix=f"{INTAKE_API_PREFIX}/register/examinations",
    tags=["register"],
    dependencies=[Depends(ReadYourWrites(EXAMINATIONS_PROJECTION.name))],
)


@router.get("", summary="List the institute's cases, or an expert's own, with who examines each")
async def list_examination_register(
    request: Request,
    caller: InstituteCaller,
    language: RequestLanguage,
    asked: Annotated[ExaminationPageParameters, Query()],
) -> ExaminationPage:
    """Return one page of cases. Each applicant whose name is returned is recorded in the access log."""
    work = await begin_unit_of_work_for_reading(request, caller)
    predicate = await build_examinations_condition(work, caller, asked)
    return await _build_page(request, work, caller, predicate, asked, language)


@router.post(
    "/searches",
    summary="Search the institute's register by number, applicant or project",
    dependencies=[Depends(allow_without_idempotency_key)],
)
async def search_examination_register(
    request: Request, caller: InstituteCaller, language: RequestLanguage, asked: SearchExaminations
) -> ExaminationPage:
    work = await begin_unit_of_work_for_reading(request, caller)
    predicate = await build_examinations_condition(work, caller, asked)
    add_search_condition(predicate, await build_search_condition(request, work, asked.sought))
    return await _build_page(request, work, caller, predicate, asked, language)


@router.get("/counts", summary="Count the institute's cases by state, and each expert's load")
async def count_examination_register(
    request: Request, caller: InstituteCaller, filters: Annotated[ExaminationFilters, Query()]
) -> ExaminationCounts:
    work = await begin_unit_of_work_for_reading(request, caller)
    counts, workloads = await count_examinations(work, caller, filters)
    by_state = {state: counts.get(state, 0) for state in get_args(ExaminationState)}
    providers = list_providers_with_role(caller, Role.INSTITUTE_HEAD)
    grants = [AccountRoleGrant(role=Role.INSTITUTE_EXPERT, provider=provider) for provider in providers]
    staff = {account.account for account in await accounts.list_role_holders(work, *grants)}
    officials = await load_names_of_officials(work, staff | workloads.keys())
    return ExaminationCounts(
        counts={"all": sum(by_state.values()), "overdue": counts["overdue"], **by_state},
        experts=[
            ExpertWorkload.model_validate({**official.model_dump(), **workloads.get(official.account, {})})
            for official in sorted(officials.values(), key=lambda official: build_name_sort_key(official.name))
        ],
    )


@router.get(
    "/export",
    summary=f"Download the institute's matching cases, at most {MAX_EXPORTED_ROWS}, as a table",
    response_class=Response,
    responses=describe_file_response(XLSX_MEDIA_TYPE),
)
async def export_examination_register(
    request: Request,
    caller: InstituteCaller,
    language: RequestLanguage,
    asked: Annotated[SortedExaminationFilters, Query()],
) -> Response:
    work = await begin_unit_of_work_for_reading(request, caller)
    predicate = await build_examinations_condition(work, caller, asked)
    return await export_matching_cases(
        request, work, caller, predicate, asked.sort, EXAMINATION_REGISTER_LAYOUT, language, None
    )


async def _build_page(
    request: Request,
    work: UnitOfWork,
    caller: Caller,
    predicate: RegisterSqlCondition,
    asked: ExaminationPageParameters,
    language: Language,
) -> ExaminationPage:
    found = await fetch_register_page(work.store, predicate, asked.sort, asked.cursor, asked.limit)
    items = await build_examination_row_responses(work, found.rows, language)
    await log_data_access(request, caller, [item.id for item in items if item.applicant])
    return ExaminationPage(items=items, next=found.next, total=found.total)
