"""WebSocket reverse proxy: frames and close codes are passed on in both directions."""

import asyncio
from contextlib import suppress
from typing import Any

from starlette.responses import Response
from starlette.types import Receive, Scope, Send
from websockets.asyncio.client import ClientConnection, connect
from websockets.exceptions import ConnectionClosed, InvalidHandshake, InvalidStatus
from websockets.http11 import Response as Refusal
from websockets.typing import Subprotocol

from reglament.gateway.upstreams import UpstreamUrls, load_upstream_tls_context
from shared.refusal import DatabaseUnavailable, ServiceOverloaded
from shared.socket_client import read_frames_until_silent
from shared.web.connection_capacity import has_connection_capacity
from shared.web.problem import build_problem_response

# The WebSocket client library sets the handshake headers itself.
HANDSHAKE_HEADER_PREFIXES = (b"sec-websocket-", b"host", b"user-agent", b"content-length", b"transfer-encoding")
WEBSOCKET_CLOSE_NO_STATUS = 1005
WEBSOCKET_CLOSE_ABNORMAL = 1006
WEBSOCKET_CLOSE_SERVICE_RESTART = 1012
HTTP_SERVICE_UNAVAILABLE = 503
HEADERS_FORWARDED_ON_FAILED_HANDSHAKE = ("content-type", "content-language", "retry-after")
"""Headers that are passed on when the service refuses the handshake."""


async def proxy_websocket(
    upstreams: UpstreamUrls,
    target: bytes,
    headers: list[tuple[bytes, bytes]],
    scope: Scope,
    receive: Receive,
    send: Send,
) -> None:
    """Proxy a WebSocket connection, accepting or refusing it as the service does.

    Respond with 503 if no process is reachable or the gateway has no capacity left.
    """
    await receive()  # websocket.connect
    if not has_connection_capacity():
        await build_problem_response(scope, ServiceOverloaded())(scope, receive, send)
        return
    socket = await _connect_upstream(upstreams, target, headers, scope.get("subprotocols") or [])
    if socket is None:
        await build_problem_response(scope, DatabaseUnavailable())(scope, receive, send)
    elif isinstance(socket, Refusal):
        refusal_headers = {
            name: socket.headers[name] for name in HEADERS_FORWARDED_ON_FAILED_HANDSHAKE if name in socket.headers
        }
        await Response(bytes(socket.body or b""), socket.status_code, refusal_headers)(scope, receive, send)
    else:
        async with socket:
            await send({"type": "websocket.accept", "subprotocol": socket.subprotocol})
            await _forward_frames_both_ways(socket, receive, send)


async def _connect_upstream(
    upstreams: UpstreamUrls, target: bytes, headers: list[tuple[bytes, bytes]], subprotocols: list[str]
) -> ClientConnection | Refusal | None:
    forwarded_headers = [
        (n.decode("latin-1"), v.decode("latin-1")) for n, v in headers if not n.startswith(HANDSHAKE_HEADER_PREFIXES)
    ]
    agent = next((value.decode("latin-1") for name, value in headers if name == b"user-agent"), None)
    refusal = None
    for url in upstreams.iter_urls_round_robin():
        try:
            return await connect(
                url.replace("http", "ws", 1) + target.decode("latin-1"),
                additional_headers=forwarded_headers,
                user_agent_header=agent,
                subprotocols=[Subprotocol(s) for s in subprotocols] or None,
                open_timeout=5,
                max_size=None,
                compression=None,
                ping_interval=None,
                proxy=None,
                ssl=load_upstream_tls_context() if url.startswith("https:") else None,
            )
        except InvalidStatus as error:
            refusal = error.response
            if refusal.status_code != HTTP_SERVICE_UNAVAILABLE:
                break
        except OSError, TimeoutError, InvalidHandshake:
            continue
    return refusal


async def _forward_frames_both_ways(socket: ClientConnection, receive: Receive, send: Send) -> None:
    inbound_task = asyncio.ensure_future(_forward_to_service(socket, receive))
    try:
        await _forward_to_client(socket, send)
    finally:
        inbound_task.cancel()
        await asyncio.wait({inbound_task})


async def _forward_to_service(socket: ClientConnection, receive: Receive) -> None:
    while (message := await receive())["type"] == "websocket.receive":
        with suppress(ConnectionClosed):
            await socket.send(_get_frame_content(message))
    code = message.get("code") or WEBSOCKET_CLOSE_NO_STATUS
    await socket.close(
        code if code not in (WEBSOCKET_CLOSE_NO_STATUS, WEBSOCKET_CLOSE_ABNORMAL) else 1000, message.get("reason") or ""
    )


async def _forward_to_client(socket: ClientConnection, send: Send) -> None:
    """Forward WebSocket frames from the service to the client until the connection to the service closes.

    That connection is also closed when the client disconnects, so the forwarding ends then too.
    """
    async for frame in read_frames_until_silent(socket):
        await send({"type": "websocket.send", "text" if isinstance(frame, str) else "bytes": frame})
    code = socket.close_code or WEBSOCKET_CLOSE_ABNORMAL
    close_fields = {
        "code": 1000
        if code == WEBSOCKET_CLOSE_NO_STATUS
        else WEBSOCKET_CLOSE_SERVICE_RESTART
        if code == WEBSOCKET_CLOSE_ABNORMAL
        else code
    }
    with suppress(RuntimeError, OSError):  # the caller closed first
        await send({"type": "websocket.close", **close_fields, "reason": socket.close_reason or ""})


def _get_frame_content(message: Any) -> str | bytes:
    text: str | None = message.get("text")
    return text if text is not None else message["bytes"]
