"""Run `reglament run` as a separate process that tests can kill and restart, and detect leftover child processes."""

import asyncio
import os
import signal
import time
from dataclasses import dataclass, field
from pathlib import Path
from typing import NamedTuple, Self

import httpx

from deploy.kafka.addresses import find_free_ports
from tests.support.cli import start_reglament
from tests.support.waiting import TEST_TIMEOUT_SECONDS


class ProcessIdentity(NamedTuple):
    """Identifies a process by id and start time, because process ids are reused."""

    pid: int
    start_time: str


@dataclass
class SystemProcess:
    """An installation with its own home and port, which tests start and stop repeatedly."""

    home: Path
    mode: str = "embedded"
    demonstration: bool = True
    port: int = field(default_factory=lambda: find_free_port())
    name: str = "first"
    is_forked: bool = True
    """If False, the process imports the product itself, which takes seconds."""
    known_processes: set[ProcessIdentity] = field(default_factory=set)
    """Every process that has ever belonged to this system."""

    def __enter__(self) -> Self:
        """Start the system, marked as not new so that it does not run the first demo case."""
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
        arguments = ["run", *(["--demo"] if self.demonstration else []), "--mode", self.mode]
        self.process = start_reglament(arguments, environment, self._output_path, self.is_forked)

    def read_output(self) -> str:
        """Return everything that the system has written to the terminal."""
        return self._output_path.read_text()

    async def wait_until_ready(self) -> None:
        """Wait until the system reports that it is ready."""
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
        """Return True once the system has locked its home to start PostgreSQL."""
        lock = self.home / "postgres" / "lock"
        return lock.exists() and lock.read_text() == str(self.process.pid)

    def collect_processes(self) -> set[ProcessIdentity]:
        """Return the system's process and its current descendants, and remember them."""
        processes = find_process_tree(self.process.pid)
        self.known_processes |= processes
        return processes

    def find_postmaster_pids(self) -> list[int]:
        """Return the id of PostgreSQL's main process, or an empty list if it is down."""
        return self._find_children("postgres")

    def find_broker_pids(self) -> list[int]:
        """Return the id of the Kafka process, or an empty list if it is down."""
        return self._find_children("java")

    def _find_children(self, name: str) -> list[int]:
        child_pids = (r.pid for r in self.collect_processes() if _get_parent_pid(r.pid) == self.process.pid)
        return [pid for pid in child_pids if _get_process_name(pid) == name]

    def find_backend_pids(self) -> list[int]:
        """Return the ids of PostgreSQL's child processes."""
        postmasters = self.find_postmaster_pids()
        return [r.pid for r in self.collect_processes() if _get_parent_pid(r.pid) in postmasters]

    def kill(self) -> None:
        self.collect_processes()
        self.process.kill()
        self.process.wait()

    async def stop(self, stop_signal: signal.Signals) -> int:
        """Send a stop signal, wait for the system to exit and return its exit code."""
        self.collect_processes()
        self.process.send_signal(stop_signal)
        return await self.wait_for_exit()

    async def wait_for_exit(self) -> int:
        """Wait for the system to exit and return its exit code."""
        async with asyncio.timeout(TEST_TIMEOUT_SECONDS):
            while (code := self.process.poll()) is None:
                await asyncio.sleep(0.05)
        return code

    async def find_leftover_processes(self) -> set[ProcessIdentity]:
        """Return the system's processes that are still running after 20 seconds."""
        deadline = time.monotonic() + 20
        while (
            survivors := {r for r in self.known_processes if identify_process(r.pid) == r}
        ) and time.monotonic() < deadline:
            await asyncio.sleep(0.05)
        return survivors


def find_free_port() -> int:
    """Return a port that the OS gives to no other socket while the process starts or is down."""
    return find_free_ports(1)[0]


def find_process_tree(pid: int) -> set[ProcessIdentity]:
    """Return a process and all its descendants."""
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
    """Return the identity of the process with this id, or None if it has exited."""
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
    """Return the fields of /proc/pid/stat after the name: the state, the parent id and, at index 19, the start time."""
    try:
        return Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    except OSError:
        return []
