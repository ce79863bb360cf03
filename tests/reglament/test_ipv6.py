"""Listeners on IPv6, and the URLs that are built from their addresses."""

import asyncio
import socket
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

import httpx
import pytest
from starlette.responses import JSONResponse
from starlette.types import Receive, Scope, Send

from deploy.postgres.embedded import EmbeddedPostgres
from reglament.foreground import PortUnavailable, bind_port
from reglament.http_server import bind_socket, serve_app
from reglament.settings import Settings
from reglament.stack.start import prepare_container_secrets
from reglament.storage.postgres_tools import PostgresTools
from shared.address import build_listener_url
from shared.environment import ConfigurationError
from tests.faults.stack import StackProcess
from tests.stack.gateway_helpers import gateway_to_intake
from tests.support.cli import run_reglament
from tests.support.postgres_proxy import PostgresProxy, run_proxy
from tests.support.prepared_databases import copy_prepared_databases
from tests.support.waiting import TEST_TIMEOUT_SECONDS


def has_ipv6_loopback() -> bool:
    try:
        socket.create_server(("::1", 0), family=socket.AF_INET6).close()
    except OSError:
        return False
    return True


needs_ipv6 = pytest.mark.skipif(not has_ipv6_loopback(), reason="this machine has no IPv6")


async def report_addresses(scope: Scope, receive: Receive, send: Send) -> None:
    addresses = {"client": scope["client"][0], "url": build_listener_url(*scope["server"])}
    await JSONResponse(addresses)(scope, receive, send)


@asynccontextmanager
async def serve_on(host: str) -> AsyncIterator[int]:
    with bind_socket(host, 0) as listener:
        async with serve_app(report_addresses, listener):
            yield listener.getsockname()[1]


async def fetch(url: str, **headers: str) -> dict[str, str]:
    async with httpx.AsyncClient(timeout=TEST_TIMEOUT_SECONDS, trust_env=False) as http:
        return dict((await http.get(url, headers=headers)).json())


@needs_ipv6
async def test_gateway_reaches_a_process_on_ipv6() -> None:
    async with serve_on("::1") as port, gateway_to_intake(f"http://[::1]:{port}") as url:
        assert (await fetch(f"{url}/api/intake/v1/accounts"))["url"] == f"http://[::1]:{port}"


@needs_ipv6
async def test_ipv4_proxy_is_trusted_on_an_ipv6_socket() -> None:
    """The socket sees its peers as one on `::` does, but stays on loopback."""
    async with serve_on("::ffff:127.0.0.1") as port:
        seen = await fetch(f"http://127.0.0.1:{port}", **{"X-Forwarded-For": "203.0.113.7"})
    assert seen == {"client": "203.0.113.7", "url": f"http://127.0.0.1:{port}"}


def test_name_with_both_families_listens_on_ipv4() -> None:
    with bind_socket("localhost", 0) as listener:
        assert listener.getsockname()[0] == "127.0.0.1"


def test_listen_takes_an_ipv6_address_only_in_brackets() -> None:
    assert Settings.from_environment({"LISTEN": "[::]:8123"}).listen_address == ("::", 8123)
    with pytest.raises(ConfigurationError, match="LISTEN"):
        Settings.from_environment({"LISTEN": "::1:8123"})


@pytest.mark.parametrize(
    ("host", "written"),
    [("::1", "[::1]"), ("[::1]", "[::1]"), ("::", "127.0.0.1"), ("0.0.0.0", "127.0.0.1"), ("a.test", "a.test")],
)
def test_command_line_gets_a_usable_url(
    host: str, written: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    for name, value in {"HOST": host, "PORT": "8123", "REGLAMENT_HOME": str(tmp_path)}.items():
        monkeypatch.setenv(name, value)
    _, home = prepare_container_secrets()
    assert home.read_running_server_info()[0] == f"http://{written}:8123"


def test_address_of_no_interface_is_blamed_on_host(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("HOST", "2001:db8::1")
    with pytest.raises(PortUnavailable, match="HOST 2001:db8::1 can't be used"):
        bind_port(0)


@needs_ipv6
@pytest.mark.parametrize("host", ["::1", "[::1]"])
async def test_driver_and_pg_dump_reach_postgres_on_ipv6(host: str, embedded_postgres: EmbeddedPostgres) -> None:
    async with run_proxy(PostgresProxy(embedded_postgres), "::1") as port:
        tools = await PostgresTools.choose(Settings(postgres_host=host, postgres_port=port))
        await asyncio.to_thread(tools.run, "pg_dump", "postgres", "--schema-only")


@needs_ipv6
@pytest.mark.server
@pytest.mark.exhaustive
async def test_stack_serves_pages_and_a_case_on_ipv6(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("HOST", "::1")
    monkeypatch.setattr(StackProcess, "url", property(lambda stack: f"http://[::1]:{stack.port}"))
    await copy_prepared_databases(tmp_path / "home")
    with StackProcess(tmp_path / "home", replicas=1) as stack:
        await stack.wait_until_ready()
        async with httpx.AsyncClient(base_url=stack.url, timeout=TEST_TIMEOUT_SECONDS, trust_env=False) as http:
            assert (await http.get("/")).status_code == 200
        played = run_reglament("demo", "--outcome", "refused", "--url", stack.url, REGLAMENT_HOME=stack.home)
        assert played.returncode == 0, played.stderr
