"""Find a sheet's header row and map its cells to the table's columns."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from functools import cached_property

from openpyxl.utils import get_column_letter
from openpyxl.utils.cell import range_boundaries

from shared.tables import refusals
from shared.tables.cells import CellValue, text
from shared.tables.columns import ColumnDefinition, TableDefinition, normalize_heading
from shared.tables.sheets import MAX_COLUMNS, TableRow, TableSheet, UnreadableCell, is_blank

MAX_ROWS_TO_SEARCH_FOR_HEADER = 20
"""How many rows at the top of a worksheet are searched for the header row. A title may be above the header row."""
MAX_QUOTED_HEADING_LENGTH = 100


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

    @cached_property
    def required_codes(self) -> frozenset[str]:
        return frozenset(column.code for column in self.required_columns)

    @cached_property
    def codes(self) -> frozenset[str]:
        return frozenset(column.code for column in self.columns.values())

    def missing_columns(self) -> list[ColumnDefinition]:
        """Return the required columns that the header row lacks."""
        return [column for column in self.required_columns if column not in self.columns.values()]

    def get_column_position(self, code: str) -> int:
        """Return a column's zero-based position, or 0 if the sheet does not have it."""
        return self._first_position_by_column_code.get(code, 0)

    @cached_property
    def _first_position_by_column_code(self) -> dict[str, int]:
        return {column.code: position for position, column in reversed(list(self.columns.items()))}

    @cached_property
    def _heading_by_column_letter(self) -> dict[str, str]:
        """The heading text of each recognised column, keyed by its column letter."""
        return {
            get_column_letter(position + 1): " ".join(str(self.row.cells[position]).split())
            for position in self.columns
            if position < len(self.row.cells)
        }

    def get_heading_above_cell(self, cell: str | None) -> str | None:
        """Return the heading above a cell such as `B7`, or None."""
        return self._heading_by_column_letter.get((cell or "").rstrip("0123456789"))

    def iter_errors(self) -> Iterator[tuple[str, refusals.TableImportError]]:
        """Yield each error in the header row with the address of its cell."""
        for position, cell in enumerate(self.row.cells):
            if position not in self.columns and (meant := self._find_column_with_similar_heading(cell)):
                yield format_cell_address(position, self.row), refusals.MisspeltHeading(column=meant.trilingual_heading)
        if self.row.has_extra_columns:
            yield format_cell_address(MAX_COLUMNS, self.row), refusals.TooManyColumns(columns=MAX_COLUMNS)
        first_positions: dict[str, int] = {}
        parts = {column.part_of: position for position, column in self.columns.items()}
        for position, column in self.columns.items():
            if (other := first_positions.setdefault(column.code, position)) != position:
                yield (
                    format_cell_address(position, self.row),
                    refusals.RepeatedHeading(other=format_cell_address(other, self.row)),
                )
            if column.code in parts:
                yield (
                    format_cell_address(position, self.row),
                    refusals.BothCombinedAndSplitColumnsPresent(
                        other=format_cell_address(parts[column.code], self.row)
                    ),
                )
        if absent := self.missing_columns():
            heading_list = "; ".join(column.trilingual_heading for column in absent)
            yield format_cell_address(0, self.row), refusals.MissingColumns(columns=heading_list)

    def get_heading_of_unknown_column(self, position: int) -> str | None:
        """Return the heading of a spreadsheet column that is not part of the expected format, or None if it has no heading."""
        cell = self.row.cells[position] if position < len(self.row.cells) else None
        return None if is_blank(cell) or isinstance(cell, UnreadableCell) else text(cell)[:MAX_QUOTED_HEADING_LENGTH]

    def _find_column_with_similar_heading(self, heading: CellValue | UnreadableCell) -> ColumnDefinition | None:
        """Return the missing column of which this unknown heading may be a misspelling.

        Ignoring the heading would lose its values.
        """
        if not isinstance(heading, str) or is_blank(heading):
            return None
        codes = {column.code for column in self.columns.values()}
        split = {column.part_of for column in self.columns.values()}
        absent = (c for c in self.table.columns if c.reads and c.code not in codes | split and c.part_of not in codes)
        return next((column for column in absent if column.resembles_heading(heading)), None)


def match_headings_to_columns(row: TableRow, table: TableDefinition) -> dict[int, ColumnDefinition]:
    """Treat a row as a header row, and return the columns that it names, keyed by position.

    Return nothing if the row lacks the heading of the table's key column.
    """
    candidates = (
        (position, table.find_column(cell)) for position, cell in enumerate(row.cells) if isinstance(cell, str)
    )
    matched: dict[int, ColumnDefinition] = {}
    for position, found in candidates:
        if found and not (found.heading_pattern and found in matched.values()):
            matched[position] = found
    if table.columns[0] not in matched.values():
        return {}
    for column in table.columns:
        for position, cell in enumerate(row.cells if column.heading_pattern else ()):
            is_free = position not in matched and column not in matched.values()
            if is_free and isinstance(cell, str) and column.matches_heading_pattern(text(cell)):
                matched[position] = column
    return dict(sorted(matched.items()))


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


def format_cell_address(position: int, row: TableRow) -> str:
    """Return a cell's address, for example `B7` for position 1 in row 7."""
    return f"{get_column_letter(position + 1)}{row.number}"


def find_columns_with_spilled_values(sheet: TableSheet, headings: SheetHeadings) -> set[int]:
    """Return the positions of columns without a heading into which a neighbouring column's values have spilled.

    Such columns must not be ignored.

    They lie under a merged heading, or just past the last heading of a CSV file whose separator also occurs in values.
    """
    header, positions = headings.row, set[int]()
    if sheet.separator and sheet.separator in headings.table.separators_in_values:
        positions.add(len(header.cells))
    for cell_range in sheet.merged:
        left, top, right, bottom = (bound or 0 for bound in range_boundaries(cell_range))
        if top <= header.number <= bottom and (column := headings.columns.get(left - 1)) and column.reads:
            positions.update(range(left, min(right, MAX_COLUMNS)))
    return positions
