"""Reads all sheets of an office's file. This runs in a subprocess, so it imports no part of the service."""

import re
from collections.abc import Iterator, Sequence
from itertools import chain, islice, pairwise
from pathlib import Path

from openpyxl.utils import get_column_letter
from openpyxl.utils.cell import range_boundaries

from services.intake.cases.takeover.table import headings, refusals
from services.intake.cases.takeover.table.answers import ROW_ID_SEPARATOR
from services.intake.cases.takeover.table.cells import mentions_end
from services.intake.cases.takeover.table.choices import Catalogue, ValueMatcher
from services.intake.cases.takeover.table.matching import (
    MatchedColumn,
    MatchedSheet,
    ReadRow,
    ReadTable,
    TableFinding,
    TableMatching,
)
from services.intake.cases.takeover.table.notes import Doubts, SheetNotes, quote_cell, quote_row
from services.intake.cases.takeover.table.other_rows import (
    has_date,
    is_record,
    is_remark,
    list_words_beside_total,
    parse_quietly,
)
from services.intake.cases.takeover.table.records import RecordReader
from services.intake.cases.takeover.table.vocabulary import load_vocabulary
from shared.refusal import Refused
from shared.tables.cells import CellValue
from shared.tables.check import ProgressCallback, TableChecker, TableValidationResult, ignore_progress
from shared.tables.headings import (
    MAX_ROWS_TO_SEARCH_FOR_HEADER,
    SheetHeadings,
    format_cell_address,
    is_template_help_row,
)
from shared.tables.refusals import MergedCells, RowAboveHeadings, TooManyRows
from shared.tables.rows import TableRowReader
from shared.tables.sheets import TableRow, TableSheet, UnreadableCell, is_blank

MAX_EXAMPLE_LENGTH = 40
MAX_LISTED_VALUES = 500
_UNNAMED_SHEET_PATTERN = re.compile(r"((лист|парақ|sheet) ?[0-9]*)?", re.IGNORECASE)


def read_office_table(
    file: Path,
    catalogue: Catalogue,
    matching: TableMatching,
    max_rows: int,
    into: Path,
    progress: ProgressCallback = ignore_progress,
) -> TableValidationResult:
    """Write a `ReadTable` to `into`. Its rows are there also if others have problems, so that all can be checked."""
    reader = _OfficeTableReader(ValueMatcher(catalogue, matching), max_rows, progress, Doubts(set(), set()))
    rows = reader.read_rows_as_json(file)
    if any(doubts := reader.find_doubts()):
        reader = _OfficeTableReader(ValueMatcher(catalogue, matching), max_rows, progress, doubts)
        rows = reader.read_rows_as_json(file)
    reader.found.rows = rows if reader.records <= max_rows else []
    reader.found.values = list(islice(reader.matcher.seen.values(), MAX_LISTED_VALUES))
    reader.found.unused_matches = reader.matcher.list_unused_matches()[:MAX_LISTED_VALUES]
    into.write_text(reader.found.model_dump_json(), encoding="utf-8")
    return reader.result


class _OfficeTableReader(TableChecker[ReadRow]):
    reads_workbook_as_shown = True
    _notes: SheetNotes

    def __init__(self, matcher: ValueMatcher, max_rows: int, progress: ProgressCallback, doubts: Doubts) -> None:
        super().__init__(headings.load_table_definition(), self._read_row, progress)
        self.matcher, self.max_rows, self.found, self.records = matcher, max_rows, ReadTable(), 0
        self._headings: headings.MatchedHeadings | None = None
        self._has_monthly_columns = False
        self._merged_notes: dict[tuple[int, int], int] = {}
        self._running_notes: dict[int, tuple[int, CellValue | UnreadableCell]] = {}
        self._merged_by_row: dict[int, list[int]] = {}
        self._missing: set[tuple[str, str]] = set()
        self._used_keys: set[str] = set()
        self._doubts = doubts
        self._ended_people: set[object] = set()
        self._continued_people: set[object] = set()
        self._unused_row_answers = {key for key in matcher.matching.answers if ROW_ID_SEPARATOR in key}

    def _note_answers(self, read: ReadRow) -> None:
        self._unused_row_answers.discard(read.id)
        if number := read.fields.get("number"):
            (self._ended_people if read.is_ended else self._continued_people).add(number)

    def find_doubts(self) -> Doubts:
        lost = {part for key in self._unused_row_answers for part in key.split(ROW_ID_SEPARATOR)}
        return Doubts(lost, self._ended_people & self._continued_people)

    def read_rows_as_json(self, file: Path) -> list[bytes]:
        return [row.model_dump_json(exclude_defaults=True).encode() for row in self.read_file(file)]

    def iter_valid_rows(self, sheets: Iterator[TableSheet]) -> Iterator[ReadRow]:
        if unknown := self.matcher.find_unknown_code():
            raise refusals.MatchingNamesUnknownCode(field=unknown[0], code=unknown[1])
        yield from super().iter_valid_rows(filter(None, map(self._open_sheet, sheets)))
        if not self.matcher.matching.ignore_missing and (parts := self._list_unknown_parts()):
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
        self._merged_notes.clear()
        self._running_notes.clear()
        for cell_range in sheet.merged:
            left, top, right, bottom = (bound or 0 for bound in range_boundaries(cell_range))
            if top == bottom > sheet_headings.row.number:
                covered = (at for at, one in sheet_headings.columns.items() if one.reads and left <= at < right)
                self._merged_by_row.setdefault(top, []).extend(covered)
            else:
                others.append(cell_range)
                self._merged_notes[top, left - 1] = bottom
        self._note_remarks_in_headings(sheet_headings)
        rows = self._attach_continued_notes(sheet.rows, sheet_headings)
        yield from super().parse_rows(sheet._replace(rows=rows, merged=tuple(others)), sheet_headings)
        self._notes.end_sheet()

    def _note_remarks_in_headings(self, sheet_headings: SheetHeadings) -> None:
        """A remark may stand apart from the headings, or a subtitle may have passed for their second level."""
        for at, (before, cell) in enumerate(pairwise((None, *sheet_headings.row.cells))):
            is_remark_there = mentions_end(cell) if at in sheet_headings.columns else at and is_blank(before)
            if is_remark_there and not is_blank(cell):
                self._notes.add_comment(sheet_headings.row.number, quote_cell(cell))

    def _attach_continued_notes(self, rows: Iterator[TableRow], sheet_headings: SheetHeadings) -> Iterator[TableRow]:
        """A line that has text only in unread columns, and not at its start, may go on from the row above."""
        columns = sheet_headings.columns
        first = min(columns, default=0)
        for row, below in pairwise(chain(rows, [TableRow(0, ())])):
            filled = (at for at, cell in enumerate(below.cells) if not is_blank(cell))
            if all(at > first and at not in columns for at in filled) and (written := quote_row(below)):
                self._notes.add_comment(row.number, written)
            yield row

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
            dismissed = self._match_columns(header, top[header.number :], chosen.columns)
            above = top[: header.number - 1]
            self._check_titles(above)
            titles = [] if named or _UNNAMED_SHEET_PATTERN.fullmatch(name) else [name]
            titles += filter(None, map(quote_row, above))
            self._notes = SheetNotes(sheet, titles, dismissed, self.matcher, self.found.questions, self._doubts)
        return sheet._replace(rows=chain(top, sheet.rows))

    def _match_columns(self, header: TableRow, below: Sequence[TableRow], chosen: dict[str, str]) -> set[int]:
        """Return the positions of the columns that the user chose not to read."""
        width = max(len(row.cells) for row in (header, *below))
        self._used_keys |= {key for key in chosen if headings.find_positions(header, key, width)}
        records = [row for row in below if not row.contains_only_column_numbers]
        columns = headings.match_columns(header, records, chosen, width)
        self._has_monthly_columns = bool(headings.find_monthly_columns(header))
        self._headings, self._missing = headings.MatchedHeadings(self.table, header, columns), set()
        confirmed = {at for key in chosen for at in headings.find_positions(header, key, width)}
        for at in range(width):
            example = next(filter(None, (headings.get_cell_text(row, at) for row in records)), "")
            if (heading := headings.get_cell_text(header, at)) or example:
                column = MatchedColumn(
                    letter=get_column_letter(at + 1),
                    heading=heading,
                    example=example.removesuffix(" 00:00:00")[:MAX_EXAMPLE_LENGTH],
                    meaning=columns[at].code if at in columns else "",
                )
                is_certain = at in confirmed or self.table.find_column(heading)
                column.is_guess = column.meaning in headings.COLUMNS_THAT_DECIDE_MONEY and not is_certain
                self.found.sheets[-1].columns.append(column)
        return confirmed - columns.keys()

    def _check_titles(self, titles: Sequence[TableRow]) -> None:
        assert self._headings
        for title in titles:
            row = TableRowReader(self.sheet, title, self._headings)
            if has_date(row) and parse_quietly(row, "sum") and "iin" not in row.cells:
                self.record_table_error(self.sheet, format_cell_address(0, title), RowAboveHeadings())
            for at, cell in enumerate(map(str, title.cells)):
                if headings.THOUSANDS_PATTERN.search(cell):
                    self.record_table_error(self.sheet, format_cell_address(at, title), refusals.SumsNotInTenge())

    def _read_row(self, row: TableRowReader) -> ReadRow | None:
        sheet = self.found.sheets[-1]
        if is_set_aside := row.row.set_aside:
            row.row = row.row._replace(set_aside=False)
        self._spread_merged_notes(row)
        if self._names_only_settlement(row) or not is_record(row, sheet.sum):
            if is_remark(row):
                self._notes.add_line(quote_row(row.row))
            else:
                self._notes.end_section()
                if words := list_words_beside_total(row):
                    self._notes.add_comment(row.row.number, " ".join(words))
            return None
        self.records += 1
        if self.records > self.max_rows:
            raise TooManyRows(rows=self.max_rows)
        self._notes.begin_record()
        has_settlement = "settlement" in sheet.defaults or row.cells.keys() & {"settlement", "rural-district"}
        place = self._notes.find_place("" if has_settlement else quote_cell(row.cells.get("address")))
        record = RecordReader(row, self.matcher, sheet.defaults, place, self._has_monthly_columns)
        for position in self._merged_by_row.get(row.row.number, ())[:1]:
            row.add_error_at(position, MergedCells())
        read = record.read()
        self._notes.annotate(read, record, is_set_aside=is_set_aside)
        self._note_answers(read)
        if read.effect == "leave-out":
            row.clear_errors()
            self.found.left_out.setdefault(sheet.name, []).append(row.row.number)
            return read
        if self._headings and (repeated := self._headings.repeated_codes):  # Their errors would name the wrong column.
            row.drop_errors(repeated)
            read.has_errors = True
        sheet.rows, sheet.sum = sheet.rows + 1, sheet.sum + (record.values.get("sum") or 0)
        for column, refused in record.missing:
            self._refuse_sheet_once(row, column, refused)
        return read

    def _names_only_settlement(self, row: TableRowReader) -> bool:
        """In the column of names, a settlement of two words would pass for a person."""
        return len(row.cells) == 1 and bool(self.matcher.find_code("settlement", quote_row(row.row)))

    def _spread_merged_notes(self, row: TableRowReader) -> None:
        """An unread cell that is merged over several rows is about each of them."""
        number = row.row.number
        for position, cell in row.extra_cells.items():
            if bottom := self._merged_notes.get((number, position)):
                self._running_notes[position] = bottom, cell
        row.extra_cells |= {at: cell for at, (bottom, cell) in self._running_notes.items() if number <= bottom}

    def _refuse_sheet_once(self, row: TableRowReader, column: str, refused: Refused) -> None:
        """Report what a sheet lacks at the first row that needs it."""
        if (column, refused.code()) not in self._missing:
            self._missing.add((column, refused.code()))
            finding = TableFinding(sheet=row.sheet or "", row=row.row.number, column=column, code=refused.code())
            self.found.problems.append(finding)
