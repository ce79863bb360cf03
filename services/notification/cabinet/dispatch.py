"""Distributes application state changes from the read model to the WebSockets of one process.

Each change is read only once.
"""

import asyncio
from collections.abc import AsyncIterator, Iterable
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from datetime import datetime
from uuid import UUID

from services.notification.cabinet import projections
from services.notification.cabinet.mailbox import WebSocketOutgoingQueue
from services.notification.cabinet.projections import ApplicationStateRow
from shared.calendar.clock import Clock
from shared.contracts.counter_scope import CounterScope
from shared.kernel.store.event_store import START_POSITION, EventStore, EventStorePosition
from shared.kernel.subscriptions.notify import wait_for_wakeup
from shared.kernel.subscriptions.subscription import TRANSIENT_ERRORS
from shared.telemetry.log import log_failure

POLL_SECONDS = 0.25
RETRY_DELAY_SECONDS = 0.5


@dataclass(eq=False, slots=True)
class ApplicationUpdatesSubscriber:
    """One WebSocket's subscription to all applications of an account, or to a single application.

    `reader` is the account of the applicant or representative who subscribes to a single application. That account's
    access is checked again for every change. `counter_scope` limits the visible cases if the subscriber's password was
    set with a code from an office's counter.
    """

    mailbox: WebSocketOutgoingQueue
    account: UUID | None = None
    application: str | None = None
    reader: UUID | None = None
    counter_scope: CounterScope | None = None

    def enqueue_changes(self, rows: Iterable[ApplicationStateRow], position: EventStorePosition) -> None:
        """Queue the changed applications for sending, except those that the subscriber's restricted login may not see."""
        self.mailbox.enqueue_newer_application_states(
            (r for r in rows if r.is_visible_to_office_limited_login(self.counter_scope)), position
        )

    def select_relevant_changes(self, changes: "ChangedApplicationsIndex") -> list[ApplicationStateRow]:
        """Return the changed rows that this subscriber should receive."""
        application_rows = changes.by_application.get(self.application, [])
        visible_rows = [
            row
            for row in application_rows
            if self.reader is None or row.is_visible_to_account(self.reader, changes.now)
        ]
        return changes.by_account.get(self.account, []) + visible_rows


class ChangedApplicationsIndex:
    """Changed application rows, indexed by account and by application.

    The index lets each of thousands of subscribers find its changes without scanning all rows.
    """

    def __init__(self, rows: Iterable[ApplicationStateRow], now: datetime) -> None:
        self.now = now
        self.by_account: dict[UUID | None, list[ApplicationStateRow]] = {}
        self.by_application: dict[str | None, list[ApplicationStateRow]] = {}
        for row in rows:
            for account in {row.account, row.representative}:
                if account and row.is_visible_to_account(account, now):
                    self.by_account.setdefault(account, []).append(row)
            self.by_application.setdefault(row.application, []).append(row)


@dataclass(eq=False, slots=True)
class ApplicationUpdatesDispatcher:
    """Polls the read model of application states and passes changes to subscribers. It runs only while there are
    subscribers.

    It wakes on a commit notification, and also polls at intervals to see changes made by other processes.
    """

    store: EventStore
    clock: Clock
    _subscribers: set[ApplicationUpdatesSubscriber] = field(default_factory=set)
    _position: EventStorePosition = START_POSITION
    _task: asyncio.Task[None] | None = None
    _lock: asyncio.Lock = field(default_factory=asyncio.Lock)

    @property
    def subscriber_count(self) -> int:

        return len(self._subscribers)

    @asynccontextmanager
    async def subscribe(self, subscriber: ApplicationUpdatesSubscriber) -> AsyncIterator[None]:
        """While this context is active, queue for the subscriber every application change that it has not yet received."""
        async with self._lock:
            if not self._subscribers:
                self._position = await projections.fetch_projection_checkpoint(self.store)
            if self._task is None or self._task.done():
                self._task = asyncio.create_task(self._run_dispatch_loop())
            self._subscribers.add(subscriber)
        try:
            after, now = subscriber.mailbox.cursor.position, await self.clock.now()
            subscriber.enqueue_changes(
                *await projections.fetch_changed_applications(
                    self.store, after, now, subscriber.account, subscriber.application
                )
            )
            yield
        finally:
            self._subscribers.discard(subscriber)
            if not self._subscribers and self._task:
                self._task.cancel()
                self._task = None

    async def _run_dispatch_loop(self) -> None:
        wakeup = asyncio.Event()
        self.store.reader_wakeups.add(wakeup)
        try:
            while True:
                wakeup.clear()
                await self._dispatch_changes_or_back_off()
                await wait_for_wakeup(wakeup, POLL_SECONDS)
        finally:
            self.store.reader_wakeups.discard(wakeup)

    async def _dispatch_changes_or_back_off(self) -> None:
        """Dispatch changes, and wait briefly after any error. Undelivered changes are read again next time.

        An error must not end the loop, because the WebSockets would stay open and receive nothing.
        """
        try:
            await self._dispatch_changes()
        except TRANSIENT_ERRORS:
            await asyncio.sleep(RETRY_DELAY_SECONDS)
        except Exception as error:
            log_failure("dispatch-failed", error)
            await asyncio.sleep(RETRY_DELAY_SECONDS)

    async def _dispatch_changes(self) -> None:
        now = await self.clock.now()
        rows, position = await projections.fetch_changed_applications(self.store, self._position, now)
        changes = ChangedApplicationsIndex(rows, now)
        for subscriber in self._subscribers if rows or position != self._position else ():
            subscriber.enqueue_changes(subscriber.select_relevant_changes(changes), position)
        self._position = position
