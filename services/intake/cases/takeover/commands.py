"""Request bodies of an import's commands."""

from pydantic import Field

from services.intake.cases.mistake.commands import MistakeReason
from services.intake.cases.takeover.rows import TakeoverRow
from shared.contracts.common import Digest
from shared.web.commands import Command, NonEmptyInputLine

MAX_ROWS_PER_REQUEST = 100


class ImportedFile(Command):
    """The file from which the rows were read."""

    name: NonEmptyInputLine = Field(examples=["recipients.xlsx"])
    digest: Digest = Field(description="Its SHA-256")


class ImportRows(Command):
    """Rows that a program has read from a table."""

    file: ImportedFile
    rows: tuple[TakeoverRow, ...] = Field(min_length=1, max_length=MAX_ROWS_PER_REQUEST)


class ReverseTakeover(Command):
    """Reverse a row that was imported by mistake, or with wrong values."""

    reason: MistakeReason
