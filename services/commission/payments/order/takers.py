"""A contract's order goes to whoever takes it first: a treasury's program or the office's accountant. Never to both."""

from datetime import datetime
from typing import Literal
from uuid import UUID

from eventsourcing.domain import event

from shared.kernel.commands.aggregate import Aggregate, DomainEvent
from shared.kernel.commands.unit_of_work import UnitOfWork

Taker = Literal["treasury", "accountant"]


class TakenOrder(Aggregate):
    """Two takers of one order conflict on this stream."""

    class OrderTaken(Aggregate.Created):
        application: UUID
        number: int
        taker: Taker
        at: datetime

    @staticmethod
    def create_id(application: UUID, number: int) -> str:
        return f"taken-order:{application}:{number}"

    @event(OrderTaken)
    def __init__(self, application: UUID, number: int, taker: Taker, at: datetime) -> None:  # noqa: ARG002 - they form the id
        self.taker = taker
        self.at = at


async def take_order(work: UnitOfWork, application: UUID, number: int, taker: Taker) -> str:
    """Return who has the order now."""
    taken = await work.find_aggregate(TakenOrder, TakenOrder.create_id(application, number))
    if taken is None:
        work.save_aggregate(taken := TakenOrder(application, number, taker, work.now))
    return taken.taker


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {"taken-order.taken": TakenOrder.OrderTaken}
