"""The sheets of an XLSX workbook, read row by row; memory is bounded whatever the workbook says of its size."""

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from openpyxl import load_workbook

from shared.tables.archive import from_anywhere, survey, weigh
from shared.tables.cells import Cell
from shared.tables.refusals import ErrorInCell, FormulaInCell
from shared.tables.sheets import LONGEST_NAME, TableRow, TableSheet, Unreadable, row

_ESCAPED = re.compile(r"_x((?![Dd][89A-Fa-f])[0-9A-Fa-f]{4})_")
"""How the format writes what XML can't hold, such as the line break `_x000D_` of a program; halves of a pair stay."""
_NO_VALUES = {"f": Unreadable(FormulaInCell), "e": Unreadable(ErrorInCell)}


def sheets_of(file: Path) -> Iterator[TableSheet]:
    """Each visible sheet. Raises NoTable, UnsafeWorkbook, BrokenTable."""
    weigh(file)
    workbook = _opened(file)
    try:
        for sheet in workbook.worksheets:
            if sheet.sheet_state == "visible":
                content = survey(file, sheet._worksheet_path)
                yield TableSheet(sheet.title[:LONGEST_NAME], _rows(sheet, content.hidden), content.rows, content.merged)
    finally:
        workbook.close()


def _opened(file: Path) -> Any:
    """Formulas aren't replaced by what they last gave, so that they are seen."""
    with from_anywhere():
        return load_workbook(file, read_only=True, data_only=False, keep_links=False)


def _rows(sheet: Any, hidden: frozenset[int]) -> Iterator[TableRow]:
    sheet.reset_dimensions()  # what the file says of its size is anybody's word
    rows = sheet.iter_rows()
    number, strikes = 0, any(font.strike for font in sheet.parent._fonts)
    while (cells := _next(rows)) is not None:
        number += 1
        found = row(number, [_value(cell) for cell in cells])
        yield found._replace(set_aside=True) if number in hidden or (strikes and _struck(cells)) else found


def _struck(cells: Any) -> bool:
    with from_anywhere():
        return any(cell.value is not None and cell.font.strike for cell in cells)


def _next(rows: Iterator[Any]) -> Any:
    with from_anywhere():
        return next(rows, None)


def _value(cell: Any) -> Cell | Unreadable:
    value: Cell = cell.value
    if isinstance(value, str):
        value = _ESCAPED.sub(lambda found: chr(int(found[1], 16)), value)
    return _NO_VALUES.get(cell.data_type, value)
