"""A contract's order goes to whoever takes it first: a treasury's program or the office's accountant. Never to both.

Only a treasury takes a list's lines, because an official may download the list's table just to look at it.
"""

from datetime import datetime
from typing import Literal
from uuid import NAMESPACE_URL, UUID, uuid5

from eventsourcing.domain import event

from shared.kernel.commands.aggregate import Aggregate, DomainEvent
from shared.kernel.commands.unit_of_work import UnitOfWork

Taker = Literal["treasury", "accountant"]


class TakenOrder(Aggregate):
    """Two takers of one order conflict on this stream. For a list, `application` is from `derive_key_of_lines`."""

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


def derive_key_of_lines(order_path: str, procedure: str) -> UUID:
    """A list is taken procedure by procedure, because a treasury may pay only some of them."""
    return uuid5(NAMESPACE_URL, f"{order_path}#{procedure}")


async def has_treasury_taken_lines(work: UnitOfWork, order_path: str, procedure: str) -> bool:
    taken = await work.find_aggregate(TakenOrder, TakenOrder.create_id(derive_key_of_lines(order_path, procedure), 1))
    return taken is not None and taken.taker == "treasury"


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {"taken-order.taken": TakenOrder.OrderTaken}
