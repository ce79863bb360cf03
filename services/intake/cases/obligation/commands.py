"""Request bodies of the commands on an obligation's review. The recipient reads every text in them."""

from pydantic import Field

from services.intake.cases.application.commands import ScanDigest
from services.intake.cases.conversation.commands import MessageInputText
from shared.case.entered_answers import AnswersByPath
from shared.kernel.store.documents import MAX_FILES_PER_DOCUMENT
from shared.web.commands import Command, PlausibleDate
from shared.web.printed_text import PrintedText


class ReportOnObligation(Command):
    """A report. Its answers replace those of the review's earlier report, and its files are added."""

    answers: AnswersByPath = Field({})
    text: MessageInputText | None = None
    scans: tuple[ScanDigest, ...] = Field(
        (), max_length=MAX_FILES_PER_DOCUMENT, description="Files uploaded to `/applications/{application}/documents`"
    )


class AcceptObligationReport(Command):
    """Confirms that the obligation is met for this review."""

    version_seen: int | None = Field(None, description="From the offered command. Refused if a newer report has come")


class ExplainObligationReview(Command):
    """Returns the report, or excuses or reopens the review."""

    reason: PrintedText


class RecordObligationBreach(ExplainObligationReview):
    """Records a breach, for the head to decide."""

    beyond_calculation: bool = Field(
        False,
        description="The breach is one that the act's formulas do not find, or not in full. "
        "The head then states the sum, and a return of the calculated sum does not close the review",
    )


class ExtendObligation(Command):
    """Moves the review's last day."""

    until: PlausibleDate
    reason: PrintedText
