"""Parse one row of a table and collect the errors in its cells."""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, NamedTuple, Self

from pydantic import TypeAdapter, ValidationError
from pydantic_core import ErrorDetails

from shared.refusal import Refused
from shared.tables import refusals
from shared.tables.cells import validate_cell
from shared.tables.columns import ColumnDefinition
from shared.tables.headings import SheetHeadings, format_cell_address
from shared.tables.placeholders import contains_same_as_above_mark
from shared.tables.sheets import MAX_COLUMNS, TableRow, UnreadableCell, is_blank


class CellError(NamedTuple):
    """An error in a cell or a whole sheet: the code of a refusal or pydantic error, and the parameters of its
    message.
    """

    cell: str | None
    code: str
    params: Mapping[str, object]

    @classmethod
    def from_refusal(cls, cell: str | None, refused: Refused) -> Self:
        return cls(cell, refused.code(), refused.params)


class TableRowReader:
    """A table row being parsed: its non-empty cells by column code, and the errors found in them.

    `extra_cells` holds the non-empty cells of unknown columns, by position.
    """

    def __init__(self, sheet: str | None, row: TableRow, headings: SheetHeadings) -> None:
        self.sheet, self.row, self.headings = sheet, row, headings
        filled = [(position, cell) for position, cell in enumerate(row.cells) if not is_blank(cell)]
        self.cells = {
            headings.columns[position].code: cell for position, cell in filled if position in headings.columns
        }
        self.extra_cells = {position: cell for position, cell in filled if position not in headings.columns}
        self._errors: list[CellError] = []
        if row.has_extra_columns:
            self.add_error_at(MAX_COLUMNS, refusals.TooManyColumns(columns=MAX_COLUMNS))

    @property
    def errors(self) -> tuple[CellError, ...]:
        """The errors found so far."""
        return tuple(self._errors)

    def read_values(self, columns: Sequence[ColumnDefinition]) -> dict[str, Any]:
        """Return the parsed values of the non-empty cells in these columns, by column code."""
        expected = (column for column in columns if column.code in self.cells or column.required)
        return {column.code: value[0] for column in expected if (value := self._read_cell(column))}

    def build_model[RowModelT](
        self, adapter: TypeAdapter[RowModelT], values: Mapping[str, Any], columns: Sequence[ColumnDefinition]
    ) -> RowModelT | None:
        """Validate the values of these columns as a model. If that fails, record the cell errors and return None."""
        try:
            return adapter.validate_python(values)
        except ValidationError as refused:
            for error in refused.errors():
                self._add_validation_error(error, columns)
            return None

    def add_error(self, code: str, refused: Refused) -> None:
        """Record an error for the cell in the column with this code."""
        cell_error = CellError.from_refusal(self.get_cell_address(code), refused)
        if cell_error not in self._errors:
            self._errors.append(cell_error)

    def add_error_at(self, position: int, refused: Refused) -> None:
        """Record an error for the cell at this zero-based position, which may be in an unknown column."""
        self._errors.append(CellError.from_refusal(format_cell_address(position, self.row), refused))

    def clear_errors(self) -> None:
        self._errors.clear()

    def drop_errors(self, codes: Iterable[str]) -> None:
        cells = set(map(self.get_cell_address, codes))
        self._errors = [error for error in self._errors if error.cell not in cells]

    def has_column(self, column: ColumnDefinition) -> bool:
        return column in self.headings.columns.values()

    def get_cell_address(self, code: str) -> str:
        """Return the address, such as `B7`, of this row's cell in the column with this code."""
        return format_cell_address(self.headings.get_column_position(code), self.row)

    def get_cell_address_with_sheet(self, code: str) -> str:
        """Return a cell's address with its sheet name, for example `Facts!B7`."""
        return f"{self.sheet}!{self.get_cell_address(code)}" if self.sheet else self.get_cell_address(code)

    def _read_cell(self, column: ColumnDefinition) -> tuple[Any, ...]:
        """Return a tuple with the cell's parsed value, or an empty tuple if the cell is empty or invalid."""
        cell = self.cells.get(column.code)
        try:
            if isinstance(cell, UnreadableCell):
                raise cell.refused
            if isinstance(cell, str) and contains_same_as_above_mark(cell):
                raise refusals.DittoMarkNotResolved
            if cell is not None:
                return (self.headings.table.readers[column.reads](validate_cell(cell)),)
            if column.code in self.headings.required_codes:
                raise refusals.EmptyCell
        except Refused as refused:
            self.add_error(column.code, refused)
        return ()

    def _add_validation_error(self, error: ErrorDetails, columns: Sequence[ColumnDefinition]) -> None:
        """Record a pydantic validation error on the cell that holds the invalid field.

        If the field is missing, the error is recorded on an empty cell.
        """
        column = next(
            (c for c in columns if {c.field or c.code, c.code} & set(error["loc"]) and c.code in self.cells), None
        )
        if column is None:
            empty = next((c for c in columns if c.code not in self.cells), columns[0])
            if self.has_column(empty):
                self.add_error(empty.code, refusals.EmptyCell())
            else:  # the column is absent: report it at a cell that needs it
                dependent = next((c for c in columns if c.code in self.cells), empty)
                self.add_error(dependent.code, refusals.MissingColumns(columns=empty.trilingual_heading))
        else:
            params = {name: str(value) for name, value in error.get("ctx", {}).items() if name != "error"}
            self._errors.append(CellError(self.get_cell_address(column.code), error["type"], params))
