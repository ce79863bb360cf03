"""`reglament run` as a process of its own, to be killed and started again; and whether it leaves others behind."""

import asyncio
import os
import signal
import socket
import subprocess
import sys
import time
from dataclasses import dataclass, field
from pathlib import Path
from typing import NamedTuple, Self

import httpx

from tests.support.waiting import TEST_TIMEOUT_SECONDS

REGLAMENT_EXECUTABLE = Path(sys.executable).with_name("reglament")


class ProcessIdentity(NamedTuple):
    """A process, told from a later one with the same number by when it began."""

    pid: int
    start_time: str


@dataclass
class SystemProcess:
    """One home with its own port, started and ended many times."""

    home: Path
    mode: str = "embedded"
    demonstration: bool = True
    port: int = field(default_factory=lambda: find_free_port())
    name: str = "first"
    known_processes: set[ProcessIdentity] = field(default_factory=set)
    """Every process that has ever belonged to it."""

    def __enter__(self) -> Self:
        """Start it, as one that isn't new, so that it shows no case."""
        self.home.mkdir(mode=0o700, parents=True, exist_ok=True)
        (self.home / "shown").touch()
        self.start()
        return self

    def __exit__(self, *_: object) -> None:
        self.kill()

    @property
    def url(self) -> str:
        return f"http://127.0.0.1:{self.port}"

    @property
    def _output_path(self) -> Path:
        return self.home.parent / f"{self.name}.out"

    def start(self) -> None:
        inherited = {name: value for name, value in os.environ.items() if name != "KAFKA_BOOTSTRAP"}
        environment = {**inherited, "REGLAMENT_HOME": str(self.home), "PORT": str(self.port)}
        with self._output_path.open("a") as out:
            self.process = subprocess.Popen(
                [REGLAMENT_EXECUTABLE, "run", *(["--demo"] if self.demonstration else []), "--mode", self.mode],
                env=environment,
                stdin=subprocess.DEVNULL,
                stdout=out,
                stderr=subprocess.STDOUT,
                start_new_session=True,
            )

    def read_output(self) -> str:
        """All that it ever wrote to the terminal."""
        return self._output_path.read_text()

    async def wait_until_ready(self) -> None:
        """Returns when everything in it works."""
        async with httpx.AsyncClient(base_url=self.url, timeout=5) as http, asyncio.timeout(TEST_TIMEOUT_SECONDS):
            while not await self._is_ready(http):
                assert self.process.poll() is None, f"it ended by itself:\n{self.read_output()}"
                await asyncio.sleep(0.1)

    async def _is_ready(self, http: httpx.AsyncClient) -> bool:
        try:
            return (await http.get("/ready")).is_success
        except httpx.TransportError:
            return False

    def owns_its_home(self) -> bool:
        """Whether it has come so far that it begins with its PostgreSQL."""
        lock = self.home / "postgres" / "lock"
        return lock.exists() and lock.read_text() == str(self.process.pid)

    def collect_processes(self) -> set[ProcessIdentity]:
        """It and everything below it now."""
        processes = find_process_tree(self.process.pid)
        self.known_processes |= processes
        return processes

    def find_postmaster_pids(self) -> list[int]:
        """The first process of its PostgreSQL, where that is up."""
        return self._find_children("postgres")

    def find_broker_pids(self) -> list[int]:
        """Its Kafka, where that is up."""
        return self._find_children("java")

    def _find_children(self, name: str) -> list[int]:
        child_pids = (r.pid for r in self.collect_processes() if _get_parent_pid(r.pid) == self.process.pid)
        return [pid for pid in child_pids if _get_process_name(pid) == name]

    def find_backend_pids(self) -> list[int]:
        """The other processes of its PostgreSQL."""
        postmasters = self.find_postmaster_pids()
        return [r.pid for r in self.collect_processes() if _get_parent_pid(r.pid) in postmasters]

    def kill(self) -> None:
        self.collect_processes()
        self.process.kill()
        self.process.wait()

    async def stop(self, stop_signal: signal.Signals) -> int:
        """Ask it to stop; returns its exit code once it has."""
        self.collect_processes()
        self.process.send_signal(stop_signal)
        return await self.wait_for_exit()

    async def wait_for_exit(self) -> int:
        """Its exit code, once it has one."""
        async with asyncio.timeout(TEST_TIMEOUT_SECONDS):
            while (code := self.process.poll()) is None:
                await asyncio.sleep(0.05)
        return code

    async def find_leftover_processes(self) -> set[ProcessIdentity]:
        """Who of all that ever belonged to it still runs, when they had time to end."""
        deadline = time.monotonic() + 20
        while (
            survivors := {r for r in self.known_processes if identify_process(r.pid) == r}
        ) and time.monotonic() < deadline:
            await asyncio.sleep(0.05)
        return survivors


def find_free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return int(listener.getsockname()[1])


def find_process_tree(pid: int) -> set[ProcessIdentity]:
    """A process with its descendants."""
    children: dict[int, list[int]] = {}
    for other in (int(p.name) for p in Path("/proc").iterdir() if p.name.isdigit()):
        children.setdefault(_get_parent_pid(other), []).append(other)
    processes, pending = set(), [pid]
    while pending:
        current_pid = pending.pop()
        pending += children.get(current_pid, [])
        processes |= {r} if (r := identify_process(current_pid)) else set()
    return processes


def identify_process(pid: int) -> ProcessIdentity | None:
    """The process with this number, unless it has ended."""
    state = _read_stat(pid)
    return ProcessIdentity(pid, state[19]) if state and state[0] not in "ZX" else None


def _get_parent_pid(pid: int) -> int:
    state = _read_stat(pid)
    return int(state[1]) if state else 0


def _get_process_name(pid: int) -> str:
    try:
        return Path(f"/proc/{pid}/comm").read_text().strip()
    except OSError:
        return ""


def _read_stat(pid: int) -> list[str]:
    """/proc/pid/stat from the state on: state, parent …, begun at index 19."""
    try:
        return Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    except OSError:
        return []
