"""Tests that unencrypted requests, and the tokens in them, never go through a proxy set in the environment."""

import ast
import asyncio
import os
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager
from pathlib import Path

import pytest
from opentelemetry.sdk.trace import TracerProvider
from starlette.types import Receive, Scope, Send

from reglament.client.connection import NotServing, connected, opened
from reglament.storage.home import InstallationHome
from shared.eds import download
from shared.eds.refusals import CertificateRevocationStatusUnknown
from shared.proxy import may_use_http_proxy
from shared.telemetry import span_sender
from tests.architecture.sources import list_sources
from tests.stack.gateway_helpers import running_app, send_response
from tests.support.waiting import TEST_TIMEOUT_SECONDS, eventually

PROXY_ARGUMENTS_BY_CALL = {
    "httpx.AsyncClient": {"trust_env", "transport"},
    "TracedHttpClient": {"trust_env", "transport"},
    "connect": {"proxy"},
    "websockets.connect": {"proxy"},
}
"""Calls that open a connection, with the arguments that control whether they use a proxy."""


@asynccontextmanager
async def recording_proxy(received: list[bytes]) -> AsyncIterator[str]:
    """Yield the URL of a fake proxy that appends the first line of each request to `received`."""

    async def record_request(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        received.append(await reader.readline())
        writer.close()

    async with await asyncio.start_server(record_request, "127.0.0.1") as server:
        yield "http://{}:{}".format(*server.sockets[0].getsockname())


async def test_local_installation_is_reached_without_the_proxy(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    seen_headers: list[dict[bytes, bytes]] = []
    sent: list[bytes] = []

    async def installation(scope: Scope, receive: Receive, send: Send) -> None:
        seen_headers.append(dict(scope["headers"]))
        await send_response(send, 200, b"{}")

    async with recording_proxy(sent) as address, running_app(installation) as url:
        for name in ("http_proxy", "https_proxy", "all_proxy"):
            monkeypatch.setenv(name, address)
        monkeypatch.setenv("REGLAMENT_HOME", str(tmp_path))
        InstallationHome.open(tmp_path).save_running_server_info(url)
        async with connected() as client:
            await client.get("/ready")
    assert [headers[b"authorization"][:7] for headers in seen_headers] == [b"Bearer "]
    assert sent == []


@pytest.fixture
def without_proxy_variables(monkeypatch: pytest.MonkeyPatch) -> None:
    for name in [name for name in os.environ if name.lower().endswith("_proxy")]:
        monkeypatch.delenv(name)


@pytest.mark.usefixtures("without_proxy_variables")
@pytest.mark.parametrize(
    ("scheme", "is_local", "is_proxied"), [("http", False, False), ("https", True, False), ("https", False, True)]
)
async def test_spans_use_the_proxy_only_for_https_to_another_machine(
    scheme: str, is_local: bool, is_proxied: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(span_sender, "SEND_TIMEOUT_SECONDS", TEST_TIMEOUT_SECONDS)
    monkeypatch.setattr(span_sender, "SEND_INTERVAL_SECONDS", 0.01)
    monkeypatch.setattr("shared.proxy.is_loopback", lambda _: is_local)
    at_proxy, at_collector = list[bytes](), list[bytes]()
    async with recording_proxy(at_proxy) as proxy, recording_proxy(at_collector) as collector:
        monkeypatch.setenv("ALL_PROXY", proxy)
        sender = span_sender.SpanSender(collector.replace("http", scheme))
        provider = TracerProvider(shutdown_on_exit=False)
        provider.add_span_processor(sender)
        provider.get_tracer("intake").start_span("command").end()
        try:
            await eventually(lambda: asyncio.sleep(0, bool(at_proxy or at_collector)))
        finally:
            sender._exporter.shutdown()  # Ends the retries, which would go on until the timeout.
            await asyncio.to_thread(sender.shutdown)
    assert (bool(at_collector), bool(at_proxy)) == (not is_proxied, is_proxied)


@pytest.mark.usefixtures("without_proxy_variables")
@pytest.mark.parametrize(
    ("no_proxy", "is_proxied"), [("", True), ("example.kz", True), ("example.kz,127.0.0.1", False)]
)
async def test_revocation_check_follows_the_proxy_variables(
    no_proxy: str, is_proxied: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    at_proxy, at_responder = list[bytes](), list[bytes]()
    async with recording_proxy(at_proxy) as proxy, recording_proxy(at_responder) as responder:
        monkeypatch.setenv("HTTP_PROXY", proxy)
        monkeypatch.setenv("NO_PROXY", no_proxy)
        with pytest.raises(CertificateRevocationStatusUnknown):
            await download.post_ocsp_request(responder, b"request")
    assert (len(at_proxy), len(at_responder)) == ((1, 0) if is_proxied else (0, 1))


@pytest.mark.usefixtures("without_proxy_variables")
@pytest.mark.parametrize("scheme", ["socks5", "gopher"])
async def test_revocation_check_names_an_unusable_proxy(scheme: str, monkeypatch: pytest.MonkeyPatch) -> None:
    async with recording_proxy([]) as address:
        monkeypatch.setenv("ALL_PROXY", address.replace("http", scheme))
        with pytest.raises(download.DownloadFailed, match="proxy variable"):
            await download.download_revocation_list(address, {})


@pytest.mark.parametrize(
    ("url", "allowed"),
    [
        ("http://127.0.0.1:8000", False),
        ("https://localhost:8443", False),
        ("wss://[::1]/live", False),
        ("http://reglament.example.kz", False),
        ("https://reglament.example.kz", True),
        ("wss://reglament.example.kz/live", True),
    ],
)
def test_only_encrypted_remote_urls_may_use_a_proxy(url: str, allowed: bool) -> None:
    assert may_use_http_proxy(url) is allowed


def test_unusable_proxy_is_reported(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("all_proxy", "gopher://here:70")
    with pytest.raises(NotServing, match="proxy"):
        opened("https://reglament.example.kz", 1)


def find_connection_calls() -> Iterator[tuple[str, set[str | None]]]:
    """Yield each place where the product opens a connection, with the proxy arguments that it passes."""
    for source in list_sources("reglament", "services", "shared", "deploy"):
        if not any(f"{call}(" in source.text for call in PROXY_ARGUMENTS_BY_CALL):
            continue  # parsing is slow
        for node in ast.walk(source.tree):
            if isinstance(node, ast.Call) and ast.unparse(node.func) in PROXY_ARGUMENTS_BY_CALL:
                arguments = {keyword.arg for keyword in node.keywords}
                yield f"{source}: {ast.unparse(node.func)}", arguments & PROXY_ARGUMENTS_BY_CALL[ast.unparse(node.func)]


def test_every_connection_sets_its_proxy_behaviour_explicitly() -> None:
    assert {location for location, arguments in find_connection_calls() if not arguments} == set()
