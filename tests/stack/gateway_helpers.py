"""Helpers that serve plain ASGI apps on their own ports, behind the gateway."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import httpx
from starlette.types import ASGIApp, Receive, Scope, Send

from reglament.gateway.proxies import ServiceProxies
from reglament.gateway.router import PrefixRouter
from reglament.gateway.upstreams import UpstreamUrls
from reglament.http_server import bind_socket, serve_app


@asynccontextmanager
async def running_app(app: ASGIApp) -> AsyncIterator[str]:
    """Serve an ASGI app on a free local port and yield its base URL."""
    with bind_socket("127.0.0.1", 0) as listener:
        async with serve_app(app, listener):
            yield f"http://127.0.0.1:{listener.getsockname()[1]}"


@asynccontextmanager
async def gateway_to_intake(upstreams: str) -> AsyncIterator[str]:
    """Run a gateway that forwards intake's routes to `upstreams`, and yield its base URL."""
    async with (
        ServiceProxies({"intake": UpstreamUrls(upstreams)}) as proxy,
        running_app(PrefixRouter(proxy.api_proxies_by_prefix, not_found_app)) as url,
    ):
        yield url


@asynccontextmanager
async def gateway_to_portal(upstreams: str) -> AsyncIterator[str]:
    """Run a gateway that forwards page requests to the portal at `upstreams`, and yield its base URL."""
    async with (
        ServiceProxies({"portal": UpstreamUrls(upstreams)}) as proxy,
        running_app(PrefixRouter(proxy.api_proxies_by_prefix, proxy.portal_proxy)) as url,
    ):
        yield url


async def not_found_app(scope: Scope, receive: Receive, send: Send) -> None:
    await send_response(send, 404, b"nobody")


async def send_response(send: Send, status: int, body: bytes, *headers: tuple[bytes, bytes]) -> None:
    await send({"type": "http.response.start", "status": status, "headers": list(headers)})
    await send({"type": "http.response.body", "body": body})


async def read_body(receive: Receive) -> bytes:
    body, more = b"", True
    while more:
        message = await receive()
        body, more = body + message.get("body", b""), message.get("more_body", False)
    return body


async def close_without_response(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    """Read a request's headers and close the connection, like a server that crashes."""
    await reader.readuntil(b"\r\n\r\n")
    writer.close()


def make_client(url: str) -> httpx.AsyncClient:
    return httpx.AsyncClient(base_url=url, timeout=10)
