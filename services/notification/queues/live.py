"""The live work queue: a WebSocket that sends the first page of an official's tasks, with counts, whenever it
changes.
"""

import random
from dataclasses import dataclass

from fastapi import WebSocket

from services.notification.queues.access import ROLES_WITH_WORK_QUEUE
from services.notification.queues.my_work import load_open_tasks_page
from services.notification.queues.schemas import MyOpenTasksPage
from shared.identity.tokens import Caller
from shared.kernel.node import ServiceNode
from shared.texts.languages import Language
from shared.web.access import require_any_role
from shared.web.live_socket import (
    WebSocketHeartbeatMessage,
    WebSocketLoginMessage,
    WebSocketTokenRenewalMessage,
    stream_changes_over_websocket,
)

MIN_UPDATE_INTERVAL_SECONDS = 3.0
"""Limits the update rate, because every change in a busy office goes to every official who is watching."""
MAX_UPDATE_INTERVAL_SECONDS = 15.0
INTERVAL_SECONDS_PER_OPEN_QUEUE = 0.4
WEBSOCKET_MESSAGE_TYPES = (
    WebSocketLoginMessage,
    WebSocketTokenRenewalMessage,
    MyOpenTasksPage,
    WebSocketHeartbeatMessage,
)

_open_sockets: set[WebSocket] = set()


def choose_update_interval_seconds(open_queue_count: int) -> float:
    """Return how long a work queue waits before it is read again.

    The wait grows with the queues that this process serves, so that they leave CPU time for pages. It is random, so
    that one commit does not make all queues read at the same moment.
    """
    longest = min(open_queue_count * INTERVAL_SECONDS_PER_OPEN_QUEUE, MAX_UPDATE_INTERVAL_SECONDS)
    return max(MIN_UPDATE_INTERVAL_SECONDS, random.uniform(longest / 2, longest))  # noqa: S311 - not a secret


@dataclass(slots=True)
class WorkQueueWatcher:
    """Watches one official's work queue for changes. `last_sent` is the JSON that was sent last."""

    node: ServiceNode
    caller: Caller
    language: Language
    last_sent: str = ""

    async def authorize(self, caller: Caller) -> None:
        """Record the caller as the official whose work queue is watched.

        Raise CallerLacksRequiredRole if none of their roles has a work queue.
        """
        require_any_role(caller, ROLES_WITH_WORK_QUEUE)
        self.caller = caller

    async def poll_for_update(self) -> str | None:
        current = (
            await load_open_tasks_page(await self.node.begin_unit_of_work(), self.caller, self.language)
        ).model_dump_json()
        previous, self.last_sent = self.last_sent, current
        return None if current == previous else current


async def serve_work_queue_socket(websocket: WebSocket) -> None:
    node: ServiceNode = websocket.app.state.node

    def create_work_queue_watcher(hello: WebSocketLoginMessage, caller: Caller) -> WorkQueueWatcher:
        _open_sockets.add(websocket)
        return WorkQueueWatcher(node, caller, hello.language or caller.language)

    try:
        await stream_changes_over_websocket(
            websocket,
            node.store,
            WebSocketLoginMessage,
            create_work_queue_watcher,
            lambda: choose_update_interval_seconds(len(_open_sockets)),
        )
    finally:
        _open_sockets.discard(websocket)
