"""The `OfficialReport` aggregate: an official's findings from a site visit, a document check, or another authority's consent."""

# ruff: noqa: ARG002 (an event carries more fields than its aggregate needs to keep)

from datetime import datetime
from typing import Annotated, Literal, NamedTuple
from uuid import UUID

from eventsourcing.domain import event

from shared.contracts.expertise import Income, ReportAttachment
from shared.contracts.personal import Personal
from shared.contracts.sensitive import Sensitive, SensitiveModel
from shared.kernel.commands.aggregate import Aggregate, DomainEvent

ReportVerdict = Literal["positive", "negative"]
ReportStepOutcome = Literal["positive", "negative", "done", "complete", "asked"]


class InquiryLetter(NamedTuple):
    """A letter that asks another state body (`to`) for information about an applicant. `by` is its author."""

    to: Personal
    asked: Personal
    by: UUID
    at: datetime


class OfficialReport(Aggregate):
    """An official's report for one procedure step of an application. `by` is the author of the current version.

    If the step only forwards documents to another office, the report has no findings.
    """

    class ReportCreated(Aggregate.Created, SensitiveModel):
        application: UUID
        step: str
        outcome: ReportStepOutcome
        findings: Personal | None
        by: UUID
        at: datetime
        income: Annotated[Income | None, Sensitive(None)] = None
        attachments: tuple[ReportAttachment, ...] = ()
        members: tuple[Personal, ...] = ()
        answers: Personal | None = None

    class InquiryLetterWritten(Aggregate.Event):
        to: Personal
        asked: Personal
        by: UUID
        at: datetime

    class OfficialReportCorrected(Aggregate.Event, SensitiveModel):
        outcome: ReportVerdict
        findings: Personal
        income: Annotated[Income | None, Sensitive(None)]
        reason: Personal
        by: UUID
        at: datetime
        attachments: tuple[ReportAttachment, ...] = ()
        members: tuple[Personal, ...] = ()
        answers: Personal | None = None

    @staticmethod
    def create_id(application: UUID, step: str) -> str:
        return f"report:{application}:{step}"

    @event(ReportCreated)
    def __init__(
        self,
        application: UUID,
        step: str,
        outcome: ReportStepOutcome,
        findings: Personal | None,
        by: UUID,
        at: datetime,
        income: Income | None = None,
        attachments: tuple[ReportAttachment, ...] = (),
        members: tuple[Personal, ...] = (),
        answers: Personal | None = None,
    ) -> None:
        self.application, self.step, self.outcome, self.by = application, step, outcome, by
        self.letters: list[InquiryLetter] = []

    @event(InquiryLetterWritten)
    def add_inquiry_letter(self, to: Personal, asked: Personal, by: UUID, at: datetime) -> None:
        self.letters.append(InquiryLetter(to, asked, by, at))

    @event(OfficialReportCorrected)
    def correct_report(
        self,
        outcome: ReportVerdict,
        findings: Personal,
        income: Income | None,
        reason: Personal,
        by: UUID,
        at: datetime,
        attachments: tuple[ReportAttachment, ...] = (),
        members: tuple[Personal, ...] = (),
        answers: Personal | None = None,
    ) -> None:
        self.outcome, self.by = outcome, by


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {
    "report.filed": OfficialReport.ReportCreated,
    "report.inquiry-letter-written": OfficialReport.InquiryLetterWritten,
    "report.corrected": OfficialReport.OfficialReportCorrected,
}
