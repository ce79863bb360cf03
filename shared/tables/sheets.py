"""The rows of a file, the same from a workbook and from text: a sheet, its rows of cells, and what is merged in it."""

from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import NamedTuple

from shared.tables.cells import Cell
from shared.tables.refusals import Unimportable

MAX_ROWS = 200_000
MAX_COLUMNS = 128
MAX_PROBLEMS = 10_000
MAX_SHEET_NAME_LENGTH = 31
"""Characters of a sheet's name, as spreadsheet programs have it."""


class UnreadableCell(NamedTuple):
    """A cell that holds something else than a value."""

    refused: type[Unimportable]


class TableRow(NamedTuple):
    """A row by its number, from 1, with its cells from column A on, MOST_COLUMNS at most; `wider`: something stands beyond.
    `set_aside`: it is hidden, or something in it is struck through."""

    number: int
    cells: tuple[Cell | UnreadableCell, ...]
    has_extra_columns: bool = False
    set_aside: bool = False

    @property
    def is_blank(self) -> bool:
        return not self.has_extra_columns and all(is_blank(cell) for cell in self.cells)


class TableSheet(NamedTuple):
    """A sheet; CSV has one without a name. `length`: about how many rows come. `merged`: ranges such as
    `B7:B9`, the first MOST_PROBLEMS."""

    name: str | None
    rows: Iterator[TableRow]
    length: int
    merged: tuple[str, ...] = ()


def build_row(number: int, cells: Sequence[Cell | UnreadableCell]) -> TableRow:
    """The row of these cells, however many."""
    beyond = cells[MAX_COLUMNS:]
    return TableRow(number, tuple(cells[:MAX_COLUMNS]), not all(is_blank(cell) for cell in beyond))


def is_blank(cell: Cell | UnreadableCell) -> bool:
    return cell is None or (isinstance(cell, str) and not cell.strip())


def is_zip_file(file: Path) -> bool:
    """Whether the file begins as a workbook (a zip archive) does."""
    with file.open("rb") as stream:
        return stream.read(4) == b"PK\x03\x04"
