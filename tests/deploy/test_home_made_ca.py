"""Every TLS client trusts an office's home-made certificate authority, which Python rejects by default."""

import socket
import socketserver
import ssl
import threading
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

import httpx
import pytest
from opentelemetry.sdk.trace import TracerProvider
from websockets.exceptions import InvalidStatus

from reglament.client import watch
from reglament.client.connection import opened
from services.notification.mail.smtp import MailServerUnavailable, MailSettings, SmtpConnection
from shared.eds import download
from shared.telemetry.span_sender import SpanSender
from shared.transport.cluster import KafkaCluster
from tests.support.certificates import create_self_signed_certificate
from tests.support.home_made_ca import HOST, create_home_made_ca
from tests.support.waiting import TEST_TIMEOUT_SECONDS


class TlsServer(socketserver.TCPServer):
    """Sends `reply` to each client after the TLS handshake, then reads until the client disconnects."""

    def __init__(self, context: ssl.SSLContext) -> None:
        super().__init__((HOST, 0), socketserver.BaseRequestHandler)
        self.context = context
        self.port = self.server_address[1]
        self.url = f"https://{HOST}:{self.port}"
        self.reply = b"HTTP/1.1 200 OK\r\nContent-Length: 2\r\nConnection: close\r\n\r\nok"

    def finish_request(self, request: socket.socket, client_address: object) -> None:
        request.settimeout(5)
        with suppress(OSError), self.context.wrap_socket(request, server_side=True) as connection:
            connection.sendall(self.reply)
            while connection.recv(65536):
                pass


@pytest.fixture
def server(tmp_path: Path) -> Iterator[TlsServer]:
    with TlsServer(create_home_made_ca(tmp_path)) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        yield server
        server.shutdown()


@pytest.fixture(params=[True, False], ids=["our-ca", "another-ca"])
def trusted(request: pytest.FixtureRequest, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> bool:
    """Configure clients with the server's authority (True) or with an unrelated one (False), in `ca.pem`."""
    request.getfixturevalue("server")
    if not request.param:
        create_self_signed_certificate(tmp_path)[0].replace(tmp_path / "ca.pem")
    for variable in ("SSL_CERT_FILE", "OTEL_EXPORTER_OTLP_CERTIFICATE"):
        monkeypatch.setenv(variable, str(tmp_path / "ca.pem"))
    for variable in ("REQUESTS_CA_BUNDLE", "CURL_CA_BUNDLE"):
        monkeypatch.delenv(variable, raising=False)
    monkeypatch.setenv("no_proxy", HOST)
    return request.param


def can_connect(context: ssl.SSLContext | None, server: TlsServer) -> bool:
    assert context is not None
    try:
        with socket.create_connection((HOST, server.port)) as plain, context.wrap_socket(plain, server_hostname=HOST):
            return True
    except ssl.SSLCertVerificationError:
        return False


def test_strict_checks_reject_the_authority(server: TlsServer, tmp_path: Path) -> None:
    assert not can_connect(ssl.create_default_context(cafile=tmp_path / "ca.pem"), server)


def test_kafka_client(server: TlsServer, trusted: bool, tmp_path: Path) -> None:
    cluster = KafkaCluster(f"{HOST}:{server.port}", tls=True, ca_file=tmp_path / "ca.pem")
    assert can_connect(cluster.client_options["ssl_context"], server) == trusted


def test_revocation_client(server: TlsServer, trusted: bool) -> None:
    assert can_connect(download._get_shared_ssl_context.__wrapped__(), server) == trusted


async def test_mail_client(server: TlsServer, trusted: bool) -> None:
    server.reply = b"220 ready\r\n250 hello\r\n221 bye\r\n"
    settings = MailSettings(host=HOST, port=server.port, tls=True)
    if trusted:
        await (await SmtpConnection.connect(settings)).close()
    else:
        with pytest.raises(MailServerUnavailable, match="SSLCertVerificationError"):
            await SmtpConnection.connect(settings)


async def test_command_line_client(server: TlsServer, trusted: bool) -> None:
    async with opened(server.url, 5) as http:
        if trusted:
            assert (await http.get("/")).text == "ok"
        else:
            with pytest.raises(httpx.ConnectError, match="CERTIFICATE_VERIFY_FAILED"):
                await http.get("/")


async def test_watch_command_websocket(server: TlsServer, trusted: bool) -> None:
    """The server is no WebSocket server, so a client that trusts it gets as far as the HTTP status."""
    with pytest.raises(InvalidStatus if trusted else ssl.SSLCertVerificationError):
        await watch._open_socket(f"wss://{HOST}:{server.port}")


def test_trace_exporter(server: TlsServer, trusted: bool, monkeypatch: pytest.MonkeyPatch) -> None:
    if trusted:  # Otherwise the exporter retries until its timeout.
        monkeypatch.setattr("shared.telemetry.span_sender.SEND_TIMEOUT_SECONDS", TEST_TIMEOUT_SECONDS)
    sender = SpanSender(server.url)
    try:
        provider = TracerProvider(shutdown_on_exit=False)
        provider.add_span_processor(sender)
        provider.get_tracer("intake").start_span("example").end()
        assert sender.force_flush() == trusted
        assert sender.force_flush() == trusted, "having nothing to send says nothing new about the collector"
    finally:
        sender.shutdown()
