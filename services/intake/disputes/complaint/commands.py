"""Request bodies of the commands on a complaint."""

from typing import Annotated, Literal
from uuid import UUID

from pydantic import Field

from services.intake.cases.conversation.commands import MessageInputText
from shared.contracts.common import Digest
from shared.contracts.complaints import ComplaintOutcome, ComplaintSubject
from shared.kernel.store.documents import MAX_FILES_PER_DOCUMENT
from shared.web.commands import BackdatableCommand, Command, PlausibleDate, ShortInputLine
from shared.web.printed_text import PrintedText, VisibleText

ScanDigests = Annotated[
    tuple[Digest, ...],
    Field(max_length=MAX_FILES_PER_DOCUMENT, description="Files uploaded to `/applications/{application}/documents`"),
]


class FileComplaint(BackdatableCommand):
    """File a complaint as a text, as scans, or both.

    A clerk may set `at` to the time when the office received the complaint. An applicant's `at` is ignored.
    """

    about: ComplaintSubject | None = Field(None, description="Needed if several things can be complained of")
    reduction: UUID | None = Field(
        None, description="Which reduction or demand, from the offered command. Defaults to the latest"
    )
    text: MessageInputText | None = Field(None, examples=["Табысым қате есептелген."])
    scans: ScanDigests = ()


class PassComplaintOn(BackdatableCommand):
    """Record that the complaint and the case's file were sent to the higher body."""

    to: ShortInputLine | None = Field(
        None, description="The higher body's name. Defaults to the one in the provider's official details"
    )


class ExtendComplaint(BackdatableCommand):
    """Record that the time limit for answering the complaint was extended."""

    reason: VisibleText
    until: PlausibleDate | None = Field(
        None, description="The new last day. Defaults to the latest that the law allows"
    )


class SatisfyComplaint(Command):
    """Request to uphold a complaint in full: the provider agrees that the applicant is right."""

    reasons: PrintedText


class RecordComplaintDecision(BackdatableCommand):
    """Record what the higher body or a court has decided, with the scan of its decision."""

    decided_by: Literal["higher-body", "court"] = "higher-body"
    outcome: ComplaintOutcome
    reasons: PrintedText
    scans: ScanDigests = Field(min_length=1)


class RetractComplaintDecision(Command):
    """Retract a decision on a complaint that was recorded by mistake. `reason` is shown to the applicant."""

    reason: VisibleText


class WithdrawComplaint(BackdatableCommand):
    """Request to withdraw a complaint. A clerk may attach scans of the applicant's written request."""

    scans: ScanDigests = ()
