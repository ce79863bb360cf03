"""One loop that looks for changes on behalf of all WebSockets of one kind in a process."""

import asyncio
from collections.abc import Awaitable, Callable, Iterator
from contextlib import contextmanager
from contextvars import Context

from shared.kernel.store.event_store import EventStore
from shared.kernel.subscriptions.notify import wait_for_wakeup
from shared.kernel.subscriptions.subscription import TRANSIENT_ERRORS
from shared.telemetry.log import log_failure

POLL_SECONDS = 5.0
"""How often to look without a commit, because its notification may be lost and time may pass a deadline."""
RETRY_DELAY_SECONDS = 0.5


class LivePoller[WatcherT]:
    """Calls `check` after each commit while there are watchers. Commits during a check share the next one."""

    def __init__(self, store: EventStore, check: Callable[[], Awaitable[None]]) -> None:
        self.watchers = set[WatcherT]()
        self._store, self._check = store, check
        self._task: asyncio.Task[None] | None = None

    @contextmanager
    def serve(self, watcher: WatcherT) -> Iterator[None]:
        if self._task is None or self._task.done():
            # The loop outlives the socket that starts it, so it must not inherit that socket's trace or address.
            self._task = asyncio.create_task(self._check_forever(), context=Context())
        self.watchers.add(watcher)
        try:
            yield
        finally:
            self.watchers.discard(watcher)
            if not self.watchers and self._task:
                self._task.cancel()
                self._task = None

    async def _check_forever(self) -> None:
        """An error must not end the loop, because the WebSockets would stay open and receive nothing."""
        wakeup = asyncio.Event()
        self._store.reader_wakeups.add(wakeup)
        try:
            while True:
                wakeup.clear()
                try:
                    await self._check()
                except Exception as error:
                    if not isinstance(error, TRANSIENT_ERRORS):
                        log_failure("dispatch-failed", error)
                    await asyncio.sleep(RETRY_DELAY_SECONDS)
                else:
                    await wait_for_wakeup(wakeup, POLL_SECONDS)
        finally:
            self._store.reader_wakeups.discard(wakeup)
