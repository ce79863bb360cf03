"""Evaluation aggregate: one state body, one period and one part of the sheet, from opening to approval."""

# ruff: noqa: ARG002 (events carry more fields than the aggregate stores)

from datetime import datetime
from typing import Self
from uuid import UUID

from eventsourcing.domain import event
from pydantic import model_validator

from services.scoring.evaluation.collecting import CollectionPhase, Stage
from services.scoring.evaluation.figures import Approval, SignedSheet
from services.scoring.evaluation.refusals import FiguresChanged, NotComputed, ObjectionsMayCome
from services.scoring.evaluation.review import ReviewPhase
from shared.contracts.canonical import digest_of
from shared.kernel.commands.aggregate import Aggregate, DomainEvent


class Evaluation(ReviewPhase):
    """Evaluation of one state body: the computed figures, the body's objections and the authority's approvals."""

    class Approved(Aggregate.Event):
        """The sheet was approved.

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

    class Reopened(Aggregate.Event):
        by: UUID
        reason: str
        at: datetime

    # -- rules

    def reopen(self, by: UUID, reason: str, at: datetime) -> None:
        """Reopen the evaluation for reporting.

        The computed figures are discarded; objections and approved versions remain.
        """
        if self.stage is not Stage.OPEN:
            self._reopened(by, reason, at)

    def approve(self, by: UUID, digest: str, at: datetime) -> None:
        """Approve the sheet with exactly this digest.

        Every objection must be answered, upheld ones must be corrected, and the objection period must be over.
        """
        if self.stage is Stage.APPROVED and self.approvals[-1].digest == digest:
            return
        self.require_sent()
        text = self.signed_sheet.text
        if digest != digest_of(text):
            raise FiguresChanged(expected=digest_of(text))
        self._require_objections_answered()
        self._require_objections_corrected()
        if not self.is_objection_period_over(at):
            raise ObjectionsMayCome(due=self.due)
        self._approved(by, text, digest, at)

    # -- reading

    @property
    def version_number(self) -> int:
        """Number of the sheet version that is in progress or currently approved."""
        return len(self.approvals) + (self.stage is not Stage.APPROVED)

    @property
    def approval(self) -> Approval | None:
        """The current approval, or None if the evaluation is not approved or has been reopened."""
        return self.approvals[-1] if self.stage is Stage.APPROVED else None

    @property
    def signed_sheet(self) -> SignedSheet:
        """The sheet that was signed or is ready to be signed. Raises NotComputed if there are no figures."""
        if self.approval:
            return self.approval.signed_sheet
        if self.figures is None or self.name is None:
            raise NotComputed
        return SignedSheet(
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

    # -- state

    @event(Approved)
    def _approved(self, by: UUID, text: str, digest: str, at: datetime) -> None:
        self.approvals.append(Approval(self.version_number, text, digest, by, at))
        self.stage, self.since = Stage.APPROVED, at

    @event(Reopened)
    def _reopened(self, by: UUID, reason: str, at: datetime) -> None:
        if self.stage is Stage.APPROVED:
            self.correction_reason = reason
        self.stage, self.since = Stage.OPEN, at
        self.name, self.figures, self.due, self.agreed = None, None, None, False


STORED: dict[str, type[DomainEvent]] = {
    "evaluation.opened": Evaluation.Opened,
    "evaluation.import-begun": CollectionPhase.ImportStarted,
    "evaluation.import-completed": CollectionPhase.ImportCompleted,
    "evaluation.import-abandoned": CollectionPhase.ImportAbandoned,
    "evaluation.closed": CollectionPhase.Closed,
    "evaluation.computed": ReviewPhase.Computed,
    "evaluation.sent-for-objections": ReviewPhase.SentForObjections,
    "evaluation.agreed": ReviewPhase.Agreed,
    "evaluation.objected": ReviewPhase.Objected,
    "evaluation.objection-answered": ReviewPhase.ObjectionAnswered,
    "evaluation.approved": Evaluation.Approved,
    "evaluation.taken-up-again": Evaluation.Reopened,
}
