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
from pydantic_core import from_json, to_json

from services.notification.cabinet import projections
from services.notification.cabinet.access import choose_readable_case_part
from services.notification.cabinet.dispatch import ApplicationUpdatesDispatcher, ApplicationUpdatesSubscriber
from services.notification.cabinet.mailbox import WebSocketOutgoingQueue, decode_cursor_text
from services.notification.cabinet.progress_only import hide_state_fields_user_may_not_read
from services.notification.cabinet.projections import SERVICE_NAME, ApplicationStateRow
from services.notification.cabinet.schemas import ApplicationStateResponse, render_application_state
from shared.case.people.read_access import READER_ROLES_BY_CASE_PART, CasePart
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
    access = SubscriptionAccess(shared, hello.application)
    try:
        scope = await access.authorise(caller)
    except Refused as refused:
        await socket.refuse(refused)
        return
    store_id = str(await shared.node.store.pool.fetchval(SELECT_EVENT_STORE_ID_SQL))[:8]
    subscriber = ApplicationUpdatesSubscriber(
        WebSocketOutgoingQueue(decode_cursor_text(hello.cursor, store_id)), *scope, caller.counter_scope
    )
    sender = ApplicationStateSender(
        socket, shared, subscriber.mailbox, store_id, hello.language or caller.language, access
    )
    with OPEN_SOCKETS_GAUGE.track_inprogress():
        async with shared.dispatcher.subscribe(subscriber):
            end = await socket.serve(
                caller,
                sender.send_queued_states(),
                authorize=access.authorise,
                get_resume_token=sender.get_resume_cursor_for_close_frame,
            )
    if end:
        await socket.close(*end)


@dataclass(slots=True)
class SubscriptionAccess:
    """What one WebSocket client may read. It is checked again for each new token, because the client's roles can change."""

    shared: SharedWebSocketResources
    application: UUID | None
    part: CasePart = CasePart.WAY_OF_PAYMENT
    """The largest part of the case that the client may read. The default, WAY_OF_PAYMENT, includes the whole state."""

    async def authorise(self, caller: Caller) -> tuple[UUID | None, str | None, UUID | None]:
        """Check that the caller may subscribe. Raise NotFound or CallerLacksRoleInGovernmentOffice.

        Return (account, application, reader), the values from which the subscriber is built.
        """
        if self.application is None:
            return caller.account, None, None
        node = self.shared.node
        row = await projections.find_application(node.store, self.application)
        if row is None:
            raise NotFound
        if row.is_visible_to_applicant_or_representative(caller, await node.clock.now()):
            return None, row.application, caller.account
        if not any(caller.has_role(role) for role in READER_ROLES_BY_CASE_PART[CasePart.PROGRESS]):
            raise NotFound
        self.part = choose_readable_case_part(caller, row)
        if self.part is not CasePart.PROGRESS:
            await access_log.record_personal_data_access(
                node.store.pool, caller.account, [self.application], "WEBSOCKET /live", caller.grants
            )
        return None, row.application, None


@dataclass(frozen=True, slots=True)
class ApplicationStateSender:
    """Sends queued application states to one WebSocket client, in the client's language."""

    socket: LiveUpdateWebSocket
    shared: SharedWebSocketResources
    mailbox: WebSocketOutgoingQueue
    store_id: str
    language: Language
    access: SubscriptionAccess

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
            if not await wait_for_wakeup(self.mailbox.has_pending, self.socket.settings.compute_heartbeat_delay()):
                self.mailbox.enqueue_newer_application_states((), self.shared.dispatcher.position)
                ping = {"ping": datetime.now(UTC), "cursor": self.mailbox.cursor.encode(self.store_id)}
                await self.socket.send_frame(to_json(ping).decode())

    async def _send_application_state(self, row: ApplicationStateRow) -> None:
        if self.language not in row.rendered_states:
            row.rendered_states[self.language] = render_application_state(
                row, self.language, await self.shared.node.clock.now()
            )
        state = row.rendered_states[self.language]
        if self.access.part is not CasePart.WAY_OF_PAYMENT:
            state = to_json(hide_state_fields_user_may_not_read(from_json(state), self.access.part)).decode()
        cursor = self.mailbox.get_cursor_after_sending(row).encode(self.store_id)
        frame = f'{{"application":"{row.application}","version":{row.version},"state":{state},"cursor":"{cursor}"}}'
        attributes = {"reglament.version": row.version}
        with continue_trace(row.traceparent), start_span("frame", attributes, subjects=[str(row.application)]):
            await self.socket.send_frame(frame)
        FRAMES_SENT_COUNTER.inc()
        self.mailbox.mark_sent(row)
