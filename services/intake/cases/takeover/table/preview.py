"""Checks the rows that were read from a table, and puts every problem at its sheet, row and column."""

import asyncio
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from decimal import Decimal

from pydantic import TypeAdapter, ValidationError

from services.intake.cases.takeover import handlers
from services.intake.cases.takeover.checking import CheckedRow
from services.intake.cases.takeover.commands import ImportedFile
from services.intake.cases.takeover.domain import split_into_batches
from services.intake.cases.takeover.refusals import ImportHasWrongRows, RowSumDiffersFromAct
from services.intake.cases.takeover.rows import TakeoverRow
from services.intake.cases.takeover.schemas import build_preview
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


@dataclass
class UploadedTable:
    """A file after reading. `outcome` and `found` hold the problems that need no stored data."""

    file: ImportedFile
    catalogue: Catalogue
    outcome: TableValidationResult
    found: ReadTable
    rows: list[TakeoverRow] = field(default_factory=list)
    stated_paid: dict[tuple[str, int], Decimal] = field(default_factory=dict)

    async def validate_rows(self) -> None:
        for batch in split_into_batches(self.found.rows):
            await asyncio.sleep(0)  # let requests run in between
            self.rows += filter(None, map(self._validate_row, batch))
        self.found.rows = []

    def _validate_row(self, read: ReadRow) -> TakeoverRow | None:
        """Old tables are full of local phone numbers, which are not worth refusing a row for."""
        place = {"sheet": read.fields.get("sheet", ""), "row": read.fields["row"]}
        try:
            row = _TYPED_ROW.validate_python(read.fields)
        except ValidationError as invalid:
            errors = [error for error in invalid.errors() if error["loc"][1] != "phone"]
            for error in errors:
                params = {name: str(value) for name, value in error.get("ctx", {}).items() if name != "error"}
                finding = {"column": error["loc"][1], "code": error["type"], "params": params}
                self.found.problems.append(TableFinding.model_validate(place | finding))
            if errors:
                return None
            warning = {"column": "phone", "code": refusals.PhoneNotKept.code()}
            self.found.warnings.append(TableFinding.model_validate(place | warning))
            row = _TYPED_ROW.validate_python(read.fields | {"phone": None})
        if read.paid is not None:
            self.stated_paid[row.sheet, row.row] = read.paid
        return row

    def count_problems(self, checked: Sequence[CheckedRow]) -> int:
        return len(self.outcome.problems) + len(self.found.problems) + sum(len(one.problems) for one in checked)


async def check_table(work: UnitOfWork, acting: ActorContext, provider: str, table: UploadedTable) -> list[CheckedRow]:
    checked = await handlers.check_import(work, acting, provider, table.file, table.rows)
    ended = {(one.sheet, one.row) for one in table.found.warnings if one.code == refusals.RowMentionsEnd.code()}
    for one in checked:
        if one.is_new:
            place = one.keyed.row.sheet, one.keyed.row.row
            _check_sums(one, table.stated_paid.get(place))
            if one.due and place in ended:
                one.problems.append(refusals.DueDespiteEnd().attach_to_field("/sum"))
    return checked


def _check_sums(checked: CheckedRow, stated_paid: Decimal | None) -> None:
    """A column headed «Сумма» may hold the sum of all months, which would then be paid every month."""
    grant = checked.draft.grant if checked.draft else None
    if grant is None or grant.gives is None:
        return
    for warning in checked.warnings:
        if isinstance(warning, RowSumDiffersFromAct):
            multiple = Decimal(grant.gives.sum) / Decimal(str(warning.params["sum"]))
            counts = (grant.gives.payments, len(grant.paid_months), grant.gives.payments - len(grant.paid_months))
            if multiple > 1 and multiple in counts:
                checked.problems.append(refusals.SumMayBeTotal(sum=warning.params["sum"]).attach_to_field("/sum"))
    if stated_paid not in (None, checked.paid):
        checked.problems.append(refusals.PaidSumDisagrees(sum=f"{checked.paid:.2f}").attach_to_field("/paid"))


def compute_preview_digest(secret: bytes, table: UploadedTable, checked: Sequence[CheckedRow]) -> str:
    """The digest covers each new row with its edition and sums, so it changes if a confirmation would store anything else."""
    digest = table.file.digest
    for one in checked:
        if one.is_new and one.published:
            stated = one.keyed.row.model_dump_json(), one.published.digest, str(one.paid), str(one.due)
            digest = compute_keyed_digest(secret, "import preview", digest, *stated)
    return digest


async def confirm_table(
    work: UnitOfWork, acting: ActorContext, provider: str, table: UploadedTable, digest: str
) -> str:
    """Raises ImportHasWrongRows, PreviewIsOutdated or NothingNewToImport."""
    checked = await check_table(work, acting, provider, table)
    if problems := table.count_problems(checked):
        raise ImportHasWrongRows(problems=problems)
    if any(one.is_new for one in checked) and digest != compute_preview_digest(acting.secret, table, checked):
        raise refusals.PreviewIsOutdated
    checked.clear()  # The confirmation builds these again.
    return await handlers.confirm_import(work, acting, provider, table.file, table.rows)


def build_table_preview(
    table: UploadedTable, checked: Sequence[CheckedRow], secret: bytes, language: Language
) -> TablePreview:
    typed, found, locator = build_preview(checked, language), table.found, _ProblemLocator(table.found, language)
    problems = [*map(locator.describe_cell_error, table.outcome.problems), *map(locator.describe, found.problems)]
    problems += (locator.locate(one.field, dict(one)) for one in typed.problems)
    warnings = [
        *map(locator.describe, found.warnings),
        *(locator.locate(one.field, dict(one)) for one in typed.warnings),
    ]
    choices = {str(name): list_titles_by_code(table.catalogue, name, language) for name in CHOICE_FIELDS}
    return TablePreview(
        digest=compute_preview_digest(secret, table, checked) if typed.new and not problems else None,
        new=typed.new,
        totals=typed.totals,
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
