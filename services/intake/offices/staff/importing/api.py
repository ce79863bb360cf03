"""REST routes with which the operator uploads a spreadsheet of officials, to open their accounts and grant their roles."""

import asyncio
from collections import Counter
from datetime import date
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Annotated

from fastapi import APIRouter, Depends, File, Form, Request, Response, UploadFile

from services.intake.access import INTAKE_API_PREFIX, OperatorCaller, OperatorCommandRequest
from services.intake.identity.account import accounts
from services.intake.identity.account.domain import Account
from services.intake.offices.staff.importing import handlers
from services.intake.offices.staff.importing.directory import build_office_directory
from services.intake.offices.staff.importing.refusals import WrongStaffTable
from services.intake.offices.staff.importing.schemas import ImportedOfficialResponse, StaffImportResponse
from services.intake.offices.staff.importing.table import (
    StaffRow,
    build_blank_staff_spreadsheet,
    validate_staff_spreadsheet,
)
from services.intake.offices.staff.lookup import build_official_summaries
from shared.case.loading import load_regulation_edition_contents
from shared.identity.digests import derive_one_time_code
from shared.kernel.commands.dry_run import DryRunSucceeded
from shared.tables.check import TableHasInvalidRows, TableValidationResult, read_validated_rows
from shared.tables.check_process import validate_table_in_subprocess
from shared.tables.xlsx import XLSX_MEDIA_TYPE
from shared.texts.languages import Language
from shared.upload_limits import MAX_STAFF_SPREADSHEET_MEGABYTES
from shared.web.body_limit import declare_upload_size_limit
from shared.web.command_request import CommandRequest, begin_unit_of_work_for_reading, log_data_access
from shared.web.language import RequestLanguage
from shared.web.load_shedding import ConcurrencyLimit
from shared.web.openapi import describe_file_response
from shared.web.table_uploads import (
    IinsConfirmedDespiteNameMismatch,
    build_cell_errors_response,
    build_remarks_on_unread_parts,
    parse_confirmed_iins,
    save_upload_and_compute_sha256,
)

router = APIRouter(prefix=f"{INTAKE_API_PREFIX}/accounts/imports", tags=["staff"])


@router.post(
    "",
    status_code=201,
    summary="Open accounts and grant roles from a table",
    dependencies=[Depends(ConcurrencyLimit(2, retry_after_seconds=5))],
    openapi_extra=declare_upload_size_limit(MAX_STAFF_SPREADSHEET_MEGABYTES),
)
async def import_staff_table(
    request: Request,
    by: OperatorCommandRequest,
    language: RequestLanguage,
    file: Annotated[UploadFile, File()],
    new_codes: Annotated[bool, Form(description="Also replace one-time codes that are still valid")] = False,
    first_day: Annotated[
        date | None,
        Form(
            description="The officials' first working day. Codes last a week from it, and any that end before it are replaced"
        ),
    ] = None,
    same_people: IinsConfirmedDespiteNameMismatch = "",
) -> StaffImportResponse:
    """Open accounts and grant roles from an XLSX or CSV file with each official's IIN, name, role and office.

    If any cell is wrong, all wrong cells are listed and no account changes. Everybody without a password or a
    case of their own gets a one-time code. No role is removed, and `operator` is never granted. Sending the same file
    again changes nothing. A dry run checks only the caller's access, and does not read the file.
    """
    if by.optional_key is None:
        raise DryRunSucceeded(would_write=True)
    try:
        checked, rows_by_iin = await _read_staff_spreadsheet(by, file)
        table = handlers.StaffImport(rows_by_iin, parse_confirmed_iins(same_people), new_codes, first_day)
        accepted = await by.execute(handlers.import_staff, table)
    except TableHasInvalidRows as wrong:
        refused = WrongStaffTable(problems=len(wrong.checked.problems))
        return build_cell_errors_response(request, refused, wrong)  # type: ignore[return-value]
    people = await _describe_imported_accounts(by, table, handlers.parse_import_results(accepted.id), language)
    counts = Counter(person.change for person in people)
    return StaffImportResponse(
        id="staff",
        after=accepted.after,
        remarks=build_remarks_on_unread_parts(checked, language),
        created=counts["created"],
        updated=counts["updated"],
        unchanged=counts["unchanged"],
        accounts=people,
    )


@router.get(
    "/template.xlsx",
    summary="An empty table of staff to fill in",
    response_class=Response,
    responses=describe_file_response(XLSX_MEDIA_TYPE),
)
async def download_staff_template(request: Request, caller: OperatorCaller, language: RequestLanguage) -> Response:
    work = await begin_unit_of_work_for_reading(request, caller)
    editions = await load_regulation_edition_contents(work.store, work.now)
    content = await asyncio.to_thread(build_blank_staff_spreadsheet, editions, language)
    headers = {"Content-Disposition": "attachment; filename=staff.xlsx"}
    return Response(content, media_type=XLSX_MEDIA_TYPE, headers=headers)


async def _read_staff_spreadsheet(
    by: CommandRequest, upload: UploadFile
) -> tuple[TableValidationResult, dict[str, list[StaffRow]]]:
    """Validate the uploaded staff spreadsheet. Return the validation result and the rows by IIN, or raise TableHasInvalidRows."""
    work = await begin_unit_of_work_for_reading(by.request, by.actor_context.caller)
    offices = build_office_directory(await load_regulation_edition_contents(work.store), work.now)
    rows_by_iin: dict[str, list[StaffRow]] = {}
    with TemporaryDirectory(prefix="reglament-staff-") as folder:
        file, rows = Path(folder) / "table", Path(folder) / "rows"
        await asyncio.to_thread(save_upload_and_compute_sha256, upload.file, file)
        checked = await validate_table_in_subprocess(partial(validate_staff_spreadsheet, file, offices, rows))
        if checked.problems:
            raise TableHasInvalidRows(checked)
        for row in read_validated_rows(rows, StaffRow):
            rows_by_iin.setdefault(row.iin, []).append(row)
    return checked, rows_by_iin


async def _describe_imported_accounts(
    by: CommandRequest, table: handlers.StaffImport, outcomes: list[handlers.PersonImportResult], language: Language
) -> list[ImportedOfficialResponse]:
    """Return the current state of each imported account, and log the operator's access to the accounts that already existed.

    A one-time code that was used or replaced after the import is left out. That can happen if the request is retried
    later.
    """
    caller, secret = by.actor_context.caller, by.actor_context.secret
    work = await begin_unit_of_work_for_reading(by.request, caller)
    streams = [accounts.account_stream_id(secret, iin) for iin in table.rows_by_iin]
    await work.prefetch_events((), streams)
    holders = [await work.load_aggregate(Account, stream) for stream in streams]
    summaries, people = await build_official_summaries(work, holders, language), []
    for account, summary, outcome, rows in zip(holders, summaries, outcomes, table.rows_by_iin.values(), strict=True):
        code = (
            account.password_code if account.password_code and str(account.password_code.id) == outcome.code else None
        )
        person = ImportedOfficialResponse(
            **dict(summary) | ({"name": None} if outcome.name_differs else {}),
            row=rows[0].row,
            change=outcome.change,
            code=derive_one_time_code(secret, code.id) if code else None,
            code_until=code.until.date() if code else None,
            has_password=account.credential is not None,
            name_differs=outcome.name_differs,
        )
        people.append(person)
    await log_data_access(by.request, caller, [person.account for person in people if person.change != "created"])
    return people
