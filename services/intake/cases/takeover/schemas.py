"""Response bodies: the preview of an import, and what became of its rows."""

from collections.abc import Iterable, Sequence
from decimal import Decimal
from typing import Literal
from uuid import UUID

from pydantic import BaseModel, Field

from services.intake.cases.takeover.checking import CheckedRow
from services.intake.cases.takeover.rows import RowKind
from shared.case.takeover import ImportResponse
from shared.refusal import Refused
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


class ImportPreview(BaseModel):
    """The result of checking rows. A problem blocks the import, and a warning does not."""

    problems: list[ImportRowProblem]
    warnings: list[ImportRowProblem]
    totals: list[ImportTotal]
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


class ImportDetails(ImportResponse):
    """An import with one page of its rows. A rejected import has no rows."""

    pages: int
    items: list[ImportedRow]


def build_preview(rows: Sequence[CheckedRow], language: Language) -> ImportPreview:
    sound = [one for one in rows if not one.problems]
    return ImportPreview(
        problems=[_describe_problem(one, problem, language) for one in rows for problem in one.problems],
        warnings=[_describe_problem(one, w, language) for one in rows if not one.is_repeated for w in one.warnings],
        totals=[_add_up(kind, sound) for kind in dict.fromkeys(one.keyed.row.kind for one in sound)],
        new=sum(one.is_new for one in rows),
    )


def _describe_problem(checked: CheckedRow, problem: Refused, language: Language) -> ImportRowProblem:
    row, texts = checked.keyed.row, render_problem_text(problem.text_key(), language, problem.params)
    return ImportRowProblem(
        sheet=row.sheet,
        row=row.row,
        field=problem.field.removeprefix("/"),
        code=problem.code(),
        title=texts.title,
        detail=texts.detail,
        fix=texts.fix,
    )


def _add_up(kind: RowKind, rows: Iterable[CheckedRow]) -> ImportTotal:
    own = [one for one in rows if one.keyed.row.kind == kind]
    return ImportTotal(
        kind=kind,
        rows=len(own),
        repeated=sum(one.is_repeated for one in own),
        paid=f"{sum((one.paid for one in own), Decimal(0)):.2f}",
        due=f"{sum((one.due for one in own), Decimal(0)):.2f}",
    )
