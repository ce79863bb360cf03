"""Gathers the notes of all rows into the preview's questions, and warns of those that have no answer."""

from collections import Counter, defaultdict
from collections.abc import Iterator
from dataclasses import dataclass, field
from decimal import Decimal
from typing import NamedTuple

from services.intake.cases.takeover.table import refusals
from services.intake.cases.takeover.table.answers import compute_id
from services.intake.cases.takeover.table.checking import RowOutcome, UploadedTable
from services.intake.cases.takeover.table.matching import Answer, Note, ReadRow, TableFinding, Topic
from services.intake.cases.takeover.table.schemas import AskedRows, AskedText, TableQuestion
from shared.refusal import Refused
from shared.tables.remarks import SkippedRows

MAX_TEXTS_PER_QUESTION = 60
MAX_LISTED_TEXTS = 3000
"""Each is an input of the portal's form."""
QUOTED_TOPICS = ("subtitle", "column", "comment", "cut")
_OPTIONS_BY_TOPIC: dict[Topic, list[Answer]] = {
    "payment": ["paid", "unpaid", "leave-out"],
    "conflict": ["paid", "unpaid", "leave-out"],
    "rest": ["unpaid", "ended", "leave-out"],
    "spending": ["paid", "leave-out"],
}


class _Mention(NamedTuple):
    row: int
    name: str
    outcome: RowOutcome
    is_one_time: bool
    text: str
    is_open: bool
    is_alarming: bool


def list_options(*, is_one_time: bool) -> list[Answer]:
    return (
        ["no-bearing", "paid", "unpaid", "ended", "leave-out"] if is_one_time else ["no-bearing", "ended", "leave-out"]
    )


@dataclass
class QuestionCollector:
    table: UploadedTable
    warnings: list[TableFinding] = field(default_factory=list)
    _mentions: defaultdict[str, list[_Mention]] = field(default_factory=lambda: defaultdict(list))
    _warned: set[str] = field(default_factory=set)

    def add_row(self, read: ReadRow, outcome: RowOutcome) -> bool:
        """Return whether the row waits for an answer."""
        number = int(str(read.fields["row"]))
        name = str(read.fields.get("name", ""))
        notes = [note for note in read.notes if self._is_asked(note, read, outcome)]
        for note in notes:
            mention = _Mention(number, name, outcome, read.is_one_time, note.text, not note.answer, note.is_alarming)
            self._mentions[note.question].append(mention)
        unanswered = [note for note in notes if not note.answer]
        for column, warning in self._iter_warnings(unanswered):
            sheet = str(read.fields.get("sheet", ""))
            self.warnings.append(
                TableFinding(sheet=sheet, row=number, column=column, code=warning.code(), params=dict(warning.params))
            )
        return bool(unanswered)

    def _is_asked(self, note: Note, read: ReadRow, outcome: RowOutcome) -> bool:
        """An answered note stays in its question, so that the answer can be changed."""
        source = self.table.found.questions[note.question]
        if source.topic == "titles" and not source.lines:
            return False
        if source.topic == "ended-elsewhere" and not (note.answer or outcome.due):
            return False
        matters = read.fields["kind"] != "case" or note.is_alarming
        return bool(note.answer) or (matters and outcome.state in ("new", "problem"))

    def _iter_warnings(self, notes: list[Note]) -> Iterator[tuple[str, Refused]]:
        """What concerns a whole sheet is reported at its first row."""
        quotes = []
        for note in notes:
            source = self.table.found.questions[note.question]
            if source.topic in QUOTED_TOPICS:
                quotes.append(f"{source.heading}: {note.text}" if source.heading else note.text)
            elif source.topic == "payment" and not note.is_alarming:
                yield "paid-on", refusals.PaymentNotShown()
            elif source.topic == "set-aside" and not note.is_alarming:
                yield "iin", refusals.RecordSetAside()
            elif source.topic == "spending" and note.question not in self._warned:
                yield "kind", refusals.SpendingIsGuess()
            elif note.question not in self._warned:
                quotes += source.lines
            self._warned.add(note.question)
        if quotes:
            yield "", refusals.TextNotUnderstood(text="; ".join(quotes))

    def build_questions(self) -> list[TableQuestion]:
        return [self._build_question(key) for key in self.table.found.questions if key in self._mentions]

    def _build_question(self, key: str) -> TableQuestion:
        source = self.table.found.questions[key]
        mentions = self._mentions[key]
        by_text = defaultdict[str, list[_Mention]](list)
        for mention in (one for one in mentions if one.text):
            by_text[mention.text].append(mention)
        limit = min(MAX_TEXTS_PER_QUESTION, MAX_LISTED_TEXTS // len(self._mentions))
        wordings = Counter(map(_strip_numbers, by_text))
        ranked = sorted(by_text, key=lambda text: (*_rank_text(by_text[text]), wordings[_strip_numbers(text)]))
        listed = ranked[:limit]
        unlisted = {_strip_numbers(text): text for text in ranked[limit:] if source.topic in QUOTED_TOPICS}
        is_one_time = any(one.is_one_time for one in mentions)
        return TableQuestion(
            **dict(source),
            **dict(self._summarize(key, mentions)),
            options=_OPTIONS_BY_TOPIC.get(source.topic) or list_options(is_one_time=is_one_time),
            texts=[
                AskedText(**dict(self._summarize(compute_id(key, text), by_text[text])), text=text) for text in listed
            ],
            is_alarming=any(one.is_alarming for one in mentions),
            other_texts=list(unlisted.values()),
            distinct_texts=len(by_text),
            digest=compute_id(source.lines, sorted(by_text)),
        )

    def _summarize(self, key: str, mentions: list[_Mention]) -> AskedRows:
        outcomes = {one.row: one.outcome for one in mentions}
        return AskedRows(
            id=key,
            answer=self.table.matching.answers.get(key),
            is_open=any(one.is_open for one in mentions),
            rows=SkippedRows.from_numbers(None, list(outcomes)).numbers or "",
            name=mentions[0].name if len(outcomes) == 1 else "",
            paid=add_sums([one.paid for one in outcomes.values()]),
            due=add_sums([one.due for one in outcomes.values()]),
        )


def _strip_numbers(text: str) -> str:
    return "".join(filter(str.isalpha, text))


def _rank_text(mentions: list[_Mention]) -> tuple[bool, bool, int]:
    return not any(one.is_open for one in mentions), not mentions[0].is_alarming, len(mentions)


def add_sums(sums: list[Decimal | None]) -> str | None:
    return None if None in sums else f"{sum(filter(None, sums)):.2f}"
