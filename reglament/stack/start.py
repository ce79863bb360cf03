"""`reglament stack`: run a multi-process installation on this machine, in the foreground."""

import asyncio
import os
import shutil
import sys
import time
from collections.abc import Mapping
from contextlib import ExitStack
from pathlib import Path

from rich.console import Console

from deploy.child import ServerStartFailed
from deploy.kafka.agencies import load_agencies
from deploy.kafka.jars import KafkaUnavailable
from deploy.postgres.embedded import AlreadyRunning, EmbeddedPostgres
from reglament.client.first_operator import told_if_needed
from reglament.foreground import PortUnavailable, bind_port, ignore_stop_signals, read_port, stop_on_sigterm
from reglament.gateway.upstreams import UPSTREAM_NAMES
from reglament.stack.compose import load_compose_services
from reglament.stack.control import REQUESTS_FOLDER, STATE_FILE, claim_home, create_initial_state
from reglament.stack.secret_files import write_secrets
from reglament.stack.servers import LocalServers
from reglament.stack.spawning import preload_service_code
from reglament.stack.supervisor import TICK_SECONDS, UPSTREAMS_FOLDER, Supervisor
from reglament.storage.home import Home, WrongInstallationKind
from reglament.storage.home_folder import HomeUnusable
from reglament.storage.log_files import LogRotator
from shared.eds.trust import load_trust_config
from shared.procedure.editions import InvalidRegulation
from shared.telemetry.log import configure_logging
from shared.web.connection_capacity import raise_open_file_limit

EXPECTED_ERRORS = (
    AlreadyRunning,
    PortUnavailable,
    KafkaUnavailable,
    ServerStartFailed,
    WrongInstallationKind,
    HomeUnusable,
    InvalidRegulation,
    ValueError,
)
MAX_STARTUP_FAILURES = 5
"""Startup is aborted when one process has failed this many times."""


def run_stack(brokers: int, counts: Mapping[str, int]) -> int:
    """Serve until stopped and return the exit code. `counts` is the number of processes by Compose service name."""
    console = Console()
    stop_on_sigterm()
    raise_open_file_limit()
    try:
        home, url = _open_home(), f"http://127.0.0.1:{_choose_gateway_port()}"
        if not home.demonstration:
            load_trust_config()  # Fail here on a bad trust file, not in the logs of processes that cannot start.
        with ExitStack() as exit_stack:
            console.print("Starting PostgreSQL, Kafka and the services …")
            servers, supervisor = _start_stack(home, url, brokers, counts, exit_stack)
            home.record_serving(url)
            console.print(f"Open [bold]{url}/[/]{asyncio.run(told_if_needed(url, home))}\n", highlight=False)
            console.print(f"`reglament ps` lists the processes. Data is in {home.path}. Press Ctrl-C to stop.")
            logs = LogRotator(home.path)
            while True:
                _supervise_once(servers, supervisor)
                logs.rotate_if_due(time.monotonic())
    except KeyboardInterrupt:
        console.print("Stopped.")
    except EXPECTED_ERRORS as error:
        sys.stderr.write(f"{error}\n")
        return 2
    return 0


def prepare_container_secrets() -> tuple[Path, Home]:
    """Write the secret files for containers, and record the URL at which the command line will find the installation.

    Return the secrets folder and the home. Raises WrongInstallationKind, HomeUnusable or PortUnavailable.
    """
    home = _open_home()
    if EmbeddedPostgres(home.path).owner_pid is None:
        home.record_serving(f"http://{os.environ.get('HOST') or '127.0.0.1'}:{read_port()}")
    return write_secrets(home, load_agencies()), home


def _open_home() -> Home:
    return Home.open(None, os.environ.get("DEMO") != "0")


def _start_stack(
    home: Home, url: str, brokers: int, counts: Mapping[str, int], exit_stack: ExitStack
) -> tuple[LocalServers, Supervisor]:
    """Start the servers and processes and wait until all are ready. `exit_stack` stops them in reverse order."""
    if claim_home(
        home.path, create_initial_state(url)
    ):  # Claim it first, so that `reglament down` works during startup.
        exit_stack.callback((home.path / STATE_FILE).unlink, missing_ok=True)
        shutil.rmtree(home.path / REQUESTS_FOLDER, ignore_errors=True)
    agency_grants = load_agencies()
    secrets = write_secrets(home, agency_grants)
    servers = LocalServers(home.path, brokers, (secrets / "kafka-admin").read_text())
    exit_stack.callback(servers.stop)
    with preload_service_code():
        servers.start()
    configure_logging(stream=exit_stack.enter_context((home.path / "stack.log").open("a", buffering=1)))
    exit_stack.callback(home.record_stopped)
    stack_variables = {**build_compose_variables(home), **servers.variables, "PORTAL_INTERFACE": url}
    supervisor = Supervisor(
        home.path,
        lambda overrides: load_compose_services({**stack_variables, **overrides}),
        counts,
        url,
        servers.list_processes,
    )
    exit_stack.callback(supervisor.stop)
    exit_stack.callback(ignore_stop_signals)
    while not supervisor.is_ready:
        _supervise_once(servers, supervisor)
        if name := supervisor.find_failing_process(MAX_STARTUP_FAILURES):
            raise ServerStartFailed(f"{name} fails to start", home.path / "logs" / f"{name}.log")
    return servers, supervisor


def build_compose_variables(home: Home) -> dict[str, str]:
    """Return the variables for docker-compose.yml, except the server addresses.

    As in Compose, the environment counts.
    """
    upstreams = {f"{s.upper()}_API_URLS": f"file:{home.path / UPSTREAMS_FOLDER / s}" for s in UPSTREAM_NAMES}
    telemetry = os.environ.get("OTEL_EXPORTER_OTLP_ENDPOINT", "")
    return {**os.environ, **upstreams, "DEMO": str(int(home.demonstration)), "OTEL_EXPORTER_OTLP_ENDPOINT": telemetry}


def _supervise_once(servers: LocalServers, supervisor: Supervisor) -> None:
    supervisor.tick()
    servers.restart_dead(time.monotonic())
    time.sleep(TICK_SECONDS)


def _choose_gateway_port() -> int:
    """Return the gateway's port after checking that it is free. Raises PortUnavailable."""
    with bind_port(read_port()) as listener:
        return int(listener.getsockname()[1])
