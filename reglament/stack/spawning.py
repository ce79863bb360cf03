"""How a composed service becomes a process of this machine: our command line with its command, its environment alone.

All are forked from the supervisor, which has loaded the code once: loading takes seconds, a fork none, and what they
have in common is in memory once.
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
from reglament.interpreter import tune_after_startup
from reglament.stack.compose import ComposeService
from reglament.stack.secret_files import SECRETS_FOLDER, copy_selected_secrets

PRELOADED_MODULE = "reglament.distributed.processes"
_PR_SET_NAME = 15


class ForkedProcess:
    """A child process of this one."""

    def __init__(self, pid: int) -> None:
        self.pid = pid
        self._exit_code: int | None = None

    def poll(self) -> int | None:
        """Its exit code, negative for a signal; None while it runs."""
        if self._exit_code is None:
            ended, status = os.waitpid(self.pid, os.WNOHANG)
            self._exit_code = os.waitstatus_to_exitcode(status) if ended else None
        return self._exit_code

    def send_signal(self, number: signal.Signals) -> None:
        if self.poll() is None:
            os.kill(self.pid, number)


@contextlib.contextmanager
def preload_service_code() -> Iterator[None]:
    """Load the code of all services beside what is done within."""
    thread = threading.Thread(target=importlib.import_module, args=(PRELOADED_MODULE,))
    thread.start()
    try:
        yield
    finally:
        thread.join()
        gc.collect()
        tune_after_startup()  # else the children's collectors touch, and so copy, what they share


def spawn(home: Path, name: str, service: ComposeService) -> ForkedProcess:
    """A process that writes to `home/logs/NAME.log` and is killed when this one ends; from the main thread alone."""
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
    """Never returns to what the parent was doing."""
    code = 1
    try:
        for number in (signal.SIGINT, signal.SIGTERM):
            signal.signal(number, signal.SIG_DFL)
        die_with_parent()
        os.setsid()  # Ctrl-C in the terminal is for the supervisor
        ctypes.CDLL(None).prctl(_PR_SET_NAME, name.encode())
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
    """`process …`; the command line's other commands are for people."""
    try:
        app(list(command[1:]))
    except SystemExit as exit_:
        return exit_.code if isinstance(exit_.code, int) else 1
    except BaseException:
        sys.excepthook(*sys.exc_info())
        return 1
    return 0


def _list_secret_names(folder: Path, service: ComposeService) -> Iterator[str]:
    """Those that the file names; who makes Kafka's users has to know the agencies' too."""
    yield from service.secrets
    if "kafka-admin" in service.secrets:
        yield from (path.name for path in folder.glob("kafka-*") if path.name not in service.secrets)


def is_ready_on_port(port: int) -> bool:
    """Whether a process here says that it can do its work."""
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=0.5)
    try:
        connection.request("GET", "/ready")
        return connection.getresponse().status == 200
    except (OSError, http.client.HTTPException):
        return False
    finally:
        connection.close()
