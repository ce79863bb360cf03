"""The preview of a table."""

from pydantic import BaseModel, Field

from services.intake.cases.takeover.schemas import ImportBudgetCharge, ImportTotal
from services.intake.cases.takeover.table.matching import MatchedSheet, MatchedValue


class TableProblem(BaseModel):
    sheet: str
    row: int | None = Field(description="Null if it concerns the whole sheet or file")
    column: str | None = Field(description="The column's letter, if the sheet has the column")
    heading: str | None = Field(description="As the file has it or, for a missing column, as the template has it")
    code: str
    title: str
    detail: str | None
    fix: str | None


class TablePreview(BaseModel):
    """What an import of this file would do. A problem blocks the import, and a warning does not."""

    digest: str | None = Field(description="Confirms exactly these rows. Null if there is a problem or nothing new")
    new: int = Field(description="The rows without a problem that were not imported earlier")
    totals: list[ImportTotal]
    budgets: list[ImportBudgetCharge]
    problems: list[TableProblem]
    warnings: list[TableProblem]
    remarks: list[str] = Field(description="The sheets, rows and columns that were not read")
    sheets: list[MatchedSheet]
    values: list[MatchedValue]
    choices: dict[str, dict[str, str]] = Field(
        description="The titles of the codes that a matching can use: for `column`, and for each field of `values`"
    )
