"""Part of the `day` benchmark: start `reglament stack` and read its use of CPU and memory."""

import asyncio
import re
from asyncio.subprocess import DEVNULL
from collections import Counter
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager, suppress
from dataclasses import dataclass
from pathlib import Path

import httpx

from deploy.postgres.embedded import EmbeddedPostgres
from reglament.client.client import Client
from reglament.stack.control import ProcessStatus, read_stack_state
from reglament.storage.home import InstallationHome
from tests.benchmarks.processes import list_process_tree, read_cpu_milliseconds, start_process

START_TIMEOUT_SECONDS = 300
POLL_SECONDS = 0.2


@dataclass
class RunningStack:
    pid: int
    home: InstallationHome
    operator: Client

    @property
    def url(self) -> httpx.URL:
        return self.operator.http.base_url

    @property
    def postgres(self) -> EmbeddedPostgres:
        return EmbeddedPostgres(self.home.path)

    def list_processes(self) -> list[ProcessStatus]:
        return read_stack_state(self.home.path).processes

    def read_cpu_milliseconds(self) -> Counter[str]:
        return self._sum_by_group(read_cpu_milliseconds)

    def read_memory_megabytes(self) -> Counter[str]:
        return self._sum_by_group(_read_memory_megabytes)

    def _sum_by_group(self, read_tree: Callable[[int], float]) -> Counter[str]:
        """Return a figure of each group of processes, such as `intake-api`, including the processes' children."""
        totals = Counter[str]()
        for process in self.list_processes():
            totals[_get_group(process)] += round(read_tree(process.pid)) if process.pid else 0
        totals["supervisor"] = round(read_tree(self.pid)) - totals.total()
        return totals


def _get_group(process: ProcessStatus) -> str:
    return re.sub(r"-\d+$", "", process.name)


def _read_memory_megabytes(pid: int) -> float:
    """Return the memory of a process tree. A shared page is divided among the processes that share it (PSS)."""
    kilobytes = 0
    for member in list_process_tree(pid):
        with suppress(OSError):  # The process has just exited.
            lines = Path(f"/proc/{member}/smaps_rollup").read_text().splitlines()
            kilobytes += sum(int(line.split()[1]) for line in lines if line.startswith("Pss:"))
    return kilobytes / 1024


@asynccontextmanager
async def run_stack(
    folder: Path, release: Path, *, is_demo: bool = True, **settings: str
) -> AsyncIterator[RunningStack]:
    """Run an installation as `make stack` does, with one broker and one process of each kind."""
    home = InstallationHome.open(folder, demonstration=is_demo)
    environment = {
        "REGLAMENT_HOME": str(folder),
        "HOST": "127.0.0.1",
        "PORT": "0",
        "DEMO": str(int(is_demo)),
        **settings,
    }
    async with start_process("reglament", "stack", release=release, stdout=DEVNULL, **environment) as process:
        async with asyncio.timeout(START_TIMEOUT_SECONDS):
            while not (serving := home.read_running_server_info()):
                assert process.returncode is None, "the stack did not start"
                await asyncio.sleep(POLL_SECONDS)
        async with httpx.AsyncClient(base_url=serving[0], timeout=60, trust_env=False) as http:
            yield RunningStack(process.pid, home, Client(http, home.issue_operator_token()))
