"""The live cabinet: a WebSocket that sends the state of an application each time that it has changed.

The first message may name one `application`, and the `cursor` of the last frame received. Then come frames {application, version,
state, cursor}, each a whole state, and {ping, cursor} when nothing happens. Who is too slow reads in the close's reason from
which cursor to resume.
"""

from dataclasses import dataclass
from datetime import UTC, datetime
from uuid import UUID

from fastapi import WebSocket
from pydantic import AwareDatetime, BaseModel
from pydantic_core import to_json

from services.notification.cabinet import projections
from services.notification.cabinet.access import READER_ROLES, require_read_access
from services.notification.cabinet.dispatch import Dispatcher, Subscriber
from services.notification.cabinet.mailbox import Mailbox, decode_cursor_text
from services.notification.cabinet.projections import SERVICE, CabinetRow
from services.notification.cabinet.schemas import State, render_state
from shared.identity.tokens import Caller
from shared.kernel.node import Node
from shared.kernel.store import access_log
from shared.kernel.subscriptions.notify import wait_for_wakeup
from shared.refusal import NotFound, Refused
from shared.telemetry.metrics import OPEN_SOCKETS, SENT_FRAMES
from shared.telemetry.spans import start_span
from shared.telemetry.tracing import continue_trace
from shared.texts.languages import Language
from shared.web import live_socket
from shared.web.live_socket import LiveSocket, Renewed, get_close_status

OPEN_SOCKETS_GAUGE = OPEN_SOCKETS.labels(SERVICE)
FRAMES_SENT_COUNTER = SENT_FRAMES.labels(SERVICE)
STORE_ID_SQL = "select md5(system_identifier::text || current_database()) from pg_control_system()"
"""Names this store: a cursor means something only where it was given."""
MAX_CLOSE_REASON_BYTES = 123
"""Bytes that the reason of a close may have (RFC 6455)."""


class Hello(live_socket.Hello):
    """The first message. `cursor` of the last frame received: only what has changed since comes."""

    cursor: str | None = None
    application: UUID | None = None


class Frame(BaseModel):
    """The state of an application that has changed, whole. `cursor`: from where to go on after a break."""

    application: UUID
    version: int
    state: State
    cursor: str


class Ping(BaseModel):
    """Nothing has happened for a while; system time."""

    ping: AwareDatetime
    cursor: str


MESSAGES = (Hello, Renewed, Frame, Ping)
"""What is said there, for the description of the interface."""


@dataclass(frozen=True, slots=True)
class LiveCabinet:
    """What all sockets of a process share."""

    node: Node
    dispatcher: Dispatcher


async def serve(websocket: WebSocket) -> None:
    """From the first message to the close."""
    shared: LiveCabinet = websocket.app.state.live
    socket = LiveSocket(websocket, websocket.app.state.sockets)
    if (greeting := await socket.accept_and_authenticate(Hello)) is None:
        return
    hello, caller = greeting
    try:
        scope = await _authorise_subscription(shared, caller, hello.application)
    except Refused as refused:
        await socket.close(*get_close_status(refused))
        return
    store_id = str(await shared.node.store.pool.fetchval(STORE_ID_SQL))[:8]
    subscriber = Subscriber(Mailbox(decode_cursor_text(hello.cursor, store_id)), *scope)
    sender = StateSender(socket, shared, subscriber.mailbox, store_id, hello.language or caller.language)
    with OPEN_SOCKETS_GAUGE.track_inprogress():
        async with shared.dispatcher.subscribe(subscriber):
            end = await socket.serve(
                caller,
                sender.send_all(),
                authorize=lambda renewed: _authorise_subscription(shared, renewed, hello.application),
                get_resume_token=sender.cursor_for_close_reason,
            )
    if end:
        await socket.close(*end)


async def _authorise_subscription(
    shared: LiveCabinet, caller: Caller, application: UUID | None
) -> tuple[UUID | None, str | None, UUID | None]:
    """The account or the application that is watched, and by whom where it is their own. Raises NotFound, NotYourProvider."""
    if application is None:
        return caller.account, None, None
    row = await projections.find_application(shared.node.store, application)
    if row is None:
        raise NotFound
    if not row.is_visible_to(caller.account, await shared.node.clock.now()):
        if not any(caller.has_role(role) for role in READER_ROLES):
            raise NotFound
        require_read_access(caller, row)
        await access_log.record_access(shared.node.store.pool, caller.account, [application], "WEBSOCKET /live")
        return None, row.application, None
    return None, row.application, caller.account


@dataclass(frozen=True, slots=True)
class StateSender:
    """Who watches, and what they have been sent."""

    socket: LiveSocket
    shared: LiveCabinet
    mailbox: Mailbox
    store_id: str
    language: Language

    def cursor_for_close_reason(self) -> str:
        """Without what was sent beyond it where that is too long to fit: sent again, it has the same version."""
        cursor = self.mailbox.cursor.encode(self.store_id)
        return cursor if len(cursor) <= MAX_CLOSE_REASON_BYTES else ".".join(cursor.split(".")[:3])

    async def send_all(self) -> None:
        while True:
            self.mailbox.has_pending.clear()
            while row := self.mailbox.peek():
                await self._send_state(row)
            if not await wait_for_wakeup(self.mailbox.has_pending, self.socket.settings.heartbeat_seconds):
                ping = {"ping": datetime.now(UTC), "cursor": self.mailbox.cursor.encode(self.store_id)}
                await self.socket.send(to_json(ping).decode())

    async def _send_state(self, row: CabinetRow) -> None:
        if self.language not in row.rendered_states:
            row.rendered_states[self.language] = render_state(row, self.language, await self.shared.node.clock.now())
        state = row.rendered_states[self.language]
        cursor = self.mailbox.cursor_after(row).encode(self.store_id)
        frame = f'{{"application":"{row.application}","version":{row.version},"state":{state},"cursor":"{cursor}"}}'
        with continue_trace(row.traceparent), start_span("frame", {"reglament.version": row.version}):
            await self.socket.send(frame)
        FRAMES_SENT_COUNTER.inc()
        self.mailbox.mark_sent(row)
