"""The live work queue: a WebSocket that sends the first page of an official's tasks, with counts, whenever it
changes.
"""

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
WEBSOCKET_MESSAGE_TYPES = (
    WebSocketLoginMessage,
    WebSocketTokenRenewalMessage,
    MyOpenTasksPage,
    WebSocketHeartbeatMessage,
)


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
        return WorkQueueWatcher(node, caller, hello.language or caller.language)

    await stream_changes_over_websocket(
        websocket, node.store, WebSocketLoginMessage, create_work_queue_watcher, MIN_UPDATE_INTERVAL_SECONDS
    )
