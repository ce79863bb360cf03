"""Run `reglament stack` as a separate process, and inspect, kill, scale, restart and stop it as an operator would."""

import asyncio
import json
import os
import signal
import time
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Self

import httpx

from deploy.postgres.embedded import EmbeddedPostgres
from reglament.settings import Settings
from reglament.stack.control import ProcessStatus, StackNotRunning, read_stack_state
from tests.faults.process import ProcessIdentity, find_free_port
from tests.faults.process import find_process_tree as family_of
from tests.faults.process import identify_process as process_of
from tests.support.cli import REGLAMENT_EXECUTABLE, start_reglament
from tests.support.waiting import TEST_TIMEOUT_SECONDS


@dataclass
class StackProcess:
    """A stack with its own home and port. `known_processes` holds every process that has ever belonged to it.

    `kept_down_at` is the last monotonic time at which a test deliberately kept a server down.
    """

    home: Path
    brokers: int = 1
    replicas: int = 2
    port: int = field(default_factory=find_free_port)
    known_processes: set[ProcessIdentity] = field(default_factory=set)
    kept_down_at: float = 0.0
    variables: dict[str, str] = field(default_factory=dict)

    def __enter__(self) -> Self:
        self.start()
        return self

    def start(self) -> None:
        """Start the stack with `replicas` workers and API processes per service."""
        self.home.mkdir(mode=0o700, parents=True, exist_ok=True)
        counts = ["--brokers", self.brokers, "--workers", self.replicas, "--apis", self.replicas]
        self.process = start_reglament(["stack", *map(str, counts)], self._environment, self._output_path)

    def __exit__(self, *_: object) -> None:
        self.known_processes |= family_of(self.process.pid)
        self.process.kill()
        self.process.wait()
        for survivor in {r for r in self.known_processes if process_of(r.pid) == r}:
            with suppress(ProcessLookupError):
                os.kill(survivor.pid, signal.SIGKILL)

    @property
    def url(self) -> str:
        return f"http://127.0.0.1:{self.port}"

    @property
    def _output_path(self) -> Path:
        return self.home.parent / "stack.out"

    @property
    def _environment(self) -> dict[str, str]:
        overrides = {"REGLAMENT_HOME": str(self.home), "PORT": str(self.port), "OTEL_EXPORTER_OTLP_ENDPOINT": ""}
        return (
            {name: value for name, value in os.environ.items() if name != "KAFKA_BOOTSTRAP"}
            | overrides
            | self.variables
        )

    @property
    def databases(self) -> Settings | AdministratorAccess:
        if "POSTGRES_HOST" in self.variables:
            return Settings.from_environment({**self.variables, "SECRETS": str(self.home / "secrets")})
        return AdministratorAccess(self.home)

    def list_processes(self) -> list[ProcessStatus]:
        """Return the stack's long-running processes, as `reglament ps` lists them."""
        try:
            return read_stack_state(self.home).processes
        except StackNotRunning:
            assert self.process.poll() is None, f"it ended by itself:\n{self._output_path.read_text()}"
            return []

    async def wait_until_ready(self) -> float:
        """Wait until the whole stack is ready, and return how many seconds that took."""
        started_at = time.monotonic()
        async with httpx.AsyncClient(base_url=self.url, timeout=5) as http, asyncio.timeout(TEST_TIMEOUT_SECONDS):
            while not ((rows := self.list_processes()) and all(r.ready for r in rows) and await self._is_ready(http)):
                await asyncio.sleep(0.05)
        return time.monotonic() - started_at

    async def _is_ready(self, http: httpx.AsyncClient) -> bool:
        with suppress(httpx.TransportError):
            return (await http.get("/ready")).is_success
        return False

    async def kill(self, row: ProcessStatus) -> None:
        self.known_processes |= family_of(self.process.pid)
        if row.pid:
            with suppress(ProcessLookupError):
                os.kill(row.pid, signal.SIGKILL)

    async def run_cli(self, *command: str, exit_codes: tuple[int, ...] = (0,)) -> Any:
        """Run a `reglament` command and assert its exit code. With `--json`, return its parsed output."""
        running = await asyncio.create_subprocess_exec(
            REGLAMENT_EXECUTABLE,
            *command,
            env=self._environment,
            stdout=asyncio.subprocess.PIPE,
            stderr=asyncio.subprocess.PIPE,
        )
        out, errors = await running.communicate()
        assert running.returncode in exit_codes, f"{command}: {out.decode()[-3000:]}{errors.decode()[-3000:]}"
        return json.loads(out) if "--json" in command else None

    async def find_leftover_processes(self) -> set[ProcessIdentity]:
        """Return the stack's processes that are still running after 20 seconds."""
        deadline = time.monotonic() + 20
        while (
            survivors := {r for r in self.known_processes if process_of(r.pid) == r}
        ) and time.monotonic() < deadline:
            await asyncio.sleep(0.05)
        return survivors


class AdministratorAccess:
    """Connects to a stack's databases as the administrator: through the socket, without a password."""

    def __init__(self, home: Path) -> None:
        self._postgres = EmbeddedPostgres(home)

    def build_database_dsn(self, database: str, user: str = "postgres") -> str:
        return self._postgres.build_database_dsn(database)
