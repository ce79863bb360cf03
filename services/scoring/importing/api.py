"""Files of facts over HTTP: imported, followed, and the empty table to fill in."""

import asyncio
from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, File, Request, Response, UploadFile

from services.scoring.access import API_PREFIX, ByReportingRole, Reader, get_visible_organisations
from services.scoring.aggregates import load_evaluation
from services.scoring.evaluation.collecting import FileTaken
from services.scoring.importing.progress import Import, list_recent_imports
from services.scoring.importing.template import build_template
from services.scoring.importing.upload import Imported, Upload
from services.scoring.organisation.refusals import WrongFile
from services.scoring.reporting import handlers
from shared.tables.check import WrongTable
from shared.tables.xlsx import XLSX_MEDIA_TYPE
from shared.texts.languages import Language
from shared.web.command_execution import get_node
from shared.web.command_request import begin_read_work
from shared.web.language import RequestLanguage
from shared.web.load_shedding import ConcurrencyLimit
from shared.web.openapi import describe_file_response
from shared.web.table_uploads import build_cell_errors_response

MAX_UPLOAD_MEGABYTES = 60
BODY_LIMITS_BY_PATH = {f"{API_PREFIX}/evaluations/[^/]+/imports": MAX_UPLOAD_MEGABYTES}
IMPORT_LIMITER = ConcurrencyLimit(2, retry_after_seconds=10)
"""Imports at once in a process; each takes a processor for minutes, and room for its file."""
DRY_RUN_FILE = FileTaken(file="", rows=0, organisations=0, facts=0, new=0)
"""What an import is tried with."""

router = APIRouter(prefix=API_PREFIX + "/evaluations/{evaluation}/imports", tags=["imports"])


@router.post(
    "",
    summary="Import facts from XLSX or CSV: all of the file, or a list of what is wrong in it",
    dependencies=[Depends(IMPORT_LIMITER)],
)
async def import_file(
    evaluation: UUID, request: Request, by: ByReportingRole, file: Annotated[UploadFile, File()]
) -> Imported:
    """The same file again changes nothing and is answered as first, with `again`; one that broke off is gone on with."""
    if by.optional_key is None:
        await by.execute(handlers.complete_import, evaluation, DRY_RUN_FILE)
    request.state.body = b""  # the file has it too; a large one isn't held twice for minutes
    upload = Upload(get_node(request), by.event_actor, by.actor_context, evaluation, by.idempotency_key)
    try:
        return await upload.import_file(file)
    except WrongTable as invalid:
        refused = WrongFile(problems=len(invalid.checked.problems))
        return build_cell_errors_response(request, refused, invalid)  # type: ignore[return-value]


@router.get(
    "/template.xlsx",
    name="empty_table",
    summary="An empty table to fill in and import",
    response_class=Response,
    responses=describe_file_response(XLSX_MEDIA_TYPE),
)
async def download_import_template(evaluation: UUID, caller: Reader, lang: Language | None = None) -> Response:
    """The same for all evaluations; headings in any of the three languages are understood."""
    content = await asyncio.to_thread(build_template, lang or caller.language)
    name = f"attachment; filename=facts-{evaluation}.xlsx"
    return Response(content, media_type=XLSX_MEDIA_TYPE, headers={"Content-Disposition": name})


@router.get("", name="imports", summary="How far the newest imports have come; a reporter sees the own ones")
async def list_imports(evaluation: UUID, request: Request, caller: Reader, language: RequestLanguage) -> list[Import]:
    work = await begin_read_work(request, caller)
    sees_all_imports = get_visible_organisations(caller, (await load_evaluation(work, evaluation)).body) is None
    return await list_recent_imports(
        work.store.pool, evaluation, None if sees_all_imports else caller.account, language
    )
