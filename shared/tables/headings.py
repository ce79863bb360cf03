"""Find a sheet's header row and map its cells to the table's columns."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from functools import cached_property

from openpyxl.utils import get_column_letter

from shared.tables import refusals
from shared.tables.columns import ColumnDefinition, TableDefinition, normalize_heading
from shared.tables.sheets import MAX_COLUMNS, TableRow, is_blank

MAX_ROWS_TO_SEARCH_FOR_HEADER = 20
"""How many rows at the top of a worksheet are searched for the header row. A title may be above the header row."""


@dataclass(frozen=True)
class SheetHeadings:
    """A sheet's header row, and the table's columns by their zero-based position in it."""

    table: TableDefinition
    row: TableRow
    columns: Mapping[int, ColumnDefinition]

    @cached_property
    def required_columns(self) -> list[ColumnDefinition]:
        """The columns that every row must fill in.

        If a required column is split into several columns (such as surname and first name), those are required instead.
        """
        split = {column.part_of for column in self.columns.values()}
        return [
            column
            for column in self.table.columns
            if column.required and (column.part_of in split if column.part_of else column.code not in split)
        ]

    def missing_columns(self) -> list[ColumnDefinition]:
        """Return the required columns that the header row lacks."""
        return [column for column in self.required_columns if column not in self.columns.values()]

    def get_column_position(self, code: str) -> int:
        """Return a column's zero-based position, or 0 if the sheet does not have it."""
        return next((position for position, column in self.columns.items() if column.code == code), 0)

    @cached_property
    def _heading_by_column_letter(self) -> dict[str, str]:
        """The heading text of each recognised column, keyed by its column letter."""
        return {
            get_column_letter(position + 1): " ".join(str(self.row.cells[position]).split())
            for position in self.columns
        }

    def get_heading_above_cell(self, cell: str | None) -> str | None:
        """Return the heading above a cell such as `B7`, or None."""
        return self._heading_by_column_letter.get((cell or "").rstrip("0123456789"))

    def iter_errors(self) -> Iterator[tuple[str, refusals.TableImportError]]:
        """Yield each error in the header row with the address of its cell."""
        for position, cell in enumerate(self.row.cells):
            if not is_blank(cell) and position not in self.columns:
                yield cell_address(position, self.row), refusals.UnknownHeading()
        if self.row.has_extra_columns:
            yield cell_address(MAX_COLUMNS, self.row), refusals.TooManyColumns(columns=MAX_COLUMNS)
        first_positions: dict[str, int] = {}
        parts = {column.part_of: position for position, column in self.columns.items()}
        for position, column in self.columns.items():
            if (other := first_positions.setdefault(column.code, position)) != position:
                yield cell_address(position, self.row), refusals.RepeatedHeading(other=cell_address(other, self.row))
            if column.code in parts:
                yield (
                    cell_address(position, self.row),
                    refusals.BothCombinedAndSplitColumnsPresent(other=cell_address(parts[column.code], self.row)),
                )
        if absent := self.missing_columns():
            heading_list = "; ".join(" / ".join(column.heading.text_by_language.values()) for column in absent)
            yield cell_address(0, self.row), refusals.MissingColumns(columns=heading_list)


def match_headings(row: TableRow, table: TableDefinition) -> dict[int, ColumnDefinition]:
    """Treat a row as a header row, and return the columns that it names, keyed by position.

    Return nothing if the row lacks the heading of the table's key column.
    """
    candidates = (
        (position, table.find_column(cell)) for position, cell in enumerate(row.cells) if isinstance(cell, str)
    )
    matched = {position: column for position, column in candidates if column}
    return matched if table.columns[0] in matched.values() else {}


def is_template_help_row(row: TableRow, table: TableDefinition) -> bool:
    """Return whether a row is part of the help text in the spreadsheet template.

    Such a row starts with a column heading in quotation marks. Only this first cell is compared, so help text from an
    older template is recognised even if its wording differs.
    """
    first = row.cells[0] if row.cells else None
    return (
        isinstance(first, str)
        and first == quote_heading(first[1:-1])
        and normalize_heading(first[1:-1]) in table.columns_by_heading
    )


def quote_heading(heading: str) -> str:
    """Put a heading in quotation marks, so that an import does not mistake it for a real header row."""
    return f"«{heading}»"


def cell_address(position: int, row: TableRow) -> str:
    """Return a cell's address, for example `B7` for position 1 in row 7."""
    return f"{get_column_letter(position + 1)}{row.number}"
