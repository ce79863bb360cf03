"""Run a Compose service as a local process, with only its own command and environment.

Every process is forked from the supervisor, which imports the code once. This saves seconds per start and lets the
processes share memory.
"""

import contextlib
import ctypes
import gc
import http.client
import importlib
import os
import signal
import sys
import threading
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import NoReturn

from deploy.child import exit_with_parent
from reglament.distributed.commands import app
from reglament.interpreter import tune_interpreter_after_startup
from reglament.stack.compose import ComposeService
from reglament.stack.secret_files import copy_selected_secrets
from reglament.storage.passwords import SECRETS_FOLDER
from shared.contracts.topics import SERVICES
from shared.telemetry.log import log_to_file

_PRCTL_SET_PROCESS_NAME = 15


class ForkedProcess:
    """Handle of a child process created with `os.fork`."""

    def __init__(self, pid: int) -> None:
        self.pid = pid
        self._exit_code: int | None = None

    def poll(self) -> int | None:
        """Return the exit code (negative for a signal), or None while the process is running."""
        if self._exit_code is None:
            ended, status = os.waitpid(self.pid, os.WNOHANG)
            self._exit_code = os.waitstatus_to_exitcode(status) if ended else None
        return self._exit_code

    def send_signal(self, number: signal.Signals) -> None:
        if self.poll() is None:
            os.kill(self.pid, number)


def import_service_code(demonstration: bool) -> None:
    from reglament.service_apps import import_service

    for name in (*SERVICES, "portal"):
        import_service(name)
    modules = ["reglament.distributed.processes"]
    if demonstration:
        modules += ("reglament.demo.attachment", "reglament.demo.api", "reglament.demo.register")
    for module in modules:
        importlib.import_module(module)


@contextlib.contextmanager
def preload_service_code(demonstration: bool) -> Iterator[None]:
    """Import the code of all services in a background thread while the `with` block runs."""
    thread = threading.Thread(target=import_service_code, args=(demonstration,))
    thread.start()
    try:
        yield
    finally:
        thread.join()
        gc.collect()
        tune_interpreter_after_startup()  # Otherwise garbage collection in the children would copy the shared memory pages.


def spawn_service_process(home: Path, name: str, service: ComposeService) -> ForkedProcess:
    """Fork a child process that logs to `home/logs/NAME.log` and is killed when its parent exits.

    Call this only from the main thread.
    """
    copy_selected_secrets(
        home / SECRETS_FOLDER, _list_secret_names(home / SECRETS_FOLDER, service), Path(service.environment["SECRETS"])
    )
    die_with_parent = exit_with_parent(signal.SIGKILL)
    sys.stdout.flush()
    sys.stderr.flush()
    if (pid := os.fork()) == 0:
        _run_in_child(home / "logs" / f"{name}.log", name, service, die_with_parent)
    return ForkedProcess(pid)


def _run_in_child(log_file: Path, name: str, service: ComposeService, die_with_parent: Callable[[], None]) -> NoReturn:
    """Set up the forked child, run its command and exit. This never returns to the parent's code."""
    code = 1
    try:
        for number in (signal.SIGINT, signal.SIGTERM):
            signal.signal(number, signal.SIG_DFL)
        die_with_parent()
        os.setsid()  # Ctrl-C in the terminal must reach only the supervisor.
        ctypes.CDLL(None).prctl(_PRCTL_SET_PROCESS_NAME, name.encode())
        log_to_file(log_file)  # first, while standard error is still the terminal
        _redirect_standard_streams(log_file)
        os.environ.clear()
        os.environ.update({"PATH": os.defpath, **service.environment})
        code = _run_process_command(service.command)
    finally:
        sys.stdout.flush()
        os._exit(code)


def _redirect_standard_streams(log_file: Path) -> None:
    devnull_fd, log_fd = (
        os.open(os.devnull, os.O_RDONLY),
        os.open(log_file, os.O_WRONLY | os.O_APPEND | os.O_CREAT, 0o600),
    )
    for number, target in enumerate((devnull_fd, log_fd, log_fd)):
        os.dup2(target, number)


def _run_process_command(command: tuple[str, ...]) -> int:
    """Run a `reglament process` command and return its exit code. Other commands are not supported here."""
    try:
        app(list(command[1:]))
    except SystemExit as exit_:
        return exit_.code if isinstance(exit_.code, int) else 1
    except BaseException:
        sys.excepthook(*sys.exc_info())
        return 1
    return 0


def _list_secret_names(folder: Path, service: ComposeService) -> Iterator[str]:
    """Yield the names of the secrets that the Compose file lists for a service.

    The process that creates Kafka users also gets the Kafka passwords of external government agencies.
    """
    yield from service.secrets
    if "kafka-admin" in service.secrets:
        yield from (path.name for path in folder.glob("kafka-*") if path.name not in service.secrets)


def is_ready_at(address: str) -> bool:
    """Return True if the process at this `host:port` answers /ready with 200."""
    connection = http.client.HTTPConnection(address, timeout=0.5)
    try:
        connection.request("GET", "/ready")
        return connection.getresponse().status == 200
    except OSError, http.client.HTTPException:
        return False
    finally:
        connection.close()
