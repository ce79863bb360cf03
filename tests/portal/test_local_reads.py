"""In one process, the portal reads from the APIs without a socket, and failures look as they do over a socket."""

import asyncio

import httpx
import pytest
from starlette.responses import JSONResponse

from reglament.embedded.local_reads import InProcessGetRequestTransport
from services.portal.api_client import ApiClient, ApiError


async def answer_as_api(scope, receive, send):
    if scope["path"] == "/stuck":
        await asyncio.Event().wait()
    if scope["path"] == "/broken":
        raise RuntimeError
    await JSONResponse({"query": scope["query_string"].decode()})(scope, receive, send)


@pytest.fixture
async def api():
    async with httpx.AsyncClient(transport=InProcessGetRequestTransport(answer_as_api)) as http:
        yield ApiClient(http, "http://127.0.0.1:1", None, "en", "a browser")


def test_today_is_the_local_day(api):
    api.now = "2026-12-31T19:30:00+00:00"
    assert api.today == "2027-01-01"


async def test_a_read_needs_no_socket(api):
    assert await api.read("/cases", limit=5, cursor=None) == {"query": "limit=5"}


@pytest.mark.parametrize(("path", "status"), [("/stuck", 503), ("/broken", 500)])
async def test_a_read_that_hangs_or_fails_is_an_error_of_the_api(api, path, status):
    api.http.timeout = 0.01
    with pytest.raises(ApiError) as raised:
        await api.read(path)
    assert raised.value.status == status


@pytest.mark.parametrize("method", ["GET", "POST"])
async def test_downloads_and_commands_use_the_socket(api, method, monkeypatch):
    async def answer_over_socket(*_):
        return httpx.Response(200, text="socket")

    monkeypatch.setattr(httpx.AsyncHTTPTransport, "handle_async_request", answer_over_socket)
    assert (await api.send_request(method, "/cases")).text == "socket"
