"""Checks the rows that were read from a table, and puts every problem at its sheet, row and column."""

import re
from collections import deque
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from typing import NamedTuple

from pydantic import TypeAdapter, ValidationError

from services.intake.cases.takeover import handlers
from services.intake.cases.takeover.checking import CheckedRow
from services.intake.cases.takeover.commands import ImportedFile
from services.intake.cases.takeover.refusals import ImportHasWrongRows
from services.intake.cases.takeover.results import CheckResult, RowFinding
from services.intake.cases.takeover.rows import TakeoverRow
from services.intake.cases.takeover.schemas import describe_finding, list_budget_charges, list_totals
from services.intake.cases.takeover.table import refusals
from services.intake.cases.takeover.table.catalogue import list_titles_by_code
from services.intake.cases.takeover.table.choices import Catalogue
from services.intake.cases.takeover.table.headings import load_table_definition
from services.intake.cases.takeover.table.matching import ReadRow, ReadTable, TableFinding
from services.intake.cases.takeover.table.schemas import TablePreview, TableProblem
from services.intake.cases.takeover.table.vocabulary import CHOICE_FIELDS
from shared.identity.digests import compute_keyed_digest
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.tables.check import TableErrorWithLocation, TableValidationResult
from shared.tables.remarks import SkippedRows, render_remark
from shared.texts.languages import Language
from shared.texts.texts import load_problem_texts, render_field_error_text, render_problem_text
from shared.web.commands import ActorContext
from shared.web.table_uploads import build_remarks_on_unread_parts

_TYPED_ROW: TypeAdapter[TakeoverRow] = TypeAdapter(TakeoverRow)
_COLUMNS_BY_FIELD = {
    "number": ("iin",),
    "name": ("surname", "name"),
    "procedure": ("service",),
    "unit": ("rural-district", "settlement"),
    "iban": ("account",),
    "amount": ("sum",),
    "received_on": ("date", "received-on"),
    "decided_on": ("date", "decided-on"),
    "spent_on": ("date", "paid-on"),
    "first_month": ("period", "first-month"),
    "last_month": ("period", "last-month"),
}
"""The columns that a field can come from, where they are not named like it. The last one that a sheet has counts."""


class UploadedTable(NamedTuple):
    """A file after reading. `outcome` and `found` hold the problems that the reader saw."""

    file: ImportedFile
    catalogue: Catalogue
    outcome: TableValidationResult
    found: ReadTable


class CheckedTable(NamedTuple):
    """`problems` and `warnings` concern the cells that do not fit a typed row."""

    result: CheckResult
    problems: list[TableFinding]
    warnings: list[TableFinding]


@dataclass
class _RowTyper:
    """Turns read rows into typed ones, and remembers what else the table says until each has been checked."""

    problems: list[TableFinding] = field(default_factory=list)
    warnings: list[TableFinding] = field(default_factory=list)
    _unchecked: deque[ReadRow] = field(default_factory=deque)

    def iter_typed_rows(self, rows: Iterable[bytes]) -> Iterator[TakeoverRow]:
        for read in map(ReadRow.model_validate_json, rows):
            if row := self._validate_row(read):
                self._unchecked.append(read)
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
        read, is_new = self._unchecked.popleft(), checked.is_new
        if is_new and read.paid not in (None, checked.paid):
            checked.problems.append(refusals.PaidSumDisagrees(sum=f"{checked.paid:.2f}").attach_to_field("/paid"))
        if read.mentions_end and is_new and checked.due:
            checked.problems.append(refusals.DueDespiteEnd().attach_to_field("/sum"))
        elif read.mentions_end:
            checked.warnings.append(refusals.RowMentionsEnd())


async def check_table(work: UnitOfWork, acting: ActorContext, provider: str, table: UploadedTable) -> CheckedTable:
    typer = _RowTyper()
    rows = typer.iter_typed_rows(table.found.rows)
    result = await handlers.check_import(work, acting, provider, table.file, rows, typer.compare_with_table)
    return CheckedTable(result, [*table.found.problems, *typer.problems], typer.warnings)


def _compute_preview_digest(secret: bytes, table: UploadedTable, result: CheckResult) -> str:
    """The digest changes if a confirmation would store anything else."""
    return compute_keyed_digest(secret, "import preview", table.file.digest, result.digest)


async def confirm_table(
    work: UnitOfWork, acting: ActorContext, provider: str, table: UploadedTable, digest: str
) -> str:
    """Raises ImportHasWrongRows, PreviewIsOutdated or NothingNewToImport."""
    checked = await check_table(work, acting, provider, table)
    if problems := len(table.outcome.problems) + len(checked.problems) + len(checked.result.problems):
        raise ImportHasWrongRows(problems=problems)
    if checked.result.new_rows and digest != _compute_preview_digest(acting.secret, table, checked.result):
        raise refusals.PreviewIsOutdated
    return await handlers.start_import(work, acting, provider, table.file, checked.result)


def build_table_preview(table: UploadedTable, checked: CheckedTable, secret: bytes, language: Language) -> TablePreview:
    result, found, locator = checked.result, table.found, _ProblemLocator(table.found, language)
    problems = [*map(locator.describe_cell_error, table.outcome.problems), *map(locator.describe, checked.problems)]
    problems += map(locator.describe_row_finding, result.problems)
    warnings = [*map(locator.describe, checked.warnings), *map(locator.describe_row_finding, result.warnings)]
    warnings += (locator.describe_unused_match(*unused) for unused in found.unused_matches if found.sheets)
    choices = {str(name): list_titles_by_code(table.catalogue, name, language) for name in CHOICE_FIELDS}
    return TablePreview(
        digest=_compute_preview_digest(secret, table, result) if result.new_rows and not problems else None,
        new=result.new.rows,
        totals=list_totals(result),
        budgets=list_budget_charges(result),
        problems=sorted(problems, key=locator.get_sort_key),
        warnings=sorted(warnings, key=locator.get_sort_key),
        remarks=[*_iter_remarks_on_choices(found, language), *build_remarks_on_unread_parts(table.outcome, language)],
        sheets=found.sheets,
        values=found.values,
        choices={"column": locator.titles} | choices,
    )


def _iter_remarks_on_choices(found: ReadTable, language: Language) -> Iterator[str]:
    yield from (render_remark("sheet-left-out", {}, sheet.name, language) for sheet in found.sheets if sheet.skip)
    for sheet, numbers in found.left_out.items():
        yield render_remark("rows-left-out", SkippedRows.from_numbers(sheet, numbers)._asdict(), sheet, language)


class _ProblemLocator:
    def __init__(self, found: ReadTable, language: Language) -> None:
        self.language, self.sheets = language, {sheet.name: sheet for sheet in found.sheets}
        self.titles = {one.code: one.heading.text_by_language[language] for one in load_table_definition().columns}

    def get_sort_key(self, problem: TableProblem) -> tuple[int, int]:
        return list(self.sheets).index(problem.sheet) if problem.sheet in self.sheets else -1, problem.row or 0

    def locate(self, name: str, problem: Mapping[str, object]) -> TableProblem:
        """`name` is a typed row's field, or the meaning of a column."""
        codes = _COLUMNS_BY_FIELD.get(name, (name.replace("_", "-"),))
        columns = {one.meaning: one for one in self.sheets[str(problem["sheet"])].columns if one.meaning}
        column = next((columns[code] for code in reversed(codes) if code in columns), None)
        heading = column.heading if column else self.titles.get(codes[-1])
        return TableProblem.model_validate({**problem, "column": column and column.letter, "heading": heading})

    def describe(self, finding: TableFinding) -> TableProblem:
        return self.locate(finding.column, dict(finding) | self._render(finding.code, finding.params))

    def describe_row_finding(self, finding: RowFinding) -> TableProblem:
        described = describe_finding(finding, self.language)
        return self.locate(described.field, dict(described))

    def describe_unused_match(self, name: str, text: str) -> TableProblem:
        unused = refusals.MatchedTextNotFound(column=self.titles[name], text=text)
        return self.describe_cell_error(TableErrorWithLocation(None, None, unused.code(), unused.params))

    def describe_cell_error(self, error: TableErrorWithLocation) -> TableProblem:
        cell, sheet = re.match("([A-Z]+)([0-9]+)", error.cell or ""), self.sheets.get(error.sheet or "")
        headings = {column.letter: column.heading for column in sheet.columns} if sheet else {}
        place = {"sheet": error.sheet or "", "row": cell and int(cell[2]), "column": cell and cell[1]}
        texts = self._render(error.code, error.params)
        return TableProblem.model_validate({**place, "heading": cell and headings.get(cell[1]), **texts})

    def _render(self, code: str, params: Mapping[str, object]) -> dict[str, object]:
        if code in load_problem_texts():
            texts = render_problem_text(code, self.language, params)
            return {"code": code, "title": texts.title, "detail": texts.detail, "fix": texts.fix}
        what, how = render_field_error_text(code, self.language, params)
        return {"code": code, "title": what, "detail": None, "fix": how}
