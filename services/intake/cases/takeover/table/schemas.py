"""The preview of a table."""

from datetime import date
from typing import Literal

from pydantic import BaseModel, Field

from services.intake.cases.takeover.rows import RowKind
from services.intake.cases.takeover.schemas import ImportBudgetCharge, ImportTotal
from services.intake.cases.takeover.table.matching import Answer, MatchedSheet, MatchedValue, QuestionSource, Topic

RowState = Literal["new", "question", "problem", "repeated", "left-out"]
RowFilter = Literal["all", "due", "question", "problem", "left-out"]


class TableProblem(BaseModel):
    sheet: str
    row: int | None = Field(description="Null if it concerns the whole sheet or file")
    column: str | None = Field(description="The column's letter, if the sheet has the column")
    heading: str | None = Field(description="As the file has it or, for a missing column, as the template has it")
    code: str
    title: str
    detail: str | None
    fix: str | None
    is_question: bool = Field(False, description="An answer to a question, or a confirmed column, clears it")


class AskedRows(BaseModel):
    """The rows that one answer is about."""

    id: str = Field(description="Its key in the matching's `answers`")
    answer: Answer | None
    is_open: bool = Field(description="One of the rows has no answer, here or elsewhere")
    rows: str = Field(examples=["3, 7–9"])
    name: str = Field(description="Of the person, if there is only one row")
    paid: str | None = Field(description="In tenge. Null while a problem hides a row's sums")
    due: str | None


class AskedText(AskedRows):
    text: str


class TableQuestion(AskedRows, QuestionSource):
    """Something that may bear on money. It can be answered as a whole, or text by text."""

    options: list[Answer]
    texts: list[AskedText] = Field(description="If there are many, the unanswered and rare ones")
    other_texts: list[str] = Field(description="The rest, with one example of those that differ only in numbers")
    distinct_texts: int
    digest: str = Field(description="Changes with its texts. An answer to the whole question may then no longer fit")
    is_alarming: bool = Field(description="One of the texts seems to say that no money, or other money, is owed")


class UnreadText(BaseModel):
    topic: Topic
    heading: str
    text: str


class PreviewedRow(BaseModel):
    """A record of the table. The sums of one that is left out are what the import loses with it."""

    id: str = Field(description="Its key in the matching's `answers`")
    sheet: str
    row: int
    kind: RowKind
    name: str
    number: str
    titles: list[str] = Field(description="Of its benefit or service, its next step and its settlement")
    state: RowState
    paid: str | None = Field(description="In tenge. Null if it cannot be worked out yet")
    due: str | None = Field(description="Including future months")
    paid_through: date | None
    unread: list[UnreadText]
    answer: Answer | None = Field(description="The answer for this row alone")
    effect: Answer | None = Field(description="`ended`, `paid-only` or `leave-out`, if an answer has done that")
    options: list[Answer]


class TablePreview(BaseModel):
    """What an import of this file would do. A problem blocks the import, and a warning does not."""

    digest: str | None = Field(description="Confirms exactly these rows. Null if there is a problem or nothing new")
    new: int = Field(description="The rows without a problem that were not imported earlier")
    totals: list[ImportTotal]
    budgets: list[ImportBudgetCharge]
    problems: list[TableProblem]
    warnings: list[TableProblem]
    remarks: list[str] = Field(description="The sheets, rows and columns that were not read")
    questions: list[TableQuestion]
    unanswered: int = Field(description="The open questions and guesses. They block the import")
    rows: list[PreviewedRow] = Field(description="One page of the rows that were asked for")
    row_counts: dict[str, int] = Field(description="The number of rows for each value of `show`")
    page: int
    pages: int
    sheets: list[MatchedSheet]
    values: list[MatchedValue]
    choices: dict[str, dict[str, str]] = Field(
        description="The titles of the codes that a matching can use: for `column`, and for each field of `values`"
    )
    steps: dict[str, list[str]] = Field(description="The steps at which a case can go on, by its service's title")
