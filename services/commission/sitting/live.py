"""A WebSocket that sends the whole sitting, or only its version, after each note, vote or signature."""

import asyncio
from dataclasses import dataclass, field
from uuid import UUID

from fastapi import WebSocket
from pydantic import BaseModel

from services.commission.access import SITTING_VIEWER_ROLES
from services.commission.sitting.access import load_sitting_for_reader
from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.schemas import SittingResponse, load_sitting_response
from shared.identity.tokens import Caller
from shared.kernel.node import ServiceNode
from shared.kernel.store import access_log
from shared.web.access import require_any_role
from shared.web.live_poller import LivePoller
from shared.web.live_socket import (
    WebSocketHeartbeatMessage,
    WebSocketTokenRenewalMessage,
    WebSocketVersionMessage,
    WebSocketWatchMessage,
    stream_changes_over_websocket,
)

MIN_UPDATE_INTERVAL_SECONDS = 0.2
"""The minimum time between live updates. It is short because about a dozen viewers wait for each other's votes."""
STREAM_VERSIONS_SQL = (
    "select watched, (select max(version) from events where stream = watched) from unnest($1::text[]) watched"
)
WEBSOCKET_MESSAGE_TYPES = (
    WebSocketWatchMessage,
    WebSocketTokenRenewalMessage,
    SittingResponse,
    WebSocketVersionMessage,
    WebSocketHeartbeatMessage,
)


@dataclass(eq=False, slots=True)
class SittingWatcher:
    """One client's live view of a sitting.

    `logged_applications` are those already written to the access log for this client.
    """

    node: ServiceNode
    sitting: UUID
    hello: WebSocketWatchMessage
    caller: Caller
    sent_version: int = 0
    known_version: int = 1
    changed: asyncio.Event = field(default_factory=asyncio.Event)
    logged_applications: set[UUID] = field(default_factory=set)

    async def authorize(self, caller: Caller) -> None:
        """Check that the caller may watch the sitting, and remember the caller.

        Raises CallerLacksRequiredRole, NotFound or CallerLacksRoleInCommissionOrCouncil.
        """
        require_any_role(caller, SITTING_VIEWER_ROLES)
        await load_sitting_for_reader(await self.node.begin_unit_of_work(), self.sitting, caller)
        self.caller = caller

    async def poll_for_update(self) -> str | None:
        if self.known_version <= self.sent_version:
            return None
        work = await self.node.begin_unit_of_work()
        sitting, body = await load_sitting_for_reader(work, self.sitting, self.caller)
        frame: BaseModel = WebSocketVersionMessage(latest=str(sitting.version))
        if not self.hello.only:
            await self._log_access(sitting)
            frame = await load_sitting_response(work, sitting, body, self.hello.language or self.caller.language)
        self.sent_version = sitting.version  # set last, so that a failed read is retried
        return frame.model_dump_json()

    async def _log_access(self, sitting: Sitting) -> None:
        if new_applications := sitting.items.keys() - self.logged_applications:
            await access_log.record_personal_data_access(
                self.node.store.pool,
                self.caller.account,
                new_applications,
                "WEBSOCKET /sittings/{sitting}/live",
                self.caller.grants,
            )
            self.logged_applications |= new_applications


class LiveSittings:
    """Reads the versions of all sittings that are watched in this process, and wakes the sockets of the changed ones."""

    def __init__(self, node: ServiceNode) -> None:
        self.node, self.poller = node, LivePoller[SittingWatcher](node.store, self._check)

    async def _check(self) -> None:
        streams = {watcher: Sitting.create_id(watcher.sitting) for watcher in self.poller.watchers}
        rows = await self.node.store.pool.fetch(STREAM_VERSIONS_SQL, list(set(streams.values())))
        versions = {row[0]: row[1] for row in rows}
        for watcher, stream in streams.items():
            if versions[stream] > watcher.known_version:
                watcher.known_version = versions[stream]
                watcher.changed.set()
        await asyncio.sleep(MIN_UPDATE_INTERVAL_SECONDS)


async def serve_live_sitting(websocket: WebSocket, sitting: UUID) -> None:
    sittings: LiveSittings = websocket.app.state.live
    await stream_changes_over_websocket(
        websocket, sittings.poller, lambda hello, caller: SittingWatcher(sittings.node, sitting, hello, caller)
    )
