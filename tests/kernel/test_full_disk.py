"""A full disk shows in /ready, in refusals and on the terminal, and clears when there is room again."""

import asyncio
import json
import logging
import os
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager
from functools import partial
from pathlib import Path
from unittest.mock import AsyncMock

import asyncpg
import httpx
import pytest
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from fastapi import FastAPI

from deploy.postgres.provision import get_database_name
from deploy.postgres.session import open_session
from reglament.gateway.proxies import ServiceProxies
from reglament.gateway.upstreams import UpstreamUrls
from shared.kernel import full_disk
from shared.kernel import node as nodes
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR
from shared.kernel.node import ServiceNode
from shared.kernel.postgres.pool import find_error_in_cause_chain
from shared.kernel.runtime import disk_space
from shared.kernel.store.event_store import EventStore
from shared.kernel.store.vault import KeyVault
from shared.kernel.subscriptions.notify import send_and_receive_commit_notifications
from shared.telemetry.log import log, log_to_file
from shared.telemetry.metrics import METRICS_REGISTRY
from shared.web.service_app import create_app
from tests.kernel.processes import wait_until_listening
from tests.kernel.samples import build_loan_service, open_loan
from tests.stack.gateway_helpers import running_app
from tests.support.stores import FixedClock, ScratchDatabase
from tests.support.waiting import eventually

REFUSE_WRITES_SQL = """
create function refuse() returns trigger language plpgsql as $$ begin raise disk_full; end $$;
create function refuse_tables() returns event_trigger language plpgsql as $$ begin raise disk_full; end $$;
create trigger refuse before insert on events execute function refuse();
create event trigger refuse on ddl_command_start when tag in ('CREATE TABLE AS') execute function refuse_tables()"""


@asynccontextmanager
async def refuse_writes(database: ScratchDatabase) -> AsyncIterator[None]:
    async with open_session(database.postgres.build_database_dsn(get_database_name(database.name))) as admin:
        await admin.execute(REFUSE_WRITES_SQL)
        try:
            yield
        finally:
            await admin.execute("drop function refuse, refuse_tables cascade")


@pytest.fixture
def log_file(tmp_path: Path, capfd: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch) -> Iterator[Path]:
    """Send the log to a file. The captured standard error is the terminal."""
    monkeypatch.setattr(logging.root, "handlers", [])
    level = logging.getLogger("reglament").level
    yield tmp_path / "reglament.log"
    logging.getLogger("reglament").setLevel(level)
    for handler in logging.root.handlers:
        handler.close()


@pytest.fixture
async def processes(
    store: EventStore, second_process_store: EventStore, vault: KeyVault, monkeypatch: pytest.MonkeyPatch
) -> AsyncIterator[list[ServiceNode]]:
    """Yield two processes of one service."""
    monkeypatch.setattr(full_disk, "RECHECK_INTERVAL_SECONDS", 0.1)
    monkeypatch.setattr(nodes, "MAX_ATTEMPTS_ON_VERSION_CONFLICT", 2)
    both = [ServiceNode(build_loan_service(), one, vault, FixedClock()) for one in (store, second_process_store)]
    for node in both:
        node.start_background_loops({"bells": partial(send_and_receive_commit_notifications, node.store)})
    await wait_until_listening(store, second_process_store)
    yield both
    for node in both:
        await node.stop()


def build_app(node: ServiceNode) -> FastAPI:
    app = create_app("Loans", "1", "/api/loans/v1", Ed25519PrivateKey.generate().public_key(), b"secret")
    app.state.node, app.state.readiness = node, node.check_readiness

    @app.post("/loans")
    async def post_loan() -> str:
        return (await node.execute_command(lambda work: open_loan(work, "abai"), SYSTEM_ACTOR)).result

    return app


async def has_problems(node: ServiceNode, expected: dict[str, str]) -> bool:
    return await node.check_readiness() == expected


def read_gauge(disk: str) -> float | None:
    return METRICS_REGISTRY.get_sample_value("reglament_disk_full", {"disk": disk})


async def test_full_database_disk_is_named_by_every_process_until_there_is_room(
    processes: list[ServiceNode], scratch_databases: tuple[ScratchDatabase, ScratchDatabase]
) -> None:
    writer, other = processes
    async with running_app(build_app(writer)) as url, httpx.AsyncClient(base_url=url, trust_env=False) as http:
        async with refuse_writes(scratch_databases[0]), ServiceProxies({"intake": UpstreamUrls(url)}) as gateway:
            refusal = (await http.post("/loans", headers={"Accept-Language": "en"})).json()
            assert (refusal["status"], refusal["code"]) == (503, "unavailable")
            assert refusal["title"] == "The server's disk is full"
            await eventually(lambda: has_problems(other, {"database-disk": "DiskFull"}))
            with pytest.raises(asyncpg.DiskFullError):
                await writer.database_disk._try_test_write_to_database()
            assert (await gateway.find_unready_services())["intake.database-disk"] == "DiskFull"
            assert read_gauge("archive-database") == 1
        await eventually(lambda: has_problems(writer, {}))
        await eventually(lambda: has_problems(other, {}))
        assert read_gauge("archive-database") == 0
        assert (await http.post("/loans")).json() == "abai"


async def test_readiness_returns_after_a_test_write_failed_unexpectedly(
    store: EventStore, vault: KeyVault, monkeypatch: pytest.MonkeyPatch
) -> None:
    node = ServiceNode(build_loan_service(), store, vault, FixedClock())
    monkeypatch.setattr(full_disk, "RECHECK_INTERVAL_SECONDS", 0.01)
    monkeypatch.setattr(
        node.database_disk, "_try_test_write_to_database", AsyncMock(side_effect=[asyncpg.InternalServerError, None])
    )
    store.pool.disk_full_signal.set()
    node.start_background_loops({})
    try:
        await eventually(lambda: has_problems(node, {}))
    finally:
        await node.stop()


async def test_full_home_disk_is_named_once_on_the_terminal_and_clears(
    store: EventStore,
    vault: KeyVault,
    log_file: Path,
    capfd: pytest.CaptureFixture[str],
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    node, disk = ServiceNode(build_loan_service(), store, vault, FixedClock()), disk_space.HomeDiskMonitor()
    monkeypatch.setattr(nodes, "HOME_DISK_MONITOR", disk)
    log_to_file(log_file)
    disk.watch(log_file.parent)
    for required_bytes, problems in ((2**70, {"disk": "DiskFull"}), (0, {})):
        monkeypatch.setattr(disk_space, "MIN_FREE_BYTES", required_bytes)
        disk.alert_if_disk_state_changed()
        disk.alert_if_disk_state_changed()
        assert (await node.check_readiness(), read_gauge("home")) == (problems, len(problems))
    full, free = capfd.readouterr().err.splitlines()
    assert f"The disk of {log_file.parent} is full" in full
    assert "has room again" in free


async def test_lines_that_do_not_fit_go_to_the_terminal_and_the_log_says_so_later(
    log_file: Path, capfd: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("shared.telemetry.log_file.RETRY_INTERVAL_SECONDS", 0.01)
    log_to_file(log_file)
    log("before")
    descriptor = logging.root.handlers[0]._file.fileno()
    real, full = os.dup(descriptor), os.open("/dev/full", os.O_WRONLY)
    os.dup2(full, descriptor)
    log("first")
    log("second")
    for _ in range(2):
        logging.getLogger("library").warning("third")
    os.dup2(real, descriptor)
    os.close(real)
    os.close(full)
    await eventually(lambda: asyncio.sleep(0, "missing" in log_file.read_text()))
    assert [json.loads(line)["action"] for line in capfd.readouterr().err.splitlines()] == ["first", "second", "third"]
    before, gap = map(json.loads, (await asyncio.to_thread(log_file.read_text)).splitlines())
    assert (before["action"], gap["action"], gap["count"], gap["reason"]) == (
        "before",
        "log-lines-missing",
        4,
        "ENOSPC",
    )


def test_search_for_a_full_disk_ends_among_errors_that_caused_each_other() -> None:
    first, second = ValueError(), KeyError()
    first.__context__, second.__cause__ = second, first
    assert find_error_in_cause_chain(first, asyncpg.DiskFullError) is None
