"""What the reads and dry runs of one request have loaded, so that each event, key and case is loaded once.

The scope ends with the request, so the next request notices new events and erased keys.

Why: docs/decisions/0043-share-one-load-among-a-pages-reads.md
"""

from collections.abc import Hashable, Iterator, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any
from uuid import UUID

from shared.kernel.store.event_store import EventRow, EventStore
from shared.kernel.store.vault import KeyRing


@dataclass(frozen=True, slots=True)
class DataAccess:
    """One read of personal data. The access log gets an entry for each subject."""

    account: UUID
    subjects: list[str]
    route: str
    roles: list[str]
    resource: str | None


@dataclass(slots=True)
class ReadScope:
    """Its users run one after another. A real command leaves it.

    - `subjects`: the integration events about each subject.
    - `streams`: each aggregate's events, as read, and the snapshot that they continue, if any.
    - `built`: objects built from `subjects`, such as cases. A unit of work takes a copy.
    - `rows`: the results of `fetch_once_per_scope`.
    - `awaited`: the results of waiting for read-your-writes tokens, by token and read model.
    - `wait_until`: the event loop's time at which all such waits end.
    - `accesses`: what must be written to the access log before the response is sent.
    - `now`: the legal time, by account, because the demo's offices have their own clocks.
    """

    subjects: dict[str, list[EventRow]] = field(default_factory=dict)
    streams: dict[str, tuple[list[EventRow], Any]] = field(default_factory=dict)
    built: dict[str, Any] = field(default_factory=dict)
    rows: dict[tuple[Hashable, ...], list[EventRow]] = field(default_factory=dict)
    keys: KeyRing = field(default_factory=lambda: KeyRing({}))
    awaited: dict[tuple[str, str | None], bool] = field(default_factory=dict)
    wait_until: float | None = None
    accesses: list[DataAccess] = field(default_factory=list)
    now: dict[UUID | None, datetime] = field(default_factory=dict)
    is_open: bool = True

    def forget_events(self) -> None:
        self.subjects.clear()
        self.streams.clear()
        self.built.clear()
        self.rows.clear()


_current_scope: ContextVar[ReadScope | None] = ContextVar("read_scope", default=None)


def get_read_scope() -> ReadScope | None:
    """Return the current scope. A task that inherited it gets None once the request has ended."""
    scope = _current_scope.get()
    return scope if scope and scope.is_open else None


async def fetch_once_per_scope(store: EventStore, statement: str, *values: Hashable) -> Sequence[EventRow]:
    """Run a query that several parts of one page need. Outside a scope, it runs every time."""
    if (scope := get_read_scope()) is None:
        return await store.pool.fetch(statement, *values)
    if (key := (store.service, statement, *values)) not in scope.rows:
        scope.rows[key] = await store.pool.fetch(statement, *values)
    return scope.rows[key]


@contextmanager
def open_read_scope() -> Iterator[ReadScope]:
    """Use `share_reads` instead, which also writes the access log."""
    scope = ReadScope()
    token = _current_scope.set(scope)
    try:
        yield scope
    finally:
        scope.is_open = False
        scope.forget_events()
        scope.keys = KeyRing({})
        _current_scope.reset(token)


@contextmanager
def leave_read_scope() -> Iterator[None]:
    """Run a real command, such as a read's record of delivery, on fresh data. Later reads then see its events."""
    scope, token = get_read_scope(), _current_scope.set(None)
    try:
        yield
    finally:
        _current_scope.reset(token)
        if scope:
            scope.forget_events()
