"""Request bodies of the commands on an expert examination."""

from uuid import UUID

from pydantic import Field

from shared.contracts.schema_names import published_as
from shared.web.commands import BackdatableCommand, NonEmptyInputText, Signature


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


@published_as("GiveFindings")
class SubmitExpertFindings(BackdatableCommand):
    """Request to submit an expert's opinion or the experts' joint conclusion.

    `words` is the written reasoning. It goes to the commission and into the applicant's case.
    """

    points: dict[str, int] = Field(default_factory=dict, max_length=100, examples=[{"novelty": 4, "feasibility": 3}])
    recommended: bool
    words: NonEmptyInputText


@published_as("FileConclusion")
class FileExpertConclusion(SubmitExpertFindings):
    signature: Signature | None = None


@published_as("CorrectConclusion")
class CorrectExpertConclusion(FileExpertConclusion):
    reason: NonEmptyInputText = Field(description="Why there is a later version; names no person")
