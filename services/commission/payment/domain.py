"""Aggregates for pay lists. A person on a pay list counts as paid from the commit that creates it; it never changes."""

# ruff: noqa: ARG002 (an event carries more fields than its aggregate needs to keep)

from datetime import datetime
from typing import NamedTuple
from uuid import UUID

from eventsourcing.domain import event
from pydantic import BaseModel, ConfigDict

from shared.contracts.personal import Personal
from shared.kernel.commands.aggregate import Aggregate, DomainEvent


class PayLine(BaseModel):
    model_config = ConfigDict(frozen=True)

    application: UUID
    number: Personal
    name: Personal
    account: Personal
    address: Personal
    sum: str


class IssuedPayList(Aggregate):
    """One numbered pay list of a provider, with a line for each payee."""

    class Issued(Aggregate.Created):
        provider: str
        number: int
        lines: tuple[PayLine, ...]

    @staticmethod
    def create_id(provider: str, number: int) -> str:
        return f"pay-list:{provider}:{number}"

    @event(Issued)
    def __init__(self, provider: str, number: int, lines: tuple[PayLine, ...]) -> None:
        self.lines = lines


class PayListSummary(NamedTuple):
    number: int
    people: int
    sum: str
    at: datetime


class PayListRegister(Aggregate):
    """The numbered register of a provider's pay lists. It holds totals only, no personal data."""

    class Opened(Aggregate.Created):
        provider: str

    class Entered(Aggregate.Event):
        people: int
        sum: str
        by: UUID
        at: datetime

    @staticmethod
    def create_id(provider: str) -> str:
        return f"pay-book:{provider}"

    @event(Opened)
    def __init__(self, provider: str) -> None:
        self.lists: list[PayListSummary] = []

    @event(Entered)
    def enter(self, people: int, sum: str, by: UUID, at: datetime) -> None:
        self.lists.append(PayListSummary(len(self.lists) + 1, people, sum, at))


STORED: dict[str, type[DomainEvent]] = {
    "pay-list.drawn": IssuedPayList.Issued,
    "pay-book.opened": PayListRegister.Opened,
    "pay-book.entered": PayListRegister.Entered,
}
