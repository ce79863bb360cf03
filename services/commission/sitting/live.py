"""A live sitting: a WebSocket that sends it whole whenever something was said, voted or signed there."""

from dataclasses import dataclass, field
from uuid import UUID

from fastapi import WebSocket

from services.commission.access import VIEWER_ROLES
from services.commission.projections import query_docket_entries
from services.commission.sitting.access import load_sitting_for_reader
from services.commission.sitting.domain import Sitting
from services.commission.sitting.schemas import SittingShown, build_sitting_response
from shared.identity.tokens import Caller
from shared.kernel.node import Node
from shared.kernel.store import access_log
from shared.texts.languages import Language
from shared.web.access import require_any_role
from shared.web.live_socket import Hello, Quiet, Renewed, stream_changes

MIN_UPDATE_INTERVAL_SECONDS = 0.2
"""Seconds: a dozen people look at a sitting, and wait for each other's votes."""
STREAM_VERSION_SQL = "select max(version) from events where stream = $1"
MESSAGES = (Hello, Renewed, SittingShown, Quiet)


@dataclass(slots=True)
class SittingWatcher:
    """A sitting by one who watches it; `version`: how much of it they were sent, `opened`: which applications with it."""

    node: Node
    sitting: UUID
    caller: Caller
    language: Language
    version: int = 0
    logged_applications: set[UUID] = field(default_factory=set)

    async def authorize(self, caller: Caller) -> None:
        """Raises WrongRole, NotFound, NotYourBody."""
        require_any_role(caller, VIEWER_ROLES)
        await load_sitting_for_reader(await self.node.begin_work(), self.sitting, caller)
        self.caller = caller

    async def poll_state(self) -> str | None:
        version = await self.node.store.pool.fetchval(STREAM_VERSION_SQL, Sitting.create_id(self.sitting))
        if version == self.version:
            return None
        work = await self.node.begin_work()
        sitting, body = await load_sitting_for_reader(work, self.sitting, self.caller)
        if new_applications := sitting.items.keys() - self.logged_applications:
            await access_log.record_access(
                work.store.pool, self.caller.account, new_applications, "WEBSOCKET /sittings/{sitting}/live"
            )
            self.logged_applications |= new_applications
        response = build_sitting_response(
            sitting, body, await query_docket_entries(work.store, sitting.items), self.language
        )
        self.version = version  # last: what the store fails to answer is looked at again
        return response.model_dump_json()


async def serve_live_sitting(websocket: WebSocket, sitting: UUID) -> None:
    node: Node = websocket.app.state.node

    def create_watcher(hello: Hello, caller: Caller) -> SittingWatcher:
        return SittingWatcher(node, sitting, caller, hello.language or caller.language)

    await stream_changes(websocket, node.store, Hello, create_watcher, MIN_UPDATE_INTERVAL_SECONDS)
