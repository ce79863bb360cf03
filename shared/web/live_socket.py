"""The protocol that all live-update WebSockets share, from the first message to the close.

The first message authenticates the client: {token, language?}, plus any fields that the route needs. A later {token}
extends the connection until that token expires. A client that reads too slowly is disconnected, not buffered. If there
is no capacity for another socket, the handshake gets 503.

Close codes: 4400 invalid first message, 4401 invalid, expired or revoked token, 4403 forbidden, 4404 not found, 4408
client too slow.
"""

import asyncio
from collections.abc import Awaitable, Callable, Coroutine, Mapping
from dataclasses import dataclass
from datetime import UTC, datetime
from time import monotonic
from typing import Any, ClassVar, Literal, Protocol

from asyncpg import UndefinedTableError
from fastapi import WebSocket, WebSocketDisconnect
from pydantic import AwareDatetime, BaseModel, ConfigDict, Field, ValidationError

from shared.contracts.schema_names import published_as
from shared.identity.tokens import Caller, TokenExpired, TokenInvalid
from shared.kernel.subscriptions.notify import wait_for_wakeup
from shared.kernel.subscriptions.subscription import TRANSIENT_ERRORS
from shared.refusal import Refused
from shared.telemetry.metrics import OPEN_WEBSOCKETS_GAUGE
from shared.texts.languages import Language
from shared.web.access import authenticate, get_revocation_list, require_human_user
from shared.web.live_poller import RETRY_DELAY_SECONDS, LivePoller
from shared.web.refusal_log import log_denied_access

CLOSE_CODE_BAD_FIRST_MESSAGE = 4400
CLOSE_CODE_TOKEN_EXPIRED = 4401
CLOSE_CODE_CLIENT_TOO_SLOW = 4408
HEARTBEAT_BATCHES = 10


class WebSocketTimingSettings(BaseModel):
    """The heartbeat interval and the timeouts of WebSockets, in seconds of system time."""

    model_config = ConfigDict(frozen=True)

    heartbeat_seconds: float = Field(20, gt=0)
    send_seconds: float = Field(10, gt=0)
    close_seconds: float = Field(10, gt=0)
    hello_seconds: float = Field(10, gt=0)

    def compute_heartbeat_delay(self) -> float:
        """Return the seconds until the heartbeat after a frame that is sent now.

        It is rounded down to a moment that many sockets share, so that the processes wake once for all of them.
        """
        return self.heartbeat_seconds - monotonic() % (self.heartbeat_seconds / HEARTBEAT_BATCHES)


class WebSocketLoginMessage(BaseModel):
    """The fields that the first message has on every WebSocket."""

    model_config = ConfigDict(extra="forbid")

    token: str
    language: Language | None = None


@published_as("Hello")
class WebSocketWatchMessage(WebSocketLoginMessage):
    """The client's first WebSocket message, which carries its access token."""

    only: Literal["version"] | None = Field(None, description="Get only the version, instead of the whole state")


@published_as("Latest")
class WebSocketVersionMessage(BaseModel):
    """The version of the watched state, for a client that asked only for that. Read the state again when it differs."""

    latest: str


@published_as("Renewed")
class WebSocketTokenRenewalMessage(BaseModel):
    """A later client message with a new access token, which keeps the WebSocket open."""

    token: str


@published_as("Quiet")
class WebSocketHeartbeatMessage(BaseModel):
    """A heartbeat that the server sends when nothing has changed for a while. `ping` is the system time."""

    ping: AwareDatetime


class WebSocketUpgradeRequired(Refused, code="upgrade-needed"):
    """This URL accepts only WebSocket connections."""

    status = 426
    headers: ClassVar[Mapping[str, str]] = {"Connection": "Upgrade", "Upgrade": "websocket"}


class ClientTooSlow(Exception):
    """A frame could not be sent in time, because the client is not reading."""


class WebSocketUpdateSource(Protocol):
    """Provides the data that is pushed to one WebSocket client whenever it changes."""

    changed: asyncio.Event
    """Set when there may be something to send."""

    async def authorize(self, caller: Caller) -> None:
        """Raise `Refused` if this caller may not receive these live updates.

        It is called on connection and for each new token.
        """

    async def poll_for_update(self) -> str | None:
        """Return the next frame, or None if there is none. It is called after `changed` and before a heartbeat."""


async def without_a_socket() -> None:
    """Connect with a WebSocket; a plain HTTP request gets 426.

    Close codes: 4400 invalid first message, 4401 invalid or expired token, 4403 forbidden, 4404 not found, 4408 client
    too slow.
    """
    raise WebSocketUpgradeRequired


def describe_websocket_for_openapi(first_message: type[BaseModel], *frames: type[BaseModel]) -> dict[str, Any]:
    """Return the `openapi_extra` for a WebSocket route that receives `first_message` and sends `frames`."""
    schemas = [{"$ref": f"#/components/schemas/{frame.__name__}"} for frame in frames]
    description = f"Switches to WebSocket. The client sends {first_message.__name__} first, and Renewed later"
    return {
        "responses": {
            "101": {"description": description, "content": {"application/json": {"schema": {"oneOf": schemas}}}}
        }
    }


@dataclass(slots=True)
class _CurrentCaller:
    """Holds an open WebSocket's caller, which is replaced whenever the token is renewed or a role is lost."""

    caller: Caller


@dataclass(frozen=True, slots=True)
class LiveUpdateWebSocket:
    """One live-update WebSocket connection, with its timeouts."""

    websocket: WebSocket
    settings: WebSocketTimingSettings

    async def accept_and_authenticate[FirstMessageT: WebSocketLoginMessage](
        self, hello_model: type[FirstMessageT]
    ) -> tuple[FirstMessageT, Caller] | None:
        """Accept the connection and return the first message and its caller.

        Return None if the client left or was rejected.
        """
        await self.websocket.accept()
        try:
            async with asyncio.timeout(self.settings.hello_seconds):
                hello = hello_model.model_validate_json(await self.websocket.receive_text())
            return hello, require_human_user(await authenticate(self.websocket, hello.token))
        except WebSocketDisconnect:
            return None
        except ValidationError, TimeoutError, KeyError:  # KeyError: a binary frame instead of text
            field_names = ", ".join(
                name if field.is_required() else f"{name}?" for name, field in hello_model.model_fields.items()
            )
            await self.close(CLOSE_CODE_BAD_FIRST_MESSAGE, f"first message: {{{field_names}}}")
        except Refused as refused:
            await self.refuse(refused)
        return None

    async def refuse(self, refused: Refused) -> None:
        """Close the connection because of a refusal, and record a refusal of access in the security log."""
        await log_denied_access(self.websocket, refused)
        await self.close(*get_websocket_close_status(refused))

    async def serve(
        self,
        caller: Caller,
        sender: Coroutine[Any, Any, None],
        authorize: Callable[[Caller], Awaitable[object]],
        get_resume_token: Callable[[], str] = str,
    ) -> tuple[int, str] | None:
        """Run `sender`, which pushes updates to the WebSocket, while the token is valid and the client keeps reading.

        Return the close code and reason, or None if the client disconnects.

        - `authorize`: checks the caller again after a new access token or the loss of a role.
        - `get_resume_token`: returns the position from which a slow client can resume. It is sent as the close reason.
        """
        tasks, current = [asyncio.create_task(sender)], _CurrentCaller(caller)
        try:
            async with asyncio.timeout_at(_get_token_expiry_in_event_loop_time(caller)) as expiry:
                tasks.append(asyncio.create_task(self._enforce_revocations(current, authorize)))
                tasks.append(asyncio.create_task(self._receive_token_renewals(current, expiry, authorize)))
                done, _ = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
                await next(task for task in reversed(tasks) if task in done)
            return None
        except TimeoutError:
            return CLOSE_CODE_TOKEN_EXPIRED, TokenExpired.code()
        except Refused as refused:
            return get_websocket_close_status(refused)
        except ClientTooSlow:
            return CLOSE_CODE_CLIENT_TOO_SLOW, get_resume_token()
        finally:
            for task in tasks:
                task.cancel()
            await asyncio.gather(*tasks, return_exceptions=True)

    async def send_frame(self, frame: str) -> None:
        """Send a text frame. Raises ClientTooSlow on timeout."""
        try:
            async with asyncio.timeout(self.settings.send_seconds):
                await self.websocket.send_text(frame)
        except TimeoutError:
            raise ClientTooSlow from None

    async def close(self, code: int, reason: str) -> None:
        """Close the connection with a code and a reason, without waiting long for a client that is not reading."""
        try:
            async with asyncio.timeout(self.settings.close_seconds):
                await self.websocket.close(code, reason)
        except TimeoutError, RuntimeError, WebSocketDisconnect:
            return

    async def _enforce_revocations(
        self, current: _CurrentCaller, authorize: Callable[[Caller], Awaitable[object]]
    ) -> None:
        """Raise TokenRevoked when the caller's session ends, and authorise the caller again when they lose a role."""
        revocations = get_revocation_list(self.websocket)
        with revocations.watch_revocations_for_caller(current.caller) as wakeup:
            while True:
                wakeup.clear()
                if (reduced := revocations.apply_to(current.caller)) is not current.caller:
                    current.caller = reduced
                    await authorize(reduced)
                await wakeup.wait()

    async def _receive_token_renewals(
        self, current: _CurrentCaller, expiry: asyncio.Timeout, authorize: Callable[[Caller], Awaitable[object]]
    ) -> None:
        """Accept new access tokens from the WebSocket client until it disconnects.

        A bad token raises the same error as it would in the client's first message.
        """
        while (message := await self.websocket.receive())["type"] != "websocket.disconnect":
            try:
                token = WebSocketTokenRenewalMessage.model_validate_json(message.get("text") or "").token
            except ValidationError:
                continue
            renewed = await authenticate(self.websocket, token)
            if not _is_same_account_and_portal_session(renewed, current.caller):
                raise TokenInvalid
            current.caller = renewed
            await authorize(renewed)
            expiry.reschedule(_get_token_expiry_in_event_loop_time(renewed))


async def stream_changes_over_websocket[SourceT: WebSocketUpdateSource](
    websocket: WebSocket,
    poller: LivePoller[SourceT],
    create_watcher: Callable[[WebSocketWatchMessage, Caller], SourceT],
) -> None:
    """Serve a live-update WebSocket from the first message to the close. The poller sets the watcher's `changed`."""
    socket = LiveUpdateWebSocket(websocket, websocket.app.state.sockets)
    if (greeting := await socket.accept_and_authenticate(WebSocketWatchMessage)) is None:
        return
    watcher = create_watcher(*greeting)
    try:
        await watcher.authorize(greeting[1])
    except Refused as refused:
        await socket.refuse(refused)
        return
    with OPEN_WEBSOCKETS_GAUGE.labels(websocket.app.state.node.store.service).track_inprogress(), poller.serve(watcher):
        close_status = await socket.serve(greeting[1], _send_updates_and_heartbeats(socket, watcher), watcher.authorize)
    if close_status:
        await socket.close(*close_status)


async def _send_updates_and_heartbeats(socket: LiveUpdateWebSocket, watcher: WebSocketUpdateSource) -> None:
    """Send each changed state, and a heartbeat when nothing was sent for a while."""
    heartbeat_at, is_heartbeat_due = monotonic() + socket.settings.compute_heartbeat_delay(), False
    while True:
        watcher.changed.clear()
        try:
            frame = await watcher.poll_for_update()
        except (*TRANSIENT_ERRORS, UndefinedTableError):  # the worker may not have built the read model yet
            frame = None
            asyncio.get_running_loop().call_later(RETRY_DELAY_SECONDS, watcher.changed.set)
        if frame or is_heartbeat_due:
            await socket.send_frame(frame or WebSocketHeartbeatMessage(ping=datetime.now(UTC)).model_dump_json())
            heartbeat_at = monotonic() + socket.settings.compute_heartbeat_delay()
        is_woken = await wait_for_wakeup(watcher.changed, heartbeat_at - monotonic())
        is_heartbeat_due = not is_woken or monotonic() >= heartbeat_at


def _is_same_account_and_portal_session(renewed: Caller, current: Caller) -> bool:
    """Return whether a renewed token has the same account as the current one and, for a portal, the same session.

    The connection watches for revocations of only that account and session.
    """
    return renewed.account == current.account and (renewed.portal is None or renewed.session == current.session)


def get_websocket_close_status(refused: Refused) -> tuple[int, str]:
    """Return the WebSocket close code and reason that correspond to a `Refused` exception."""
    return 4000 + refused.status, refused.code()


def _get_token_expiry_in_event_loop_time(caller: Caller) -> float:
    """Return the time when the caller's token expires, on the event loop's clock."""
    return asyncio.get_running_loop().time() + (caller.expires_at - datetime.now(UTC)).total_seconds()
