"""Find rows that no parser would see: those above the headings, and those inside a cell.

In a CSV file, a stray quotation mark pulls the following lines into its cell. A workbook saved from that file keeps them there.
"""

import re
from collections.abc import Iterator

from shared.refusal import Refused
from shared.tables import refusals
from shared.tables.cells import CellValue, drop_zero_decimals, text
from shared.tables.columns import TableDefinition
from shared.tables.delimited import CSV_SEPARATORS
from shared.tables.headings import SheetHeadings
from shared.tables.sheets import TableRow, UnreadableCell, is_blank

MIN_COLUMNS_TO_RECOGNISE_ROW_BY_SHAPE = 3
_LINE_BREAK_PATTERN = re.compile(r"\r\n?|\n")


def find_unclosed_quotations(row: TableRow) -> Iterator[tuple[int, refusals.TableImportError]]:
    """Yield the position and error of each cell whose quotation runs over the rest of the row or beyond."""
    for position, cell in enumerate(row.cells):
        if isinstance(cell, UnreadableCell) and cell.hides_other_cells:
            yield position, cell.refused()


def find_rows_inside_cells(
    row: TableRow, headings: SheetHeadings, separator: str
) -> Iterator[tuple[int, refusals.TableImportError]]:
    """Yield the position and error of each cell of several lines that holds what looks like another row.

    `separator` is empty for a workbook, whose cells are tried with every separator.
    """
    for position, cell in enumerate(row.cells):
        if not isinstance(cell, str) or ("\n" not in cell and "\r" not in cell):
            continue
        lines = _LINE_BREAK_PATTERN.split(cell)
        if not separator:  # In a workbook, a comma or semicolon before a space is punctuation.
            lines = [re.sub("[,;] ", " ", line) for line in lines]
        if any(_has_key_in_its_column(lines, position, headings, one) for one in separator or CSV_SEPARATORS) or (
            separator and _has_shape_of_rows(lines, position, row, headings, separator)
        ):
            yield position, refusals.RowInsideCell()


def find_headings_inside_cells(row: TableRow, table: TableDefinition, separator: str) -> Iterator[int]:
    """Yield the position of each cell of several lines that has swallowed the heading of a CSV file's key column."""
    for position, cell in enumerate(row.cells if separator else ()):
        lines = _LINE_BREAK_PATTERN.split(cell) if isinstance(cell, str) else []
        parts = (part for line in lines for part in line.split(separator))
        if len(lines) > 1 and table.columns[0] in map(table.find_column, parts):
            yield position


def is_data_row(row: TableRow, headings: SheetHeadings) -> bool:
    """Return whether a row above the headings has an IIN or BIN in its column, and every other required cell."""
    cells = {column.code: row.cells[at] for at, column in headings.columns.items() if at < len(row.cells)}
    is_complete = not any(is_blank(cells.get(code)) for code in headings.required_codes)
    return is_complete and _is_key(cells.get(headings.table.columns[0].code), headings)


def _has_key_in_its_column(lines: list[str], position: int, headings: SheetHeadings, separator: str) -> bool:
    """Return whether a line, if it were a row of the file, would have an IIN or BIN in the column for it."""
    key_position = headings.get_column_position(headings.table.columns[0].code)
    rest_of_first_row = [""] * (position + 1) + lines[0].split(separator)[1:]
    rows = (rest_of_first_row, *(line.split(separator) for line in lines[1:]))
    return any(len(cells) > max(key_position, 1) and _is_key(cells[key_position], headings) for cells in rows)


def _has_shape_of_rows(lines: list[str], position: int, row: TableRow, headings: SheetHeadings, separator: str) -> bool:
    """Return whether the lines have as many separators as rows would. One before a space is taken for punctuation."""
    first, *middle, last = (line.count(separator) - line.count(f"{separator} ") for line in lines)
    first_width, last_width = position + 1 + first, last + len(row.cells) - position
    width = max(len(headings.row.cells), MIN_COLUMNS_TO_RECOGNISE_ROW_BY_SHAPE)
    if row is headings.row and first + last:  # The swallowed row may have widened the header row itself.
        width = min(width, max(first_width, MIN_COLUMNS_TO_RECOGNISE_ROW_BY_SHAPE))
    return first_width == last_width >= width or max(*middle, last, 0) + 1 >= width


def _is_key(cell: CellValue | UnreadableCell, headings: SheetHeadings) -> bool:
    """Return whether a cell holds twelve digits, even mistyped ones, or a valid number without its leading zeros."""
    if isinstance(cell, UnreadableCell):
        return False
    digits = drop_zero_decimals(re.sub(r"[\s'-]", "", text(cell)))
    if not re.fullmatch("[0-9]{9,12}", digits):
        return False
    try:
        return len(digits) == 12 or bool(headings.table.readers[headings.table.columns[0].reads](cell))
    except Refused:
        return False
