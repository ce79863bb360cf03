"""Checks the rows that were read from a table, and notes what becomes of each."""

from collections import deque
from collections.abc import Iterator
from dataclasses import dataclass, field
from decimal import Decimal
from functools import partial
from typing import NamedTuple

from pydantic import TypeAdapter, ValidationError

from services.intake.cases.takeover import handlers
from services.intake.cases.takeover.checking import CheckedRow
from services.intake.cases.takeover.commands import ImportedFile
from services.intake.cases.takeover.keys import AnsweredText
from services.intake.cases.takeover.refusals import RowDiffersFromImported, RowImportedAsSpending, RowResemblesSpending
from services.intake.cases.takeover.results import CheckResult
from services.intake.cases.takeover.rows import SpendingRow, TakeoverRow
from services.intake.cases.takeover.table import refusals
from services.intake.cases.takeover.table.choices import Catalogue
from services.intake.cases.takeover.table.matching import (
    QuestionSource,
    ReadRow,
    ReadTable,
    TableFinding,
    TableMatching,
)
from services.intake.cases.takeover.table.notes import quote_cell
from services.intake.cases.takeover.table.schemas import RowState
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.refusal import Refused
from shared.tables.check import TableValidationResult
from shared.tables.refusals import CellIsNotValidDate
from shared.web.commands import ActorContext

_TYPED_ROW: TypeAdapter[TakeoverRow] = TypeAdapter(TakeoverRow)


class UploadedTable(NamedTuple):
    """A file after reading. `outcome` and `found` hold the problems that the reader saw."""

    file: ImportedFile
    catalogue: Catalogue
    outcome: TableValidationResult
    found: ReadTable
    matching: TableMatching


class RowOutcome(NamedTuple):
    """The sums are None if a problem keeps them from being worked out."""

    state: RowState
    paid: Decimal | None = None
    due: Decimal | None = None


class CheckedTable(NamedTuple):
    """`problems` and `warnings` concern the cells that do not fit a typed row. `outcomes` has one entry per read row.

    `unanswered` are those of the result's problems that an answer would clear.
    """

    result: CheckResult
    problems: list[TableFinding]
    warnings: list[TableFinding]
    outcomes: list[RowOutcome]
    unanswered: set[Refused]


async def check_table(work: UnitOfWork, acting: ActorContext, provider: str, table: UploadedTable) -> CheckedTable:
    """The rows that the user has taken out are checked apart, only for their sums, so that they contradict no other."""
    typer = _RowTyper(table.found, table.matching, [RowOutcome("problem")] * len(table.found.rows))
    check = partial(handlers.check_import, work, acting, provider, table.file)
    taken_out = await check(typer.iter_rows_taken_out(), typer.note_row_taken_out)
    result = await check(typer.iter_rows_to_import(), typer.compare_with_table)
    result.known_accounts |= taken_out.known_accounts
    return CheckedTable(
        result, [*table.found.problems, *typer.problems], typer.warnings, typer.outcomes, typer.unanswered
    )


def iter_answered_texts(found: ReadTable, read: ReadRow) -> Iterator[AnsweredText]:
    if read.effect:
        yield AnsweredText(topic="row", heading="", text=str(read.fields.get("name", "")), answer=read.effect)
    for note in read.notes:
        source = found.questions[note.question]
        text = note.text or quote_cell(" · ".join(source.lines))
        if text or source.topic != "titles":
            yield AnsweredText(topic=source.topic, heading=source.heading, text=text, answer=note.answer)


@dataclass
class _RowTyper:
    """Turns read rows into typed ones, and remembers what else the table says until each has been checked."""

    found: ReadTable
    matching: TableMatching
    outcomes: list[RowOutcome]
    problems: list[TableFinding] = field(default_factory=list)
    warnings: list[TableFinding] = field(default_factory=list)
    unanswered: set[Refused] = field(default_factory=set)
    _unchecked: deque[tuple[int, ReadRow]] = field(default_factory=deque)
    _spendings: dict[int, SpendingRow] = field(default_factory=dict)
    _spent_keys: dict[int, tuple[str, ...]] = field(default_factory=dict)
    _spent_earlier: dict[int, Refused] = field(default_factory=dict)
    _distinct_outcomes: dict[RowOutcome, RowOutcome] = field(default_factory=dict)

    def iter_rows_taken_out(self) -> Iterator[TakeoverRow]:
        for index, read in enumerate(map(ReadRow.model_validate_json, self.found.rows)):
            if read.effect == "leave-out":
                self.outcomes[index] = RowOutcome("left-out")
            if read.effect in ("leave-out", "paid-only") and not read.has_errors:
                try:
                    row = _TYPED_ROW.validate_python(
                        {name: one for name, one in read.fields.items() if name != "phone"}
                    )
                except ValidationError:
                    continue
                self._unchecked.append((index, read))
                yield row

    def note_row_taken_out(self, checked: CheckedRow) -> None:
        """The money of a row that was imported earlier must not come again as a spending."""
        index, read = self._unchecked.popleft()
        row = checked.keyed.row
        grant = checked.draft.grant if checked.draft else None
        is_imported = checked.is_repeated or any(isinstance(one, RowDiffersFromImported) for one in checked.problems)
        if read.effect == "leave-out" or (checked.draft and not checked.paid):
            self._note_outcome(index, "left-out", checked)
        elif grant and not is_imported:
            self._spent_keys[index] = checked.keyed.keys_as_spending
            if any(isinstance(one, RowImportedAsSpending) for one in checked.problems):
                self._spent_earlier[index] = RowImportedAsSpending()
            elif checked.keyed.is_resemblance_known and read.id not in self.matching.answers:
                self._spent_earlier[index] = RowResemblesSpending()
            self._spendings[index] = SpendingRow(
                row=row.row,
                sheet=row.sheet,
                procedure=row.procedure,
                benefit=grant.gives.what if grant.gives else None,
                spent_on=grant.paid_on,
                sum=checked.paid,
                reference=f"#{row.row}",
            )

    def iter_rows_to_import(self) -> Iterator[TakeoverRow]:
        for index, read in enumerate(map(ReadRow.model_validate_json, self.found.rows)):
            if read.has_errors or self.outcomes[index].state == "left-out":
                continue
            if row := self._spendings.get(index) or self._validate_row(read):
                self._unchecked.append((index, read))
                yield row

    def _validate_row(self, read: ReadRow) -> TakeoverRow | None:
        """Old tables are full of local phone numbers, which are not worth refusing a row for."""
        place = {"sheet": read.fields.get("sheet", ""), "row": read.fields["row"]}
        try:
            return _TYPED_ROW.validate_python(read.fields)
        except ValidationError as invalid:
            errors = [error for error in invalid.errors() if error["loc"][1] != "phone"]
        for error in errors:
            params = {name: str(value) for name, value in error.get("ctx", {}).items() if name != "error"}
            finding = {"column": error["loc"][1], "code": error["type"], "params": params}
            self.problems.append(TableFinding.model_validate(place | finding))
        if errors:
            return None
        warning = {"column": "phone", "code": refusals.PhoneNotKept.code()}
        self.warnings.append(TableFinding.model_validate(place | warning))
        return _TYPED_ROW.validate_python(read.fields | {"phone": None})

    def compare_with_table(self, checked: CheckedRow) -> None:
        """Call this for every typed row, in their order."""
        index, read = self._unchecked.popleft()
        if keys := self._spent_keys.get(index):
            checked.keyed = checked.keyed.model_copy(update={"family_keys": keys})
        checked.keyed = checked.keyed.model_copy(update={"answers": tuple(iter_answered_texts(self.found, read))})
        if checked.is_new and index in self._spent_earlier:
            checked.problems.append(self._spent_earlier[index])
        doubt = next((one for one in checked.warnings if isinstance(one, RowResemblesSpending)), None)
        if doubt and checked.is_new and read.id not in self.matching.answers:
            checked.warnings.remove(doubt)
            checked.problems.append(doubt)
        if checked.is_new and read.paid not in (None, checked.paid):
            checked.problems.append(refusals.PaidSumDisagrees(sum=f"{checked.paid:.2f}").attach_to_field("/paid"))
        state: RowState = "problem" if checked.problems else "repeated" if checked.is_repeated else "new"
        self._note_outcome(index, state, checked)
        if read.paid not in (None, checked.paid):
            self.outcomes[index] = RowOutcome(state)
        alarms = [self.found.questions[note.question] for note in read.notes if note.is_alarming and not note.answer]
        if not (alarms and checked.is_new):
            return
        if problem := self._find_problem(alarms, read, checked):
            checked.problems.append(problem)
            self.unanswered.add(problem)
        else:
            checked.warnings.append(refusals.RowMentionsEnd())

    def _find_problem(self, alarms: list[QuestionSource], read: ReadRow, checked: CheckedRow) -> Refused | None:
        topics = {source.topic for source in alarms}
        if "set-aside" in topics:
            return refusals.RecordSetAside().attach_to_field("/number")
        if topics & {"conflict", "changed"}:
            return refusals.AnswerInDoubt().attach_to_field("/number")
        if "payment" in topics:
            return refusals.ValueNotChosen().attach_to_field("/kind")
        sheet = next(one for one in self.found.sheets if one.name == alarms[0].sheet)
        letters = {source.column for source in alarms}
        meanings = {column.meaning for column in sheet.columns if column.letter in letters}
        if "paid-on" in meanings:
            return CellIsNotValidDate().attach_to_field("/paid_on")
        if "step" in meanings and read.is_one_time:
            return refusals.ValueContradictsKind().attach_to_field("/step")
        return refusals.DueDespiteEnd().attach_to_field("/sum") if checked.due else None

    def _note_outcome(self, index: int, state: RowState, checked: CheckedRow) -> None:
        has_sums = checked.draft or isinstance(checked.keyed.row, SpendingRow)
        outcome = RowOutcome(state, checked.paid, checked.due) if has_sums else RowOutcome(state)
        self.outcomes[index] = self._distinct_outcomes.setdefault(outcome, outcome)
