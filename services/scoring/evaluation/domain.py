"""Evaluation aggregate: one state body's evaluation for one year and one part of the evaluation sheet.

The aggregate covers all stages, from opening to approval.

Reported facts are stored separately, in each organisation's own event stream. A command that reports facts also locks
the evaluation's stream and checks its version. This prevents facts from being added while the evaluation is being
closed.

Objections are never removed, even if the evaluation is reopened or its scores are computed again.
"""

# ruff: noqa: ARG002 (events carry more fields than the aggregate stores)

from datetime import date, datetime
from enum import StrEnum
from typing import Self
from uuid import UUID, uuid5
from zoneinfo import ZoneInfo

from eventsourcing.domain import event
from pydantic import BaseModel, ConfigDict, Field, model_validator

from services.scoring.body.domain import STATE_BODY_ID_NAMESPACE
from services.scoring.evaluation.delivery import DeliveryWay, SheetDelivery
from services.scoring.evaluation.figures import ApprovedSheetVersion, ComputedEvaluationScores, SignedEvaluationSheet
from services.scoring.evaluation.objections import AnswerToObjection, Objection
from services.scoring.evaluation.refusals import (
    AnotherImportInProgress,
    DataReportingClosed,
    DataReportingStillOpen,
    DeliveryDayImpossible,
    DisputedScoresNotCorrected,
    EvaluationAlreadyApproved,
    EvaluationSheetAlreadySent,
    EvaluationSheetNotSentYet,
    NoSuchObjection,
    ObjectionAlreadyAnswered,
    ObjectionPeriodEnded,
    ObjectionPeriodStillOpen,
    ObjectionsUnanswered,
    ScoresChangedBeforeApproval,
    ScoresNotComputedYet,
    SheetAlreadyDelivered,
    SheetNotDelivered,
)
from services.scoring.organisation.reported_facts import ReportingParty
from services.scoring.sheet.facts import OrganisationKind
from shared.contracts.canonical import digest_of
from shared.contracts.schema_names import published_as
from shared.kernel.commands.aggregate import Aggregate, DomainEvent
from shared.procedure.basics import TrilingualName


@published_as("services__scoring__evaluation__collecting__Stage")
class Stage(StrEnum):
    """Stage of an evaluation's lifecycle."""

    OPEN = "open"
    CLOSED = "closed"
    COMPUTED = "computed"
    SENT = "sent"
    APPROVED = "approved"


class ImportedFileSummary(BaseModel):
    """Summary of an imported file: its digest and how many rows, organisations and facts it held."""

    model_config = ConfigDict(frozen=True)

    file: str = Field(description="SHA-256 of the file")
    rows: int
    organisations: int
    facts: int
    new: int = Field(description="Number of organisations for which the file held new data")


class Evaluation(Aggregate):
    """Evaluation of one state body: file imports, computed scores, the state body's objections and the approvals.

    `name` is the state body's name when the scores were computed. `due` counts from the sending until the sheet has
    a `delivery`, and then from that. `sendings` counts how often a sheet was sent.
    """

    is_lockable = True

    class EvaluationOpened(Aggregate.Created):
        evaluation: UUID
        body: UUID
        bin: str
        period: int
        part: str
        kind: OrganisationKind
        edition: str
        at: datetime

    class ImportStarted(Aggregate.Event):
        file: str
        rows: int
        at: datetime

    class ImportCompleted(Aggregate.Event):
        taken: ImportedFileSummary
        by: ReportingParty
        at: datetime

    class ImportAbandoned(Aggregate.Event):
        file: str
        reason: str
        at: datetime

    class DataReportingEnded(Aggregate.Event):
        at: datetime

    class ScoresComputed(Aggregate.Event):
        name: TrilingualName
        figures: ComputedEvaluationScores
        at: datetime

    class SheetSentForObjections(Aggregate.Event):
        due: datetime
        zone: str
        at: datetime

    class SheetDelivered(Aggregate.Event):
        way: DeliveryWay
        on: date
        due: datetime
        at: datetime

    class StateBodyAgreedToScores(Aggregate.Event):
        by: UUID
        at: datetime

    class ObjectionFiled(Aggregate.Event):
        objection: Objection

    class ObjectionScanRemoved(Aggregate.Event):
        digest: str
        reason: str

    class ObjectionAnswered(Aggregate.Event):
        number: int
        answer: AnswerToObjection

    class EvaluationSheetApproved(Aggregate.Event):
        """The evaluation sheet was approved.

        `text` stores exactly what was signed, since a later release might serialise it differently.
        """

        by: UUID
        text: str
        digest: str
        at: datetime

        @model_validator(mode="after")
        def check_digest_matches_text(self) -> Self:
            if digest_of(self.text) != self.digest:
                raise ValueError("the text isn't the one that the digest was taken of")
            return self

    class EvaluationReopened(Aggregate.Event):
        by: UUID
        reason: str
        at: datetime

    @staticmethod
    def derive_id(body: UUID, period: int, part: str) -> UUID:
        return uuid5(STATE_BODY_ID_NAMESPACE, f"{body}:{period}:{part}")

    @staticmethod
    def create_id(evaluation: UUID) -> str:
        return f"evaluation:{evaluation}"

    @event(EvaluationOpened)
    def __init__(
        self,
        evaluation: UUID,
        body: UUID,
        bin: str,
        period: int,
        part: str,
        kind: OrganisationKind,
        edition: str,
        at: datetime,
    ) -> None:
        self.evaluation, self.body, self.bin = evaluation, body, bin
        self.period, self.part, self.kind, self.edition = period, part, kind, edition
        self.stage, self.since = Stage.OPEN, at
        self.importing: str | None = None
        self.imported_files: dict[tuple[ReportingParty, str], ImportedFileSummary] = {}
        self.name: TrilingualName | None = None
        self.figures: ComputedEvaluationScores | None = None
        self.due: datetime | None = None
        self.sendings = 0
        self.delivery: SheetDelivery | None = None
        self.agreed = False
        self.objections: list[Objection] = []
        self.figures_by_objection: dict[int, ComputedEvaluationScores] = {}
        self.approvals: list[ApprovedSheetVersion] = []
        self.correction_reason: str | None = None

    # -- rules: collecting facts

    def require_open_for_reporting(self) -> None:
        if self.stage is not Stage.OPEN:
            raise DataReportingClosed(stage=self.stage)

    def begin_import(self, file: str, rows: int, at: datetime) -> None:
        """Record that the import of a file has started.

        Until it is complete, the same file may be sent again to resume it, and any other file is refused.
        """
        self.require_open_for_reporting()
        self.require_no_other_import_running(file)
        if self.importing is None:
            self._apply_import_started(file, rows, at)

    def require_no_other_import_running(self, file: str) -> None:
        if self.importing not in (None, file):
            raise AnotherImportInProgress(file=self.importing)

    def complete_import(self, taken: ImportedFileSummary, by: ReportingParty, at: datetime) -> ImportedFileSummary:
        """Record that a file of facts was fully imported, and return the summary of the file's first import.

        A file is imported only once per sender (the evaluating authority or the evaluated state body). A second import
        would overwrite the facts that were corrected after the first one.
        """
        if (by, taken.file) not in self.imported_files:
            self._apply_import_completed(taken, by, at)
        return self.imported_files[by, taken.file]

    def abandon_import(self, reason: str, at: datetime) -> None:
        """Give up an unfinished import of a spreadsheet that the user can no longer upload. The facts imported so far remain."""
        if self.importing:
            self._apply_import_abandoned(self.importing, reason, at)

    def close_data_reporting(self, at: datetime) -> None:
        """Close the evaluation to new reported facts.

        Do nothing if it is already closed. Raises AnotherImportInProgress during a file import.
        """
        if self.stage is Stage.OPEN:
            if self.importing:
                raise AnotherImportInProgress(file=self.importing)
            self._apply_reporting_ended(at)

    # -- rules: computing, sending and objecting

    def record_computed_scores(self, name: TrilingualName, figures: ComputedEvaluationScores, at: datetime) -> None:
        """Record the computed scores. Recording the same scores again changes nothing."""
        if self.stage is Stage.OPEN:
            raise DataReportingStillOpen
        if (self.name, self.figures) != (name, figures):
            if self.stage not in (Stage.CLOSED, Stage.COMPUTED):
                raise EvaluationSheetAlreadySent
            self._apply_scores_computed(name, figures, at)

    def send_for_objections(self, due: datetime, zone: str, at: datetime) -> None:
        """Open the evaluation sheet to the evaluated state body, which may object at least until `due`.

        `zone` is the legal act's time zone, in which the deadline is shown.
        """
        if self.stage in (Stage.OPEN, Stage.CLOSED):
            raise ScoresNotComputedYet
        if self.stage is Stage.COMPUTED:
            self._require_disputed_scores_corrected()
            self._apply_sent_for_objections(due, zone, at)

    def record_receipt(self, way: DeliveryWay, due: datetime, at: datetime) -> None:
        """Record that the body learned of its sheet by e-mail or on the portal. Only the first delivery counts."""
        self.require_sheet_sent()
        if self.delivery is None:
            self._apply_sheet_delivered(way, self._get_local_date(at), due, at)

    def record_paper_delivery(self, on: date, due: datetime, at: datetime) -> None:
        """Record the day on which the body got its sheet on paper. Recording another day corrects it."""
        self.require_sheet_sent()
        if self.delivery and self.delivery.way != "paper":
            raise SheetAlreadyDelivered(day=self.delivery.on)
        first, last = self._get_local_date(self.since), self._get_local_date(at)
        if not first <= on <= last:
            raise DeliveryDayImpossible(first=first, last=last)
        if self.delivery is None or self.delivery.on != on:
            self._apply_sheet_delivered("paper", on, due, at)

    def record_state_body_agreement(self, by: UUID, at: datetime) -> None:
        """Record that the evaluated state body has no objections, so that approval need not wait for the deadline."""
        self.require_sheet_sent()
        if not self.agreed:
            self._apply_state_body_agreed(by, at)

    def add_objection(self, objection: Objection) -> None:
        """Record an objection to the evaluation sheet.

        Repeating the same objection to the same sheet changes nothing.
        """
        self.require_sheet_sent()
        if any(objection.is_duplicate_of(existing) for existing in self.objections):
            return
        if self.is_objection_period_over(objection.at):
            raise ObjectionPeriodEnded(due=self.due)
        self._apply_objection_filed(objection)

    def has_scan(self, digest: str) -> bool:
        return any(digest in objection.scans for objection in self.objections)

    @event(ObjectionScanRemoved)
    def remove_scan(self, digest: str, reason: str) -> None:
        self.objections = [o.without_scan(digest, reason) if digest in o.scans else o for o in self.objections]

    def answer_objection(self, number: int, answer: AnswerToObjection) -> None:
        """Record the answer to an objection. It is allowed at any stage before approval, also after a reopening."""
        self._require_not_approved()
        objection = next((o for o in self.objections if o.number == number), None)
        if objection is None:
            raise NoSuchObjection
        if objection.answer is None:
            self._apply_objection_answered(number, answer)
        elif (objection.answer.upheld, objection.answer.words) != (answer.upheld, answer.words):
            raise ObjectionAlreadyAnswered

    # -- rules: approving and reopening

    def reopen_for_reporting(self, by: UUID, reason: str, at: datetime) -> None:
        """Reopen the evaluation, so that facts can be reported again.

        The computed scores are discarded; objections and approved versions remain.
        """
        if self.stage is not Stage.OPEN:
            self._apply_evaluation_reopened(by, reason, at)

    def approve_sheet(self, by: UUID, digest: str, at: datetime) -> None:
        """Approve the evaluation sheet, provided that its digest is still the one that the evaluator confirmed.

        The sheet must be delivered, the objection period over and every objection answered. If one was upheld, the
        scores must have been corrected.
        """
        if self.stage is Stage.APPROVED and self.approvals[-1].digest == digest:
            return
        self.require_sheet_sent()
        text = self.signed_sheet.text
        if digest != digest_of(text):
            raise ScoresChangedBeforeApproval(expected=digest_of(text))
        self._require_objections_answered()
        self._require_disputed_scores_corrected()
        if self.awaits_delivery:
            raise SheetNotDelivered
        if not self.is_objection_period_over(at):
            raise ObjectionPeriodStillOpen(due=self.due)
        self._apply_sheet_approved(by, text, digest, at)

    # -- reading

    def is_objection_period_over(self, at: datetime) -> bool:
        """Return True if the state body has agreed to its evaluation sheet, or the deadline for objections has
        passed.
        """
        return self.agreed or (self.due is not None and at > self.due)

    @property
    def awaits_delivery(self) -> bool:
        """True if the sheet was sent, but nothing shows that the body knows of it."""
        return self.stage is Stage.SENT and self.delivery is None

    def _get_local_date(self, instant: datetime) -> date:
        """Return the date in the act's time zone, which is known once the sheet is sent."""
        assert self.due
        return instant.astimezone(self.due.tzinfo).date()

    @property
    def unanswered_objections(self) -> list[int]:
        return [o.number for o in self.objections if o.answer is None]

    @property
    def accepted_objections_awaiting_correction(self) -> list[int]:
        """Numbers of the objections that were upheld (accepted), but whose disputed scores have not been corrected
        yet.
        """
        return [o.number for o in self.objections if o.upheld and self.figures_by_objection[o.number] == self.figures]

    @property
    def version_number(self) -> int:
        """Version number of the evaluation sheet that is being prepared or is currently approved."""
        return len(self.approvals) + (self.stage is not Stage.APPROVED)

    @property
    def approval(self) -> ApprovedSheetVersion | None:
        """The current approval, or None if the evaluation is not approved or has been reopened."""
        return self.approvals[-1] if self.stage is Stage.APPROVED else None

    @property
    def signed_sheet(self) -> SignedEvaluationSheet:
        """The evaluation sheet that was signed or is ready to be signed.

        Raises ScoresNotComputedYet if there are no scores yet.
        """
        if self.approval:
            return self.approval.signed_sheet
        if self.figures is None or self.name is None:
            raise ScoresNotComputedYet
        return SignedEvaluationSheet(
            evaluation=self.evaluation,
            body=self.bin,
            name=self.name,
            period=self.period,
            part=self.part,
            edition=self.edition,
            number=self.version_number,
            figures=self.figures,
            corrects=self.approvals[-1].digest if self.approvals else None,
            reason=self.correction_reason,
        )

    # -- preconditions

    def require_sheet_sent(self) -> None:
        self._require_not_approved()
        if self.stage is not Stage.SENT:
            raise EvaluationSheetNotSentYet

    def _require_not_approved(self) -> None:
        if self.stage is Stage.APPROVED:
            raise EvaluationAlreadyApproved

    def _require_objections_answered(self) -> None:
        if self.unanswered_objections:
            raise ObjectionsUnanswered(numbers=self.unanswered_objections)

    def _require_disputed_scores_corrected(self) -> None:
        if self.accepted_objections_awaiting_correction:
            raise DisputedScoresNotCorrected(numbers=self.accepted_objections_awaiting_correction)

    # -- state

    @event(ImportStarted)
    def _apply_import_started(self, file: str, rows: int, at: datetime) -> None:
        self.importing = file

    @event(ImportCompleted)
    def _apply_import_completed(self, taken: ImportedFileSummary, by: ReportingParty, at: datetime) -> None:
        self.imported_files[by, taken.file] = taken
        if self.importing == taken.file:
            self.importing = None

    @event(ImportAbandoned)
    def _apply_import_abandoned(self, file: str, reason: str, at: datetime) -> None:
        self.importing = None

    @event(DataReportingEnded)
    def _apply_reporting_ended(self, at: datetime) -> None:
        self.stage, self.since = Stage.CLOSED, at

    @event(ScoresComputed)
    def _apply_scores_computed(self, name: TrilingualName, figures: ComputedEvaluationScores, at: datetime) -> None:
        self.stage, self.since, self.name, self.figures = Stage.COMPUTED, at, name, figures

    @event(SheetSentForObjections)
    def _apply_sent_for_objections(self, due: datetime, zone: str, at: datetime) -> None:
        self.stage, self.since, self.due = Stage.SENT, at, due.astimezone(ZoneInfo(zone))
        self.sendings += 1

    @event(SheetDelivered)
    def _apply_sheet_delivered(self, way: DeliveryWay, on: date, due: datetime, at: datetime) -> None:
        assert self.due
        self.delivery, self.due = SheetDelivery(way=way, on=on), due.astimezone(self.due.tzinfo)

    def _count_answer_as_delivery(self, at: datetime) -> None:
        """A body that agrees or objects knows its sheet."""
        self.delivery = self.delivery or SheetDelivery(way="portal", on=self._get_local_date(at))

    @event(StateBodyAgreedToScores)
    def _apply_state_body_agreed(self, by: UUID, at: datetime) -> None:
        self.agreed = True
        self._count_answer_as_delivery(at)

    @event(ObjectionFiled)
    def _apply_objection_filed(self, objection: Objection) -> None:
        assert self.figures
        self.objections.append(objection)
        self.figures_by_objection[objection.number] = self.figures
        self._count_answer_as_delivery(objection.at)

    @event(ObjectionAnswered)
    def _apply_objection_answered(self, number: int, answer: AnswerToObjection) -> None:
        self.objections = [
            o.model_copy(update={"answer": answer}) if o.number == number else o for o in self.objections
        ]

    @event(EvaluationSheetApproved)
    def _apply_sheet_approved(self, by: UUID, text: str, digest: str, at: datetime) -> None:
        self.approvals.append(ApprovedSheetVersion(self.version_number, text, digest, by, at))
        self.stage, self.since = Stage.APPROVED, at

    @event(EvaluationReopened)
    def _apply_evaluation_reopened(self, by: UUID, reason: str, at: datetime) -> None:
        if self.stage is Stage.APPROVED:
            self.correction_reason = reason
        self.stage, self.since = Stage.OPEN, at
        self.name, self.figures, self.due, self.delivery, self.agreed = None, None, None, None, False


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {
    "evaluation.opened": Evaluation.EvaluationOpened,
    "evaluation.import-begun": Evaluation.ImportStarted,
    "evaluation.import-completed": Evaluation.ImportCompleted,
    "evaluation.import-abandoned": Evaluation.ImportAbandoned,
    "evaluation.closed": Evaluation.DataReportingEnded,
    "evaluation.computed": Evaluation.ScoresComputed,
    "evaluation.sent-for-objections": Evaluation.SheetSentForObjections,
    "evaluation.delivered": Evaluation.SheetDelivered,
    "evaluation.agreed": Evaluation.StateBodyAgreedToScores,
    "evaluation.objected": Evaluation.ObjectionFiled,
    "evaluation.scan-removed": Evaluation.ObjectionScanRemoved,
    "evaluation.objection-answered": Evaluation.ObjectionAnswered,
    "evaluation.approved": Evaluation.EvaluationSheetApproved,
    "evaluation.taken-up-again": Evaluation.EvaluationReopened,
}
