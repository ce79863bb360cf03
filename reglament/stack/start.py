"""`reglament stack`: run a multi-process installation on this machine, in the foreground."""

import asyncio
import os
import shutil
import sys
import time
from collections.abc import Mapping
from contextlib import ExitStack
from pathlib import Path

from asyncpg import PostgresError
from rich.console import Console

from deploy.child import ServerStartFailed
from deploy.kafka.agencies import list_agencies_without_password_file, read_agency_passwords
from deploy.kafka.agency_listener import AgencyListener, load_agency_listener
from deploy.kafka.jars import KafkaUnavailable
from deploy.postgres.home_lock import PostgresAlreadyRunning, find_pid_holding_data_folder_lock
from deploy.requirements import RequirementsNotMet
from reglament.client.first_operator import told_if_needed
from reglament.foreground import (
    PortUnavailable,
    bind_port,
    ignore_stop_signals,
    notify_service_manager,
    read_host,
    read_port,
    stop_on_sigterm,
)
from reglament.gateway.upstream_names import UPSTREAM_NAMES
from reglament.operator_files import validate_operator_files_and_warn
from reglament.settings import Settings
from reglament.stack.compose import load_compose_services
from reglament.stack.control import (
    SUPERVISOR_REQUESTS_FOLDER,
    SUPERVISOR_STATE_FILE,
    claim_data_folder_for_supervisor,
    create_initial_stack_state,
)
from reglament.stack.secret_files import write_secrets
from reglament.stack.servers import LocalServers
from reglament.stack.spawning import preload_service_code
from reglament.stack.supervisor import (
    IDLE_LOOP_INTERVAL_SECONDS,
    SUPERVISOR_LOOP_INTERVAL_SECONDS,
    UPSTREAM_URL_FILES_FOLDER,
    Supervisor,
)
from reglament.storage.home import InstallationHome, WrongInstallationKind
from reglament.storage.home_folder import InstallationHomeUnusable
from reglament.storage.log_files import LogRotator
from reglament.storage.pending_restore import require_no_pending_restore
from services.notification.settings import check_mail_settings, check_sms_settings
from shared.address import build_listener_url, require_https_if_public
from shared.eds.trust import load_trust_config
from shared.environment import ConfigurationError, read_secret_file
from shared.kernel.runtime.disk_space import HOME_DISK_MONITOR
from shared.procedure.editions import InvalidRegulation
from shared.progress import track_progress
from shared.telemetry.kept_spans import load_span_store_limits
from shared.telemetry.log import log_to_file
from shared.web.connection_capacity import raise_open_file_limit

EXPECTED_ERRORS = (
    PostgresAlreadyRunning,
    PortUnavailable,
    KafkaUnavailable,
    ServerStartFailed,
    RequirementsNotMet,
    PostgresError,
    WrongInstallationKind,
    InstallationHomeUnusable,
    InvalidRegulation,
    ConfigurationError,
    ValueError,
    OSError,
)
LOOPBACK_PROXIES = "127.0.0.1,::1"
"""The Compose file also trusts the gateway of its network. Without Docker, that address may be another machine's."""
MAX_STARTUP_FAILURES = 5
"""Startup is aborted when one process has failed this many times."""


def run_stack(brokers: int, counts: Mapping[str, int]) -> int:
    """Serve until stopped and return the exit code. `counts` is the number of processes by Compose service name."""
    console = Console()
    stop_on_sigterm()
    raise_open_file_limit()
    try:
        validate_operator_files_and_warn()
        load_span_store_limits()
        read_agency_passwords()  # Fail here, not in the log of the process that creates the Kafka users.
        listener = _load_agency_listener_and_warn(brokers)
        home, url = _open_data_folder(), _choose_gateway_url()
        require_no_pending_restore(home.path)
        if not home.demonstration:
            require_https_if_public(read_host())
            load_trust_config()  # Fail here on a bad trust file, not in the logs of processes that cannot start.
        with ExitStack() as exit_stack:
            console.print("Starting PostgreSQL, Kafka and the services …")
            servers, supervisor = _start_stack(home, url, brokers, listener, counts, exit_stack)
            home.save_running_server_info(url)
            notify_service_manager()
            _print_addresses(console, home, url, listener)
            logs = LogRotator(home.path)
            while True:
                _run_supervisor_iteration(servers, supervisor)
                logs.rotate_logs_if_due(time.monotonic())
    except KeyboardInterrupt:
        console.print("Stopped.")
    except EXPECTED_ERRORS as error:
        sys.stderr.write(f"{error}\n")
        return 2
    return 0


def _print_addresses(console: Console, home: InstallationHome, url: str, listener: AgencyListener | None) -> None:
    console.print(f"Open [bold]{url}/[/]{asyncio.run(told_if_needed(url, home))}\n", highlight=False)
    if listener:
        console.print(f"Agencies reach Kafka at {','.join(map(str, listener.addresses))}.", markup=False)
    console.print(f"`reglament ps` lists the processes. Data is in {home.path}. Press Ctrl-C to stop.")


def prepare_container_secrets() -> tuple[Path, InstallationHome]:
    """Write the secret files for containers, and record the URL at which the command line will find the installation.

    Return the secrets folder and the data folder. Raises WrongInstallationKind, InstallationHomeUnusable,
    PortUnavailable, InvalidRegulation or ConfigurationError.
    """
    _load_agency_listener_and_warn(brokers=1)
    home = _open_data_folder()
    if find_pid_holding_data_folder_lock(home.path) is None:
        home.save_running_server_info(build_listener_url(read_host(), read_port()))
    return write_secrets(home, list_agencies_without_password_file()), home


def _load_agency_listener_and_warn(brokers: int) -> AgencyListener | None:
    listener = load_agency_listener(brokers)
    for problem in listener.list_certificate_problems() if listener else ():
        sys.stderr.write(f"warning: {problem}\n")
    return listener


def _open_data_folder() -> InstallationHome:
    """Without DEMO, an existing installation keeps its kind, and a new one is real. Raises ConfigurationError."""
    return InstallationHome.open(None, Settings.from_environment({"DEMO": os.environ.get("DEMO", "")}).requested_kind)


@track_progress("Starting the stack", is_logged=True)
def _start_stack(
    home: InstallationHome,
    url: str,
    brokers: int,
    listener: AgencyListener | None,
    counts: Mapping[str, int],
    exit_stack: ExitStack,
) -> tuple[LocalServers, Supervisor]:
    """Start the servers and processes and wait until all are ready. `exit_stack` stops them in reverse order."""
    if claim_data_folder_for_supervisor(
        home.path, create_initial_stack_state(url)
    ):  # Claim it first, so that `reglament down` works during startup.
        exit_stack.callback((home.path / SUPERVISOR_STATE_FILE).unlink, missing_ok=True)
        shutil.rmtree(home.path / SUPERVISOR_REQUESTS_FOLDER, ignore_errors=True)
    secrets = write_secrets(home, list_agencies_without_password_file())
    check_mail_settings({**os.environ, "SMTP_PASSWORD": "", "SECRETS": str(secrets)})  # Fail early.
    if not home.demonstration:
        check_sms_settings({**os.environ, "SMS_PASSWORD": "", "SECRETS": str(secrets)})
    servers = LocalServers(home.path, brokers, read_secret_file(secrets / "kafka-admin"), listener)
    exit_stack.callback(servers.stop)
    with preload_service_code(home.demonstration):
        servers.start()
    log_to_file(home.path / "stack.log")
    HOME_DISK_MONITOR.watch(home.path)
    exit_stack.callback(home.delete_running_server_info)
    stack_variables = {**build_compose_variables(home), **servers.compose_variables, "PORTAL_INTERFACE": url}
    supervisor = Supervisor(
        home.path,
        lambda overrides: load_compose_services({**stack_variables, **overrides}),
        counts,
        url,
        servers.list_processes,
    )
    exit_stack.callback(supervisor.stop)
    exit_stack.callback(ignore_stop_signals)
    _wait_for_processes(home, servers, supervisor)
    return servers, supervisor


def _wait_for_processes(home: InstallationHome, servers: LocalServers, supervisor: Supervisor) -> None:
    """Supervise until every process is ready. After an upgrade, migrations and read models can make that take long."""
    with track_progress("Starting the services", unit="processes") as progress:
        while not supervisor.is_ready:
            readiness = supervisor.readiness_by_process
            progress.title = f"Starting {next(name for name, is_ready in readiness.items() if not is_ready)}"
            progress.done, progress.total = sum(readiness.values()), len(readiness)
            _run_supervisor_iteration(servers, supervisor)
            if name := supervisor.find_failing_process(MAX_STARTUP_FAILURES):
                raise ServerStartFailed(f"{name} fails to start", home.path / "logs" / f"{name}.log")


def build_compose_variables(home: InstallationHome) -> dict[str, str]:
    """Return the values to substitute in docker-compose.yml, except the server addresses.

    Environment variables are included, as they are in Docker Compose.
    """
    upstreams = {f"{s.upper()}_API_URLS": f"file:{home.path / UPSTREAM_URL_FILES_FOLDER / s}" for s in UPSTREAM_NAMES}
    telemetry = os.environ.get("OTEL_EXPORTER_OTLP_ENDPOINT", "")
    return {
        **os.environ,
        **upstreams,
        "DEMO": str(int(home.demonstration)),
        "CONTAINER_HOSTS": "",
        "OTEL_EXPORTER_OTLP_ENDPOINT": telemetry,
        "FORWARDED_ALLOW_IPS": os.environ.get("FORWARDED_ALLOW_IPS") or LOOPBACK_PROXIES,
    }


def _run_supervisor_iteration(servers: LocalServers, supervisor: Supervisor) -> None:
    HOME_DISK_MONITOR.alert_if_disk_state_changed()
    supervisor.run_iteration()
    servers.restart_dead_servers(time.monotonic())
    time.sleep(IDLE_LOOP_INTERVAL_SECONDS if supervisor.is_ready else SUPERVISOR_LOOP_INTERVAL_SECONDS)


def _choose_gateway_url() -> str:
    """Return the gateway's URL after checking that its port is free. Raises PortUnavailable."""
    with bind_port(read_port()) as listener:
        return build_listener_url(*listener.getsockname()[:2])
