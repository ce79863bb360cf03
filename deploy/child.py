"""Child processes that never outlive the process that started them (Linux)."""

import contextlib
import ctypes
import os
import signal
import threading
from collections.abc import Callable, Iterator
from pathlib import Path

_PR_SET_PDEATHSIG = 1
_libc = ctypes.CDLL(None, use_errno=True)


def exit_with_parent(death_signal: signal.Signals, switch_user: Callable[[], None] | None = None) -> Callable[[], None]:
    """Return a `preexec_fn` that makes Linux send `death_signal` to the child when this process ends.

    `switch_user` runs before the signal is set up, because changing the user would clear that setting.

    Raises RuntimeError outside the main thread. Linux sends the signal when the forking thread ends, and other threads
    may end before the process does.
    """
    _require_main_thread()
    parent = os.getpid()

    def prepare_child_process() -> None:
        if switch_user is not None:
            switch_user()
        _libc.prctl(_PR_SET_PDEATHSIG, death_signal)
        if os.getppid() != parent:  # the parent exited before the signal was armed
            os._exit(1)

    return prepare_child_process


@contextlib.contextmanager
def defer_signals() -> Iterator[None]:
    """Delay Ctrl-C and SIGTERM until the `with` block ends. Raises RuntimeError outside the main thread.

    Use it when starting a child process. If a signal handler raises inside Python's fork hooks, the exception is lost
    or a lock stays held forever. The delay also lets the caller save a reference to the new child, so that the child is
    stopped on exit.
    """
    _require_main_thread()
    received_signals: list[int] = []
    try:
        with contextlib.ExitStack() as restore_handlers:
            for number in (signal.SIGINT, signal.SIGTERM):
                restore_handlers.callback(
                    signal.signal,
                    number,
                    signal.signal(number, lambda signal_number, _: received_signals.append(signal_number)),
                )
            yield
    finally:
        for deferred_signal in received_signals:
            signal.raise_signal(deferred_signal)


def _require_main_thread() -> None:
    if threading.current_thread() is not threading.main_thread():
        raise RuntimeError(
            "start servers from the main thread: Linux kills them when the thread that started them exits"
        )


class ServerStartFailed(RuntimeError):
    """A server failed to start. The message ends with the last lines of its log, if it wrote any."""

    def __init__(self, message: str, log: Path | None = None) -> None:
        super().__init__(f"{message}:\n{_read_log_tail(log)}" if log else message)


def _read_log_tail(log: Path) -> str:
    return log.read_text(errors="replace")[-2000:] if log.exists() else "(no log)"
