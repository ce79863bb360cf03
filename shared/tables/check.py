"""A table is checked as a whole before any of it is used: either every row is good, or what is wrong is listed."""

import gzip
import warnings
from collections.abc import Callable, Iterator, Mapping
from itertools import islice
from pathlib import Path
from typing import Generic, NamedTuple, TypeVar

from openpyxl.utils.cell import range_boundaries
from pydantic import BaseModel

from shared.tables import delimited, refusals, workbook
from shared.tables.columns import Table
from shared.tables.headings import HEADER_SEARCH_ROWS, SheetHeadings, is_help_row, match_headings
from shared.tables.rows import CellError, Row
from shared.tables.sheets import MAX_PROBLEMS, MAX_ROWS, TableRow, TableSheet, is_zip_file
from shared.texts.languages import Language
from shared.texts.texts import field_error_text, load_problem_texts, problem_text

PROGRESS_INTERVAL_ROWS = 500
RowModel = TypeVar("RowModel", bound=BaseModel)
ProgressCallback = Callable[[int, int], None]
"""Told now and then how many rows are checked and about how many there are."""


class TableProblem(NamedTuple):
    """What is wrong, and where: no `sheet` in text (CSV), no `cell` when it is the file or sheet as a whole. `heading`: what
    the file calls the cell's column."""

    sheet: str | None
    cell: str | None
    code: str
    params: Mapping[str, object]
    heading: str | None = None

    def localize(self, language: Language) -> dict[str, str | None]:
        """In the caller's language: sheet, cell, what is wrong, how to mend it, and the code."""
        if self.code in load_problem_texts():
            message = problem_text(self.code, language, self.params)
            what, how = message.title, message.fix
        else:
            what, how = field_error_text(self.code, language, self.params)
        return {"sheet": self.sheet, "cell": self.cell, "what": what, "how": how, "code": self.code}


class CheckedTable(NamedTuple):
    """How many rows a file has, and all that is wrong with it; nothing may be used unless `problems` is empty. `counts`:
    what else is counted in a table of this kind."""

    rows: int
    problems: tuple[TableProblem, ...]
    counts: Mapping[str, int] = {}


class WrongTable(Exception):
    """The file has rows that can't be taken; nothing of it was."""

    def __init__(self, checked: CheckedTable) -> None:
        super().__init__(f"{len(checked.problems)} problems")
        self.checked = checked


def ignore_progress(_done: int, _total: int) -> None:
    """No progress is told."""


def check_table(
    file: Path,
    table: Table,
    parse_row: Callable[[Row], RowModel | None],
    output_path: Path,
    progress: ProgressCallback = ignore_progress,
) -> CheckedTable:
    """Check an XLSX or CSV file, of whose rows `make` makes something, or refuses cells; where it does neither the row counts
    for nothing. Never raises for anything in the file.

    What is made of good rows is kept in the file `into`, for `kept`; when anything is wrong it isn't left there. It is
    packed, since where temporary files lie may be memory.
    """
    checker = _TableChecker(table, parse_row, progress)
    with warnings.catch_warnings(), gzip.open(output_path, "wt", 1, encoding="utf-8") as output:
        warnings.simplefilter("ignore")  # openpyxl warns of what it doesn't need
        try:
            sheets = workbook.read_sheets(file) if is_zip_file(file) else delimited.read_sheets(file, table)
            for parsed in checker.iter_valid_rows(sheets):
                output.write(parsed.model_dump_json() + "\n")
        except refusals.Unimportable as refused:
            checker.problems.append(TableProblem(checker.sheet, None, refused.code(), refused.params))
    if checker.problems:
        output_path.unlink()
    return CheckedTable(checker.rows, tuple(checker.problems))


def read_checked_rows(path: Path, model: type[RowModel]) -> Iterator[RowModel]:
    """What `check` kept, a row each in the file's order, one at a time."""
    with gzip.open(path, "rt", encoding="utf-8") as stream:
        for line in stream:
            yield model.model_validate_json(line)


def iter_batches(rows: Iterator[RowModel], size: int) -> Iterator[list[RowModel]]:
    """So many rows at a time: each part is a command of its own."""
    while part := list(islice(rows, size)):
        yield part


class _TableChecker(Generic[RowModel]):
    def __init__(self, table: Table, parse_row: Callable[[Row], RowModel | None], progress: ProgressCallback) -> None:
        self.table, self.parse_row, self.progress = table, parse_row, progress
        self.problems: list[TableProblem] = []
        self.sheet: str | None = None
        self.rows = self.rows_seen = self.rows_expected = 0

    def iter_valid_rows(self, sheets: Iterator[TableSheet]) -> Iterator[RowModel]:
        """What is made of the good rows of all sheets, each of which has headings if it has anything."""
        has_headings = False
        for sheet in sheets:
            self.sheet, self.rows_expected = sheet.name, self.rows_seen + sheet.length
            sheet_headings = self._find_headings(sheet)
            has_headings = has_headings or sheet_headings is not None
            if sheet_headings and not sheet_headings.missing_columns():
                yield from self._parse_rows(sheet, sheet_headings)
        self.progress(self.rows_seen, self.rows_seen)
        if not self.problems and not self.rows:
            self._add_refusal(None, None, self.table.no_rows() if has_headings else self.table.no_headings())

    def _find_headings(self, sheet: TableSheet) -> SheetHeadings | None:
        """Where they are; what stands in a sheet without any would be lost, unless it is the template's help."""
        has_content = False
        for row in sheet.rows:
            self._count_row()
            if row.is_blank or is_help_row(row, self.table):
                continue
            if row.number <= HEADER_SEARCH_ROWS and (columns := match_headings(row, self.table)):
                sheet_headings = SheetHeadings(self.table, row, columns)
                for cell, refused in sheet_headings.iter_errors():
                    self._add_refusal(sheet.name, cell, refused)
                for merged in sheet.merged:
                    if _extends_below_row(merged, row) or len(sheet.merged) == MAX_PROBLEMS:  # the rest isn't known
                        self._add_refusal(sheet.name, merged, refusals.MergedCells())
                return sheet_headings
            has_content = True
            if row.number >= HEADER_SEARCH_ROWS:
                break
        if has_content:
            self._add_refusal(sheet.name, None, self.table.no_headings())
        return None

    def _parse_rows(self, sheet: TableSheet, sheet_headings: SheetHeadings) -> Iterator[RowModel]:
        for line in sheet.rows:
            self._count_row()
            if line.is_blank:
                continue
            row = Row(sheet.name, line, sheet_headings)
            parsed = self.parse_row(row)
            self.rows += parsed is not None or bool(row.errors)
            self._add_problems(sheet.name, row.errors, sheet_headings)
            if parsed is not None and not self.problems:
                yield parsed

    def _add_refusal(self, sheet: str | None, cell: str | None, refused: refusals.Unimportable) -> None:
        """Raises TooManyProblems."""
        self._add_problems(sheet, (CellError.from_refusal(cell, refused),))

    def _add_problems(
        self, sheet: str | None, cell_errors: tuple[CellError, ...], sheet_headings: SheetHeadings | None = None
    ) -> None:
        self.problems += (
            TableProblem(sheet, *cell_error, sheet_headings.heading_above(cell_error.cell) if sheet_headings else None)
            for cell_error in cell_errors
        )
        if len(self.problems) >= MAX_PROBLEMS:
            raise refusals.TooManyProblems(problems=len(self.problems))

    def _count_row(self) -> None:
        self.rows_seen += 1
        if self.rows_seen > MAX_ROWS:
            raise refusals.TooManyRows(rows=MAX_ROWS)
        if self.rows_seen % PROGRESS_INTERVAL_ROWS == 0:
            self.progress(self.rows_seen, max(self.rows_expected, self.rows_seen))


def _extends_below_row(merged: str, row: TableRow) -> bool:
    return (range_boundaries(merged)[3] or 0) > row.number
