"""Distributes application state changes from the read model to the WebSockets of one process.

Each change is read once for all of them, or until the checkpoint passes it if it has overtaken a pay run.
"""

import asyncio
from collections.abc import AsyncIterator, Iterable, Iterator
from contextlib import ExitStack, asynccontextmanager, contextmanager
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from services.notification.cabinet import projections
from services.notification.cabinet.mailbox import WebSocketOutgoingQueue
from services.notification.cabinet.projections import ApplicationStateRow
from shared.calendar.clock import Clock
from shared.contracts.counter_scope import CounterScope
from shared.kernel.store.event_store import START_POSITION, EventStore, EventStorePosition
from shared.web.live_poller import LivePoller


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

    def may_see(self, row: ApplicationStateRow, now: datetime) -> bool:
        account = self.account or self.reader
        return account is None or row.is_visible_to_account(account, now)


class ApplicationUpdatesDispatcher:
    """Reads the changed application states after each commit, and passes each to the subscribers whom it concerns.

    Every change up to `position` has been passed on. Other subscribers are not touched, so they take the position from here.
    """

    def __init__(self, store: EventStore, clock: Clock) -> None:
        self.store, self.clock, self.position = store, clock, START_POSITION
        self.poller = LivePoller[ApplicationUpdatesSubscriber](store, self._dispatch_changes)
        self._by_account_or_application = dict[UUID | str | None, set[ApplicationUpdatesSubscriber]]()
        self._lock = asyncio.Lock()

    @asynccontextmanager
    async def subscribe(self, subscriber: ApplicationUpdatesSubscriber) -> AsyncIterator[None]:
        """While this context is active, queue for the subscriber every application change that it has not yet received."""
        with ExitStack() as subscription:
            async with self._lock:
                if not self.poller.watchers:
                    self.position = await projections.fetch_projection_checkpoint(self.store)
                subscription.enter_context(self.poller.serve(subscriber))
                subscription.enter_context(self._index(subscriber))
            after, now = subscriber.mailbox.cursor.position, await self.clock.now()
            subscriber.enqueue_changes(
                *await projections.fetch_changed_applications(
                    self.store, after, now, subscriber.account, subscriber.application
                )
            )
            yield

    @contextmanager
    def _index(self, subscriber: ApplicationUpdatesSubscriber) -> Iterator[None]:
        key = subscriber.account or subscriber.application
        subscribers = self._by_account_or_application.setdefault(key, set())
        subscribers.add(subscriber)
        try:
            yield
        finally:
            subscribers.remove(subscriber)
            if not subscribers:
                del self._by_account_or_application[key]

    async def _dispatch_changes(self) -> None:
        now = await self.clock.now()
        rows, position = await projections.fetch_changed_applications(self.store, self.position, now)
        changes = dict[ApplicationUpdatesSubscriber, list[ApplicationStateRow]]()
        for row in rows:
            for key in set[UUID | str | None]((row.application, row.account, row.representative)):
                for subscriber in self._by_account_or_application.get(key, ()):
                    if subscriber.may_see(row, now):
                        changes.setdefault(subscriber, []).append(row)
        for subscriber, changed in changes.items():
            subscriber.enqueue_changes(changed, position)
        self.position = position
