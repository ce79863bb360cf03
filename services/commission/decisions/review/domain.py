"""What officials have decided about reviews: to keep a benefit as it is, or to apply corrected figures."""

# ruff: noqa: ARG002 (an event carries more fields than its aggregate needs to keep)

from datetime import datetime
from typing import Annotated, NamedTuple
from uuid import UUID

from eventsourcing.domain import event

from shared.contracts.personal import Personal
from shared.contracts.sensitive import Sensitive, SensitiveModel
from shared.kernel.commands.aggregate import Aggregate, DomainEvent


class ClosedReview(NamedTuple):
    causes: tuple[str, ...]
    reasons: Personal
    by: UUID
    at: datetime


class ReviewLog(Aggregate):
    """The reviews of one benefit that ended without a recalculation."""

    class LogOpened(Aggregate.Created):
        application: UUID

    class BenefitKept(Aggregate.Event, SensitiveModel):
        causes: Annotated[tuple[str, ...], Sensitive((), is_free_text=True)]
        reasons: Personal
        by: UUID
        at: datetime

    @staticmethod
    def create_id(application: UUID) -> str:
        return f"review-log:{application}"

    @event(LogOpened)
    def __init__(self, application: UUID) -> None:
        self.application = application
        self.closed: list[ClosedReview] = []

    def is_closed(self, cause: str) -> bool:
        return any(cause in review.causes for review in self.closed)

    @event(BenefitKept)
    def keep_benefit(self, causes: tuple[str, ...], reasons: Personal, by: UUID, at: datetime) -> None:
        self.closed.append(ClosedReview(causes, reasons, by, at))


class CorrectionQueue(Aggregate):
    """A provider's benefits that its head has ordered to be raised to the corrected figures."""

    is_cached = True

    class QueueOpened(Aggregate.Created):
        provider: str

    class RaisesOrdered(Aggregate.Event):
        applications: tuple[UUID, ...]
        by: UUID
        at: datetime

    class BenefitsTaken(Aggregate.Event):
        count: int

    @staticmethod
    def create_id(provider: str) -> str:
        return f"figure-corrections:{provider}"

    @event(QueueOpened)
    def __init__(self, provider: str) -> None:
        self.waiting: tuple[UUID, ...] = ()

    @event(RaisesOrdered)
    def order_raises(self, applications: tuple[UUID, ...], by: UUID, at: datetime) -> None:
        self.waiting = applications

    @event(BenefitsTaken)
    def take_benefits(self, count: int) -> None:
        self.waiting = self.waiting[count:]


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {
    "review-log.opened": ReviewLog.LogOpened,
    "review-log.benefit-kept": ReviewLog.BenefitKept,
    "figure-corrections.opened": CorrectionQueue.QueueOpened,
    "figure-corrections.ordered": CorrectionQueue.RaisesOrdered,
    "figure-corrections.taken": CorrectionQueue.BenefitsTaken,
}
