"""Write reproducible XLSX workbooks, whose bytes depend only on their content and not on the time or the machine."""

import re
from collections.abc import Sequence
from io import BytesIO
from textwrap import wrap
from zipfile import ZIP_STORED, ZipFile, ZipInfo

from openpyxl import Workbook
from openpyxl.styles import Alignment, Font
from openpyxl.utils import get_column_letter
from openpyxl.worksheet.properties import PageSetupProperties
from openpyxl.worksheet.worksheet import Worksheet

XLSX_MEDIA_TYPE = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
LINE_HEIGHT_POINTS = 15
MAX_ROW_HEIGHT_POINTS = 409

LETTERS_PER_COLUMN_WIDTH_UNIT = 0.85
"""How many Cyrillic letters fit in one unit of column width, which is the width of a digit."""
_FIXED_ZIP_TIMESTAMP = (1980, 1, 1, 0, 0, 0)
_WRAP_ALIGNMENT = Alignment(wrap_text=True, vertical="top")
_BOLD_FONT = Font(bold=True)
_PLAIN_FONT = Font()
_TIMESTAMP_PATTERN = re.compile(rb"(<dcterms:(created|modified)[^>]*>)[^<]*(</dcterms)")


def new_workbook() -> Workbook:
    """Return a workbook without any sheets."""
    book = Workbook()
    del book[book.sheetnames[0]]
    return book


def new_list_workbook(title: str, columns: Sequence[tuple[str, int]], row_count: int) -> Workbook:
    """Return a workbook for one list, ready to filter and print. Each column is a heading and its width."""
    book = new_workbook()
    sheet = book.create_sheet(title)
    set_column_widths(sheet, *(width for _, width in columns))
    write_row(sheet, 1, [heading for heading, _ in columns], bold=True)
    sheet.freeze_panes, sheet.print_title_rows = "B2", "1:1"
    sheet.auto_filter.ref = f"A1:{get_column_letter(len(columns))}{row_count + 1}"
    sheet.sheet_properties.pageSetUpPr = PageSetupProperties(fitToPage=True)
    sheet.page_setup.orientation, sheet.page_setup.fitToHeight = "landscape", 0
    return book


def workbook_to_bytes(workbook: Workbook) -> bytes:
    """Serialise a workbook with all timestamps set to 1 January 1980.

    It is not compressed, because compressors differ between machines.
    """
    raw = BytesIO()
    workbook.save(raw)
    stable = BytesIO()
    with ZipFile(raw) as parts, ZipFile(stable, "w", ZIP_STORED) as output:
        for part in parts.infolist():
            content = parts.read(part)
            if part.filename == "docProps/core.xml":
                content = _TIMESTAMP_PATTERN.sub(rb"\g<1>1980-01-01T00:00:00Z\g<3>", content)
            output.writestr(ZipInfo(part.filename, _FIXED_ZIP_TIMESTAMP), content)
    return stable.getvalue()


def write_row(sheet: Worksheet, row: int, values: Sequence[str | int], bold: bool = False) -> None:
    """Write a row of wrapped values, starting at column A. Call `set_column_widths` first.

    Text is stored as text even if it starts like a formula.
    """
    for column, value in enumerate(values, 1):
        cell = sheet.cell(row, column, value)
        cell.data_type = "s" if isinstance(value, str) else "n"
        cell.alignment = _WRAP_ALIGNMENT
        cell.font = _BOLD_FONT if bold else _PLAIN_FONT
    lines = max((_count_wrapped_lines(sheet, column, str(value)) for column, value in enumerate(values, 1)), default=1)
    sheet.row_dimensions[row].height = min(lines * LINE_HEIGHT_POINTS, MAX_ROW_HEIGHT_POINTS)


def _count_wrapped_lines(sheet: Worksheet, column: int, text: str) -> int:
    """Return how many lines the wrapped text needs in its spreadsheet column, so that the row height can be set.

    LibreOffice does not adjust the height itself and would show only one line.
    """
    width = int(sheet.column_dimensions[get_column_letter(column)].width * LETTERS_PER_COLUMN_WIDTH_UNIT)
    return sum(len(wrap(part, width)) or 1 for part in text.split("\n"))


def set_column_widths(sheet: Worksheet, *characters: int) -> None:
    """Set the widths of the columns, starting at column A, in characters."""
    for column, width in enumerate(characters, 1):
        sheet.column_dimensions[get_column_letter(column)].width = width
