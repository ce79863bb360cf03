"""Validate a whole table before any of it is used. Either every row is valid, or all errors are listed."""

import gzip
import warnings
from collections.abc import Callable, Iterator, Mapping
from itertools import islice
from pathlib import Path
from typing import NamedTuple

from openpyxl.utils import get_column_letter
from pydantic import BaseModel

from shared.tables import delimited, lost_rows, refusals, workbook
from shared.tables.columns import TableDefinition
from shared.tables.fill_down import DittoAndMergedCellFiller
from shared.tables.headings import (
    MAX_ROWS_TO_SEARCH_FOR_HEADER,
    SheetHeadings,
    find_columns_with_spilled_values,
    format_cell_address,
    is_template_help_row,
    match_headings_to_columns,
)
from shared.tables.remarks import IgnoredColumn, SkippedRows
from shared.tables.rows import CellError, TableRowReader
from shared.tables.sheets import LAST_ROW_NUMBER, MAX_REPORTED_TABLE_ERRORS, MAX_ROWS, TableRow, TableSheet, is_zip_file
from shared.texts.languages import Language
from shared.texts.texts import load_problem_texts, render_field_error_text, render_problem_text

PROGRESS_INTERVAL_ROWS = 500
ProgressCallback = Callable[[int, int], None]
"""A callback that periodically receives the number of rows checked and the estimated total."""


class TableErrorWithLocation(NamedTuple):
    """An error in an uploaded table, with its location.

    - `sheet`: the worksheet's name, or None for a CSV file.
    - `cell`: the cell's address, or None if the error concerns a whole file or sheet.
    - `heading`: the heading of the cell's column, as written in the file.
    """

    sheet: str | None
    cell: str | None
    code: str
    params: Mapping[str, object]
    heading: str | None = None

    def localize(self, language: Language) -> dict[str, str | None]:
        """Return the error in the given language: sheet, cell, description, how to fix it, and code."""
        if self.code in load_problem_texts():
            message = render_problem_text(self.code, language, self.params)
            what, how = message.title, message.fix
        else:
            what, how = render_field_error_text(self.code, language, self.params)
        return {"sheet": self.sheet, "cell": self.cell, "what": what, "how": how, "code": self.code}


class TableValidationResult(NamedTuple):
    """The result of validating a table: its number of rows and its errors. Use the rows only if `problems` is empty.

    `counts` holds additional counts that are specific to the kind of table.
    """

    rows: int
    problems: tuple[TableErrorWithLocation, ...]
    counts: Mapping[str, int] = {}
    ignored_columns: tuple[IgnoredColumn, ...] = ()
    skipped_rows: tuple[SkippedRows, ...] = ()


class TableHasInvalidRows(Exception):
    """The table has invalid rows, so nothing was imported."""

    def __init__(self, checked: TableValidationResult) -> None:
        super().__init__(f"{len(checked.problems)} problems")
        self.checked = checked


def ignore_progress(_done: int, _total: int) -> None:
    """Ignore a progress report."""


def validate_table_file[RowModelT: BaseModel](
    file: Path,
    table: TableDefinition,
    parse_row: Callable[[TableRowReader], RowModelT | None],
    output_path: Path,
    progress: ProgressCallback = ignore_progress,
) -> TableValidationResult:
    """Validate an XLSX or CSV file and return its errors. Invalid content never raises an exception.

    `parse_row` returns a model for each row or records errors on its cells. If it does neither, the result names the row
    as skipped.

    The valid rows are written to `output_path` for `read_validated_rows`. That file is deleted if there is any error.
    It is compressed, because temporary files may be stored in memory.
    """
    checker = TableChecker(table, parse_row, progress)
    with gzip.open(output_path, "wt", 1, encoding="utf-8") as output:
        for parsed in checker.read_file(file):
            if not checker.problems:
                output.write(parsed.model_dump_json() + "\n")
    if checker.problems:
        output_path.unlink()
    return checker.result


def read_validated_rows[RowModelT: BaseModel](path: Path, model: type[RowModelT]) -> Iterator[RowModelT]:
    """Yield the rows that `validate_table_file` wrote to this file, in the table's order."""
    with gzip.open(path, "rt", encoding="utf-8") as stream:
        for line in stream:
            yield model.model_validate_json(line)


def iter_row_batches[RowModelT: BaseModel](rows: Iterator[RowModelT], size: int) -> Iterator[list[RowModelT]]:
    """Yield the rows in lists of at most `size`, so that each list can be imported by its own command."""
    while part := list(islice(rows, size)):
        yield part


class TableChecker[RowModelT: BaseModel]:
    """Reads one file. A subclass can choose the sheets, and match their headings in its own way."""

    reads_workbook_as_shown = False

    def __init__(
        self,
        table: TableDefinition,
        parse_row: Callable[[TableRowReader], RowModelT | None],
        progress: ProgressCallback,
    ) -> None:
        self.table, self.parse_row, self.progress = table, parse_row, progress
        self.problems: list[TableErrorWithLocation] = []
        self.ignored_columns: list[IgnoredColumn] = []
        self.skipped_rows: list[SkippedRows] = []
        self.sheet: str | None = None
        self.rows = self.rows_seen = self.filled_rows = self.rows_expected = 0

    @property
    def result(self) -> TableValidationResult:
        return TableValidationResult(
            self.rows, tuple(self.problems), {}, tuple(self.ignored_columns), tuple(self.skipped_rows)
        )

    def read_file(self, file: Path) -> Iterator[RowModelT]:
        """Yield the models of the valid rows, also after other rows had errors."""
        with warnings.catch_warnings():
            warnings.simplefilter("ignore")  # openpyxl warns about features that are not needed here
            try:
                if is_zip_file(file):
                    sheets = workbook.read_sheets(file, as_shown=self.reads_workbook_as_shown)
                else:
                    sheets = delimited.read_sheets(file, self.table)
                yield from self.iter_valid_rows(sheets)
            except refusals.TableImportError as refused:
                self.problems.append(TableErrorWithLocation(self.sheet, None, refused.code(), refused.params))

    def read_headings(self, row: TableRow) -> SheetHeadings | None:
        """Return None if the row is not the header row."""
        columns = match_headings_to_columns(row, self.table)
        return SheetHeadings(self.table, row, columns) if columns else None

    def iter_valid_rows(self, sheets: Iterator[TableSheet]) -> Iterator[RowModelT]:
        """Yield the models of the valid rows of all sheets. Every sheet that is not empty must have a header row."""
        has_headings = False
        for sheet in sheets:
            if sheet.is_hidden:
                self.skipped_rows.append(SkippedRows(sheet.name))
                continue
            self.sheet, self.rows_expected = sheet.name, self.rows_seen + sheet.length
            sheet_headings = self._find_header_row(sheet)
            has_headings = has_headings or sheet_headings is not None
            if sheet_headings and not sheet_headings.missing_columns():
                yield from self.parse_rows(sheet, sheet_headings)
        self.progress(self.rows_seen, self.rows_seen)
        if not self.problems and not self.rows:
            self.record_table_error(None, None, self.table.no_rows() if has_headings else self.table.no_headings())

    def _find_header_row(self, sheet: TableSheet) -> SheetHeadings | None:
        """Find a worksheet's header row.

        Record an error if the worksheet has content but no header row. The template's help sheet is exempt.
        """
        rows_above: list[TableRow] = []
        for row in sheet.rows:
            self._count_row_and_report_progress(row)
            if row.is_blank or is_template_help_row(row, self.table):
                continue
            for position, unclosed in lost_rows.find_unclosed_quotations(row):
                self.record_table_error(sheet.name, format_cell_address(position, row), unclosed)
            if row.number <= MAX_ROWS_TO_SEARCH_FOR_HEADER and (sheet_headings := self.read_headings(row)):
                for cell, refused in sheet_headings.iter_errors():
                    self.record_table_error(sheet.name, cell, refused)
                self._refuse_data_above_first_row(sheet, sheet_headings, rows_above)
                return sheet_headings
            rows_above.append(row)
            if row.number >= MAX_ROWS_TO_SEARCH_FOR_HEADER:
                break
        for row in rows_above:
            for position in lost_rows.find_headings_inside_cells(row, self.table, sheet.separator):
                self.record_table_error(sheet.name, format_cell_address(position, row), refusals.RowInsideCell())
        if rows_above:
            self.record_table_error(sheet.name, None, self.table.no_headings())
        return None

    def _refuse_data_above_first_row(
        self, sheet: TableSheet, headings: SheetHeadings, rows_above: list[TableRow]
    ) -> None:
        """Record an error for each row of data that stands above the headings, or inside a title or a heading."""
        for row in (*rows_above, headings.row):
            if lost_rows.is_data_row(row, headings):
                self.record_table_error(sheet.name, format_cell_address(0, row), refusals.RowAboveHeadings())
            for position, refused in lost_rows.find_rows_inside_cells(row, headings, sheet.separator):
                self.record_table_error(sheet.name, format_cell_address(position, row), refused)

    def parse_rows(self, sheet: TableSheet, sheet_headings: SheetHeadings) -> Iterator[RowModelT]:
        filler, spill_positions = (
            DittoAndMergedCellFiller(sheet_headings, sheet.merged),
            find_columns_with_spilled_values(sheet, sheet_headings),
        )
        for merged in filler.unfillable_merged_ranges:
            self.record_table_error(sheet.name, merged, refusals.MergedCells())
        extra_positions, skipped_numbers = set[int](), list[int]()
        for line in map(filler.fill_row, sheet.rows):
            self._count_row_and_report_progress(line)
            if line.is_blank:
                continue
            row = TableRowReader(sheet.name, line, sheet_headings)
            extra_positions.update(row.extra_cells)
            parsed = self._parse_row(row, spill_positions, sheet.separator)
            if parsed is None and not row.errors:
                skipped_numbers.append(line.number)
            else:
                self.rows += 1
            self._record_cell_errors(sheet.name, row.errors, sheet_headings)
            if parsed is not None:
                yield parsed
        if skipped_numbers:
            self.skipped_rows.append(SkippedRows.from_numbers(sheet.name, skipped_numbers))
        self.ignored_columns += (
            IgnoredColumn(
                sheet.name, get_column_letter(position + 1), sheet_headings.get_heading_of_unknown_column(position)
            )
            for position in sorted(extra_positions)
        )

    def _parse_row(self, row: TableRowReader, spill_positions: set[int], separator: str) -> RowModelT | None:
        """Parse a row, unless one of its cells has swallowed others. The remaining cells are then out of place."""
        swallowing_cells = [
            *lost_rows.find_unclosed_quotations(row.row),
            *lost_rows.find_rows_inside_cells(row.row, row.headings, separator),
        ]
        for position, refused in swallowing_cells:
            row.add_error_at(position, refused)
        if swallowing_cells:
            return None
        for position in sorted(spill_positions & row.extra_cells.keys()):
            row.add_error_at(position, refusals.CellWithoutHeading())
        return self.parse_row(row)

    def record_table_error(self, sheet: str | None, cell: str | None, refused: refusals.TableImportError) -> None:
        """Record one error. Raise TooManyTableErrors when the limit is reached."""
        self._record_cell_errors(sheet, (CellError.from_refusal(cell, refused),))

    def _record_cell_errors(
        self, sheet: str | None, cell_errors: tuple[CellError, ...], sheet_headings: SheetHeadings | None = None
    ) -> None:
        self.problems += (
            TableErrorWithLocation(
                sheet, *cell_error, sheet_headings.get_heading_above_cell(cell_error.cell) if sheet_headings else None
            )
            for cell_error in cell_errors
        )
        if len(self.problems) >= MAX_REPORTED_TABLE_ERRORS:
            raise refusals.TooManyTableErrors(problems=len(self.problems))

    def _count_row_and_report_progress(self, row: TableRow) -> None:
        self.rows_seen += 1
        self.filled_rows += not row.is_blank
        if self.filled_rows > MAX_ROWS or row.number > LAST_ROW_NUMBER:
            raise refusals.TooManyRows(rows=MAX_ROWS)
        if self.rows_seen % PROGRESS_INTERVAL_ROWS == 0:
            self.progress(self.rows_seen, max(self.rows_expected, self.rows_seen))
