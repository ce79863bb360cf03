"""Tests of portal pages through the gateway: routing, the page shown while the portal is down, and event streams."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack

import httpx
import pytest
from starlette.responses import StreamingResponse
from starlette.types import Receive, Scope, Send

from reglament.gateway.portal_proxy import PortalProxy
from reglament.gateway.upstreams import UpstreamUrls
from services.portal import main as portal
from services.portal.http_client import create_http_client
from tests.stack.gateway_helpers import gateway_to_portal, make_client, running_app, send_response


class TestPortalRouting:
    async def test_paths_of_no_service_are_forwarded_to_the_portal(self) -> None:
        async def echo_path(scope: Scope, receive: Receive, send: Send) -> None:
            await send_response(send, 200, scope["path"].encode())

        async with (
            running_app(echo_path) as upstream_url,
            gateway_to_portal(upstream_url) as url,
            make_client(url) as http,
        ):
            assert [(await http.get(path)).text for path in ("/", "/cases/1")] == ["/", "/cases/1"]

    async def test_waiting_page_is_shown_in_the_users_language_while_the_portal_is_down(
        self, unreachable_url: str
    ) -> None:
        async with gateway_to_portal(unreachable_url) as url, make_client(url) as http:
            get_response = await http.get("/", headers={"Accept-Language": "ru"})
            post_response = await http.post("/login", headers={"Accept-Language": "en"})
        assert (get_response.status_code, get_response.headers["retry-after"]) == (503, "2")
        assert "Страница вот-вот откроется" in get_response.text
        assert "refresh" in get_response.text
        assert "refresh" not in post_response.text  # a refresh would lose the submitted form


class TestOversizedForm:
    @pytest.mark.parametrize("header", [{"Content-Length": "100000001"}, {"Transfer-Encoding": "chunked"}])
    async def test_oversized_form_is_refused_with_a_message_before_it_is_read(
        self, header: dict[str, str], unreachable_url: str
    ) -> None:
        async with create_http_client(unreachable_url) as interfaces:
            pages = httpx.ASGITransport(portal.create_portal_app(interfaces, b"secret"))
            async with httpx.AsyncClient(transport=pages, base_url="http://test") as http:
                refused = await http.post("/acts", headers={**header, "Accept-Language": "ru"})
        assert refused.status_code == 413
        assert "Файлы слишком большие" in refused.text


class EventStreamApp:
    """An app that streams one server-sent event and then waits. It records when the client disconnects."""

    def __init__(self) -> None:
        self.disconnected = asyncio.Event()

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        async def changes() -> AsyncIterator[str]:
            try:
                yield "data: 1\n\n"
                await asyncio.Event().wait()
            finally:
                self.disconnected.set()

        await StreamingResponse(changes(), media_type="text/event-stream")(scope, receive, send)


class TestServerSentEvents:
    async def test_events_pass_immediately_and_a_disconnect_reaches_the_portal(self) -> None:
        stream_app = EventStreamApp()
        async with (
            running_app(stream_app) as upstream_url,
            gateway_to_portal(upstream_url) as url,
            httpx.AsyncClient(base_url=url) as http,
        ):
            async with http.stream("GET", "/cases/1/live") as live, asyncio.timeout(10):
                assert await anext(live.aiter_text()) == "data: 1\n\n"
            async with asyncio.timeout(10):
                await stream_app.disconnected.wait()

    async def test_open_event_streams_take_no_connections_from_pages(self) -> None:
        async def portal_app(scope: Scope, receive: Receive, send: Send) -> None:
            await (
                EventStreamApp()(scope, receive, send) if scope["path"] == "/live" else send_response(send, 200, b"")
            )

        async with running_app(portal_app) as upstream_url, AsyncExitStack() as stack:
            proxy = PortalProxy(UpstreamUrls(upstream_url), connections=1)
            stack.push_async_callback(proxy.close)
            http = await stack.enter_async_context(make_client(await stack.enter_async_context(running_app(proxy))))
            async with http.stream("GET", "/live", headers={"Accept": "text/event-stream"}):
                assert (await http.get("/cases")).status_code == 200
