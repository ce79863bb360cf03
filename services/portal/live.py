"""Server-sent events that tell an open page when its data has changed, so that the page reloads itself."""

import json
from collections.abc import AsyncIterator, Callable
from contextlib import suppress
from hashlib import sha256

import websockets
from starlette.responses import Response, StreamingResponse

from services.portal.visit import PAGE_RESPONSE_HEADERS, PageRoute, PortalRequestContext
from shared.identity.source_address import build_source_address_headers

LiveUpdateFingerprintFunction = Callable[[str], object]
"""A function that returns a fingerprint of a WebSocket frame, used to detect changed data.

It returns None for a heartbeat frame.
"""


async def stream_case_changes(visit: PortalRequestContext) -> Response:
    application = str(visit.request.path_params["application"])
    return _event_stream_response(visit, "/api/cabinet/v1/live", _get_live_update_version, application=application)


async def stream_commission_sitting_changes(visit: PortalRequestContext) -> Response:
    return _event_stream_response(
        visit, f"/api/commission/v1/sittings/{visit.request.path_params['sitting']}/live", _get_live_update_version
    )


async def stream_work_queue_changes(visit: PortalRequestContext) -> Response:
    return _event_stream_response(visit, "/api/notification/v1/work/live", _compute_live_update_digest)


def _event_stream_response(
    visit: PortalRequestContext, socket_path: str, extract_marker: LiveUpdateFingerprintFunction, **hello_fields: str
) -> Response:
    """Relay an API WebSocket as server-sent events.

    When the stream ends, the browser reconnects with its current cookies.
    """
    hello = {"token": visit.api.token, **hello_fields}
    changes = _relay_changes_as_server_sent_events(visit.api.websocket_url(socket_path), hello, extract_marker)
    return StreamingResponse(changes, media_type="text/event-stream", headers=PAGE_RESPONSE_HEADERS)


async def _relay_changes_as_server_sent_events(
    address: str, hello: dict[str, str | None], extract_marker: LiveUpdateFingerprintFunction
) -> AsyncIterator[str]:
    """Yield an event for each change, and a comment for each heartbeat so that proxies keep the connection open."""
    headers = {name.decode(): value.decode() for name, value in build_source_address_headers()}
    with suppress(websockets.WebSocketException, OSError):
        async with websockets.connect(address, additional_headers=headers, proxy=None, max_size=None) as socket:
            await socket.send(json.dumps(hello))
            async for frame in socket:
                marker = extract_marker(str(frame))
                yield f"data: {marker}\n\n" if marker else ":\n\n"


def _get_live_update_version(frame: str) -> object:
    return json.loads(frame).get("version")


def _compute_live_update_digest(frame: str) -> object:
    return None if "ping" in json.loads(frame) else sha256(frame.encode()).hexdigest()[:12]


ROUTES: tuple[PageRoute, ...] = (
    ("/live", stream_work_queue_changes, ()),
    ("/cases/{application:uuid}/live", stream_case_changes, ()),
    ("/sittings/{sitting:uuid}/live", stream_commission_sitting_changes, ()),
)
