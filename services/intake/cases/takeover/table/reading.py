"""Reads all sheets of an office's file. This runs in a subprocess, so it imports no part of the service."""

import re
from collections.abc import Iterator, Sequence
from itertools import chain, islice
from pathlib import Path

from openpyxl.utils import get_column_letter
from openpyxl.utils.cell import range_boundaries

from services.intake.cases.takeover.table import cells, headings, refusals
from services.intake.cases.takeover.table.choices import Catalogue, ValueMatcher
from services.intake.cases.takeover.table.matching import (
    MatchedColumn,
    MatchedSheet,
    ReadRow,
    ReadTable,
    TableFinding,
    TableMatching,
)
from services.intake.cases.takeover.table.other_rows import has_date, is_record, parse_quietly
from services.intake.cases.takeover.table.records import RecordReader
from services.intake.cases.takeover.table.vocabulary import load_vocabulary
from shared.refusal import Refused
from shared.tables.check import ProgressCallback, TableChecker, TableValidationResult, ignore_progress
from shared.tables.headings import (
    MAX_ROWS_TO_SEARCH_FOR_HEADER,
    SheetHeadings,
    format_cell_address,
    is_template_help_row,
)
from shared.tables.placeholders import is_placeholder_for_no_value
from shared.tables.refusals import MergedCells, RowAboveHeadings, TooManyRows
from shared.tables.rows import TableRowReader
from shared.tables.sheets import TableRow, TableSheet

MAX_EXAMPLE_LENGTH = 40
MAX_LISTED_VALUES = 500
_COUNTED_ROW = ReadRow(fields={})
"""Stands for a record that is not imported, so that it is not also reported as a skipped note."""
_GIVEN_HELP_PATTERN = re.compile(
    r"(?<!не )(?<!быть )(?<!будет )\b(оказан|выплачен|выдан|көрсетілген|төленген|(?<!not )(given|paid))", re.IGNORECASE
)


def read_office_table(
    file: Path,
    catalogue: Catalogue,
    matching: TableMatching,
    max_rows: int,
    into: Path,
    progress: ProgressCallback = ignore_progress,
) -> TableValidationResult:
    """Write a `ReadTable` to `into`. Its rows are there also if others have problems, so that all can be checked."""
    reader = _OfficeTableReader(ValueMatcher(catalogue, matching), max_rows, progress)
    rows = [row.model_dump_json().encode() for row in reader.read_file(file) if row is not _COUNTED_ROW]
    reader.found.rows = rows if reader.records <= max_rows else []
    reader.found.values = list(islice(reader.matcher.seen.values(), MAX_LISTED_VALUES))
    reader.found.unused_matches = reader.matcher.list_unused_matches()[:MAX_LISTED_VALUES]
    into.write_text(reader.found.model_dump_json(), encoding="utf-8")
    return reader.result


class _OfficeTableReader(TableChecker[ReadRow]):
    def __init__(self, matcher: ValueMatcher, max_rows: int, progress: ProgressCallback) -> None:
        super().__init__(headings.load_table_definition(), self._read_row, progress)
        self.matcher, self.max_rows, self.found, self.records = matcher, max_rows, ReadTable(), 0
        self._headings: SheetHeadings | None = None
        self._is_sheet_of_given_help = self._title_mentions_end = self._subtitle_mentions_end = False
        self._merged_by_row: dict[int, list[int]] = {}
        self._missing: set[tuple[str, str]] = set()
        self._used_keys: set[str] = set()

    def iter_valid_rows(self, sheets: Iterator[TableSheet]) -> Iterator[ReadRow]:
        if unknown := self.matcher.find_unknown_code():
            raise refusals.MatchingNamesUnknownCode(field=unknown[0], code=unknown[1])
        yield from super().iter_valid_rows(filter(None, map(self._open_sheet, sheets)))
        if parts := self._list_unknown_parts():
            self.sheet = None
            raise refusals.MatchingNamesUnknownPart(name=parts[0])

    def _list_unknown_parts(self) -> list[str]:
        """Return the matching's sheets and columns that the file lacks, and its meanings that no column can have."""
        chosen, meanings = self.matcher.matching.sheets, {"", *(column.code for column in self.table.columns)}
        sheets = {"", *(sheet.name for sheet in self.found.sheets)}
        columns = [pair for sheet in chosen.values() if not sheet.skip for pair in sheet.columns.items()]
        return [
            *(name for name in chosen if name not in sheets),
            *(key for key, _ in columns if key not in self._used_keys),
            *(code for _, code in columns if code not in meanings),
        ]

    def read_headings(self, row: TableRow) -> SheetHeadings | None:
        return self._headings if self._headings and row.number == self._headings.row.number else None

    def parse_rows(self, sheet: TableSheet, sheet_headings: SheetHeadings) -> Iterator[ReadRow]:
        """Totals and notes are often merged across a row, so such a range is refused only in a record."""
        others, self._merged_by_row = [], {}
        for cell_range in sheet.merged:
            left, top, right, bottom = (bound or 0 for bound in range_boundaries(cell_range))
            if top == bottom > sheet_headings.row.number:
                covered = (at for at, one in sheet_headings.columns.items() if one.reads and left <= at < right)
                self._merged_by_row.setdefault(top, []).extend(covered)
            else:
                others.append(cell_range)
        return super().parse_rows(sheet._replace(merged=tuple(others)), sheet_headings)

    def _open_sheet(self, sheet: TableSheet) -> TableSheet | None:
        """Find the sheet's headings. Return None if the user leaves the sheet out."""
        top, self._headings = list(islice(sheet.rows, MAX_ROWS_TO_SEARCH_FOR_HEADER + 2)), None
        if all(row.is_blank or is_template_help_row(row, self.table) for row in top):
            return sheet._replace(rows=chain(top, sheet.rows))
        name, self.sheet = sheet.name or "", sheet.name
        chosen = self.matcher.matching.get_sheet(name)
        kinds = load_vocabulary().kinds.items()
        named = next((code for code, kind in kinds if name in kind.title.text_by_language.values()), None)
        defaults = {field: code for field, code in ({"kind": named} | chosen.defaults).items() if code}
        self.found.sheets.append(MatchedSheet.model_validate({"name": name, "skip": chosen.skip, "defaults": defaults}))
        if chosen.skip:
            return None
        if header := headings.find_header_row(top):
            below = top[header.number : header.number + 1]
            if joined := below and headings.join_subheadings(header, below[0]):
                top[header.number - 1 : header.number + 1] = TableRow(header.number, ()), joined
                header = joined
            self._match_columns(header, top[header.number :], chosen.columns)
            self._read_titles(name, top[: header.number - 1])
        return sheet._replace(rows=chain(top, sheet.rows))

    def _match_columns(self, header: TableRow, below: Sequence[TableRow], chosen: dict[str, str]) -> None:
        width = max(len(row.cells) for row in (header, *below))
        self._used_keys |= {key for key in chosen if headings.find_positions(header, key, width)}
        columns = headings.match_columns(header, chosen, width)
        self._headings, self._missing = headings.MatchedHeadings(self.table, header, columns), set()
        records = [row for row in below if not row.contains_only_column_numbers]
        for at in range(width):
            example = next(filter(None, (headings.get_cell_text(row, at) for row in records)), "")
            if (heading := headings.get_cell_text(header, at)) or example:
                column = MatchedColumn(
                    letter=get_column_letter(at + 1),
                    heading=heading,
                    example=example.removesuffix(" 00:00:00")[:MAX_EXAMPLE_LENGTH],
                    meaning=columns[at].code if at in columns else "",
                )
                self.found.sheets[-1].columns.append(column)

    def _read_titles(self, name: str, titles: Sequence[TableRow]) -> None:
        assert self._headings
        self._is_sheet_of_given_help = bool(_GIVEN_HELP_PATTERN.search(name))
        self._title_mentions_end = cells.mentions_end(name, *(cell for title in titles for cell in title.cells))
        self._subtitle_mentions_end = False
        for title in titles:
            row = TableRowReader(self.sheet, title, self._headings)
            if has_date(row) and parse_quietly(row, "sum") and "iin" not in row.cells:
                self.record_table_error(self.sheet, format_cell_address(0, title), RowAboveHeadings())
            for at, cell in enumerate(map(str, title.cells)):
                self._is_sheet_of_given_help |= bool(_GIVEN_HELP_PATTERN.search(cell))
                if headings.THOUSANDS_PATTERN.search(cell):
                    self.record_table_error(self.sheet, format_cell_address(at, title), refusals.SumsNotInTenge())

    def _read_row(self, row: TableRowReader) -> ReadRow | None:
        sheet = self.found.sheets[-1]
        if not is_record(row, sheet.sum):
            self._subtitle_mentions_end = cells.mentions_end(*row.row.cells)
            return None
        self.records += 1
        if self.records > self.max_rows:
            raise TooManyRows(rows=self.max_rows)
        record = RecordReader(row, self.matcher, sheet.defaults, self._is_sheet_of_given_help)
        for position in self._merged_by_row.get(row.row.number, ())[:1]:
            row.add_error_at(position, MergedCells())
        read = record.read()
        if record.is_left_out:
            row.clear_errors()
            self.found.left_out.setdefault(sheet.name, []).append(row.row.number)
            return _COUNTED_ROW
        sheet.rows, sheet.sum = sheet.rows + 1, sheet.sum + (record.values.get("sum") or 0)
        for column, refused in record.missing:
            self._refuse_sheet_once(row, column, refused)
        if read:
            read.mentions_end = self._title_mentions_end or self._subtitle_mentions_end or _has_note_about_end(row)
        return read or _COUNTED_ROW

    def _refuse_sheet_once(self, row: TableRowReader, column: str, refused: Refused) -> None:
        """Report what a sheet lacks at the first row that needs it."""
        if (column, refused.code()) not in self._missing:
            self._missing.add((column, refused.code()))
            finding = TableFinding(sheet=row.sheet or "", row=row.row.number, column=column, code=refused.code())
            self.found.problems.append(finding)


def _has_note_about_end(row: TableRowReader) -> bool:
    """A filled cell also counts if its heading names an end, as «Дата смерти» does."""
    notes = [row.cells.get("step")]
    for at in range(len(row.row.cells)):
        text = "" if at in row.headings.columns else headings.get_cell_text(row.row, at)
        if text and not (is_placeholder_for_no_value(text) or cells.says_nothing_was_paid(text)):
            notes += text, headings.get_cell_text(row.headings.row, at)
    return cells.mentions_end(*notes)
