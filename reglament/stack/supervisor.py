"""Supervisor that runs the Compose services as local processes, scales them and keeps them running."""

import contextlib
import itertools
import json
import time
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, replace
from pathlib import Path

from deploy.kafka.addresses import find_free_ports
from reglament.foreground import read_host
from reglament.stack.compose import DEPENDS_ON_COMPLETED_CONDITION, DEPENDS_ON_HEALTHY_CONDITION, ComposeService
from reglament.stack.control import (
    ProcessStatus,
    SupervisorRequest,
    create_initial_stack_state,
    pop_supervisor_requests,
    write_stack_state,
)
from reglament.stack.spawning import ForkedProcess, is_ready_at, spawn_service_process
from reglament.stack.supervised_process import ProcessPhase, SupervisedProcess
from reglament.storage.home_folder import write_owner_only_file
from shared.address import bracket_ipv6_address
from shared.progress import track_progress
from shared.telemetry.log import log

SUPERVISOR_LOOP_INTERVAL_SECONDS = 0.05
IDLE_LOOP_INTERVAL_SECONDS = 0.25
"""The interval while every process is ready."""
UPSTREAM_URL_FILES_FOLDER = "upstreams"
PROMETHEUS_TARGETS_FILE = "prometheus-targets.json"
"""The processes' addresses, in the format of Prometheus's file-based service discovery."""


@dataclass
class ServiceReplica:
    """One process of a Compose service."""

    definition: ComposeService
    number: int
    port: int
    child: SupervisedProcess

    @property
    def service_name(self) -> str:
        return self.definition.command[-1]

    @property
    def process_role(self) -> str:
        return self.definition.command[1]

    @property
    def process_status(self) -> ProcessStatus:
        child = self.child
        return ProcessStatus(
            child.name, self.service_name, self.process_role, child.pid, self.port, child.phase is ProcessPhase.READY
        )


class Supervisor:
    """Runs the services of docker-compose.yml as local processes, starting each once its dependencies are met.

    - `compose`: a function that loads the Compose services with the given variables substituted.
    - `counts`: how many processes to keep running for each service. The default is one.
    - `url`: where the gateway listens.
    - `list_servers`: a function that reports the status of PostgreSQL and Kafka, which the caller manages.
    """

    def __init__(
        self,
        home: Path,
        compose: Callable[[Mapping[str, str]], dict[str, ComposeService]],
        counts: Mapping[str, int],
        url: str,
        list_servers: Callable[[], Iterator[ProcessStatus]],
    ) -> None:
        self._home, self._compose, self._list_servers = home, compose, list_servers
        self._state = create_initial_stack_state(url)
        self._replicas: list[ServiceReplica] = []
        self._written: dict[Path, str] = {}
        (home / "logs").mkdir(exist_ok=True, mode=0o700)
        (home / UPSTREAM_URL_FILES_FOLDER).mkdir(exist_ok=True, mode=0o700)
        for definition in compose({}).values():
            self._scale_service(definition, counts.get(definition.name, 1))

    @property
    def replicas(self) -> tuple[ServiceReplica, ...]:
        return tuple(self._replicas)

    @property
    def is_ready(self) -> bool:
        return all(self.readiness_by_process.values())

    @property
    def readiness_by_process(self) -> dict[str, bool]:
        """Whether each process is ready, by name. A one-time job counts as ready once it has finished."""
        return {m.child.name: m.child.phase in (ProcessPhase.READY, ProcessPhase.DONE) for m in self._replicas}

    def find_failing_process(self, min_failures: int) -> str | None:
        """Return the name of a process that has failed this many times in quick succession, or None."""
        return next((m.child.name for m in self._replicas if m.child.failures >= min_failures), None)

    def run_iteration(self) -> None:
        """Handle pending requests, advance every process, and write the state files if anything changed."""
        now = time.monotonic()
        for request in pop_supervisor_requests(self._home):
            self._handle_request(request, now)
        for replica in self._replicas:
            if replica.child.process is not None or self._may_start_service(replica.definition):
                self._advance_replica_state(replica, now)
        self._replicas = [
            m for m in self._replicas if m.child.phase is not ProcessPhase.DONE or m.definition.is_one_time_job
        ]
        with contextlib.suppress(OSError):  # The disk is full: try again on the next tick.
            self._write_state_files()

    @track_progress("Stopping the services")
    def stop(self) -> None:
        """Stop the gateway first, then the APIs, then the workers."""
        for role in ("front", "api", "worker", "provision", "topics"):
            matching = [m for m in self._replicas if m.process_role == role]
            for replica in matching:
                replica.child.request_stop(time.monotonic(), restart=False)
            while any(m.child.process for m in matching):
                for replica in self._replicas:
                    replica.child.advance_process_state(time.monotonic())
                time.sleep(SUPERVISOR_LOOP_INTERVAL_SECONDS / 5)

    # -- internals

    def _advance_replica_state(self, replica: ServiceReplica, now: float) -> None:
        before, pid = replica.child.phase, replica.child.pid
        replica.child.advance_process_state(now)
        if (
            before is not ProcessPhase.LEAVING
            and pid
            and not replica.child.pid
            and not replica.definition.is_one_time_job
        ):
            log("process-died", process=replica.child.name, pid=pid)
        if before is ProcessPhase.STARTING and replica.child.phase is ProcessPhase.WAITING:
            replica.port = self._find_free_port() if replica.process_role != "front" else replica.port

    def _may_start_service(self, definition: ComposeService) -> bool:
        return all(self._is_dependency_met(other, condition) for other, condition in definition.depends_on.items())

    def _is_dependency_met(self, other: str, condition: str) -> bool:
        """Return True if a dependency is satisfied. PostgreSQL and Kafka always are, because they start first."""
        phases = [m.child.phase for m in self._replicas if m.definition.name == other]
        wanted = {DEPENDS_ON_HEALTHY_CONDITION: ProcessPhase.READY, DEPENDS_ON_COMPLETED_CONDITION: ProcessPhase.DONE}[
            condition
        ]
        return not phases or any(phase is wanted for phase in phases)

    def _handle_request(self, request: SupervisorRequest, now: float) -> None:
        log("asked", what=request.do, name=request.name)
        if request.do == "scale" and (definition := self._compose({}).get(request.name)):
            self._scale_service(definition, request.count)
        for replica in self._replicas:
            if request.do == "restart" and (replica.child.name, replica.child.pid) == (request.name, request.pid):
                replica.child.request_stop(now, restart=True)

    def _scale_service(self, definition: ComposeService, count: int) -> None:
        """Start or stop a service's processes until `count` are running.

        The processes are numbered. Those with the highest numbers stop first, and new ones reuse free numbers.
        """
        matching = sorted((m for m in self._replicas if m.definition.name == definition.name), key=lambda m: m.number)
        staying = [m for m in matching if not m.child.is_stopping_permanently]
        for replica in staying[count:]:
            replica.child.request_stop(time.monotonic(), restart=False)
        taken = {m.number for m in matching}
        free = (number for number in itertools.count(1) if number not in taken)
        for _ in range(count - len(staying)):
            self._replicas.append(self._create_replica(definition, next(free)))

    def _create_replica(self, definition: ComposeService, number: int) -> ServiceReplica:
        is_singleton = definition.is_one_time_job or definition.name == "front"
        name = definition.name if is_singleton else f"{definition.name}-{number}"
        port = int(self._state.url.rpartition(":")[2]) if definition.name == "front" else self._find_free_port()
        child = SupervisedProcess(
            name,
            lambda: self._spawn_replica(replica),
            lambda: is_ready_at(self._format_address(replica)),
            runs_once=definition.is_one_time_job,
        )
        return (replica := ServiceReplica(definition, number, port, child))

    def _find_free_port(self) -> int:
        """Return a free port that is not assigned to another replica, which may not have bound its port yet."""
        assigned = {m.port for m in self._replicas}
        return next(port for port in find_free_ports(len(assigned) + 1) if port not in assigned)

    def _format_address(self, replica: ServiceReplica) -> str:
        """Return the `host:port` at which this machine reaches a replica."""
        is_gateway = replica.definition.name == "front"
        return self._state.url.removeprefix("http://") if is_gateway else f"127.0.0.1:{replica.port}"

    def _spawn_replica(self, replica: ServiceReplica) -> ForkedProcess:
        """Start a replica with the Compose file's environment, its own port and its own secrets folder."""
        name = replica.child.name
        listen = f"{replica.definition.name.upper().replace('-', '_')}_LISTEN"
        host = bracket_ipv6_address(read_host()) if replica.definition.name == "front" else "127.0.0.1"
        overrides = {listen: f"{host}:{replica.port}", "SECRETS": str(self._home / "given" / name)}
        definition = self._compose(overrides)[replica.definition.name]
        return spawn_service_process(self._home, name, definition)

    def _write_state_files(self) -> None:
        rows = [*(m.process_status for m in self._replicas if not m.definition.is_one_time_job), *self._list_servers()]
        apis = [m for m in self._replicas if m.process_role == "api"]
        for service in {m.service_name for m in apis}:
            ready = [m.port for m in apis if m.service_name == service and m.child.phase is ProcessPhase.READY]
            self._write_if_changed(
                self._home / UPSTREAM_URL_FILES_FOLDER / service,
                "".join(f"http://127.0.0.1:{port}\n" for port in ready),
            )
        if rows != self._state.processes:
            self._write_if_changed(self._home / PROMETHEUS_TARGETS_FILE, self._format_prometheus_targets())
            write_stack_state(self._home, state := replace(self._state, processes=rows))
            self._state = state

    def _format_prometheus_targets(self) -> str:
        return json.dumps(
            [
                {
                    "targets": [self._format_address(m)],
                    "labels": {"process": m.definition.name, "instance": m.child.name},
                }
                for m in self._replicas
                if not m.definition.is_one_time_job
            ]
        )

    def _write_if_changed(self, path: Path, text: str) -> None:
        if self._written.get(path) != text:
            write_owner_only_file(path, text)
            self._written[path] = text
