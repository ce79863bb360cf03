"""Tests of one webhook request against receivers that misbehave, and of the retry schedule. They need no database."""

import asyncio
import math
import socket
import ssl
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any, cast
from urllib.parse import urlsplit
from uuid import uuid4

import pytest
from cloudevents.core.bindings.http import HTTPMessage, from_http_event
from standardwebhooks import Webhook, WebhookVerificationError

from services.intake.agencies.agency.credentials import derive_webhook_secret
from services.intake.agencies.agency.domain import Agency, AgencySettings
from services.intake.agencies.delivery import connecting, http_client, webhook
from services.intake.agencies.delivery.progress import DeliveryProgress
from services.intake.agencies.delivery.retry_schedule import compute_retry_delay, parse_retry_after
from services.intake.agencies.delivery.sender import DeliveryFailed
from shared.contracts.agency_events import AgencyEvent
from tests.support.certificates import create_self_signed_certificate
from tests.support.webhooks import Answer, build_response, hang, run_receiver

SECRET = b"a secret of the tests"
NOW = datetime(2026, 1, 12, tzinfo=UTC)
EVENT = AgencyEvent(
    specversion="1.0",
    id=uuid4(),
    source="https://grants.example.kz",
    type="reglament.case.registered.v1",
    subject=str(uuid4()),
    time=datetime(2019, 11, 25, tzinfo=UTC),
    data={"number": "ҚРҒ/2019/000001"},
)


def build_agency() -> Agency:
    return Agency("treasury", AgencySettings(title="Treasury", ground="Law"), NOW)


async def send_events(url: str, count: int = 1, agency: Agency | None = None) -> list[str]:
    """Make `count` attempts with one sender, and return the outcome of each."""
    sender, outcomes = webhook.WebhookSender(cast("Any", None), SECRET, url), []
    try:
        for _ in range(count):
            try:
                await sender.send(agency or build_agency(), [EVENT])
                outcomes.append("delivered")
            except DeliveryFailed as failure:
                outcomes.append(failure.reason)
    finally:
        await sender.close()
    return outcomes


def repeat_forever(start: bytes, chunk: bytes, pause_seconds: float = 0) -> Answer:
    async def write(writer: asyncio.StreamWriter) -> None:
        writer.write(start)
        while not writer.is_closing():
            writer.write(chunk)
            await writer.drain()
            await asyncio.sleep(pause_seconds)

    return write


async def hang_up(writer: asyncio.StreamWriter) -> None:
    writer.close()


async def test_standard_libraries_verify_and_parse_a_hook() -> None:
    async with run_receiver() as receiver:
        await send_events(receiver.url)
    [hook] = receiver.hooks
    Webhook(derive_webhook_secret(SECRET, "treasury", 1)).verify(hook.body, hook.headers)
    event = from_http_event(HTTPMessage(hook.headers, hook.body))
    assert (event.get_id(), event.get_data()) == (hook.headers["webhook-id"], EVENT.data)
    assert (hook.target, hook.headers["content-type"]) == ("/hook?key=hidden", "application/cloudevents+json")


@pytest.mark.parametrize(("hours_ago", "valid_generations"), [(23, {1, 2}), (25, {2})])
async def test_former_secret_also_signs_for_a_day(hours_ago: int, valid_generations: set[int]) -> None:
    agency = build_agency()
    agency.renew_secrets(datetime.now(UTC) - timedelta(hours=hours_ago))
    async with run_receiver() as receiver:
        await send_events(receiver.url, agency=agency)
    [hook] = receiver.hooks
    for generation in valid_generations:
        Webhook(derive_webhook_secret(SECRET, "treasury", generation)).verify(hook.body, hook.headers)
    assert len(hook.headers["webhook-signature"].split()) == len(valid_generations)
    with pytest.raises(WebhookVerificationError):
        Webhook(derive_webhook_secret(SECRET, "another", 2)).verify(hook.body, hook.headers)


async def test_one_connection_serves_every_kind_of_complete_response() -> None:
    chunked = b"HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n2\r\nok\r\n0\r\n\r\n"
    interim = b"HTTP/1.1 103 Early Hints\r\n\r\n" + build_response(500)
    async with run_receiver(chunked, interim, 404, 204) as receiver:
        assert await send_events(receiver.url, 4) == ["delivered", "http-500", "http-404", "delivered"]
    assert len(receiver.connections) == 1


async def test_nonsense_on_a_used_connection_does_not_get_the_earlier_status() -> None:
    async with run_receiver(204, b"ok") as receiver:
        assert await send_events(receiver.url, 2) == ["delivered", "invalid-response"]


async def test_connection_that_the_receiver_closed_is_replaced_without_a_failure() -> None:
    async with run_receiver(204, hang_up, 204) as receiver:
        assert await send_events(receiver.url, 2) == ["delivered", "delivered"]


@pytest.mark.parametrize(
    ("answer", "outcome"),
    [
        pytest.param(hang_up, "connection-closed", id="no answer"),
        pytest.param(b"220 mail.example.kz ESMTP\r\n", "invalid-response", id="not HTTP"),
        pytest.param(repeat_forever(b"HTTP/1.1 200 OK\r\nx: ", b"x" * 9000), "invalid-response", id="endless header"),
        pytest.param(repeat_forever(b"HTTP/1.1 200 OK\r\n\r\n", b"x" * 9000), "delivered", id="endless body"),
        pytest.param(repeat_forever(b"HTTP/1.1 503 No\r\n\r\n", b"x", 0.01), "http-503", id="trickling body"),
        pytest.param(build_response(200) + build_response(500), "delivered", id="two responses"),
        pytest.param(build_response(200, "content-length: 0"), "delivered", id="repeated header"),
        pytest.param(b"HTTP/1.1 500 No\ncontent-length: 0\n\n", "http-500", id="bare line feeds"),
    ],
)
async def test_odd_response_ends_the_connection_and_does_not_affect_the_next_attempt(
    answer: Answer, outcome: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(http_client, "RESPONSE_BODY_TIMEOUT_SECONDS", 0.02)
    async with run_receiver(answer) as receiver:
        assert await send_events(receiver.url, 2) == [outcome, "delivered"]
    assert len(receiver.connections) == 2


@pytest.mark.parametrize(
    "answer", [hang, repeat_forever(b"HTTP/1.1 200 OK\r\nx: ", b"x", 0.01)], ids=["hang", "trickle"]
)
async def test_timeout_covers_the_whole_exchange(answer: Answer, monkeypatch: pytest.MonkeyPatch) -> None:
    async def shorten_timeout(writer: asyncio.StreamWriter) -> None:
        """Only once connected, so that a slow machine leaves no half-accepted connection behind."""
        monkeypatch.setattr(webhook, "WEBHOOK_TIMEOUT_SECONDS", 0.05)
        writer.write(build_response(204))

    async with run_receiver(shorten_timeout, answer) as receiver:
        assert await send_events(receiver.url, 2) == ["delivered", "timeout"]


async def test_closed_port_is_unreachable(unreachable_url: str) -> None:
    assert await send_events(unreachable_url) == ["unreachable"]


def resolve_to(monkeypatch: pytest.MonkeyPatch, *urls: str) -> str:
    """Return a URL whose host has the addresses of these URLs, in this order."""
    loop = asyncio.get_running_loop()
    resolve, addresses = loop.getaddrinfo, [(url.hostname, url.port) for url in map(urlsplit, urls)]

    async def resolve_localhost(host: str, *arguments: Any, **options: Any) -> Any:
        if host != "localhost":
            return await resolve(host, *arguments, **options)
        return [(socket.AF_INET, socket.SOCK_STREAM, socket.IPPROTO_TCP, "", address) for address in addresses]

    monkeypatch.setattr(loop, "getaddrinfo", resolve_localhost)
    return f"{urlsplit(urls[0]).scheme}://localhost:{addresses[0][1]}/hook"


@contextmanager
def listen_silently() -> Iterator[str]:
    """Yield a URL at which attempts to connect are dropped, because the listener's queue is full."""
    with socket.create_server(("127.0.0.1", 0), backlog=0) as full, socket.create_connection(full.getsockname()):
        yield f"http://127.0.0.1:{full.getsockname()[1]}"


async def test_silent_and_closed_addresses_are_passed_over(
    unreachable_url: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(connecting, "NEXT_ADDRESS_DELAY_SECONDS", 0.01)
    with listen_silently() as silent_url:
        async with run_receiver() as receiver:
            url = resolve_to(monkeypatch, silent_url, unreachable_url, receiver.url)
            assert await send_events(url) == ["delivered"]
    assert [hook.headers["host"] for hook in receiver.hooks] == [urlsplit(url).netloc]


@pytest.mark.parametrize(("answer", "outcome"), [(204, "delivered"), (hang_up, "connection-closed")])
async def test_only_one_of_two_answering_addresses_gets_the_event(
    answer: Answer, outcome: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(connecting, "NEXT_ADDRESS_DELAY_SECONDS", 0)
    async with run_receiver(answer) as first, run_receiver(answer) as second:
        assert await send_events(resolve_to(monkeypatch, first.url, second.url)) == [outcome]
        await asyncio.gather(*first.connections, *second.connections)  # the unused connection is closed too
    assert len(first.hooks + second.hooks) == 1


async def test_timeout_covers_all_silent_addresses(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(connecting, "NEXT_ADDRESS_DELAY_SECONDS", 0)
    monkeypatch.setattr(webhook, "WEBHOOK_TIMEOUT_SECONDS", 0.05)
    with listen_silently() as first, listen_silently() as second:
        assert await send_events(resolve_to(monkeypatch, first, second)) == ["timeout"]


@pytest.fixture
def fresh_trust() -> Iterator[None]:
    http_client.load_ssl_context.cache_clear()
    yield
    http_client.load_ssl_context.cache_clear()


@pytest.mark.usefixtures("fresh_trust")
@pytest.mark.parametrize(("trusted", "outcome"), [("own", "delivered"), ("other", "untrusted-certificate")])
async def test_https_trusts_the_offices_authority_and_uses_no_proxy(
    trusted: str, outcome: str, tmp_path: Path, unreachable_url: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "other").mkdir()
    own, tls = create_self_signed_certificate(tmp_path)
    other, _ = create_self_signed_certificate(tmp_path / "other")
    monkeypatch.setenv("SSL_CERT_FILE", str({"own": own, "other": other}[trusted]))
    monkeypatch.setenv("HTTPS_PROXY", unreachable_url)
    async with run_receiver(tls=tls) as receiver:
        assert await send_events(receiver.url) == [outcome]


@pytest.mark.usefixtures("fresh_trust")
async def test_certificate_must_name_the_host_and_not_its_address(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    certificate, tls = create_self_signed_certificate(tmp_path)
    monkeypatch.setenv("SSL_CERT_FILE", str(certificate))
    async with run_receiver(tls=tls) as receiver:
        assert await send_events(resolve_to(monkeypatch, receiver.url)) == ["untrusted-certificate"]


@pytest.mark.usefixtures("fresh_trust")
@pytest.mark.parametrize(
    ("version", "outcome"),
    [(ssl.TLSVersion.TLSv1_3, "client-certificate-required"), (ssl.TLSVersion.TLSv1_2, "tls-failed")],
)
async def test_demand_for_a_client_certificate_is_a_tls_failure(
    version: ssl.TLSVersion, outcome: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    certificate, tls = create_self_signed_certificate(tmp_path)
    tls.verify_mode, tls.maximum_version = ssl.CERT_REQUIRED, version
    monkeypatch.setenv("SSL_CERT_FILE", str(certificate))

    def refuse_handshake() -> None:
        """asyncio's own server would hang up without sending the alert."""
        with listener.accept()[0] as connection:
            with pytest.raises(ssl.SSLError):
                tls.wrap_socket(connection.dup(), server_side=True)
            with suppress(ConnectionResetError):
                while connection.recv(4096):
                    pass

    with socket.create_server(("127.0.0.1", 0)) as listener:
        url = f"https://127.0.0.1:{listener.getsockname()[1]}"
        outcomes, _ = await asyncio.gather(send_events(url), asyncio.to_thread(refuse_handshake))
    assert outcomes == [outcome]


async def test_retry_after_belongs_only_to_its_own_response() -> None:
    async with run_receiver(build_response(429, "Retry-After:  120 "), 503) as receiver:
        client = http_client.KeepAliveHttpClient(receiver.url)
        responses = [await client.post({}, b"", webhook.WEBHOOK_TIMEOUT_SECONDS) for _ in range(2)]
        client.close()
    assert responses == [(429, "120"), (503, "")]


@pytest.mark.parametrize(
    ("header", "shortest", "longest"),
    [
        ("120", 120, 132),
        ("1", 1, 1.1),
        ("0", 1, 1.1),
        ("Mon, 12 Jan 2026 00:02:00 GMT", 120, 132),
        ("Monday, 12-Jan-26 00:02:00 GMT", 120, 132),
        ("Mon Jan 12 00:02:00 2026", 120, 132),
        ("86400", 3600, 3600),
        pytest.param("9" * 5000, 3600, 3600, id="huge"),
        ("Fri, 31 Dec 9999 23:59:59 GMT", 3600, 3600),
        *((bad, 27, 30) for bad in ("", "-5", "1.5", "nan", "²", "soon", "5, 10", "Sun, 11 Jan 2026 00:00:00 GMT")),
        ("Mon, 32 Jan 2026 00:00:00 GMT", 27, 30),
        ("Mon, 12 Jan 99999999999999999999 00:00:00 GMT", 27, 30),
    ],
)
def test_valid_retry_after_replaces_the_second_delay(header: str, shortest: float, longest: float) -> None:
    delay = compute_retry_delay("hook:treasury", 2, math.inf, parse_retry_after(header, NOW))
    assert shortest <= delay.total_seconds() <= longest


def test_jitter_differs_between_agencies_but_not_between_runs() -> None:
    first, again, other = (compute_retry_delay(name, 5, math.inf, None) for name in ("hook:a", "hook:a", "hook:b"))
    assert first == again != other


def test_retries_follow_the_schedule_until_the_agency_changes() -> None:
    progress, waits = DeliveryProgress("hook:treasury"), []
    for minute in range(7):
        now = NOW + timedelta(minutes=minute)
        progress.record_failure("timeout", 1, now, webhook.WebhookTransport.max_retry_delay_seconds)
        waits.append(progress.compute_seconds_until_retry(1, now))
    for wait, scheduled in zip(waits, [5, 30, 5 * 60, 30 * 60, 3600, 3600, 3600], strict=True):
        assert 0.9 * scheduled <= wait <= scheduled
    assert progress.compute_seconds_until_retry(2, now) == 0
    progress.record_failure("http-500", 2, now, webhook.WebhookTransport.max_retry_delay_seconds)
    assert (progress.compute_seconds_until_retry(2, now), progress.failing_since) == (waits[0], NOW)
