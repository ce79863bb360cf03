"""The `OfficialDecision` aggregate: one official's decision (determination) to grant an application or to refuse it on
a legal ground.
"""

# ruff: noqa: ARG002 (an event carries more fields than its aggregate needs to keep)

from datetime import datetime
from typing import Annotated, Literal
from uuid import UUID

from eventsourcing.domain import event

from shared.contracts.calculation import Calculation, Departure
from shared.contracts.commission import Giving
from shared.contracts.hearing import ObjectionAnswer
from shared.contracts.personal import Personal
from shared.contracts.sensitive import Sensitive, SensitiveModel
from shared.kernel.commands.aggregate import Aggregate, DomainEvent

DecisionOutcome = Literal["granted", "refused"]


class OfficialDecision(Aggregate):
    """An official's decision on an application. Each correction is a new aggregate.

    The decision document is stored as it was signed.
    """

    class DecisionMade(Aggregate.Created, SensitiveModel):
        application: UUID
        outcome: DecisionOutcome
        ground: Annotated[str | None, Sensitive(None)]
        reasons: Personal | None
        by: UUID
        code: Personal
        at: datetime
        gives: Annotated[Giving | None, Sensitive(None)] = None
        late_payment_escalates: bool = False
        in_kind: Personal | None = None
        drawing: int = 1
        correction: Personal | None = None
        explains_complaint: bool = False
        answers: tuple[ObjectionAnswer, ...] = ()
        calculation: Annotated[Calculation | None, Sensitive(None)] = None
        departure: Departure | None = None

    @staticmethod
    def create_id(application: UUID, drawing: int) -> str:
        return f"determination:{application}" + (f":{drawing}" if drawing > 1 else "")

    @event(DecisionMade)
    def __init__(
        self,
        application: UUID,
        outcome: DecisionOutcome,
        ground: str | None,
        reasons: Personal | None,
        by: UUID,
        code: Personal,
        at: datetime,
        gives: Giving | None = None,
        late_payment_escalates: bool = False,
        in_kind: Personal | None = None,
        drawing: int = 1,
        correction: Personal | None = None,
        explains_complaint: bool = False,
        answers: tuple[ObjectionAnswer, ...] = (),
        calculation: Calculation | None = None,
        departure: Departure | None = None,
    ) -> None:
        self.application, self.outcome, self.by = application, outcome, by


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {"determination.determined": OfficialDecision.DecisionMade}
