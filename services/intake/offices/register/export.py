"""Writes the register as an XLSX workbook while it is being sent, one small batch of rows at a time."""

from collections.abc import AsyncIterator, Sequence
from contextlib import closing
from decimal import Decimal

from openpyxl import Workbook
from openpyxl.utils import get_column_letter
from openpyxl.worksheet.properties import PageSetupProperties

from services.intake.offices.register.projections import fetch_rows_by_id
from services.intake.offices.register.schemas import RegisterRow, build_register_row_responses
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.tables.xlsx import new_workbook, set_column_widths, write_row
from shared.tables.xlsx_stream import StreamedCellValue, StreamingXlsxWriter
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code, load_display_names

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


async def stream_case_register_as_xlsx(
    work: UnitOfWork, reader: Caller, applications: Sequence[str], language: Language
) -> AsyncIterator[bytes]:
    """Yield the bytes of a workbook with these cases. No database connection is held between batches."""
    with closing(StreamingXlsxWriter(_build_empty_workbook(len(applications), language))) as stream:
        for start in range(0, len(applications), EXPORTED_ROWS_PER_BATCH):
            rows = await fetch_rows_by_id(work.store, applications[start : start + EXPORTED_ROWS_PER_BATCH])
            items = await build_register_row_responses(work, reader, rows, language)
            yield stream.append_rows(_build_spreadsheet_cells_for_case(item, language) for item in items)
        yield stream.finish()


def _build_empty_workbook(row_count: int, language: Language) -> Workbook:
    book = new_workbook()
    sheet = book.create_sheet(get_display_name_for_code("register", "title", language))
    set_column_widths(sheet, *COLUMN_WIDTHS.values())
    write_row(sheet, 1, [get_display_name_for_code("register", name, language) for name in COLUMN_WIDTHS], bold=True)
    sheet.freeze_panes, sheet.print_title_rows = "B2", "1:1"
    sheet.auto_filter.ref = f"A1:{get_column_letter(len(COLUMN_WIDTHS))}{row_count + 1}"
    sheet.sheet_properties.pageSetUpPr = PageSetupProperties(fitToPage=True)
    sheet.page_setup.orientation, sheet.page_setup.fitToHeight = "landscape", 0
    return book


def _build_spreadsheet_cells_for_case(row: RegisterRow, language: Language) -> tuple[StreamedCellValue, ...]:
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
