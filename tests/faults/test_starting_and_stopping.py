"""Starting, stopping and killing the system: its messages, its exit codes, and that no process is left running."""

import asyncio
import os
import random
import signal
import socket
from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from reglament.storage.home import InstallationHome
from tests.faults.process import SystemProcess, find_free_port
from tests.support.prepared_databases import copy_prepared_databases
from tests.support.waiting import eventually

pytestmark = pytest.mark.server


@pytest.fixture
async def system(tmp_path: Path) -> AsyncIterator[SystemProcess]:
    await copy_prepared_databases(tmp_path / "home")
    with SystemProcess(tmp_path / "home") as running:
        yield running


class TestRunningSystem:
    async def test_second_start_in_same_home_is_refused_and_first_keeps_serving(self, system: SystemProcess) -> None:
        await system.wait_until_ready()
        elsewhere = SystemProcess(system.home, port=find_free_port(), name="elsewhere")
        on_its_port = SystemProcess(system.home, port=system.port, name="on its port")
        for other in (elsewhere, on_its_port):
            other.start()
        for other in (elsewhere, on_its_port):
            assert await other.wait_for_exit() == 2
            assert other.read_output() == f"Reglament is already running: open {system.url}/\n"
        await system.wait_until_ready()
        assert await system.stop(signal.SIGINT) == 0
        assert system.read_output().endswith("Stopped.\n")
        assert await system.find_leftover_processes() == set()

    @pytest.mark.exhaustive
    async def test_killed_postgres_is_restarted_and_exits_with_the_system(self, system: SystemProcess) -> None:
        await system.wait_until_ready()
        (server,) = system.find_postmaster_pids()
        os.kill(server, signal.SIGKILL)
        await eventually(lambda: asyncio.sleep(0, system.find_postmaster_pids() not in ([], [server])))
        await system.wait_until_ready()
        system.kill()
        assert await system.find_leftover_processes() == set()


class TestPortTaken:
    async def test_taken_port_is_reported_and_home_stays_untouched(self, tmp_path: Path) -> None:
        with socket.create_server(("127.0.0.1", 0)) as other:
            port = other.getsockname()[1]
            system = SystemProcess(tmp_path / "home", port=port)
            system.start()
            assert await system.wait_for_exit() == 2
        assert system.read_output() == f"Port {port} is taken by another program; set PORT to another one.\n"
        assert not (system.home / "postgres").exists()
        InstallationHome.open(system.home, demonstration=False)  # it can still become a real installation


class TestInterruptedStart:
    async def test_interrupted_start_exits_cleanly(self, tmp_path: Path) -> None:
        """Interrupt once while PostgreSQL's cluster is being created, and once later in the same home."""
        system = SystemProcess(tmp_path / "home")
        for stop_signal, max_delay in ((signal.SIGINT, 0.3), (signal.SIGTERM, 1.5)):
            system.start()
            await eventually(lambda: asyncio.sleep(0, system.owns_its_home()))
            await asyncio.sleep(random.uniform(0, max_delay))
            assert await system.stop(stop_signal) == 0
            assert "Traceback" not in system.read_output()
            assert await system.find_leftover_processes() == set()
