"""The WebSocket of the applicant's cabinet (personal account page). It sends an application's state whenever it
changes.

The client's first message may name one `application` and the `cursor` of the last frame that it received. The server
then sends frames {application, version, state, cursor}, each with the full state, and {ping, cursor} when idle. If a
client is too slow, the socket is closed, and the close reason holds the cursor to resume from.
"""

from dataclasses import dataclass
from datetime import UTC, datetime
from uuid import UUID

from fastapi import WebSocket
from pydantic import AwareDatetime, BaseModel
from pydantic_core import to_json

from services.notification.cabinet import projections
from services.notification.cabinet.access import APPLICATION_READER_ROLES, require_read_access
from services.notification.cabinet.dispatch import ApplicationUpdatesDispatcher, ApplicationUpdatesSubscriber
from services.notification.cabinet.mailbox import WebSocketOutgoingQueue, decode_cursor_text
from services.notification.cabinet.projections import SERVICE_NAME, ApplicationStateRow
from services.notification.cabinet.schemas import ApplicationStateResponse, render_application_state
from shared.contracts.schema_names import published_as
from shared.identity.tokens import Caller
from shared.kernel.node import ServiceNode
from shared.kernel.store import access_log
from shared.kernel.subscriptions.notify import wait_for_wakeup
from shared.refusal import NotFound, Refused
from shared.telemetry.metrics import OPEN_WEBSOCKETS_GAUGE, SENT_WEBSOCKET_FRAMES_COUNTER
from shared.telemetry.spans import start_span
from shared.telemetry.tracing import continue_trace
from shared.texts.languages import Language
from shared.web import live_socket
from shared.web.live_socket import LiveUpdateWebSocket, WebSocketTokenRenewalMessage

OPEN_SOCKETS_GAUGE = OPEN_WEBSOCKETS_GAUGE.labels(SERVICE_NAME)
FRAMES_SENT_COUNTER = SENT_WEBSOCKET_FRAMES_COUNTER.labels(SERVICE_NAME)
SELECT_EVENT_STORE_ID_SQL = "select md5(system_identifier::text || current_database()) from pg_control_system()"
"""Returns an id of this event store. A cursor is valid only in the store that issued it."""
MAX_CLOSE_REASON_BYTES = 123
"""The maximum length of a WebSocket close reason (RFC 6455)."""


@published_as("Hello")
class SubscribeToApplicationUpdates(live_socket.WebSocketLoginMessage):
    """The client's first message. Send the `cursor` of the last frame received to get only later changes."""

    cursor: str | None = None
    application: UUID | None = None


@published_as("Frame")
class ApplicationUpdateMessage(BaseModel):
    """The full new state of an application. Use `cursor` to resume after a disconnect."""

    application: UUID
    version: int
    state: ApplicationStateResponse
    cursor: str


@published_as("Ping")
class ApplicationUpdatesHeartbeat(BaseModel):
    """A heartbeat, sent when nothing has changed for a while. `ping` is the system time."""

    ping: AwareDatetime
    cursor: str


WEBSOCKET_MESSAGE_TYPES = (
    SubscribeToApplicationUpdates,
    WebSocketTokenRenewalMessage,
    ApplicationUpdateMessage,
    ApplicationUpdatesHeartbeat,
)
"""The message types of this WebSocket, for the API description."""


@dataclass(frozen=True, slots=True)
class SharedWebSocketResources:
    """The objects shared by all WebSockets in one process that send live application updates."""

    node: ServiceNode
    dispatcher: ApplicationUpdatesDispatcher


async def serve_application_updates_socket(websocket: WebSocket) -> None:
    """Serve one WebSocket that sends live application updates, from the client's first message until it closes."""
    shared: SharedWebSocketResources = websocket.app.state.live
    socket = LiveUpdateWebSocket(websocket, websocket.app.state.sockets)
    if (greeting := await socket.accept_and_authenticate(SubscribeToApplicationUpdates)) is None:
        return
    hello, caller = greeting
    try:
        scope = await _authorise_subscription(shared, caller, hello.application)
    except Refused as refused:
        await socket.refuse(refused)
        return
    store_id = str(await shared.node.store.pool.fetchval(SELECT_EVENT_STORE_ID_SQL))[:8]
    subscriber = ApplicationUpdatesSubscriber(
        WebSocketOutgoingQueue(decode_cursor_text(hello.cursor, store_id)), *scope, caller.counter_scope
    )
    sender = ApplicationStateSender(socket, shared, subscriber.mailbox, store_id, hello.language or caller.language)
    with OPEN_SOCKETS_GAUGE.track_inprogress():
        async with shared.dispatcher.subscribe(subscriber):
            end = await socket.serve(
                caller,
                sender.send_queued_states(),
                authorize=lambda renewed: _authorise_subscription(shared, renewed, hello.application),
                get_resume_token=sender.get_resume_cursor_for_close_frame,
            )
    if end:
        await socket.close(*end)


async def _authorise_subscription(
    shared: SharedWebSocketResources, caller: Caller, application: UUID | None
) -> tuple[UUID | None, str | None, UUID | None]:
    """Check that the caller may subscribe to these application updates. Raise NotFound or CallerLacksRoleInGovernmentOffice.

    Return (account, application, reader), the values from which the subscriber is built.
    """
    if application is None:
        return caller.account, None, None
    row = await projections.find_application(shared.node.store, application)
    if row is None:
        raise NotFound
    if not row.is_in_cabinet_of(caller, await shared.node.clock.now()):
        if not any(caller.has_role(role) for role in APPLICATION_READER_ROLES):
            raise NotFound
        require_read_access(caller, row)
        await access_log.record_personal_data_access(
            shared.node.store.pool, caller.account, [application], "WEBSOCKET /live"
        )
        return None, row.application, None
    return None, row.application, caller.account


@dataclass(frozen=True, slots=True)
class ApplicationStateSender:
    """Sends queued application states to one WebSocket client, in the client's language."""

    socket: LiveUpdateWebSocket
    shared: SharedWebSocketResources
    mailbox: WebSocketOutgoingQueue
    store_id: str
    language: Language

    def get_resume_cursor_for_close_frame(self) -> str:
        """Return the cursor from which a WebSocket client can resume, short enough to fit in the socket's close reason.

        A full cursor holds an event store position and the application versions sent after that position. If it is too
        long, the versions are dropped. The client then receives those application states a second time, which is
        harmless.
        """
        cursor = self.mailbox.cursor.encode(self.store_id)
        return cursor if len(cursor) <= MAX_CLOSE_REASON_BYTES else ".".join(cursor.split(".")[:3])

    async def send_queued_states(self) -> None:
        while True:
            self.mailbox.has_pending.clear()
            while row := self.mailbox.peek_next_state():
                await self._send_application_state(row)
            if not await wait_for_wakeup(self.mailbox.has_pending, self.socket.settings.heartbeat_seconds):
                ping = {"ping": datetime.now(UTC), "cursor": self.mailbox.cursor.encode(self.store_id)}
                await self.socket.send_frame(to_json(ping).decode())

    async def _send_application_state(self, row: ApplicationStateRow) -> None:
        if self.language not in row.rendered_states:
            row.rendered_states[self.language] = render_application_state(
                row, self.language, await self.shared.node.clock.now()
            )
        state = row.rendered_states[self.language]
        cursor = self.mailbox.get_cursor_after_sending(row).encode(self.store_id)
        frame = f'{{"application":"{row.application}","version":{row.version},"state":{state},"cursor":"{cursor}"}}'
        with continue_trace(row.traceparent), start_span("frame", {"reglament.version": row.version}):
            await self.socket.send_frame(frame)
        FRAMES_SENT_COUNTER.inc()
        self.mailbox.mark_sent(row)
