"""Request bodies of the commands on an expert examination."""

from typing import Annotated
from uuid import UUID

from pydantic import Field

from services.expertise.draft import DraftKind
from shared.contracts.common import Digest
from shared.contracts.schema_names import published_as
from shared.kernel.store.documents import MAX_FILES_PER_DOCUMENT
from shared.web.commands import BackdatableCommand, Command, NonEmptyInputText, Signature

CriterionCode = Annotated[str, Field(max_length=100)]
CommentsByCriterion = Annotated[
    dict[CriterionCode, NonEmptyInputText], Field(max_length=100, description="A comment for each criterion's code")
]
MAX_FILES_SEEN = 2000
FilesSeen = Annotated[tuple[Digest, ...], Field(max_length=MAX_FILES_SEEN)] | None
ReportDigests = Annotated[
    tuple[Digest, ...],
    Field(
        max_length=MAX_FILES_PER_DOCUMENT,
        description="The files of the expert's report, uploaded to intake's `POST /applications/{application}/documents`",
    ),
]


@published_as("NameExperts")
class AssignExperts(BackdatableCommand):
    """Request to assign the experts who will examine an application, and their lead."""

    experts: tuple[UUID, ...] = Field(min_length=1, max_length=50)
    lead: UUID = Field(description="The expert who files the conclusion")


@published_as("DeclareConflict")
class DeclareExpertConflictOfInterest(BackdatableCommand):
    reason: NonEmptyInputText


class ReplaceExpert(BackdatableCommand):
    by: UUID = Field(description="The new expert")
    reason: NonEmptyInputText


class SubmitExpertFindings(BackdatableCommand):
    points: dict[str, int] = Field(default_factory=dict, max_length=100, examples=[{"novelty": 4, "feasibility": 3}])
    recommended: bool
    words: NonEmptyInputText
    files_seen: FilesSeen = Field(
        None,
        description="The examination's `files` that the expert was shown, which the findings then cover. Refused if "
        "they have changed. Without it, the findings cover the examination's `materials`",
    )
    comments: CommentsByCriterion = Field(default_factory=dict)


@published_as("GiveFindings")
class GiveExpertOpinion(SubmitExpertFindings):
    """Request to give an expert's opinion. `words` is the written reasoning."""

    report: ReportDigests = ()


class KeepExpertDraft(Command):
    """Request to replace the caller's private draft. Any value may be missing, and points may be out of range."""

    of: DraftKind
    replaces: Digest | None = Field(
        None, description="The examination's `form_digests` entry when the form was opened. Refused if it has changed"
    )
    points: dict[CriterionCode, int] = Field(default_factory=dict, max_length=100)
    recommended: bool | None = None
    words: NonEmptyInputText | None = None
    comments: CommentsByCriterion = Field(default_factory=dict)
    report: ReportDigests = ()


@published_as("FileConclusion")
class FileExpertConclusion(SubmitExpertFindings):
    """Request to file the experts' joint conclusion. The commission reads its texts, and later the applicant."""

    signature: Signature | None = None
    version_seen: int | None = Field(
        None, description="The examination's `version` whose opinions the lead has read. Refused if it has changed"
    )


@published_as("CorrectConclusion")
class CorrectExpertConclusion(SubmitExpertFindings):
    signature: Signature | None = None
    reason: NonEmptyInputText = Field(description="Why there is a later version; names no person")
    must_differ: bool = Field(False, description="Refuse unchanged findings, which otherwise change nothing")
