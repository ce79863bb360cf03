"""The gateway reaches a service on another machine over TLS, and verifies its certificate."""

import ssl
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager
from pathlib import Path

import pytest
from starlette.types import Receive, Scope, Send
from websockets.asyncio.client import connect

from reglament.gateway.upstreams import load_upstream_tls_context
from reglament.http_server import bind_socket, serve_app
from reglament.settings import Settings
from shared.environment import ConfigurationError
from tests.stack.gateway_helpers import gateway_to_intake, make_client, send_response
from tests.support.certificates import create_listener_pem

PATH = "/api/intake/v1/anything"


@pytest.fixture(autouse=True)
def forget_trusted_authorities() -> Iterator[None]:
    load_upstream_tls_context.cache_clear()
    yield
    load_upstream_tls_context.cache_clear()


def load_tls_context(pem: Path) -> ssl.SSLContext | None:
    return Settings.from_environment({"LISTEN_PEM": str(pem)}).load_listener_tls_context()


async def say_hello(scope: Scope, receive: Receive, send: Send) -> None:
    if scope["type"] == "http":
        await send_response(send, 200, b"hello")
        return
    await receive()
    await send({"type": "websocket.accept"})
    await send({"type": "websocket.send", "bytes": b"hello"})
    await receive()


@asynccontextmanager
async def run_gateway_to_tls_service(pem: Path) -> AsyncIterator[str]:
    with bind_socket("127.0.0.1", 0) as listener:
        upstream = f"https://127.0.0.1:{listener.getsockname()[1]}"
        async with serve_app(say_hello, listener, load_tls_context(pem)), gateway_to_intake(upstream) as url:
            yield url


async def test_requests_and_websockets_reach_a_trusted_service(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    pem, certificate = create_listener_pem(tmp_path)
    monkeypatch.setenv("SSL_CERT_FILE", str(certificate))
    async with run_gateway_to_tls_service(pem) as url, make_client(url) as http:
        assert (await http.get(PATH)).content == b"hello"
        async with connect(url.replace("http", "ws") + PATH, proxy=None) as socket:
            assert await socket.recv() == b"hello"


async def test_certificate_for_another_machine_is_refused(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    pem, certificate = create_listener_pem(tmp_path, "127.0.0.2")
    monkeypatch.setenv("SSL_CERT_FILE", str(certificate))
    async with run_gateway_to_tls_service(pem) as url, make_client(url) as http:
        assert (await http.get(PATH)).status_code == 503


def test_file_without_a_key_is_named(tmp_path: Path) -> None:
    with pytest.raises(ConfigurationError, match=r"LISTEN_PEM: .*certificate\.pem must"):
        load_tls_context(create_listener_pem(tmp_path)[1])
