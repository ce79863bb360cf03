"""A tiny lending library for testing the kernel: a loan aggregate, its integration events and hand-made event rows."""

import json
from collections.abc import Iterable
from datetime import UTC, datetime
from typing import Any
from uuid import UUID, uuid4

from eventsourcing.domain import event

from shared.contracts.common import PublicFact
from shared.contracts.personal import Personal
from shared.identity.roles import Role
from shared.kernel.commands.aggregate import Aggregate, DomainEvent
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR, EventActor, ServiceDefinition, UnitOfWork
from shared.kernel.store.event_store import (
    EventAppendBatch,
    EventRow,
    EventStore,
    EventStorePosition,
    NewEventRow,
)
from shared.kernel.store.vault import KeyVault
from tests.support.stores import MARCH_2019, build_minimal_service

CLERK = EventActor(UUID(int=7), Role.CHANCELLERY, "karaganda")


class Loan(Aggregate):
    """One book lent to one person."""

    is_cached = True

    class Opened(Aggregate.Created):
        title: str
        borrower: Personal | None

    class Renewed(Aggregate.Event):
        days: int

    @staticmethod
    def create_id(title: str) -> str:
        return f"loan:{title}"

    @event(Opened)
    def __init__(self, title: str, borrower: Personal | None = None) -> None:
        self.title, self.borrower, self.days = title, borrower, 14

    def renew(self, days: int) -> None:
        self._renewed(days)

    @event(Renewed)
    def _renewed(self, days: int) -> None:
        self.days += days


class LoanOpened(PublicFact):
    title: str
    borrower: Personal | None = None


class LoanRenewed(PublicFact):
    days: int


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[Any]] = {"loan.opened": Loan.Opened, "loan.renewed": Loan.Renewed}


def publish(event: DomainEvent, loan: Any, work: UnitOfWork) -> Iterable[tuple[str, PublicFact]]:
    match event:
        case Loan.Opened():
            yield loan.title, LoanOpened(happened_at=work.now, title=loan.title, borrower=loan.borrower)
        case Loan.Renewed():
            yield loan.title, LoanRenewed(happened_at=work.now, days=event.days)


def build_loan_service(name: str = "archive") -> ServiceDefinition:
    return build_minimal_service(name, EVENT_CLASSES_BY_STORED_NAME, publish)


def begin_loan_work(store: EventStore, vault: KeyVault, actor: EventActor = SYSTEM_ACTOR) -> UnitOfWork:
    return UnitOfWork(store, build_loan_service(store.service), vault, MARCH_2019, actor)


async def open_loan(work: UnitOfWork, title: str, borrower: Personal | None = None) -> str:
    await work.find_aggregate(Loan, f"loan:{title}")
    work.save_aggregate(Loan(title, borrower))
    return title


async def renew_loan(work: UnitOfWork, title: str, days: int = 7) -> str:
    loan = await work.load_aggregate(Loan, f"loan:{title}")
    await work.load_stream_version_before_append(title)
    loan.renew(days)
    work.save_aggregate(loan)
    return title


def build_row(
    stream: str,
    version: int,
    subject: str | None = None,
    kind: str = "Noted",
    data: str = "{}",
    origin: str | None = None,
    id: UUID | None = None,
) -> NewEventRow:
    """Build an event row to append. Its hash is a dummy."""
    meta = json.dumps({"class_version": 1, "hash": "0"})
    return NewEventRow(id or uuid4(), stream, version, subject, kind, data, meta, datetime.now(UTC), origin)


def build_foreign_event(
    subject: str, version: int, kind: str = "Noted", service: str = "library", data: str = "{}"
) -> NewEventRow:
    """Build an integration event that was copied from another service."""
    return build_row(f"{service}:{subject}", version, subject, kind, data, origin=service)


async def append_rows(store: EventStore, *rows: NewEventRow) -> None:
    await store.append(EventAppendBatch(rows))


async def read_all_events(store: EventStore) -> list[EventRow]:
    """Return all events in the store, in order."""
    return await store.pool.fetch("select * from events order by tx, position")


async def is_caught_up(store: EventStore, subscription: str, event_filter: str = "subject is not null") -> bool:
    """Return True if the subscription has reached the end of the event store."""
    checkpoint = await store.pool.fetchrow("select tx, position from cursors where name = $1", subscription)
    return checkpoint is not None and EventStorePosition(*tuple(checkpoint)) >= await store.get_head_position(
        event_filter
    )


async def when_noted_then_open_loan(work: UnitOfWork, event: EventRow) -> None:
    """Open a separate loan for each event."""
    await open_loan(work, f"{event.subject}-{event.version}")
