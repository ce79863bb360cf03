"""The row of headings: where it is, and which column stands where."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from functools import cached_property

from openpyxl.utils import get_column_letter

from shared.tables import refusals
from shared.tables.columns import Column, Table, normalize_heading
from shared.tables.sheets import MAX_COLUMNS, TableRow, is_blank

HEADER_SEARCH_ROWS = 20
"""In which first rows the headings are looked for; above them may be a title."""


@dataclass(frozen=True)
class SheetHeadings:
    """The headings of a sheet: the row that they stand in, and the column by its place from 0."""

    table: Table
    row: TableRow
    columns: Mapping[int, Column]

    @cached_property
    def required_columns(self) -> list[Column]:
        """The columns that each row needs; of one that may come in parts either itself or, where there are any, these."""
        split = {column.part_of for column in self.columns.values()}
        return [
            column
            for column in self.table.columns
            if column.required and (column.part_of in split if column.part_of else column.code not in split)
        ]

    def missing_columns(self) -> list[Column]:
        """Those of them that aren't there."""
        return [column for column in self.required_columns if column not in self.columns.values()]

    def position_of(self, code: str) -> int:
        """Where a column stands; the first place for one that isn't there."""
        return next((position for position, column in self.columns.items() if column.code == code), 0)

    @cached_property
    def _heading_by_letter(self) -> dict[str, str]:
        """What the file calls each column, by its letters."""
        return {
            get_column_letter(position + 1): " ".join(str(self.row.cells[position]).split())
            for position in self.columns
        }

    def heading_above(self, cell: str | None) -> str | None:
        """The heading over `B7`."""
        return self._heading_by_letter.get((cell or "").rstrip("0123456789"))

    def iter_errors(self) -> Iterator[tuple[str, refusals.Unimportable]]:
        """What is wrong with them, each with its cell."""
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
                    refusals.AlsoInParts(other=cell_address(parts[column.code], self.row)),
                )
        if absent := self.missing_columns():
            heading_list = "; ".join(" / ".join(column.heading.by_language.values()) for column in absent)
            yield cell_address(0, self.row), refusals.MissingColumns(columns=heading_list)


def match_headings(row: TableRow, table: Table) -> dict[int, Column]:
    """The columns that a row's cells name, if the one is among them by which every row is known; else nothing."""
    candidates = (
        (position, table.find_column(cell)) for position, cell in enumerate(row.cells) if isinstance(cell, str)
    )
    matched = {position: column for position, column in candidates if column}
    return matched if table.columns[0] in matched.values() else {}


def is_help_row(row: TableRow, table: Table) -> bool:
    """Whether a row is one of the template's help, which begins with a heading in quotation marks. What it says of the
    column changes with the years, and what people have filled in goes on being taken."""
    first = row.cells[0] if row.cells else None
    return (
        isinstance(first, str)
        and first == quote_heading(first[1:-1])
        and normalize_heading(first[1:-1]) in table.headings
    )


def quote_heading(heading: str) -> str:
    """A heading that isn't one: nobody's import takes what stands below it for a table."""
    return f"«{heading}»"


def cell_address(position: int, row: TableRow) -> str:
    """`B7` for the second cell of row 7."""
    return f"{get_column_letter(position + 1)}{row.number}"
