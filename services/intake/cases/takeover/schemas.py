"""Response bodies: the preview of an import, and what became of its rows."""

from datetime import date
from typing import Literal
from uuid import UUID

from pydantic import BaseModel, Field

from services.intake.cases.takeover.keys import AnsweredText
from services.intake.cases.takeover.left_out import LeftOutRow
from services.intake.cases.takeover.results import CheckResult, RowFinding
from services.intake.cases.takeover.rows import RowKind
from shared.case.takeover import ImportResponse
from shared.tables.remarks import render_remark
from shared.texts.languages import Language
from shared.texts.texts import render_problem_text


class ImportRowProblem(BaseModel):
    sheet: str
    row: int
    field: str = Field(description="The name of the row's field", examples=["paid_through"])
    code: str
    title: str
    detail: str | None
    fix: str | None


class ImportTotal(BaseModel):
    """The rows of one kind that have no problem, including the `repeated` ones, which were imported earlier."""

    kind: RowKind
    rows: int
    repeated: int
    paid: str = Field(description="What was paid before the takeover, in tenge")
    due: str = Field(description="What is still to be paid, including future months, in tenge")


class ImportBudgetCharge(BaseModel):
    """What the new rows take from a year's budget. They may overdraw it, and a missing budget is opened with zero tenge."""

    year: int
    sum: str = Field(description="In tenge. Compare it with `available` in the commission service's budget")


class ImportPreview(BaseModel):
    """The result of checking rows. A problem blocks the import, and a warning does not."""

    problems: list[ImportRowProblem]
    warnings: list[ImportRowProblem]
    totals: list[ImportTotal]
    budgets: list[ImportBudgetCharge]
    new: int = Field(description="The number of rows that a confirmation would import")


class ImportedRow(BaseModel):
    """One row of an import. A `skipped` row was recorded otherwise after the confirmation; checking it again says how."""

    sheet: str
    row: int
    kind: RowKind
    state: Literal["waiting", "imported", "reversed", "skipped"]
    record: UUID | None = Field(None, description="The id of the case, or of the spending")
    number: str | None = Field(None, description="Of the case")
    stated: dict[str, str] | None = Field(None, description="The row's values by field, while it waits")
    titles: list[str] = Field([], description="Of its service and its benefit or next step, while it waits")
    answers: list[AnsweredText] = Field([], description="Its unread texts, while it waits for a second official")
    is_reversible: bool = Field(False, description="False once it is paid, stopped or decided, or its reversal waits")


class WaitingReversal(BaseModel):
    """A head's request to reverse a row, which a second official approves or rejects."""

    record: UUID = Field(description="The id of the case, or of the spending")
    number: str | None = Field(None, description="Of the case")
    spent_on: date | None = Field(None, description="Of the spending")
    sum: str | None = Field(description="Of the whole grant or the spending, in tenge. Null after an erasure")
    reason: str | None = Field(description="Null after an erasure")
    by: str | None


class LeftOutOfImport(BaseModel):
    """What the head chose not to import from the table."""

    sheets: list[str] = Field(description="Those that were not read at all")
    rows: int
    paid: str = Field(description="In tenge, of all the rows whose sums could be worked out")
    due: str
    items: list[LeftOutRow] = Field(description="One page of the rows")


class ImportDetails(ImportResponse):
    """An import with one page of its rows. A rejected import has no rows."""

    pages: int
    items: list[ImportedRow]
    reversals_to_approve: list[WaitingReversal]
    left_out: LeftOutOfImport | None = Field(None, description="Only while the import waits for a second official")


def build_preview(result: CheckResult, language: Language) -> ImportPreview:
    return ImportPreview(
        problems=[describe_finding(one, language) for one in result.problems],
        warnings=[describe_finding(one, language) for one in result.warnings],
        totals=list_totals(result),
        budgets=list_budget_charges(result),
        new=result.new.rows,
    )


def describe_finding(finding: RowFinding, language: Language) -> ImportRowProblem:
    refused = finding.refused
    texts = render_problem_text(refused.text_key(), language, refused.params)
    detail = texts.detail
    if finding.at_stake:
        paid, due = finding.at_stake
        loss = render_remark("money-of-row", {"paid": f"{paid:.2f}", "due": f"{due:.2f}"}, None, language)
        detail = f"{detail} {loss}" if detail else loss
    return ImportRowProblem(
        sheet=finding.sheet,
        row=finding.row,
        field=refused.field.removeprefix("/"),
        code=refused.code(),
        title=texts.title,
        detail=detail,
        fix=texts.fix,
    )


def list_totals(result: CheckResult) -> list[ImportTotal]:
    return [
        ImportTotal(
            kind=kind, rows=one.rows, repeated=result.repeated[kind], paid=f"{one.paid:.2f}", due=f"{one.due:.2f}"
        )
        for kind, one in result.totals.items()
    ]


def list_budget_charges(result: CheckResult) -> list[ImportBudgetCharge]:
    return [ImportBudgetCharge(year=year, sum=f"{amount:.2f}") for year, amount in sorted(result.charges.items())]
