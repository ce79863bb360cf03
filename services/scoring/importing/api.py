"""HTTP routes for importing a file of data about organisations, following its progress and downloading the template."""

import asyncio
from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, File, Request, Response, UploadFile

from services.scoring.access import (
    API_PREFIX,
    CallerWithReadAccess,
    DataReporterCommandRequest,
    get_visible_organisations,
)
from services.scoring.aggregates import load_evaluation
from services.scoring.evaluation.domain import ImportedFileSummary
from services.scoring.importing.progress import FileImportProgress, list_recent_imports
from services.scoring.importing.template import build_import_template
from services.scoring.importing.upload import FileImportResponse, ReportedDataFileUpload
from services.scoring.organisation.refusals import ImportFileHasInvalidRows
from services.scoring.reporting import handlers
from shared.tables.check import TableHasInvalidRows
from shared.tables.xlsx import XLSX_MEDIA_TYPE
from shared.texts.languages import Language
from shared.upload_limits import MAX_SCORING_SPREADSHEET_MEGABYTES
from shared.web.body_limit import declare_upload_size_limit
from shared.web.command_execution import get_service_node
from shared.web.command_request import begin_unit_of_work_for_reading
from shared.web.language import RequestLanguage
from shared.web.load_shedding import ConcurrencyLimit
from shared.web.openapi import describe_file_response
from shared.web.table_uploads import build_cell_errors_response

IMPORT_LIMITER = ConcurrencyLimit(2, retry_after_seconds=10)
"""Limit on concurrent imports per process. Each import uses a CPU core for minutes and disk space for its file."""
DRY_RUN_IMPORT_SUMMARY = ImportedFileSummary(file="", rows=0, organisations=0, facts=0, new=0)
"""Placeholder file summary for the dry run of an import."""

router = APIRouter(prefix=API_PREFIX + "/evaluations/{evaluation}/imports", tags=["imports"])


@router.post(
    "",
    summary="Import facts from XLSX or CSV: the whole file, or nothing and a list of errors",
    dependencies=[Depends(IMPORT_LIMITER)],
    openapi_extra=declare_upload_size_limit(MAX_SCORING_SPREADSHEET_MEGABYTES),
)
async def import_file(
    evaluation: UUID,
    request: Request,
    by: DataReporterCommandRequest,
    language: RequestLanguage,
    file: Annotated[UploadFile, File()],
) -> FileImportResponse:
    """Import a file of facts about organisations.

    If the file was already imported, nothing changes, and the first result is returned with the `again` flag set. If
    its import was interrupted, the import is resumed.
    """
    if by.optional_key is None:
        await by.execute(handlers.complete_import, evaluation, DRY_RUN_IMPORT_SUMMARY)
    request.state.body = b""  # The upload holds the same bytes. Do not keep a large file in memory twice.
    upload = ReportedDataFileUpload(
        get_service_node(request), by.event_actor, by.actor_context, evaluation, by.idempotency_key, language
    )
    try:
        return await upload.import_file(file)
    except TableHasInvalidRows as invalid:
        refused = ImportFileHasInvalidRows(problems=len(invalid.checked.problems))
        return build_cell_errors_response(request, refused, invalid)  # type: ignore[return-value]


@router.get(
    "/template.xlsx",
    name="empty_table",
    summary="Download the empty import template",
    response_class=Response,
    responses=describe_file_response(XLSX_MEDIA_TYPE),
)
async def download_import_template(
    evaluation: UUID, caller: CallerWithReadAccess, lang: Language | None = None
) -> Response:
    """Download the XLSX template.

    It is the same for all evaluations; imports accept headings in all three languages.
    """
    content = await asyncio.to_thread(build_import_template, lang or caller.language)
    name = f"attachment; filename=facts-{evaluation}.xlsx"
    return Response(content, media_type=XLSX_MEDIA_TYPE, headers={"Content-Disposition": name})


@router.get("", name="imports", summary="List recent imports and their progress; reporters see only their own")
async def list_imports(
    evaluation: UUID, request: Request, caller: CallerWithReadAccess, language: RequestLanguage
) -> list[FileImportProgress]:
    work = await begin_unit_of_work_for_reading(request, caller)
    sees_all_imports = get_visible_organisations(caller, (await load_evaluation(work, evaluation)).body) is None
    return await list_recent_imports(
        work.store.pool, evaluation, None if sees_all_imports else caller.account, language
    )
