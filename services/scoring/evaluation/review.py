"""Second phase of the Evaluation aggregate: computing the figures, sending the sheet and handling objections.

Objections survive a reopening, so neither reopening nor recomputing the same figures can remove one.
"""

# ruff: noqa: ARG002 (events carry more fields than the aggregate stores)

from datetime import datetime
from uuid import UUID
from zoneinfo import ZoneInfo

from eventsourcing.domain import event

from services.scoring.evaluation.collecting import CollectionPhase, Stage
from services.scoring.evaluation.figures import Figures
from services.scoring.evaluation.objections import Answer, Objection
from services.scoring.evaluation.refusals import (
    AnsweredAlready,
    EvaluationIsApproved,
    NoSuchObjection,
    NotComputed,
    NotSent,
    ObjectionsOver,
    ObjectionsUnanswered,
    ObjectionUpheld,
    SentAlready,
    StillOpen,
)
from shared.kernel.commands.aggregate import Aggregate
from shared.procedure.basics import Names


class ReviewPhase(CollectionPhase):
    """Base of the Evaluation aggregate that handles figures and objections.

    `name` is the body's name at computation.
    """

    class Computed(Aggregate.Event):
        name: Names
        figures: Figures
        at: datetime

    class SentForObjections(Aggregate.Event):
        due: datetime
        zone: str
        at: datetime

    class Agreed(Aggregate.Event):
        by: UUID
        at: datetime

    class Objected(Aggregate.Event):
        objection: Objection

    class ObjectionAnswered(Aggregate.Event):
        number: int
        answer: Answer

    # -- rules

    def compute(self, name: Names, figures: Figures, at: datetime) -> None:
        """Record the computed figures. Recording the same figures again changes nothing."""
        if self.stage is Stage.OPEN:
            raise StillOpen
        if (self.name, self.figures) != (name, figures):
            if self.stage not in (Stage.CLOSED, Stage.COMPUTED):
                raise SentAlready
            self._computed(name, figures, at)

    def send(self, due: datetime, zone: str, at: datetime) -> None:
        """Send the sheet to the body, which may object until `due`. The deadline is shown in the act's time `zone`."""
        if self.stage in (Stage.OPEN, Stage.CLOSED):
            raise NotComputed
        if self.stage is Stage.COMPUTED:
            self._require_objections_corrected()
            self._sent(due, zone, at)

    def agree(self, by: UUID, at: datetime) -> None:
        """Record that the body has no objections, so that approval need not wait for the deadline."""
        self.require_sent()
        if not self.agreed:
            self._agreed(by, at)

    def add_objection(self, objection: Objection) -> None:
        """Record an objection. Repeating the same objection to the same sheet changes nothing."""
        self.require_sent()
        if any(objection.is_duplicate_of(existing) for existing in self.objections):
            return
        if self.is_objection_period_over(objection.at):
            raise ObjectionsOver(due=self.due)
        self._objected(objection)

    def answer_objection(self, number: int, answer: Answer) -> None:
        """Record the answer to an objection. It is allowed at any stage before approval, also after a reopening."""
        self._require_not_approved()
        objection = next((o for o in self.objections if o.number == number), None)
        if objection is None:
            raise NoSuchObjection
        if objection.answer is None:
            self._answered(number, answer)
        elif (objection.answer.upheld, objection.answer.words) != (answer.upheld, answer.words):
            raise AnsweredAlready

    # -- reading

    def is_objection_period_over(self, at: datetime) -> bool:
        """Return True if the body has agreed to the sent sheet or the deadline for objections has passed."""
        return self.agreed or (self.due is not None and at > self.due)

    @property
    def unanswered_objections(self) -> list[int]:
        return [o.number for o in self.objections if o.answer is None]

    @property
    def uncorrected_objections(self) -> list[int]:
        """Numbers of the upheld objections whose challenged figures are still the current ones."""
        return [o.number for o in self.objections if o.upheld and self.figures_by_objection[o.number] == self.figures]

    # -- preconditions

    def require_sent(self) -> None:
        self._require_not_approved()
        if self.stage is not Stage.SENT:
            raise NotSent

    def _require_not_approved(self) -> None:
        if self.stage is Stage.APPROVED:
            raise EvaluationIsApproved

    def _require_objections_answered(self) -> None:
        if self.unanswered_objections:
            raise ObjectionsUnanswered(numbers=self.unanswered_objections)

    def _require_objections_corrected(self) -> None:
        if self.uncorrected_objections:
            raise ObjectionUpheld(numbers=self.uncorrected_objections)

    # -- state

    @event(Computed)
    def _computed(self, name: Names, figures: Figures, at: datetime) -> None:
        self.stage, self.since, self.name, self.figures = Stage.COMPUTED, at, name, figures

    @event(SentForObjections)
    def _sent(self, due: datetime, zone: str, at: datetime) -> None:
        self.stage, self.since, self.due = Stage.SENT, at, due.astimezone(ZoneInfo(zone))

    @event(Agreed)
    def _agreed(self, by: UUID, at: datetime) -> None:
        self.agreed = True

    @event(Objected)
    def _objected(self, objection: Objection) -> None:
        assert self.figures
        self.objections.append(objection)
        self.figures_by_objection[objection.number] = self.figures

    @event(ObjectionAnswered)
    def _answered(self, number: int, answer: Answer) -> None:
        self.objections = [
            o.model_copy(update={"answer": answer}) if o.number == number else o for o in self.objections
        ]
