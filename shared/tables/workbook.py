"""Read the sheets of an XLSX workbook row by row. Memory use is bounded, whatever size the workbook declares."""

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from openpyxl import load_workbook

from shared.tables.archive import report_errors_as_damaged_file, scan_sheet_layout, validate_workbook_archive
from shared.tables.cells import CellValue
from shared.tables.refusals import ErrorInCell, FormulaInCell
from shared.tables.sheets import MAX_SHEET_NAME_LENGTH, TableRow, TableSheet, UnreadableCell, build_row

_XLSX_CHARACTER_ESCAPE_PATTERN = re.compile(r"_x((?![Dd][89A-Fa-f])[0-9A-Fa-f]{4})_")
"""Matches XLSX escapes for characters that XML cannot hold, such as `_x000D_`. Surrogate halves are not matched."""
_UNREADABLE_CELL_BY_XLSX_TYPE = {"f": UnreadableCell(FormulaInCell), "e": UnreadableCell(ErrorInCell)}


def read_sheets(file: Path) -> Iterator[TableSheet]:
    """Yield each visible sheet. Raise UnsupportedTableFileFormat, UnsafeWorkbook or TableFileDamaged."""
    validate_workbook_archive(file)
    workbook = _open_workbook(file)
    try:
        for sheet in workbook.worksheets:
            if sheet.sheet_state == "visible":
                content = scan_sheet_layout(file, sheet._worksheet_path)
                yield TableSheet(
                    sheet.title[:MAX_SHEET_NAME_LENGTH], _iter_rows(sheet, content.hidden), content.rows, content.merged
                )
    finally:
        workbook.close()


def _open_workbook(file: Path) -> Any:
    """Open the workbook read-only. Formulas are not replaced by their cached results, so that they can be detected."""
    with report_errors_as_damaged_file():
        return load_workbook(file, read_only=True, data_only=False, keep_links=False)


def _iter_rows(sheet: Any, hidden: frozenset[int]) -> Iterator[TableRow]:
    sheet.reset_dimensions()  # do not trust the dimensions that the file declares
    rows = sheet.iter_rows()
    number, has_strike_font = 0, any(font.strike for font in sheet.parent._fonts)
    while (cells := _next_row(rows)) is not None:
        number += 1
        table_row = build_row(number, [_cell_value(cell) for cell in cells])
        yield (
            table_row._replace(set_aside=True)
            if number in hidden or (has_strike_font and _has_strikethrough_cell(cells))
            else table_row
        )


def _has_strikethrough_cell(cells: Any) -> bool:
    with report_errors_as_damaged_file():
        return any(cell.value is not None and cell.font.strike for cell in cells)


def _next_row(rows: Iterator[Any]) -> Any:
    with report_errors_as_damaged_file():
        return next(rows, None)


def _cell_value(cell: Any) -> CellValue | UnreadableCell:
    value: CellValue = cell.value
    if isinstance(value, str):
        value = _XLSX_CHARACTER_ESCAPE_PATTERN.sub(lambda match: chr(int(match[1], 16)), value)
    return _UNREADABLE_CELL_BY_XLSX_TYPE.get(cell.data_type, value)
