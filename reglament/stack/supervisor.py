"""Supervisor that runs the Compose services as local processes, scales them and keeps them running."""

import contextlib
import itertools
import time
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, replace
from pathlib import Path

from deploy.kafka.addresses import find_free_ports
from reglament.stack.child import Phase, SupervisedProcess
from reglament.stack.compose import COMPLETED, HEALTHY, ComposeService
from reglament.stack.control import ProcessRow, SupervisorRequest, create_initial_state, take_requests, write_state
from reglament.stack.spawning import ForkedProcess, is_ready_on_port, spawn
from reglament.storage.home_folder import write_privately
from shared.telemetry.log import log

TICK_SECONDS = 0.05
UPSTREAMS_FOLDER = "upstreams"


@dataclass
class Replica:
    """One process of a Compose service."""

    definition: ComposeService
    number: int
    port: int
    child: SupervisedProcess

    @property
    def service(self) -> str:
        return self.definition.command[-1]

    @property
    def role(self) -> str:
        return self.definition.command[1]

    @property
    def row(self) -> ProcessRow:
        child = self.child
        return ProcessRow(child.name, self.service, self.role, child.pid, self.port, child.phase is Phase.READY)


class Supervisor:
    """Starts each Compose service once its dependencies are met, and keeps `counts` processes of it (default: one).

    `compose` loads the services with the given variables. The gateway listens at `url`. The caller manages PostgreSQL
    and Kafka, and `list_servers` reports their status.
    """

    def __init__(
        self,
        home: Path,
        compose: Callable[[Mapping[str, str]], dict[str, ComposeService]],
        counts: Mapping[str, int],
        url: str,
        list_servers: Callable[[], Iterator[ProcessRow]],
    ) -> None:
        self._home, self._compose, self._list_servers = home, compose, list_servers
        self._state = create_initial_state(url)
        self._replicas: list[Replica] = []
        self._written: dict[Path, str] = {}
        (home / "logs").mkdir(exist_ok=True, mode=0o700)
        (home / UPSTREAMS_FOLDER).mkdir(exist_ok=True, mode=0o700)
        for definition in compose({}).values():
            self._scale(definition, counts.get(definition.name, 1))

    @property
    def replicas(self) -> tuple[Replica, ...]:
        return tuple(self._replicas)

    @property
    def is_ready(self) -> bool:
        return all(m.child.phase in (Phase.READY, Phase.DONE) for m in self._replicas)

    def find_failing_process(self, min_failures: int) -> str | None:
        """Return the name of a process that has failed this many times in quick succession, or None."""
        return next((m.child.name for m in self._replicas if m.child.failures >= min_failures), None)

    def tick(self) -> None:
        """Handle pending requests, advance every process, and write the state files if anything changed."""
        now = time.monotonic()
        for request in take_requests(self._home):
            self._handle_request(request, now)
        for replica in self._replicas:
            if replica.child.process is not None or self._may_start(replica.definition):
                self._tick_replica(replica, now)
        self._replicas = [m for m in self._replicas if m.child.phase is not Phase.DONE or m.definition.runs_once]
        with contextlib.suppress(OSError):  # The disk is full: try again on the next tick.
            self._write_state_files()

    def stop(self) -> None:
        """Stop the gateway first, then the APIs, then the workers."""
        for role in ("front", "api", "worker", "provision", "topics"):
            matching = [m for m in self._replicas if m.role == role]
            for replica in matching:
                replica.child.request_stop(time.monotonic(), restart=False)
            while any(m.child.process for m in matching):
                for replica in self._replicas:
                    replica.child.tick(time.monotonic())
                time.sleep(TICK_SECONDS / 5)

    # -- internals

    def _tick_replica(self, replica: Replica, now: float) -> None:
        before, pid = replica.child.phase, replica.child.pid
        replica.child.tick(now)
        if before is not Phase.LEAVING and pid and not replica.child.pid and not replica.definition.runs_once:
            log("process-died", process=replica.child.name, pid=pid)
        if before is Phase.STARTING and replica.child.phase is Phase.WAITING:
            replica.port = self._find_free_port() if replica.role != "front" else replica.port

    def _may_start(self, definition: ComposeService) -> bool:
        return all(self._is_dependency_met(other, condition) for other, condition in definition.depends_on.items())

    def _is_dependency_met(self, other: str, condition: str) -> bool:
        """Return True if a dependency is satisfied. PostgreSQL and Kafka always are, because they start first."""
        phases = [m.child.phase for m in self._replicas if m.definition.name == other]
        wanted = {HEALTHY: Phase.READY, COMPLETED: Phase.DONE}[condition]
        return not phases or any(phase is wanted for phase in phases)

    def _handle_request(self, request: SupervisorRequest, now: float) -> None:
        log("asked", what=request.do, name=request.name)
        if request.do == "scale" and (definition := self._compose({}).get(request.name)):
            self._scale(definition, request.count)
        for replica in self._replicas:
            if request.do == "restart" and (replica.child.name, replica.child.pid) == (request.name, request.pid):
                replica.child.request_stop(now, restart=True)

    def _scale(self, definition: ComposeService, count: int) -> None:
        """Start or stop processes to reach `count`. The highest numbers stop first, and free numbers are reused."""
        matching = sorted((m for m in self._replicas if m.definition.name == definition.name), key=lambda m: m.number)
        staying = [m for m in matching if not m.child.is_stopping_for_good]
        for replica in staying[count:]:
            replica.child.request_stop(time.monotonic(), restart=False)
        taken = {m.number for m in matching}
        free = (number for number in itertools.count(1) if number not in taken)
        for _ in range(count - len(staying)):
            self._replicas.append(self._create_replica(definition, next(free)))

    def _create_replica(self, definition: ComposeService, number: int) -> Replica:
        is_singleton = definition.runs_once or definition.name == "front"
        name = definition.name if is_singleton else f"{definition.name}-{number}"
        port = int(self._state.url.rpartition(":")[2]) if definition.name == "front" else self._find_free_port()
        child = SupervisedProcess(
            name, lambda: self._spawn(replica), lambda: is_ready_on_port(replica.port), runs_once=definition.runs_once
        )
        return (replica := Replica(definition, number, port, child))

    def _find_free_port(self) -> int:
        """Return a free port that is not assigned to another replica, which may not have bound its port yet."""
        assigned = {m.port for m in self._replicas}
        return next(port for port in find_free_ports(len(assigned) + 1) if port not in assigned)

    def _spawn(self, replica: Replica) -> ForkedProcess:
        """Start a replica with the Compose file's environment, its own port and its own secrets folder."""
        name = replica.child.name
        listen = f"{replica.definition.name.upper().replace('-', '_')}_LISTEN"
        overrides = {listen: f"127.0.0.1:{replica.port}", "SECRETS": str(self._home / "given" / name)}
        definition = self._compose(overrides)[replica.definition.name]
        return spawn(self._home, name, definition)

    def _write_state_files(self) -> None:
        rows = [*(m.row for m in self._replicas if not m.definition.runs_once), *self._list_servers()]
        apis = [m for m in self._replicas if m.role == "api"]
        for service in {m.service for m in apis}:
            ready = [m.port for m in apis if m.service == service and m.child.phase is Phase.READY]
            self._write_if_changed(
                self._home / UPSTREAMS_FOLDER / service, "".join(f"http://127.0.0.1:{port}\n" for port in ready)
            )
        if rows != self._state.processes:
            write_state(self._home, state := replace(self._state, processes=rows))
            self._state = state

    def _write_if_changed(self, path: Path, text: str) -> None:
        if self._written.get(path) != text:
            write_privately(path, text)
            self._written[path] = text
