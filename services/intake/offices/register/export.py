"""Writes a register as an XLSX workbook while it is being sent, one small batch of rows at a time."""

from collections.abc import AsyncIterator, Awaitable, Callable, Mapping, Sequence
from contextlib import closing
from decimal import Decimal
from typing import NamedTuple

from fastapi import Request, Response
from fastapi.responses import StreamingResponse
from openpyxl import Workbook

from services.intake.offices.register.commands import RegisterSort
from services.intake.offices.register.filters import RegisterSqlCondition, format_readable_cases_sql
from services.intake.offices.register.projections import (
    count_cases_matching_filters,
    fetch_ids_of_matching_cases,
    fetch_rows_by_id,
)
from services.intake.offices.register.refusals import TooManyToExport
from services.intake.offices.register.rows import SORT_KEY_FOR_ERASED_NAME
from services.intake.offices.register.schemas import RegisterRow, build_register_row_responses
from shared.case.people.read_access import CasePart
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.runtime.priority import give_way
from shared.kernel.store.event_store import EventRow
from shared.tables.xlsx import XLSX_MEDIA_TYPE, new_list_workbook
from shared.tables.xlsx_stream import StreamedCellValue, StreamingXlsxWriter
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code, load_display_names
from shared.web.command_request import log_data_access

RowCells = tuple[StreamedCellValue, ...]
MAX_EXPORTED_ROWS = 20_000
EXPORTED_ROWS_PER_BATCH = 100
"""The number of rows written at a time. It is small, so that writing a batch blocks other requests only for milliseconds."""
COLUMN_WIDTHS = {
    "applicant": 32,
    "number": 18,
    "received": 13,
    "service": 30,
    "unit": 28,
    "about": 30,
    "step": 36,
    "executor": 24,
    "due": 13,
    "missed": 13,
    "sum": 15,
    "revoked-sum": 15,
}


class RegisterLayout(NamedTuple):
    """How one register is exported. `title` and the columns' keys name texts in `shared/texts/names/register.yaml`."""

    title: str
    column_widths: Mapping[str, int]
    build_cells: Callable[[UnitOfWork, Caller, Sequence[EventRow], Language], Awaitable[list[RowCells]]]


async def export_matching_cases(
    request: Request,
    work: UnitOfWork,
    caller: Caller,
    predicate: RegisterSqlCondition,
    sort: RegisterSort,
    layout: RegisterLayout,
    language: Language,
    part_with_names: CasePart | None,
) -> Response:
    """Log each named applicant, and then stream the workbook. Raise TooManyToExport.

    `part_with_names` is the part that the caller must read to get a name, or None if every row has one.
    """
    if (found := await count_cases_matching_filters(work.store, predicate)) > MAX_EXPORTED_ROWS:
        raise TooManyToExport(found=found, most=MAX_EXPORTED_ROWS)
    readable_sql = (
        await format_readable_cases_sql(work, caller, part_with_names, predicate) if part_with_names else "true"
    )
    named_sql = f"{readable_sql} and name_key <> {predicate.bind(SORT_KEY_FOR_ERASED_NAME)}"
    matched, named = await fetch_ids_of_matching_cases(work.store, predicate, sort, named_sql)
    await log_data_access(request, caller, named)
    return StreamingResponse(
        _stream_workbook(work, caller, predicate.table, matched, layout, language),
        media_type=XLSX_MEDIA_TYPE,
        headers={"Content-Disposition": "attachment; filename=register.xlsx"},
    )


async def _stream_workbook(
    work: UnitOfWork,
    reader: Caller,
    table: str,
    applications: Sequence[str],
    layout: RegisterLayout,
    language: Language,
) -> AsyncIterator[bytes]:
    """No database connection is held between batches."""
    with closing(StreamingXlsxWriter(_build_empty_workbook(layout, len(applications), language))) as stream:
        for start in range(0, len(applications), EXPORTED_ROWS_PER_BATCH):
            rows = await fetch_rows_by_id(work.store, table, applications[start : start + EXPORTED_ROWS_PER_BATCH])
            await give_way()
            yield stream.append_rows(await layout.build_cells(work, reader, rows, language))
        yield stream.finish()


def _build_empty_workbook(layout: RegisterLayout, row_count: int, language: Language) -> Workbook:
    widths = layout.column_widths
    columns = [(get_display_name_for_code("register", name, language), width) for name, width in widths.items()]
    return new_list_workbook(get_display_name_for_code("register", layout.title, language), columns, row_count)


async def _build_cells_for_cases(
    work: UnitOfWork, reader: Caller, rows: Sequence[EventRow], language: Language
) -> list[RowCells]:
    items = await build_register_row_responses(work, reader, rows, language)
    return [_build_spreadsheet_cells_for_case(item, language) for item in items]


def _build_spreadsheet_cells_for_case(row: RegisterRow, language: Language) -> RowCells:
    return (
        row.applicant or "",
        row.number,
        row.received_at.date(),
        row.titles.procedure,
        row.titles.unit or "",
        row.about or "",
        _describe_case_status(row, language),
        row.executor.name if row.executor else "",
        row.due.date() if row.due else "",
        len(row.missed),
        Decimal(row.sum) if row.sum else "",
        Decimal(row.sum) if row.sum and row.revoked_on else "",
    )


def _describe_case_status(row: RegisterRow, language: Language) -> str:
    """Return a row's status text: the current step or the outcome, with notes on a cancellation, hearing or complaint."""
    applies = {
        "revoked": row.revoked_on,
        "anew-of": row.anew_of,
        "in-hearing": row.refuse_from,
        "open-complaint": row.has_open_complaint,
    }
    texts = load_display_names("register")
    remarks = (texts[name].render(language, {"number": row.anew_of or ""}) for name, value in applies.items() if value)
    return "; ".join([row.titles.step or row.titles.outcome, *remarks])


OFFICE_REGISTER_LAYOUT = RegisterLayout("title", COLUMN_WIDTHS, _build_cells_for_cases)
