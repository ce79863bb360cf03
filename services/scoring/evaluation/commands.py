"""Request models for commands on an evaluation."""

from typing import Annotated
from uuid import UUID

from pydantic import Field, StringConstraints

from shared.contracts.common import Digest
from shared.contracts.schema_names import published_as
from shared.kernel.store.documents import MAX_FILES_PER_DOCUMENT
from shared.web.commands import NORMALIZE_PASTED_TEXT, Command, NonEmptyInputText, PlausibleDate, Sha256HexDigest

ReasonText = Annotated[
    NonEmptyInputText,
    StringConstraints(max_length=1000),
    Field(description="The reason. Do not name people: after approval it is public and permanent"),
]


class OpenEvaluation(Command):
    body: UUID
    period: int = Field(ge=1992, le=9998, description="The reporting period, a calendar year", examples=[2022])
    part: str = Field(max_length=64, examples=["state-enterprises"])


@published_as("OpenEvaluations")
class OpenEvaluationsInBulk(Command):
    """Request to open an evaluation for every combination of the given state bodies and evaluation sheet parts."""

    period: int = Field(ge=1992, le=9998, examples=[2022])
    bodies: tuple[UUID, ...] = Field(min_length=1, max_length=200)
    parts: tuple[str, ...] = Field(min_length=1, max_length=20, examples=[["state-enterprises"]])


@published_as("GiveReason")
class CommandWithReason(Command):
    """Request body of a command that needs only a reason."""

    reason: ReasonText


class RecordSheetDelivery(Command):
    on: PlausibleDate = Field(description="The day on which the body got the sheet on paper", examples=["2023-04-05"])


@published_as("Object")
class FileEvaluationObjection(Command):
    """Request to file an objection to the evaluation sheet, optionally about one row or one organisation."""

    ground: str = Field(max_length=64, examples=["fact-wrong"])
    words: NonEmptyInputText = Field(description="What is wrong. Do not name people")
    row: str | None = Field(None, max_length=8, examples=["3.1"])
    organisation: Annotated[str, Field(pattern="^[0-9]{12}$"), NORMALIZE_PASTED_TEXT] | None = Field(
        None, description="BIN"
    )
    scans: tuple[Digest, ...] = Field(
        (), max_length=MAX_FILES_PER_DOCUMENT, description="Digests from `POST /evaluations/{evaluation}/documents`"
    )


class RemoveObjectionScan(Command):
    """Request to destroy a file of an objection, for example because it names a person."""

    reason: NonEmptyInputText = Field(description="Do not name people")


class AnswerObjection(Command):
    upheld: bool
    words: NonEmptyInputText = Field(description="Reasons for the answer. Do not name people")


@published_as("Approve")
class ApproveEvaluationSheet(Command):
    digest: Sha256HexDigest
