"""The sheet and row types that the XLSX and CSV readers share, and the size limits of a table."""

from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

from shared.tables.cells import CellValue, drop_zero_decimals
from shared.tables.refusals import TableImportError

MAX_ROWS = 200_000
LAST_ROW_NUMBER = 1_048_576
"""The last row that spreadsheet programs have. Empty rows count only towards this limit."""
MAX_COLUMNS = 128
MAX_REPORTED_TABLE_ERRORS = 10_000
MAX_SHEET_NAME_LENGTH = 31
"""The number of characters that spreadsheet programs allow in a sheet's name."""


class UnreadableCell(NamedTuple):
    """A cell that holds no plain value, for example a formula. `refused` is the error to report.

    A cell that `hides_other_cells` is refused even in a column that is not read. `written` is what the file has there.
    """

    refused: type[TableImportError]
    hides_other_cells: bool = False
    written: str = ""

    def __repr__(self) -> str:
        """Leave the text out, so that no search in a row's values finds it."""
        return f"UnreadableCell({self.refused.__name__})"


class TableRow(NamedTuple):
    """One row of a spreadsheet or CSV file.

    - `number`: the row's number, counted from 1.
    - `cells`: the row's first `MAX_COLUMNS` cells.
    - `has_extra_columns`: true if the row has values beyond those cells.
    - `set_aside`: true if the row is hidden or has struck-through text.
    - `has_saved_results`: true if a cell is the saved result of a formula.
    - `may_be_set_aside`: true if the row has no height, or a part of a cell's text is struck through.
    """

    number: int
    cells: tuple[CellValue | UnreadableCell, ...]
    has_extra_columns: bool = False
    set_aside: bool = False
    has_saved_results: bool = False
    may_be_set_aside: bool = False

    @property
    def is_blank(self) -> bool:
        return not self.has_extra_columns and all(is_blank(cell) for cell in self.cells)

    @property
    def contains_only_column_numbers(self) -> bool:
        """Whether the row reads 1, 2, 3 and so on, as official forms have below their headings."""
        filled = (cell for cell in self.cells if not is_blank(cell))
        return all(drop_zero_decimals(str(cell).strip()) == str(number) for number, cell in enumerate(filled, 1))


class TableSheet(NamedTuple):
    """A sheet of a table. A CSV file has one sheet without a name.

    `length` is the estimated number of rows. `merged` holds the first `MAX_REPORTED_TABLE_ERRORS` merged ranges, such
    as `B7:B9`. `separator` is the one that a CSV file uses. The rows of a hidden sheet are not read.
    `comments` has the comments of each row's cells, by the row's number. Those without a clear place are under 0.
    """

    name: str | None
    rows: Iterator[TableRow]
    length: int
    merged: tuple[str, ...] = ()
    separator: str = ""
    is_hidden: bool = False
    comments: Mapping[int, Sequence[str]] = {}


def build_row(number: int, cells: Sequence[CellValue | UnreadableCell]) -> TableRow:
    """Build a row from any number of cells, keeping the first `MAX_COLUMNS`."""
    beyond = cells[MAX_COLUMNS:]
    return TableRow(number, tuple(cells[:MAX_COLUMNS]), not all(is_blank(cell) for cell in beyond))


def is_blank(cell: CellValue | UnreadableCell) -> bool:
    return cell is None or (isinstance(cell, str) and not cell.strip())


def is_zip_file(file: Path) -> bool:
    """Return whether the file starts with the ZIP signature, as an XLSX workbook does."""
    with file.open("rb") as stream:
        return stream.read(4) == b"PK\x03\x04"
