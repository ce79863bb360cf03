"""Collects what a sheet says beside the values that are read, so that the user can say what it means.

No word decides anything here. An alarming one only keeps a program from importing the row without an answer.
"""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from datetime import date
from typing import NamedTuple

from openpyxl.utils import get_column_letter

from services.intake.cases.takeover.table import cells
from services.intake.cases.takeover.table.answers import (
    ANSWERS_ABOUT_PAYMENT,
    ROW_ID_SEPARATOR,
    apply_answers,
    compute_id,
    contradicts_row,
    override_answer,
)
from services.intake.cases.takeover.table.choices import ValueMatcher
from services.intake.cases.takeover.table.headings import get_cell_text
from services.intake.cases.takeover.table.matching import Answer, Note, QuestionSource, ReadRow, Topic
from services.intake.cases.takeover.table.records import RecordReader
from shared.tables.cells import CellValue, text
from shared.tables.placeholders import is_placeholder_for_no_value
from shared.tables.sheets import TableRow, TableSheet, UnreadableCell

MAX_QUOTE_LENGTH = 500
MAX_LINES_AROUND_TABLE = 100
_GIVEN_HELP_PATTERN = re.compile(
    r"(?<!не )(?<!быть )(?<!будет )\b(оказан|выплачен|выдан|көрсетілген|төленген|(?<!not )(given|paid))", re.IGNORECASE
)
"""Released programs import help under such a title as paid. They get a warning where others get a problem."""


def quote_cell(cell: CellValue | UnreadableCell) -> str:
    if cell is None:
        return ""
    if isinstance(cell, UnreadableCell):
        cell = cell.written
    written = f"{cell:%d.%m.%Y}" if isinstance(cell, date) else text(cell)
    half = MAX_QUOTE_LENGTH // 2  # The latest remark is usually at the end.
    return written if len(written) <= MAX_QUOTE_LENGTH else f"{written[:half]} … {written[-half:]}"


def quote_row(row: TableRow) -> str:
    return quote_cell(" ".join(map(quote_cell, row.cells)))


class Doubts(NamedTuple):
    """What is known only after the whole file has been read once.

    - `lost_id_parts`: from the ids of answered rows that the file no longer has.
    - `ended_people`: the IINs whose payments an answer has ended in some of their rows, but not in all.
    """

    lost_id_parts: set[str]
    ended_people: set[object]


class SheetNotes:
    """Pass it a sheet's rows in order. `dismissed` are the positions of the columns that the user chose not to read."""

    def __init__(
        self,
        sheet: TableSheet,
        titles: Sequence[str],
        dismissed: set[int],
        matcher: ValueMatcher,
        questions: dict[str, QuestionSource],
        doubts: Doubts,
    ) -> None:
        self._doubts = doubts
        self._lines_above: list[str] = []
        self._is_csv = sheet.name is None
        self._width_above = 0
        self._place = ""
        self._has_places_in_addresses = False
        self._name = sheet.name or ""
        self._comments = dict(sheet.comments)
        self._dismissed = dismissed
        self._matcher = matcher
        self._answers = matcher.matching.answers
        self._questions = questions
        self._ids: dict[tuple[Topic, str], str] = {}
        self._equal_rows = Counter[str]()
        self._names: set[str] = set()
        self._subtitles: list[Note] = []
        self._spans_settlements = False
        self._lines_since_record: list[str] = []
        self._titles = self._build_note("titles", "", is_alarming=cells.mentions_end(*titles))
        self._has_title_of_given_help = any(map(_GIVEN_HELP_PATTERN.search, titles))
        questions[self._titles.question].lines = list(titles)

    def add_line(self, line: str) -> None:
        """A line is a subtitle if a record follows, and otherwise a footnote."""
        self._lines_since_record.append(line)

    def add_comment(self, number: int, written: str) -> None:
        """Unless that row turns out to be a record, the text is asked about for the whole sheet."""
        self._comments[number] = [*self._comments.get(number, ()), written]

    def end_section(self) -> None:
        """After a total, the subtitle may no longer apply. It is still asked about."""
        self._subtitles = [note._replace(is_alarming=False) for note in self._subtitles]

    def begin_record(self) -> None:
        """A subtitle ends at the next settlement, unless it stood right above one."""
        if not self._lines_since_record:
            return
        codes = {line: self._matcher.find_code("settlement", line) for line in self._lines_since_record}
        named = [line for line, code in codes.items() if code]
        unknown = [line for line, code in codes.items() if code is None]
        self._place = (named or unknown or [self._place])[-1]
        last = self._lines_since_record[-1]
        self.end_section()
        if others := [line for line in codes if line not in named or cells.mentions_end(line)]:
            subtitle = quote_cell(" · ".join(others))
            self._subtitles = [self._build_note("subtitle", subtitle, is_alarming=cells.mentions_end(last))]
            self._spans_settlements = last in named
        elif not self._spans_settlements:
            self._subtitles = []
        self._lines_above = self._lines_since_record
        self._lines_since_record = []

    def find_place(self, address: str) -> str:
        """Return the text that may name a record's settlement: its subtitle, or else the start of its address.

        Addresses count only once one of them has begun with a settlement, because most begin with a street.
        """
        start = address.partition(",")[0]
        if not start or (self._place and self._matcher.find_code("settlement", self._place)):
            return self._place
        self._has_places_in_addresses |= bool(self._matcher.find_code("settlement", start))
        return start if self._has_places_in_addresses else self._place

    def end_sheet(self) -> None:
        comments = (quote_cell(comment) for of_row in self._comments.values() for comment in of_row)
        lines = list(dict.fromkeys([*comments, *self._lines_since_record]))
        if (surplus := len(lines) - MAX_LINES_AROUND_TABLE) > 0:
            lines = [*sorted(lines, key=cells.mentions_end)[surplus:], f"… (+{surplus})"]
        self._questions[self._titles.question].lines += lines

    def annotate(self, read: ReadRow, record: RecordReader, *, is_set_aside: bool) -> None:
        """Give the row its id and its notes, and apply their answers."""
        self._identify_row(read, record, is_set_aside=is_set_aside)
        name = self._name_row(read)
        notes = [self._titles, *self._subtitles, *self._iter_unread_cells(read, record)]
        notes += (self._build_note("comment", quote_cell(one)) for one in self._comments.pop(record.row.row.number, ()))
        width = len(record.row.row.cells)
        if self._is_csv and width < len(record.row.headings.row.cells) <= self._width_above:
            notes.append(self._build_note("cut", quote_row(record.row.row)))
        self._width_above = width
        if is_set_aside or record.row.row.may_be_set_aside:
            notes.append(self._build_note("set-aside", name, is_alarming=is_set_aside))
        if read.fields.get("kind") == "spending" and "kind" not in record.codes:
            notes.append(self._build_note("spending", ""))
        if read.is_partly_paid:
            notes.append(self._build_note("rest", name))
        if read.fields.get("number") in self._doubts.ended_people and all(note.answer != "ended" for note in notes):
            notes.append(self._build_note("ended-elsewhere", name))
        if own := self._answers.get(read.id):
            notes = [note._replace(answer=override_answer(note.answer, own)) for note in notes]
        elif self._doubts.lost_id_parts.intersection(read.id.split(ROW_ID_SEPARATOR)):
            notes.append(self._build_note("changed", quote_row(record.row.row), is_alarming=True))
        notes = [note._replace(answer=None) if contradicts_row(note.answer, read) else note for note in notes]
        read.notes = notes
        answers = {own, *(note.answer for note in notes)}
        if read.is_one_time:
            payment = self._settle_payment(read, record, name)
            answers = {payment, *(answers if read.is_partly_paid else answers - ANSWERS_ABOUT_PAYMENT)}
        apply_answers(read, {"leave-out"} if record.is_left_out else answers)
        if read.effect in ("leave-out", "paid-only"):
            read.quote = quote_cell(" · ".join(filter(None, map(quote_cell, record.row.row.cells))))

    def _name_row(self, read: ReadRow) -> str:
        """Rows with one name must not share an answer."""
        name = quote_cell(str(read.fields.get("name", "")))
        is_repeated = name in self._names
        self._names.add(name)
        return f"{name} (#{read.fields['row']})" if name and is_repeated else name

    def _identify_row(self, read: ReadRow, record: RecordReader, *, is_set_aside: bool) -> None:
        """An answer fits only the row as it was seen. Its IIN or its name finds the row again after a change.

        No answer depends on the period, which is often corrected in the same step. So the row has a second id without it.
        """
        row = record.row.row
        texts = {at: str(cell) for at, cell in enumerate(row.cells) if cell and not isinstance(cell, UnreadableCell)}
        whole = list(texts.values())
        periods = [at for at, column in record.row.headings.columns.items() if column.code in ("period", "last-month")]
        without_period = [one for at, one in texts.items() if at not in periods]
        ids = [
            self._compute_row_id(read, record, one, is_set_aside=is_set_aside)
            for one in ([whole] if whole == without_period else [whole, without_period])
        ]
        answered = next((one for one in reversed(ids) if one in self._answers), None)
        read.id, read.lasting_id = answered or ids[0], answered or ids[-1]

    def _compute_row_id(self, read: ReadRow, record: RecordReader, texts: list[str], *, is_set_aside: bool) -> str:
        position = str(record.row.cells.get("position", ""))
        if position in texts and not any(map(str.isalpha, position)):
            texts.remove(position)
        content = compute_id(texts, self._comments.get(record.row.row.number), self._lines_above, is_set_aside)
        self._equal_rows[content] += 1
        parts = (content, self._equal_rows[content]), read.fields.get("number"), read.fields.get("name")
        return ROW_ID_SEPARATOR.join(compute_id(self._name, part) for part in parts if part)

    def _settle_payment(self, read: ReadRow, record: RecordReader, name: str) -> Answer | None:
        """Return whether one-time help was paid. Add a question if nothing says so, or if the answers disagree."""
        is_implied = "kind" in record.codes or record.values.get("paid") or self._has_title_of_given_help
        asked = [self._build_note("payment", name, is_alarming=not is_implied)] if record.lacks_proof_of_payment else []
        if (own := self._answers.get(read.id)) in ANSWERS_ABOUT_PAYMENT:
            read.notes += (note._replace(answer=own) for note in asked)
            return own
        telling = [note for note in (*read.notes, *asked) if note.answer in ANSWERS_ABOUT_PAYMENT]
        claims = {note.answer for note in list(filter(self._has_answer_of_its_own, telling)) or telling}
        if claims and (record.values.get("paid-on") or record.values.get("paid")) and not read.is_partly_paid:
            claims.add("paid")
        if len(claims) > 1 and not read.is_partly_paid:
            read.notes += (note for note in asked if note.answer)
            asked = [self._build_note("conflict", name, is_alarming=True)]
            claims = set()
        claims = claims or {note.answer for note in asked}
        options: tuple[Answer, ...] = ("paid", "unpaid", "leave-out")
        answer = next((one for one in options if one in claims), None)
        read.notes += (note._replace(answer=answer) for note in asked)
        return answer

    def _has_answer_of_its_own(self, note: Note) -> bool:
        """Return whether the answer is about the row's own text, and not about a column or a section."""
        return note not in self._subtitles and compute_id(note.question, note.text) in self._answers

    def _iter_unread_cells(self, read: ReadRow, record: RecordReader) -> Iterator[Note]:
        row = record.row
        for position, cell in sorted((row.extra_cells | record.unused_cells).items()):
            if not (written := quote_cell(cell)).strip("-–— "):
                continue
            heading = get_cell_text(row.headings.row, position)
            if column := row.headings.columns.get(position):
                denies_payment = read.is_one_time and cells.says_nothing_was_paid(written)
                is_alarming_status = column.code == "step" and (denies_payment or cells.mentions_end(written))
                is_alarming_decision = column.code == "decided-on" and cells.mentions_end(written)
                is_alarming = is_alarming_status or is_alarming_decision or column.code == "paid-on"
            else:
                is_empty = is_placeholder_for_no_value(written) or cells.says_nothing_was_paid(written)
                is_readable = not isinstance(cell, UnreadableCell)
                is_alarming = is_readable and not is_empty and cells.mentions_end(written, heading)
            letter = get_column_letter(position + 1)
            note = self._build_note("column", written, letter, heading, is_alarming=is_alarming)
            is_dismissed = position in self._dismissed and note.question not in self._matcher.matching.reopened
            yield note._replace(answer=note.answer or "no-bearing") if is_dismissed else note

    def _build_note(
        self, topic: Topic, written: str, letter: str = "", heading: str = "", *, is_alarming: bool = False
    ) -> Note:
        if (question := self._ids.get((topic, letter))) is None:
            question = compute_id(self._name, topic, heading or letter)
            if question in self._questions:  # Another column has the same heading.
                question = compute_id(question, letter)
            self._ids[topic, letter] = question
            self._questions[question] = QuestionSource(topic=topic, sheet=self._name, column=letter, heading=heading)
        answer = self._answers.get(compute_id(question, written)) or self._answers.get(question)
        return Note(question, written, answer, is_alarming)
