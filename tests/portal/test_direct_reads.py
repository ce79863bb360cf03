"""A distributed portal reads from the services' processes, and leaves everything else to the gateway."""

import asyncio
from contextlib import AsyncExitStack
from functools import partial

import pytest
from starlette.datastructures import Headers
from starlette.responses import JSONResponse

from reglament.gateway.direct_reads import DirectReadTransport
from reglament.gateway.proxies import read_portal_upstream_urls
from reglament.gateway.upstreams import UpstreamUrls
from services.portal.api_client import ApiClient, ApiError
from services.portal.http_client import create_http_client
from shared.environment import ConfigurationError
from tests.stack.gateway_helpers import close_without_response, gateway_to_intake, running_app

READ = "/api/intake/v1/cases"


async def answer_as(name, scope, receive, send):
    if name == "intake" and scope["path"].endswith("/stuck"):
        await receive()
        await receive()  # until the client gives up
    status, headers = 403 if scope["path"].endswith("/closed") else 200, Headers(scope=scope)
    seen = [
        scope["raw_path"].decode(),
        scope["query_string"].decode(),
        headers["authorization"],
        headers["accept-language"],
    ]
    answer_headers = {"Reglament-Now": "2027-01-03T10:00:00+00:00", "Content-Type": "application/problem+json"}
    await JSONResponse({"by": name, "seen": seen}, status, answer_headers)(scope, receive, send)


@pytest.fixture
async def exits():
    async with AsyncExitStack() as exits:
        yield exits


@pytest.fixture
async def serve(exits):
    return lambda name: exits.enter_async_context(running_app(partial(answer_as, name)))


@pytest.fixture
async def connect(exits):
    async def connect(gateway, **upstreams):
        transport = DirectReadTransport({service: UpstreamUrls(urls) for service, urls in upstreams.items()})
        http = await exits.enter_async_context(create_http_client(gateway, transport))
        return ApiClient(http, gateway, "token", "kk", "a browser")

    return connect


async def test_direct_read_has_the_same_outcome_as_one_through_the_gateway(exits, serve, connect, unreachable_url):
    intake, outcomes = await serve("intake"), []
    gateway = await exits.enter_async_context(gateway_to_intake(intake))
    for api in (await connect(gateway), await connect(unreachable_url, intake=intake)):
        with pytest.raises(ApiError) as refused:
            await api.read("/api/intake/v1/closed")
        answer = await api.read("/api/intake/v1/offices/{office}", office="akim/таукент", q="a&b")
        outcomes.append((answer, api.now, refused.value.status, refused.value.details))
    assert outcomes[0] == outcomes[1]
    assert outcomes[1][0]["seen"][1:] == ["q=a%26b", "Bearer token", "kk"]


async def test_only_reads_of_the_named_services_go_directly(serve, connect):
    api = await connect(await serve("gateway"), notification=await serve("notification"))
    assert (await api.read("/api/cabinet/v1/applications"))["by"] == "notification"
    assert (await api.read(READ))["by"] == "gateway"
    for method in ("GET", "POST"):
        assert (await api.send_request(method, "/api/notification/v1/notices")).json()["by"] == "gateway"


async def test_gateway_takes_a_read_whose_process_is_down_or_crashes(exits, serve, connect, unreachable_url, tmp_path):
    crashing = await exits.enter_async_context(await asyncio.start_server(close_without_response, "127.0.0.1", 0))
    gateway = await serve("gateway")
    for urls in (unreachable_url, f"http://127.0.0.1:{crashing.sockets[0].getsockname()[1]}", f"file:{tmp_path}/none"):
        assert (await (await connect(gateway, intake=urls)).read(READ))["by"] == "gateway"


async def test_process_that_failed_is_left_alone_for_a_while(exits, serve, connect, monkeypatch):
    attempts = []

    async def crash(reader, writer):
        attempts.append(True)
        await close_without_response(reader, writer)

    crashing = await exits.enter_async_context(await asyncio.start_server(crash, "127.0.0.1", 0))
    api = await connect(await serve("gateway"), intake=f"http://127.0.0.1:{crashing.sockets[0].getsockname()[1]}")
    for now, expected in ((100, 1), (109, 1), (110, 2)):
        monkeypatch.setattr("reglament.gateway.direct_reads.monotonic", lambda now=now: now)
        assert (await api.read(READ))["by"] == "gateway"
        assert len(attempts) == expected


async def test_read_that_hangs_is_not_sent_again(serve, connect):
    api = await connect(await serve("gateway"), intake=await serve("intake"))
    api.http.timeout = 0.05
    with pytest.raises(ApiError) as raised:
        await api.read("/api/intake/v1/stuck")
    assert raised.value.status == 503


def test_the_gateways_variables_do_not_make_the_portal_read_directly(monkeypatch):
    monkeypatch.setenv("UPSTREAM_INTAKE", "http://intake.office.example:8000")
    assert read_portal_upstream_urls() == {}
    monkeypatch.setenv("PORTAL_UPSTREAM_INTAKE", "intake:8000")
    with pytest.raises(ConfigurationError, match="PORTAL_UPSTREAM_INTAKE"):
        read_portal_upstream_urls()
