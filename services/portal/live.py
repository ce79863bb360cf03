"""Server-sent events that tell an open page when its data has changed, so that the page reloads itself."""

import json
from collections.abc import AsyncIterator
from contextlib import suppress

import websockets
from starlette.responses import Response, StreamingResponse

from services.portal.visit import PAGE_RESPONSE_HEADERS, PageRoute, PortalRequestContext
from shared.identity.source_address import build_source_address_headers
from shared.socket_client import read_frames_until_silent


async def stream_case_changes(visit: PortalRequestContext) -> Response:
    application = str(visit.request.path_params["application"])
    return _event_stream_response(visit, "/api/cabinet/v1/live", "version", application=application)


async def stream_commission_sitting_changes(visit: PortalRequestContext) -> Response:
    path = f"/api/commission/v1/sittings/{visit.request.path_params['sitting']}/live"
    return _event_stream_response(visit, path, "latest", only="version")


async def stream_work_queue_changes(visit: PortalRequestContext) -> Response:
    return _event_stream_response(visit, "/api/notification/v1/work/live", "latest", only="version")


def _event_stream_response(
    visit: PortalRequestContext, socket_path: str, version_field: str, **hello_fields: str
) -> Response:
    """Relay the versions in an API WebSocket's frames as server-sent events.

    When the stream ends, the browser reconnects with its current cookies.
    """
    if visit.request.method == "HEAD":
        return Response(media_type="text/event-stream", headers=PAGE_RESPONSE_HEADERS)
    hello = {"token": visit.api.token, **hello_fields}
    changes = _relay_changes_as_server_sent_events(visit.api.websocket_url(socket_path), hello, version_field)
    return StreamingResponse(changes, media_type="text/event-stream", headers=PAGE_RESPONSE_HEADERS)


async def _relay_changes_as_server_sent_events(
    address: str, hello: dict[str, str | None], version_field: str
) -> AsyncIterator[str]:
    """Yield an event for each change, and a comment for each heartbeat so that proxies keep the connection open."""
    headers = {name.decode(): value.decode() for name, value in build_source_address_headers()}
    with suppress(websockets.WebSocketException, OSError):
        async with websockets.connect(
            address, additional_headers=headers, proxy=None, max_size=None, compression=None, ping_interval=None
        ) as socket:
            await socket.send(json.dumps(hello))
            async for frame in read_frames_until_silent(socket):
                version = json.loads(frame).get(version_field)
                yield f"data: {version}\n\n" if version else ":\n\n"


ROUTES: tuple[PageRoute, ...] = (
    ("/live", stream_work_queue_changes, ()),
    ("/cases/{application:uuid}/live", stream_case_changes, ()),
    ("/sittings/{sitting:uuid}/live", stream_commission_sitting_changes, ()),
)
