"""One row of a table: what its cells say, and all that is wrong with them."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple, Self, TypeVar

from pydantic import TypeAdapter, ValidationError
from pydantic_core import ErrorDetails

from shared.refusal import Refused
from shared.tables import refusals
from shared.tables.cells import validate_cell
from shared.tables.columns import Column
from shared.tables.headings import SheetHeadings, cell_address
from shared.tables.sheets import MAX_COLUMNS, TableRow, UnreadableCell, is_blank

RowModel = TypeVar("RowModel")


class CellError(NamedTuple):
    """What is wrong with a cell, or with the sheet as a whole: the code of a refusal, or of pydantic's errors, and what
    its text shows."""

    cell: str | None
    code: str
    params: Mapping[str, object]

    @classmethod
    def from_refusal(cls, cell: str | None, refused: Refused) -> Self:
        return cls(cell, refused.code(), refused.params)


class Row:
    """A row being read: its filled cells by the column's code, and what is wrong with it, each cell once."""

    def __init__(self, sheet: str | None, row: TableRow, headings: SheetHeadings) -> None:
        self.sheet, self.row, self.headings = sheet, row, headings
        filled = [(position, cell) for position, cell in enumerate(row.cells) if not is_blank(cell)]
        self.cells = {
            headings.columns[position].code: cell for position, cell in filled if position in headings.columns
        }
        self._stray_errors = tuple(
            self._errors_for_stray_cells(position for position, _ in filled if position not in headings.columns)
        )
        self._errors: list[CellError] = []

    @property
    def errors(self) -> tuple[CellError, ...]:
        """All that is wrong so far, and values in columns without a heading, which would be lost."""
        return (*self._errors, *self._stray_errors)

    def read_values(self, columns: Sequence[Column]) -> dict[str, Any]:
        """What the filled cells of these columns say, by the column's code."""
        return {column.code: value[0] for column in columns if (value := self._read_cell(column))}

    def build_model(
        self, adapter: TypeAdapter[RowModel], values: Mapping[str, Any], columns: Sequence[Column]
    ) -> RowModel | None:
        """What was said in these columns, as a model; None where the model refuses it."""
        try:
            return adapter.validate_python(values)
        except ValidationError as refused:
            for error in refused.errors():
                self._add_validation_error(error, columns)
            return None

    def add_error(self, code: str, refused: Refused) -> None:
        """The cell in the column of this code is wrong."""
        cell_error = CellError.from_refusal(self.address(code), refused)
        if cell_error not in self._errors:
            self._errors.append(cell_error)

    def has_column(self, column: Column) -> bool:
        return column in self.headings.columns.values()

    def address(self, code: str) -> str:
        """`B7` for the cell in the column of this code."""
        return cell_address(self.headings.position_of(code), self.row)

    def qualified_address(self, code: str) -> str:
        """The same for whoever is on another sheet: `Facts!B7`."""
        return f"{self.sheet}!{self.address(code)}" if self.sheet else self.address(code)

    def _read_cell(self, column: Column) -> tuple[Any, ...]:
        """What the column's cell says; nothing when it is empty, or wrong."""
        cell = self.cells.get(column.code)
        try:
            if isinstance(cell, UnreadableCell):
                raise cell.refused
            if cell is not None:
                return (self.headings.table.readers[column.reads](validate_cell(cell)),)
            if column.required and column in self.headings.required_columns:
                raise refusals.EmptyCell
        except Refused as refused:
            self.add_error(column.code, refused)
        return ()

    def _add_validation_error(self, error: ErrorDetails, columns: Sequence[Column]) -> None:
        """What a model refuses is wrong in the cell of the field; a field that isn't there, in a cell left empty."""
        column = next(
            (c for c in columns if {c.field or c.code, c.code} & set(error["loc"]) and c.code in self.cells), None
        )
        if column is None:
            empty = next((c for c in columns if c.code not in self.cells), columns[0])
            if self.has_column(empty):
                self.add_error(empty.code, refusals.EmptyCell())
            else:  # it has no cell: told at one that needs it
                dependent = next((c for c in columns if c.code in self.cells), empty)
                self.add_error(
                    dependent.code, refusals.MissingColumns(columns=" / ".join(empty.heading.by_language.values()))
                )
        else:
            params = {name: str(value) for name, value in error.get("ctx", {}).items() if name != "error"}
            self._errors.append(CellError(self.address(column.code), error["type"], params))

    def _errors_for_stray_cells(self, positions: Iterator[int]) -> Iterator[CellError]:
        if self.row.has_extra_columns:
            yield CellError.from_refusal(
                cell_address(MAX_COLUMNS, self.row), refusals.TooManyColumns(columns=MAX_COLUMNS)
            )
        titles = self.headings.row.cells
        for position in positions:
            if position >= len(titles) or is_blank(titles[position]):
                yield CellError.from_refusal(cell_address(position, self.row), refusals.CellWithoutHeading())
