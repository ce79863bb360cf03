"""Lifecycle of an embedded installation: PostgreSQL, optionally Kafka, and all services on one port."""

import asyncio
import os
import socket
import sys
import time
from collections.abc import Awaitable, Callable, Sequence
from contextlib import ExitStack
from pathlib import Path
from typing import Literal

import uvloop

from deploy.child import ServerStartFailed
from deploy.kafka.broker import LocalKafkaBroker
from deploy.postgres.embedded import EmbeddedPostgres
from deploy.postgres.home_lock import PostgresAlreadyRunning, find_pid_holding_data_folder_lock, lock_data_folder
from deploy.postgres.provision import PostgresCluster
from reglament.embedded.system import EmbeddedSystem
from reglament.foreground import bind_port, ignore_stop_signals, stop_on_sigterm
from reglament.http_server import serve_app
from reglament.interpreter import tune_interpreter_after_startup
from reglament.service_apps import load_demo
from reglament.settings import Settings
from reglament.storage.external_postgres import find_external_postgres, prepare_external_postgres
from reglament.storage.home import InstallationHome
from reglament.storage.log_files import LogRotator
from reglament.storage.pending_restore import require_no_pending_restore
from shared.address import build_listener_url
from shared.kernel.runtime.disk_space import HOME_DISK_MONITOR
from shared.progress import track_progress
from shared.telemetry.log import log, log_to_file
from shared.telemetry.recording import record_spans
from shared.transport.cluster import KafkaCluster
from shared.web.connection_capacity import raise_open_file_limit

RunMode = Literal["embedded", "kafka"]
SERVER_CHECK_INTERVAL_SECONDS = 1.0
FAILED_RESTART_DELAY_SECONDS = 3.0
TaskToRunWhileServing = Callable[[str], Awaitable[None]]
"""Function that runs while the installation serves at the given URL. The installation stops when it returns."""


def serve_installation(
    home: InstallationHome, mode: RunMode, port: int, work: TaskToRunWhileServing, *, is_temporary: bool = False
) -> None:
    """Start the installation, run `work`, then stop everything. Call it from the main thread.

    `is_temporary` means that the data folder is deleted afterwards. Raises PostgresAlreadyRunning, PortUnavailable,
    KafkaUnavailable, ServerStartFailed, RequirementsNotMet or InstallationHomeUnusable.
    """
    require_no_pending_restore(home.path)
    log_to_file(home.path / "reglament.log")
    HOME_DISK_MONITOR.watch(home.path)
    stop_on_sigterm()
    raise_open_file_limit()
    if owner := find_pid_holding_data_folder_lock(home.path):
        raise PostgresAlreadyRunning(home.path, owner)
    with ExitStack() as progress, bind_port(port) as listener, ExitStack() as servers:
        progress.enter_context(track_progress("Starting the services", is_logged=not is_temporary))
        postgres = _start_postgres(home.path, is_temporary, servers)
        external_bootstrap = os.environ.get("KAFKA_BOOTSTRAP") if mode == "kafka" else None
        broker = (
            servers.enter_context(LocalKafkaBroker(home.path / "kafka"))
            if mode == "kafka" and not external_bootstrap
            else None
        )
        cluster = KafkaCluster(broker.bootstrap_servers) if broker else None
        system = EmbeddedSystem(home, postgres, _read_external_kafka(home) if external_bootstrap else cluster)
        servers.enter_context(record_spans(os.environ.get("OTEL_EXPORTER_OTLP_ENDPOINT")))
        with asyncio.Runner(loop_factory=uvloop.new_event_loop) as runner:
            own_servers = [s for s in (postgres, broker) if isinstance(s, EmbeddedPostgres | LocalKafkaBroker)]
            runner.run(_serve_embedded_system(system, listener, work, own_servers, progress))


def _read_external_kafka(home: InstallationHome) -> KafkaCluster:
    settings = Settings.from_environment({**os.environ, "DEMO": str(home.demonstration)})
    return KafkaCluster(settings.kafka_bootstrap, tls=settings.uses_kafka_tls, ca_file=settings.kafka_ca)


@track_progress("Starting PostgreSQL")
def _start_postgres(home: Path, is_temporary: bool, servers: ExitStack) -> PostgresCluster:
    """Start the bundled server, or prepare the operator's own. A temporary installation always gets the bundled one."""
    if not is_temporary and (external := asyncio.run(find_external_postgres(home))):
        servers.enter_context(lock_data_folder(home))
        asyncio.run(prepare_external_postgres(home, external))
        return external
    bundled = servers.enter_context(EmbeddedPostgres(home))
    if is_temporary:
        servers.callback(bundled.stop_immediately)
    return bundled


async def _serve_embedded_system(
    system: EmbeddedSystem,
    listener: socket.socket,
    work: TaskToRunWhileServing,
    servers: Sequence[EmbeddedPostgres | LocalKafkaBroker],
    progress: ExitStack,
) -> None:
    """Serve HTTP until `work` ends. `progress` holds the terminal's progress line, first for startup and later for shutdown."""
    url = build_listener_url(*listener.getsockname()[:2])
    watchdog = asyncio.ensure_future(_restart_dead_servers(servers, LogRotator(system.home.path)))
    try:
        app = await system.start()
        if demo := load_demo(system.nodes["intake"].clock, system.home.secret):
            await demo.add_agencies(system.nodes["intake"])
        tune_interpreter_after_startup()
        async with serve_app(app, listener) as server:
            system.home.save_running_server_info(url)
            progress.close()
            work_task = asyncio.ensure_future(work(url))
            await asyncio.wait({work_task, server, watchdog}, return_when=asyncio.FIRST_COMPLETED)
            for task in (work_task, watchdog):
                if task.done():
                    await task
            work_task.cancel()
    except asyncio.CancelledError:
        sys.stderr.write("\nStopping …\n")
        raise
    finally:
        ignore_stop_signals()
        progress.enter_context(track_progress("Stopping the services"))
        watchdog.cancel()
        system.home.delete_running_server_info()
        await system.stop()


async def _restart_dead_servers(servers: Sequence[EmbeddedPostgres | LocalKafkaBroker], logs: LogRotator) -> None:
    """Keep restarting servers that have died, rotate the log files and report a full disk.

    A restart must run in the main thread, so it blocks the event loop for about a second.
    """
    while True:
        await asyncio.sleep(SERVER_CHECK_INTERVAL_SECONDS)
        logs.rotate_logs_if_due(time.monotonic())
        HOME_DISK_MONITOR.alert_if_disk_state_changed()
        for server in servers:
            if not server.is_running:
                log("server-died", server=type(server).__name__)
                server.stop()
                try:
                    server.start()
                except PostgresAlreadyRunning, ServerStartFailed, OSError:
                    # Its last process has not exited yet, or the disk is full. Let requests be answered meanwhile.
                    await asyncio.sleep(FAILED_RESTART_DELAY_SECONDS)
