"""`reglament run`: open a data folder, start all services and serve until the process is stopped."""

import asyncio
import os
import sys
from collections.abc import Awaitable, Callable
from typing import cast

from asyncpg import PostgresError
from rich.console import Console

from deploy.child import ServerStartFailed
from deploy.kafka.jars import KafkaUnavailable
from deploy.postgres.home_lock import PostgresAlreadyRunning
from deploy.requirements import RequirementsNotMet
from reglament.client.client import Answered
from reglament.client.connection import NotServing
from reglament.client.first_operator import told_if_needed
from reglament.embedded.serving import RunMode, serve_installation
from reglament.foreground import PortUnavailable, notify_service_manager, read_host, read_port
from reglament.operator_files import validate_operator_files_and_warn
from reglament.storage.home import InstallationHome, WrongInstallationKind
from reglament.storage.home_folder import InstallationHomeUnusable, find_data_folder
from services.notification.settings import check_mail_settings, check_sms_settings
from shared.address import require_https_if_public
from shared.environment import ConfigurationError
from shared.procedure.editions import InvalidRegulation
from shared.progress import track_progress
from shared.telemetry.kept_spans import load_span_store_limits

EXPECTED_ERRORS = (
    PostgresAlreadyRunning,
    PortUnavailable,
    KafkaUnavailable,
    ServerStartFailed,
    WrongInstallationKind,
    InstallationHomeUnusable,
    InvalidRegulation,
    Answered,
    NotServing,
    ConfigurationError,
    RequirementsNotMet,
    PostgresError,
    OSError,
)
RUN_MODES = ("embedded", "kafka")
SERVICE_API_NAMES_EXCEPT_INTAKE = ("expertise", "commission", "notification", "cabinet", "scoring", "agencies")
Greeting = Callable[[Console, str, InstallationHome], Awaitable[None]]
"""Prints how to begin, once the installation serves at the given URL."""


async def greet_operator(console: Console, url: str, home: InstallationHome) -> None:
    console.print(f"Open [bold]{url}/[/]{await told_if_needed(url, home)}", highlight=False)


def run_embedded_installation(demonstration: bool, mode: str, greet: Greeting) -> int:
    """Serve until the process is stopped, and return the exit code."""
    console = Console()

    async def run_after_server_starts(url: str) -> None:
        notify_service_manager()
        await greet(console, url, home)
        _print_locations(console, url, home)
        await asyncio.Event().wait()

    try:
        # A wrong file or setting must stop the start before anything is created or migrated.
        with track_progress("Checking the settings"):
            validate_operator_files_and_warn()
            check_mail_settings()
            if not demonstration:
                check_sms_settings()
                require_https_if_public(read_host())
            load_span_store_limits()
        chosen, is_new = parse_run_mode(mode), not os.access(find_data_folder() / "installation.json", os.F_OK)
        home = InstallationHome.open(None, demonstration)
        serve_installation(home, chosen, read_port(), run_after_server_starts)
    except KeyboardInterrupt:
        pass
    except PortUnavailable as error:
        if is_new:
            home.clear_demo_flag()
        return report_error(error)
    except PostgresAlreadyRunning as error:
        url, _ = home.read_running_server_info() or ("", "")
        return report_error(NotServing(f"Reglament is already running: open {url}/") if url else error)
    except EXPECTED_ERRORS as error:
        return report_error(error)
    console.print("Stopped.")
    return 0


def _print_locations(console: Console, url: str, home: InstallationHome) -> None:
    console.print(f"\nAPI documentation: {url}/api/intake/v1/docs", highlight=False)
    console.print(f"  and the same for {', '.join(SERVICE_API_NAMES_EXCEPT_INTAKE)}", highlight=False)
    console.print(f"Data is stored in {home.path}. Press Ctrl-C to stop.", highlight=False)
    console.print(f"\nThe portal: [bold]{url}/[/]", highlight=False)


def parse_run_mode(mode: str) -> RunMode:
    if mode not in RUN_MODES:
        raise ConfigurationError(f"there is no mode {mode}; there are: {', '.join(RUN_MODES)}")
    return cast("RunMode", mode)


def report_error(error: Exception) -> int:
    sys.stderr.writelines(f"{line}\n" for line in (error, *getattr(error, "__notes__", ())))
    return 2
