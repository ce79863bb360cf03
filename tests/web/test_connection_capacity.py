"""Long-lived connections use only part of a process's file descriptors. Clients beyond that limit are told to retry."""

import subprocess
import sys

import httpx
import pytest
from starlette.types import Receive, Scope, Send
from websockets.asyncio.client import connect
from websockets.exceptions import InvalidStatus

from shared.web.load_shedding import LoadSheddingMiddleware
from tests.stack.gateway_helpers import gateway_to_intake, running_app, send_response
from tests.support.descriptors import exhaust_connection_capacity, limit_open_files

EVENT_STREAM_HEADER = (b"content-type", b"text/event-stream")
RUSSIAN = {"Accept-Language": "ru"}


async def long_lived_app(scope: Scope, receive: Receive, send: Send) -> None:
    """Serve as an ASGI app that accepts every WebSocket, streams /changes forever and answers other requests at
    once.
    """
    if scope["type"] == "websocket":
        await receive()
        await send({"type": "websocket.accept"})
        await receive()
    elif scope["path"].endswith("/changes"):
        await send({"type": "http.response.start", "status": 200, "headers": [EVENT_STREAM_HEADER]})
        await send({"type": "http.response.body", "body": b"data: 1\n\n", "more_body": True})
        await receive()
        await receive()
    else:
        await send_response(send, 200, b"here")


async def fetch_text(url: str) -> str:
    async with httpx.AsyncClient(timeout=10) as http:
        return (await http.get(url)).raise_for_status().text


class TestNoConnectionCapacity:
    @pytest.mark.parametrize("by_the_front_door", [False, True])
    async def test_websocket_gets_503_without_capacity_while_requests_are_served(self, by_the_front_door: bool) -> None:
        async with (
            running_app(LoadSheddingMiddleware(long_lived_app)) as service_url,
            gateway_to_intake(service_url) as gateway_url,
        ):
            url = (gateway_url if by_the_front_door else service_url) + "/api/intake/v1"
            live = url.replace("http", "ws", 1) + "/live"
            async with connect(live):
                with exhaust_connection_capacity():
                    with pytest.raises(InvalidStatus) as refused:
                        await connect(live, additional_headers=RUSSIAN)
                    assert await fetch_text(f"{url}/cases") == "here"
        response = refused.value.response
        assert (response.status_code, response.headers["Retry-After"]) == (503, "1")
        assert "слишком много людей" in bytes(response.body or b"").decode()

    async def test_change_stream_tells_page_to_reconnect_later(self) -> None:
        async with running_app(long_lived_app) as service_url, gateway_to_intake(service_url) as gateway_url:
            with exhaust_connection_capacity():
                assert await fetch_text(f"{gateway_url}/api/intake/v1/changes") == "retry: 15000\n\n"


def test_process_raises_its_open_file_limit_to_the_maximum() -> None:
    code = (
        "import resource as r; from shared.web import connection_capacity as c;"
        " c.raise_open_file_limit(); print(*r.getrlimit(r.RLIMIT_NOFILE))"
    )
    with limit_open_files(256):
        output = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True).stdout
    soft, hard = output.split()
    assert soft == hard != "256"
