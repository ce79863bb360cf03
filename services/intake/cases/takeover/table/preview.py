"""Builds and confirms a table's preview, which puts every problem at its sheet, row and column."""

import re
from collections.abc import Iterator, Mapping
from itertools import chain

from services.intake.cases.takeover import handlers
from services.intake.cases.takeover.refusals import ImportHasOpenQuestions, ImportHasWrongRows
from services.intake.cases.takeover.results import CheckResult, RowFinding
from services.intake.cases.takeover.schemas import describe_finding, list_budget_charges, list_totals
from services.intake.cases.takeover.table import refusals
from services.intake.cases.takeover.table.catalogue import list_steps_by_service, list_titles_by_code
from services.intake.cases.takeover.table.checking import CheckedTable, UploadedTable, check_table
from services.intake.cases.takeover.table.headings import load_table_definition
from services.intake.cases.takeover.table.listing import collect_left_out, list_rows
from services.intake.cases.takeover.table.matching import ReadRow, ReadTable, TableFinding
from services.intake.cases.takeover.table.questions import QuestionCollector
from services.intake.cases.takeover.table.schemas import RowFilter, TablePreview, TableProblem
from services.intake.cases.takeover.table.vocabulary import CHOICE_FIELDS
from shared.identity.digests import compute_keyed_digest
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.tables.check import TableErrorWithLocation
from shared.tables.remarks import SkippedRows, render_remark
from shared.texts.languages import Language
from shared.texts.texts import load_problem_texts, render_field_error_text, render_problem_text
from shared.web.commands import ActorContext
from shared.web.table_uploads import build_remarks_on_unread_parts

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


def _compute_preview_digest(secret: bytes, table: UploadedTable, result: CheckResult) -> str:
    """The digest changes if a confirmation would store anything else."""
    return compute_keyed_digest(secret, "import preview", table.file.digest, result.digest)


async def confirm_table(
    work: UnitOfWork, acting: ActorContext, provider: str, table: UploadedTable, digest: str
) -> str:
    """Raises ImportHasWrongRows, ImportHasOpenQuestions, PreviewIsOutdated or NothingNewToImport."""
    checked = await check_table(work, acting, provider, table)
    if problems := len(table.outcome.problems) + len(checked.problems) + len(checked.result.problems):
        raise ImportHasWrongRows(problems=problems)
    if checked.result.new_rows and digest != _compute_preview_digest(acting.secret, table, checked.result):
        raise refusals.PreviewIsOutdated
    preview = build_table_preview(table, checked, acting.secret, acting.caller.language, "all", 1)
    if checked.result.new_rows and preview.unanswered:
        raise ImportHasOpenQuestions(questions=preview.unanswered)
    left_out = collect_left_out(table, checked.outcomes)
    return await handlers.start_import(work, acting, provider, table.file, checked.result, left_out)


def build_table_preview(
    table: UploadedTable, checked: CheckedTable, secret: bytes, language: Language, show: RowFilter, page: int
) -> TablePreview:
    result, found, locator = checked.result, table.found, _ProblemLocator(table.found, language)
    problems = [*map(locator.describe_cell_error, table.outcome.problems), *map(locator.describe, checked.problems)]
    for finding in result.problems:
        problems.append(locator.describe_row_finding(finding))
        problems[-1].is_question = finding.refused in checked.unanswered
    collector = QuestionCollector(table)
    outcomes = []
    for read, outcome in zip(map(ReadRow.model_validate_json, found.rows), checked.outcomes, strict=True):
        is_waiting = collector.add_row(read, outcome) and outcome.state == "new"
        outcomes.append(outcome._replace(state="question") if is_waiting else outcome)
    questions = collector.build_questions()
    guesses = list(locator.iter_guessed_columns())
    warnings = [*map(locator.describe, checked.warnings), *map(locator.describe_row_finding, result.warnings)]
    warnings += (locator.describe_unused_match(*unused) for unused in found.unused_matches if found.sheets)
    warnings += (
        one.model_copy(update={"is_question": True})
        for one in chain(guesses, map(locator.describe, collector.warnings))
    )
    choices = {str(name): list_titles_by_code(table.catalogue, name, language) for name in CHOICE_FIELDS}
    return TablePreview(
        digest=_compute_preview_digest(secret, table, result) if result.new_rows and not problems else None,
        new=result.new.rows,
        totals=list_totals(result),
        budgets=list_budget_charges(result),
        problems=sorted(problems, key=locator.get_sort_key),
        warnings=sorted(warnings, key=locator.get_sort_key),
        remarks=[*_iter_remarks_on_choices(found, language), *build_remarks_on_unread_parts(table.outcome, language)],
        questions=questions,
        unanswered=len(guesses) + sum(one.is_open for one in questions) + sum(one.is_guess for one in found.values),
        **list_rows(table, outcomes, choices, show, page)._asdict(),
        sheets=found.sheets,
        values=found.values,
        choices={"column": locator.titles} | choices,
        steps=list_steps_by_service(table.catalogue, language),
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

    def iter_guessed_columns(self) -> Iterator[TableProblem]:
        for sheet in self.sheets.values():
            for column in (one for one in sheet.columns if one.is_guess and sheet.rows):
                guess = refusals.ColumnIsGuess(meaning=self.titles[column.meaning])
                place = {"sheet": sheet.name, "row": None, "column": column.letter, "heading": column.heading}
                yield TableProblem.model_validate({**place, **self._render(guess.code(), guess.params)})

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
