"""Routes to upload and read an application's list of recipients, and to get its documents."""

import asyncio
from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, File, Query, Request, Response, UploadFile

from services.intake.access import INTAKE_API_PREFIX, OfficialCaller, OfficialCommandRequest
from services.intake.cases.recipient_list import handlers
from services.intake.cases.recipient_list.commands import CopyRecipientList
from services.intake.cases.recipient_list.copying import RecipientListCopier
from services.intake.cases.recipient_list.documents import build_recipient_letters
from services.intake.cases.recipient_list.queries import (
    RecipientListState,
    load_excluded_recipient_page,
    load_recipient_list_state,
    load_recipient_page,
)
from services.intake.cases.recipient_list.refusals import InvalidRecipientSpreadsheet
from services.intake.cases.recipient_list.schemas import BenefitRecipientPageResponse, build_recipient_page_response
from services.intake.cases.recipient_list.template import build_recipient_xlsx_template
from services.intake.cases.recipient_list.upload import RecipientListUpload
from services.intake.identity.account.login import get_installation_secret
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.people.read_access import (
    READER_ROLES_BY_CASE_PART,
    CaseAccessScope,
    CasePart,
    require_may_read_case_part,
)
from shared.case.people.representation import can_act_for_applicant
from shared.documents.published import load_act_document_settings
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.refusal import NotFound
from shared.tables.check import TableHasInvalidRows
from shared.tables.xlsx import XLSX_MEDIA_TYPE
from shared.texts.languages import Language
from shared.upload_limits import MAX_RECIPIENT_SPREADSHEET_MEGABYTES
from shared.web.access import allow_roles
from shared.web.body_limit import declare_upload_size_limit
from shared.web.command_execution import CommandAcceptedResponse
from shared.web.command_request import begin_unit_of_work_for_reading, log_data_access
from shared.web.documents import PDF_ROUTE_OPTIONS, issues_specimens, serve_pdf
from shared.web.language import RequestLanguage
from shared.web.load_shedding import ConcurrencyLimit
from shared.web.openapi import describe_file_response
from shared.web.table_uploads import (
    IinsConfirmedDespiteNameMismatch,
    TableAcceptedResponse,
    build_cell_errors_response,
    parse_confirmed_iins,
)

UPLOAD_CONCURRENCY_LIMIT = ConcurrencyLimit(2, retry_after_seconds=10)
"""Limits how many lists of benefit recipients one process imports at a time.

Each upload takes seconds of CPU time and space for its file.
"""
SettlementIndexQuery = Annotated[int | None, Query(ge=1, description="Position in the list's `units`, from 1")]
PageNumber = Annotated[int, Query(ge=1)]

CallerAllowedToReadRecipients = Annotated[
    Caller, Depends(allow_roles(*READER_ROLES_BY_CASE_PART[CasePart.RECIPIENTS], Role.APPLICANT))
]

router = APIRouter(prefix=INTAKE_API_PREFIX + "/applications/{application}", tags=["people"])


@router.post(
    "/people",
    name="propose",
    status_code=201,
    summary="Send the list of people as XLSX or CSV",
    dependencies=[Depends(UPLOAD_CONCURRENCY_LIMIT)],
    openapi_extra=declare_upload_size_limit(MAX_RECIPIENT_SPREADSHEET_MEGABYTES),
)
async def upload_recipient_list(
    application: UUID,
    request: Request,
    by: OfficialCommandRequest,
    language: RequestLanguage,
    table: Annotated[UploadFile, File()],
    same_people: IinsConfirmedDespiteNameMismatch = "",
) -> TableAcceptedResponse:
    """Import a spreadsheet of benefit recipients. If it has errors, import nothing and return the errors.

    Sending the same file again is safe and resumes an interrupted import.
    """
    if by.optional_key is None:
        await by.execute(handlers.dry_run_recipient_list_upload, application)
    upload = RecipientListUpload(by, get_installation_secret(request), application, parse_confirmed_iins(same_people))
    try:
        return await upload.import_spreadsheet(table, language)
    except TableHasInvalidRows as error:
        return build_cell_errors_response(
            request, InvalidRecipientSpreadsheet(problems=len(error.checked.problems)), error
        )  # type: ignore[return-value]


@router.post(
    "/people/copy",
    status_code=201,
    summary="Take over the list of people from the cancelled decision",
    dependencies=[Depends(UPLOAD_CONCURRENCY_LIMIT)],
)
async def copy_recipient_list(
    application: UUID,
    request: Request,
    by: OfficialCommandRequest,
    command: CopyRecipientList,  # noqa: ARG001
) -> CommandAcceptedResponse:
    """Copy the list of recipients from the case whose decision was cancelled.

    Repeating the request is safe and resumes an interrupted copy.
    """
    if by.optional_key is None:
        await by.execute(handlers.dry_run_recipient_list_copy, application)
    return await RecipientListCopier(
        by, get_installation_secret(request), application
    ).copy_recipients_from_earlier_case()


@router.get("/people", name="people", summary="Get a page of the people on the list")
async def list_benefit_recipients(
    application: UUID,
    request: Request,
    caller: CallerAllowedToReadRecipients,
    language: RequestLanguage,
    unit: SettlementIndexQuery = None,
    page: PageNumber = 1,
) -> BenefitRecipientPageResponse:
    work, case, state = await _load_recipient_list_for_reader(request, application, caller)
    positions = state.get_recipient_positions_in_settlement(unit)
    return build_recipient_page_response(
        case, state, await load_recipient_page(work, state, positions, page), page, len(positions), language
    )


@router.get("/people/repeated", name="repeated", summary="List people who were in the table more than once")
async def list_duplicate_recipients(
    application: UUID,
    request: Request,
    caller: CallerAllowedToReadRecipients,
    language: RequestLanguage,
    page: PageNumber = 1,
) -> BenefitRecipientPageResponse:
    work, case, state = await _load_recipient_list_for_reader(request, application, caller)
    positions = state.people_list.repeated
    on_page = await load_recipient_page(work, state, positions, page) if positions else []
    return build_recipient_page_response(case, state, on_page, page, len(positions), language)


@router.get("/people/struck", name="struck", summary="List people who get no benefit, with the reason")
async def list_excluded_recipients(
    application: UUID,
    request: Request,
    caller: CallerAllowedToReadRecipients,
    language: RequestLanguage,
    page: PageNumber = 1,
) -> BenefitRecipientPageResponse:
    work, case, state = await _load_recipient_list_for_reader(request, application, caller)
    return build_recipient_page_response(
        case, state, await load_excluded_recipient_page(work, state, page), page, len(state.exclusions), language
    )


@router.get(
    "/people/letters",
    name="print_letters",
    summary="Print letters to the beneficiaries on a page of the list",
    **PDF_ROUTE_OPTIONS,
)
async def print_recipient_letters(
    application: UUID, request: Request, caller: OfficialCaller, unit: SettlementIndexQuery = None, page: PageNumber = 1
) -> Response:
    work, case, state = await _load_recipient_list_for_reader(request, application, caller)
    if not (
        people := state.select_people_who_get_a_letter(
            await load_recipient_page(work, state, state.get_recipient_positions_in_settlement(unit), page)
        )
    ):
        raise NotFound
    act_templates = await load_act_document_settings(work, case.edition.act.code)
    return await serve_pdf(
        request,
        build_recipient_letters(case, act_templates, people, state, issues_specimens(request)),
        None,
    )


@router.get(
    "/people/template.xlsx",
    name="empty_table",
    summary="An empty table to fill in",
    response_class=Response,
    responses=describe_file_response(XLSX_MEDIA_TYPE),
)
async def download_recipient_list_template(
    application: UUID, caller: OfficialCaller, lang: Language | None = None
) -> Response:
    """Return the blank XLSX template for a list of benefit recipients. It is the same for all applications.

    Uploads may use headings in any of the three languages.
    """
    workbook = await asyncio.to_thread(build_recipient_xlsx_template, lang or caller.language)
    name = f"attachment; filename=people-{application}.xlsx"
    return Response(workbook, media_type=XLSX_MEDIA_TYPE, headers={"Content-Disposition": name})


async def _load_recipient_list_for_reader(
    request: Request, application: UUID, caller: Caller
) -> tuple[UnitOfWork, Case, RecipientListState]:
    """Load the case and its list of benefit recipients, and log the access.

    Raise CallerLacksRoleInGovernmentOffice if the user may not read it.
    """
    work = await begin_unit_of_work_for_reading(request, caller)
    case = await load_case(work, application)
    if not can_act_for_applicant(case, caller, work.now):
        require_may_read_case_part(caller, CasePart.RECIPIENTS, CaseAccessScope.from_case(case))
    await log_data_access(request, caller, [application])
    return work, case, await load_recipient_list_state(work, await handlers.load_recipient_list(work, application))
