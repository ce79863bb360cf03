"""HTTP reverse proxy: pass a request unchanged to one process of a service and stream the response back."""

import asyncio
import re
from collections.abc import AsyncIterator, Coroutine, Iterable
from contextlib import suppress
from typing import Any

import httpcore
from starlette.responses import Response
from starlette.types import Message, Receive, Scope, Send

from reglament.gateway.proxy_socket import proxy_websocket
from reglament.gateway.upstreams import UpstreamUrls, load_upstream_tls_context
from shared.http_pool import HttpConnectionPool
from shared.identity.source_address import SOURCE_ADDRESS_HEADER, build_source_address_headers
from shared.kernel.checks.finding import CONSISTENCY_CHECK_TIMEOUT_SECONDS
from shared.kernel.runtime.cancellation import cancel_and_wait
from shared.refusal import DatabaseUnavailable
from shared.web.connection_capacity import build_sse_reconnect_later_response, has_connection_capacity
from shared.web.problem import build_problem_response
from shared.web.service_app import ReadinessResponse

RawHttpHeaders = list[tuple[bytes, bytes]]
# Hop-by-hop headers (RFC 9110 §7.6.1). The gateway also handles `expect` and sets `date` itself.
HOP_BY_HOP_HEADERS = {
    b"connection",
    b"keep-alive",
    b"proxy-connection",
    b"te",
    b"trailer",
    b"transfer-encoding",
    b"upgrade",
}
REQUEST_HEADERS_NOT_FORWARDED = HOP_BY_HOP_HEADERS | {
    b"expect",
    SOURCE_ADDRESS_HEADER,
    b"x-forwarded-for",
    b"x-forwarded-host",
    b"x-forwarded-proto",
}
RESPONSE_HEADERS_NOT_FORWARDED = HOP_BY_HOP_HEADERS | {b"date", b"server"}
EVENT_STREAM_CONTENT_TYPE = b"text/event-stream"
SAFE_METHODS = {"GET", "HEAD", "OPTIONS"}
CONNECT_ERRORS = (httpcore.ConnectError, httpcore.ConnectTimeout)
TRANSPORT_ERRORS = (httpcore.NetworkError, httpcore.ProtocolError, httpcore.TimeoutException)
DEFAULT_TIMEOUTS_SECONDS = {"connect": 2.0, "pool": 5.0, "write": 30.0, "read": 60.0}
CONSISTENCY_CHECK_TIMEOUTS_SECONDS = DEFAULT_TIMEOUTS_SECONDS | {"read": CONSISTENCY_CHECK_TIMEOUT_SECONDS}
IMPORT_AND_REBUILD_TIMEOUTS_SECONDS = DEFAULT_TIMEOUTS_SECONDS | {"read": 3600.0}
FILE_TIMEOUTS_SECONDS = DEFAULT_TIMEOUTS_SECONDS | {"read": 600.0}
PROBE_TIMEOUT_SECONDS = 2.0
MAX_CONCURRENT_PROBES = 10
DOWNLOAD_PATH_PATTERN = re.compile(r"\.(xlsx|pdf|zip)$|/(papers|pay-lists|documents)/|/(archive|paper|papers)$")


class ServiceProxy:
    """ASGI reverse proxy for one service. It forwards HTTP and WebSocket, and tries the next upstream if one is down.

    A command that may have reached the service is never resent. The caller gets 503 and retries with its
    Idempotency-Key.
    """

    def __init__(self, upstreams: UpstreamUrls, connections: int = 512) -> None:
        self.upstreams = upstreams
        tls = load_upstream_tls_context()
        self._pool = HttpConnectionPool(tls, connections)
        # Live pages stay open for hours, so they must not take the other requests' turns.
        self._event_streams = HttpConnectionPool(tls, connections)
        # Probes must not queue behind requests.
        self._probes = HttpConnectionPool(tls, MAX_CONCURRENT_PROBES)

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        headers = build_forwarded_headers(scope)
        if scope["type"] == "websocket":
            await proxy_websocket(self.upstreams, _get_raw_path_and_query(scope), headers, scope, receive, send)
        elif (response := await self._send_upstream(scope, headers, receive)) is None:
            await self.build_unavailable_response(scope)(scope, receive, send)
        elif not _is_server_sent_event_stream(response):
            await _stream_response(response, send)
        elif has_connection_capacity():
            await _stream_until_disconnect(receive, _stream_response(response, send))
        else:
            await response.aclose()
            await build_sse_reconnect_later_response()(scope, receive, send)

    def build_unavailable_response(self, scope: Scope) -> Response:
        """Return the response to send when no upstream is reachable."""
        return build_problem_response(scope, DatabaseUnavailable())

    async def find_failing_readiness_checks(self) -> dict[str, str] | None:
        """Return None if a process of the service is ready, or else the failing checks that its processes report."""
        failing: dict[str, str] = {}
        for url in self.upstreams.iter_urls_round_robin():
            with suppress(*CONNECT_ERRORS, *TRANSPORT_ERRORS, ValueError):
                extensions = {"timeout": dict.fromkeys(DEFAULT_TIMEOUTS_SECONDS, PROBE_TIMEOUT_SECONDS)}
                response = await self._probes.request("GET", f"{url}/ready", extensions=extensions)
                if response.status == 200:
                    return None
                failing |= ReadinessResponse.model_validate_json(response.content).failing
        return failing

    async def close(self) -> None:
        await self._pool.aclose()
        await self._event_streams.aclose()
        await self._probes.aclose()

    async def _send_upstream(self, scope: Scope, headers: RawHttpHeaders, receive: Receive) -> httpcore.Response | None:
        """Send the request and return the response with its body unread. Return None if it could not be completed."""
        body = _stream_request_body(receive) if _has_request_body(scope) else None
        pool = self._event_streams if (b"accept", EVENT_STREAM_CONTENT_TYPE) in headers else self._pool
        for url in self.upstreams.iter_urls_round_robin():
            request = httpcore.Request(
                scope["method"],
                _build_upstream_url(url, scope),
                headers=headers,
                content=body,
                extensions={"timeout": choose_timeouts(scope)},
            )
            try:
                return await pool.handle_async_request(request)
            except CONNECT_ERRORS:
                continue
            except TRANSPORT_ERRORS:
                if body or scope["method"] not in SAFE_METHODS:
                    return None
        return None


def choose_timeouts(scope: Scope) -> dict[str, float]:
    """Return the proxy's timeouts for a request. Consistency checks, rebuilds, imports and files get longer ones.

    A check or a rebuild may scan a whole event store, and an imported spreadsheet may have 100,000 rows.
    """
    if scope["path"].endswith(("/imports", "/rebuild")) or "/imports/" in scope["path"]:
        return IMPORT_AND_REBUILD_TIMEOUTS_SECONDS
    is_upload = any(name == b"content-type" and value.startswith(b"multipart/") for name, value in scope["headers"])
    if is_upload or DOWNLOAD_PATH_PATTERN.search(scope["path"]):
        return FILE_TIMEOUTS_SECONDS
    return CONSISTENCY_CHECK_TIMEOUTS_SECONDS if "/checks/" in scope["path"] else DEFAULT_TIMEOUTS_SECONDS


def build_forwarded_headers(scope: Scope) -> RawHttpHeaders:
    """Return the headers to send upstream: without hop-by-hop headers, and with X-Forwarded-* and the source address."""
    received: RawHttpHeaders = [(name.lower(), value) for name, value in scope["headers"]]
    connection_headers = {
        n.strip().lower() for name, value in received if name == b"connection" for n in value.split(b",")
    }
    headers = [
        (name, value)
        for name, value in received
        if name not in REQUEST_HEADERS_NOT_FORWARDED and name not in connection_headers
    ]
    if any(name == b"transfer-encoding" for name, _ in received):  # It overrides Content-Length (RFC 9112 §6.3).
        headers = [(name, value) for name, value in headers if name != b"content-length"]
        headers.append((b"transfer-encoding", b"chunked"))
    client, host = scope.get("client"), dict(received).get(b"host")
    forwarding_headers = {
        b"x-forwarded-proto": scope["scheme"].replace("ws", "http").encode(),
        b"x-forwarded-host": host,
    }
    forwarding_headers[b"x-forwarded-for"] = client[0].encode() if client else None
    headers += build_source_address_headers()
    return [*headers, *((name, value) for name, value in forwarding_headers.items() if value)]


def _get_raw_path_and_query(scope: Scope) -> bytes:
    """Return the path and query string exactly as they were received."""
    path: bytes = scope.get("raw_path") or scope["path"].encode()
    return path + (b"?" + scope["query_string"] if scope["query_string"] else b"")


def _build_upstream_url(base: str, scope: Scope) -> httpcore.URL:
    url = httpcore.URL(base)
    return httpcore.URL(scheme=url.scheme, host=url.host, port=url.port, target=_get_raw_path_and_query(scope))


def _has_request_body(scope: Scope) -> bool:
    return any(name.lower() in (b"content-length", b"transfer-encoding") for name, _ in scope["headers"])


async def _stream_request_body(receive: Receive) -> AsyncIterator[bytes]:
    """Yield the request body as it arrives. If the caller disconnects midway, the upstream request fails too."""
    more = True
    while more:
        message = await receive()
        if message["type"] == "http.disconnect":
            raise httpcore.ReadError
        yield message.get("body", b"")
        more = message.get("more_body", False)


async def _stream_response(response: httpcore.Response, send: Send) -> None:
    """Stream a service's response to the client.

    If the service's response breaks off, the exception is not caught, so the client's connection closes too. Otherwise
    the client could mistake a truncated response for a complete one.
    """
    try:
        await send(
            {
                "type": "http.response.start",
                "status": response.status,
                "headers": _filter_response_headers(response.headers),
            }
        )
        async for chunk in response.aiter_stream():
            await send(_build_asgi_body_message(chunk, more=True))
        await send(_build_asgi_body_message(b"", more=False))
    finally:
        await response.aclose()


def _is_server_sent_event_stream(response: httpcore.Response) -> bool:
    """Return True if the response is a stream of server-sent events, which lasts as long as the client listens."""
    return any(
        name.lower() == b"content-type" and EVENT_STREAM_CONTENT_TYPE in value for name, value in response.headers
    )


async def _stream_until_disconnect(receive: Receive, streaming: Coroutine[Any, Any, None]) -> None:
    """Stream a response until it ends or the client disconnects.

    Sending data does not reveal that the client has gone. So a second task waits for the ASGI message
    `http.disconnect`.
    """
    streaming_task, disconnect_task = asyncio.create_task(streaming), asyncio.create_task(_wait_for_disconnect(receive))
    await asyncio.wait({streaming_task, disconnect_task}, return_when=asyncio.FIRST_COMPLETED)
    stream_ended = streaming_task.done()
    await cancel_and_wait(streaming_task, disconnect_task)
    if stream_ended:
        streaming_task.result()


async def _wait_for_disconnect(receive: Receive) -> None:
    while (await receive())["type"] != "http.disconnect":
        pass


def _build_asgi_body_message(body: bytes, *, more: bool) -> Message:
    return {"type": "http.response.body", "body": body, "more_body": more}


def _filter_response_headers(headers: Iterable[tuple[bytes, bytes]]) -> RawHttpHeaders:
    return [(name.lower(), value) for name, value in headers if name.lower() not in RESPONSE_HEADERS_NOT_FORWARDED]
