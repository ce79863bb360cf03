"""The live work queue: a WebSocket that sends the first page of an official's tasks, or only the queue's version,
whenever it changes.
"""

import asyncio
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import datetime
from random import random

from fastapi import WebSocket

from services.notification.deputies.projections import fetch_absent_officials_by_deputy
from services.notification.queues.access import (
    ROLES_WITH_WORK_QUEUE,
    build_work_queue_filter,
)
from services.notification.queues.my_work import END_OF_TIME, build_tasks_page, fetch_task_list
from services.notification.queues.schemas import MyOpenTasksPage
from services.notification.queues.versions import (
    QueueVersion,
    fetch_queue_versions,
    fetch_read_model_marker,
    format_queue_version,
)
from shared.case.people.parties import load_ids_that_make_official_a_party
from shared.identity.tokens import Caller
from shared.kernel.node import ServiceNode
from shared.web.access import require_any_role
from shared.web.live_poller import LivePoller
from shared.web.live_socket import (
    WebSocketHeartbeatMessage,
    WebSocketTokenRenewalMessage,
    WebSocketVersionMessage,
    WebSocketWatchMessage,
    stream_changes_over_websocket,
)

MIN_UPDATE_INTERVAL_SECONDS = 3.0
"""Limits how often the watched queues are read, because a busy office changes them all the time."""
SPREAD_SECONDS_PER_WATCHER = 1.0
MAX_SPREAD_SECONDS = 30.0
"""Notifications of one change are staggered, because each client then reloads its queue."""
WEBSOCKET_MESSAGE_TYPES = (
    WebSocketWatchMessage,
    WebSocketTokenRenewalMessage,
    MyOpenTasksPage,
    WebSocketVersionMessage,
    WebSocketHeartbeatMessage,
)


@dataclass(eq=False, slots=True)
class WorkQueueWatcher:
    """One client's live view of a work queue. `version` is None until it has been read for the current token."""

    queues: LiveWorkQueues
    hello: WebSocketWatchMessage
    caller: Caller
    party_keys: Sequence[str] = ()
    version: QueueVersion | None = None
    changed: asyncio.Event = field(default_factory=asyncio.Event)
    _last_sent: str = ""
    _phase: float = field(default_factory=random)
    _turn_at: float = 0
    """The event loop's time until which a new version is held back, or zero."""

    async def authorize(self, caller: Caller) -> None:
        """Watch this caller's queue. Raise CallerLacksRequiredRole if none of their roles has one."""
        require_any_role(caller, ROLES_WITH_WORK_QUEUE)
        self.caller, self.version = caller, None
        self.changed.set()

    async def poll_for_update(self) -> str | None:
        version = await self.queues.read_first_version(self) if self.version is None else self.version
        if self._turn_at:
            return None
        if self.hello.only:
            current = WebSocketVersionMessage(latest=format_queue_version(version)).model_dump_json()
        else:  # Also before a heartbeat, because the page holds names that the version does not cover.
            work, language = await self.queues.node.begin_unit_of_work(), self.hello.language or self.caller.language
            page = await build_tasks_page(work, await fetch_task_list(work, self.caller), language)
            current = page.model_dump_json()
        previous, self._last_sent = self._last_sent, current
        return None if current == previous else current

    def announce_change(self, audience: int) -> None:
        """Wake the socket at its turn among the `audience` of the change. The turn comes once in each period."""
        loop = asyncio.get_running_loop()
        period = min(MAX_SPREAD_SECONDS, SPREAD_SECONDS_PER_WATCHER * (audience - 1)) if self.hello.only else 0
        turn_at = loop.time() + ((self._phase * period - loop.time()) % period if period else 0)
        if not self._turn_at or turn_at < self._turn_at:
            self._turn_at = turn_at
            loop.call_at(turn_at, self._take_turn, turn_at)

    def _take_turn(self, turn_at: float) -> None:
        if turn_at == self._turn_at:
            self._turn_at = 0
            self.changed.set()


class LiveWorkQueues:
    """Reads the versions of all queues that are watched in this process, and wakes the sockets of the changed ones."""

    def __init__(self, node: ServiceNode) -> None:
        self.node, self.poller = node, LivePoller[WorkQueueWatcher](node.store, self._check)
        self._lock = asyncio.Lock()  # A watcher's first version must not be replaced by an older one.
        self._marker, self._valid_from, self._valid_until = "", END_OF_TIME, END_OF_TIME

    async def read_first_version(self, watcher: WorkQueueWatcher) -> QueueVersion:
        work = await self.node.begin_unit_of_work()
        watcher.party_keys = await load_ids_that_make_official_a_party(work, watcher.caller.account)
        async with self._lock:
            [version], valid_until = await self._read_versions([watcher], work.now)
            watcher.version, self._valid_until = version, min(self._valid_until, valid_until)
        return version

    async def _check(self) -> None:
        marker, now = await fetch_read_model_marker(self.node.store), await self.node.clock.now()
        if marker == self._marker and self._valid_from <= now < self._valid_until:  # A demo's clock can go back.
            return
        async with self._lock:
            watchers = [watcher for watcher in self.poller.watchers if watcher.version is not None]
            versions, self._valid_until = await self._read_versions(watchers, now)
            self._marker, self._valid_from = marker, now
            _announce_changes(dict(zip(watchers, versions, strict=True)))
        await asyncio.sleep(MIN_UPDATE_INTERVAL_SECONDS)

    async def _read_versions(
        self, watchers: Sequence[WorkQueueWatcher], now: datetime
    ) -> tuple[list[QueueVersion], datetime]:
        absent = await fetch_absent_officials_by_deputy(self.node.store, [w.caller.account for w in watchers], now)
        scopes = [
            build_work_queue_filter(w.caller.account, w.caller.grants, absent.get(w.caller.account, ()), w.party_keys)
            for w in watchers
        ]
        return await fetch_queue_versions(self.node.store, scopes, now)


def _announce_changes(versions: dict[WorkQueueWatcher, QueueVersion]) -> None:
    """A watcher's audience is that of the least shared lane that changed, so a task for them alone is told at once."""
    changes = {w: w.version ^ new for w, new in versions.items() if w.version is not None and w.version != new}
    audiences = Counter(change for changed in changes.values() for change in changed)
    for watcher, changed in changes.items():
        watcher.version = versions[watcher]
        watcher.announce_change(min(audiences[change] for change in changed))


async def serve_work_queue_socket(websocket: WebSocket) -> None:
    queues: LiveWorkQueues = websocket.app.state.live
    await stream_changes_over_websocket(
        websocket, queues.poller, lambda hello, caller: WorkQueueWatcher(queues, hello, caller)
    )
