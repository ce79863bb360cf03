"""The evaluation of one state body for one period in one part of the sheet, from its opening to its approval."""

# ruff: noqa: ARG002 (an event says more than its aggregate has to remember)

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
    """One sheet: figures that follow from the facts, the body's objections, the authority's approval."""

    class Approved(Aggregate.Event):
        """`text` is what was signed: kept, for a later program would write the same figures otherwise."""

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
        """Facts are reported or settled anew; what was computed falls, what was objected stays, and what was approved stays a
        version of its own."""
        if self.stage is not Stage.OPEN:
            self._reopened(by, reason, at)

    def approve(self, by: UUID, digest: str, at: datetime) -> None:
        """The authority signs this very digest, once nobody may object any more and everything is answered."""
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
        """Of the version that is being made, or stands approved."""
        return len(self.approvals) + (self.stage is not Stage.APPROVED)

    @property
    def approval(self) -> Approval | None:
        """The one that stands; a version that is being corrected doesn't."""
        return self.approvals[-1] if self.stage is Stage.APPROVED else None

    @property
    def signed_sheet(self) -> SignedSheet:
        """What the present figures say: what was signed, or is to be signed. Raises NotComputed."""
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
