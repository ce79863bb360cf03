"""A WebSocket that sends the whole sitting after each note, vote or signature."""

from dataclasses import dataclass, field
from uuid import UUID

from fastapi import WebSocket

from services.commission.access import SITTING_VIEWER_ROLES
from services.commission.sitting.access import load_sitting_for_reader
from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.schemas import SittingResponse, load_sitting_response
from shared.identity.tokens import Caller
from shared.kernel.node import ServiceNode
from shared.kernel.store import access_log
from shared.texts.languages import Language
from shared.web.access import require_any_role
from shared.web.live_socket import (
    WebSocketHeartbeatMessage,
    WebSocketLoginMessage,
    WebSocketTokenRenewalMessage,
    stream_changes_over_websocket,
)

MIN_UPDATE_INTERVAL_SECONDS = 0.2
"""The minimum time between live updates. It is short because about a dozen viewers wait for each other's votes."""
STREAM_VERSION_SQL = "select max(version) from events where stream = $1"
WEBSOCKET_MESSAGE_TYPES = (
    WebSocketLoginMessage,
    WebSocketTokenRenewalMessage,
    SittingResponse,
    WebSocketHeartbeatMessage,
)


@dataclass(slots=True)
class SittingWatcher:
    """One client's live view of a sitting.

    `version` is the last version sent. `logged_applications` are those already written to the access log for this
    client.
    """

    node: ServiceNode
    sitting: UUID
    caller: Caller
    language: Language
    version: int = 0
    logged_applications: set[UUID] = field(default_factory=set)

    async def authorize(self, caller: Caller) -> None:
        """Check that the caller may watch the sitting, and remember the caller.

        Raises CallerLacksRequiredRole, NotFound or CallerLacksRoleInCommissionOrCouncil.
        """
        require_any_role(caller, SITTING_VIEWER_ROLES)
        await load_sitting_for_reader(await self.node.begin_unit_of_work(), self.sitting, caller)
        self.caller = caller

    async def poll_for_update(self) -> str | None:
        version = await self.node.store.pool.fetchval(STREAM_VERSION_SQL, Sitting.create_id(self.sitting))
        if version == self.version:
            return None
        work = await self.node.begin_unit_of_work()
        sitting, body = await load_sitting_for_reader(work, self.sitting, self.caller)
        if new_applications := sitting.items.keys() - self.logged_applications:
            await access_log.record_personal_data_access(
                work.store.pool,
                self.caller.account,
                new_applications,
                "WEBSOCKET /sittings/{sitting}/live",
                self.caller.grants,
            )
            self.logged_applications |= new_applications
        response = await load_sitting_response(work, sitting, body, self.language)
        self.version = version  # set last, so that a failed read is retried
        return response.model_dump_json()


async def serve_live_sitting(websocket: WebSocket, sitting: UUID) -> None:
    node: ServiceNode = websocket.app.state.node

    def create_watcher(hello: WebSocketLoginMessage, caller: Caller) -> SittingWatcher:
        return SittingWatcher(node, sitting, caller, hello.language or caller.language)

    await stream_changes_over_websocket(
        websocket, node.store, WebSocketLoginMessage, create_watcher, MIN_UPDATE_INTERVAL_SECONDS
    )
