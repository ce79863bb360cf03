"""What the head left out of a table. It is kept for the second official, for as long as the import's rows are."""

from uuid import UUID

from pydantic import BaseModel, Field

from services.intake.cases.takeover.domain import ImportBatch
from services.intake.cases.takeover.keys import AnsweredText
from shared.contracts.personal import Personal
from shared.kernel.commands.unit_of_work import UnitOfWork

LEFT_OUT_PART = 0
"""The batches of the rows to import are numbered from 1."""


class LeftOutRow(BaseModel):
    """A row of the table that is not imported. Its sums are what the import loses with it."""

    sheet: str
    row: int
    name: str
    text: str = Field(description="Its cells, as the table has them")
    paid: str | None = Field(description="In tenge. Null if a problem keeps it from being worked out")
    due: str | None
    answers: list[AnsweredText]


class LeftOutParts(BaseModel):
    """The parts of a table that the head chose not to import."""

    sheets: list[str] = Field([], description="Those that were not read at all")
    rows: list[LeftOutRow] = []


def save_left_out(work: UnitOfWork, key: UUID, left_out: LeftOutParts) -> None:
    if left_out.sheets or left_out.rows:
        work.save_aggregate(ImportBatch(key, LEFT_OUT_PART, Personal(person=key, text=left_out.model_dump_json())))


async def load_left_out(work: UnitOfWork, key: UUID) -> LeftOutParts:
    batch = await work.find_aggregate(ImportBatch, ImportBatch.create_id(key, LEFT_OUT_PART))
    return LeftOutParts.model_validate_json(batch.rows.text or "{}") if batch else LeftOutParts()
