"""Routes with which a head previews and imports the office's own XLSX or CSV tables."""

import asyncio
from functools import partial
from pathlib import Path, PureWindowsPath
from tempfile import TemporaryDirectory
from typing import Annotated

from fastapi import APIRouter, Depends, File, Form, Request, Response, UploadFile
from fastapi.exceptions import RequestValidationError
from pydantic import ValidationError

from services.intake.access import INTAKE_API_PREFIX, OfficeHeadCaller
from services.intake.cases.takeover.commands import ImportedFile
from services.intake.cases.takeover.handlers import IMPORTS_PATH
from services.intake.cases.takeover.table import preview
from services.intake.cases.takeover.table.catalogue import build_blank_workbook, build_catalogue
from services.intake.cases.takeover.table.checking import UploadedTable, check_table
from services.intake.cases.takeover.table.choices import Catalogue
from services.intake.cases.takeover.table.matching import ReadTable, TableMatching
from services.intake.cases.takeover.table.reading import read_office_table
from services.intake.cases.takeover.table.schemas import RowFilter, TablePreview
from services.intake.regulations.edition.editions import list_current_editions
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.refusal import NotFound
from shared.tables.check_process import validate_table_in_subprocess
from shared.tables.xlsx import XLSX_MEDIA_TYPE
from shared.upload_limits import MAX_TAKEOVER_SPREADSHEET_MEGABYTES
from shared.web.body_limit import declare_upload_size_limit
from shared.web.command_execution import CommandAcceptedResponse
from shared.web.command_request import (
    CommandRequest,
    begin_unit_of_work_for_reading,
    command_request_without_dry_run,
    log_data_access,
)
from shared.web.commands import ActorContext
from shared.web.idempotency import allow_without_idempotency_key
from shared.web.language import RequestLanguage
from shared.web.load_shedding import ConcurrencyLimit
from shared.web.openapi import describe_file_response
from shared.web.table_uploads import save_upload_and_compute_sha256

MAX_ROWS_PER_IMPORT = 10_000
MAX_FILE_NAME_LENGTH = 200
UPLOAD_CONCURRENCY_LIMIT = ConcurrencyLimit(2, retry_after_seconds=10)

router = APIRouter(prefix=f"{INTAKE_API_PREFIX}{IMPORTS_PATH}/tables", tags=["imports"])

TableFile = Annotated[UploadFile, File(description=f"XLSX or CSV, with at most {MAX_ROWS_PER_IMPORT:,} rows")]
MatchingJson = Annotated[
    str,
    Form(
        max_length=500_000,
        description='Corrections to the guesses, as JSON: `{"sheets": {"2026": {"skip": false, "columns": {"F": "sum"},'
        ' "defaults": {"kind": "help"}}}, "values": {"step": {"у акима": "akim"}},'
        ' "answers": {"3f2a9c01b7de": "ended"}}`. The preview\'s `choices` has the codes',
    ),
]


@router.post(
    "/checks",
    summary="Preview a table of old work, and store nothing",
    dependencies=[Depends(allow_without_idempotency_key), Depends(UPLOAD_CONCURRENCY_LIMIT)],
    openapi_extra=declare_upload_size_limit(MAX_TAKEOVER_SPREADSHEET_MEGABYTES),
)
async def preview_import_table(
    request: Request,
    provider: str,
    caller: OfficeHeadCaller,
    language: RequestLanguage,
    file: TableFile,
    matching: MatchingJson = "{}",
    show: Annotated[RowFilter, Form(description="Which rows to list")] = "all",
    page: Annotated[int, Form(ge=1, le=MAX_ROWS_PER_IMPORT)] = 1,
) -> TablePreview:
    """List the table's rows, questions, problems and totals, and how its columns and values were understood."""
    table = await _read_upload(await _load_catalogue(request, caller, provider), file, matching)
    work, secret = await begin_unit_of_work_for_reading(request, caller), request.app.state.secret
    checked = await check_table(work, ActorContext(caller, secret=secret), provider, table)
    await log_data_access(request, caller, checked.result.known_accounts)
    return await asyncio.to_thread(preview.build_table_preview, table, checked, secret, language, show, page)


@router.post(
    "",
    status_code=201,
    summary="Import a table of old work as it was previewed",
    dependencies=[Depends(UPLOAD_CONCURRENCY_LIMIT)],
    openapi_extra=declare_upload_size_limit(MAX_TAKEOVER_SPREADSHEET_MEGABYTES),
)
async def import_table(
    provider: str,
    by: Annotated[CommandRequest, command_request_without_dry_run(Role.HEAD)],
    file: TableFile,
    digest: Annotated[str, Form(max_length=200, description="The `digest` of the preview")],
    matching: MatchingJson = "{}",
) -> CommandAcceptedResponse:
    """Send the same file and matching as for the preview. The answer's `id` names the import, which goes on by itself."""
    table = await _read_upload(await _load_catalogue(by.request, by.actor_context.caller, provider), file, matching)
    return await by.execute(preview.confirm_table, provider, table, digest)


@router.get(
    "/template.xlsx",
    summary="An empty table of old work to fill in",
    response_class=Response,
    responses=describe_file_response(XLSX_MEDIA_TYPE),
)
async def download_import_template(
    request: Request, provider: str, caller: OfficeHeadCaller, language: RequestLanguage
) -> Response:
    content = await asyncio.to_thread(build_blank_workbook, await _load_catalogue(request, caller, provider), language)
    headers = {"Content-Disposition": "attachment; filename=import.xlsx"}
    return Response(content, media_type=XLSX_MEDIA_TYPE, headers=headers)


async def _load_catalogue(request: Request, caller: Caller, provider: str) -> Catalogue:
    caller.require_service_provider_role(Role.HEAD, provider=provider)
    work = await begin_unit_of_work_for_reading(request, caller)
    current = (published.edition for published, _ in await list_current_editions(work.store, work.now))
    if not (editions := [edition for edition in current if edition.procedure.provider.code == provider]):
        raise NotFound
    return build_catalogue(editions, editions[0].act.get_local_date(work.now))


async def _read_upload(catalogue: Catalogue, upload: UploadFile, matching_json: str) -> UploadedTable:
    matching = _parse_matching(matching_json)
    with TemporaryDirectory(prefix="reglament-import-") as folder:
        file, into = Path(folder) / "table", Path(folder) / "rows"
        digest = await asyncio.to_thread(save_upload_and_compute_sha256, upload.file, file)
        read = partial(read_office_table, file, catalogue, matching, MAX_ROWS_PER_IMPORT, into)
        outcome = await validate_table_in_subprocess(read)
        found = ReadTable.model_validate_json(into.read_bytes()) if into.exists() else ReadTable()
    name = "".join(filter(str.isprintable, PureWindowsPath(upload.filename or "").name)).strip()
    imported = ImportedFile(name=name[:MAX_FILE_NAME_LENGTH] or "table", digest=digest)
    return UploadedTable(imported, catalogue, outcome, found, matching)


def _parse_matching(text: str) -> TableMatching:
    try:
        return TableMatching.model_validate_json(text)
    except ValidationError as invalid:
        errors = [{**error, "loc": ("body", "matching")} for error in invalid.errors()]
        raise RequestValidationError(errors) from None
