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
    """A `preexec_fn` after which the kernel sends `death` to the child when this process ends, however it ends.

    `become` changes the child's identity first, since such a change clears the death signal.
    The kernel watches the thread that forked, so another one than the main thread is refused with RuntimeError.
    """
    _require_main_thread()
    parent = os.getpid()

    def prepare_child() -> None:
        if switch_user is not None:
            switch_user()
        _libc.prctl(_PR_SET_PDEATHSIG, death_signal)
        if os.getppid() != parent:  # it ended before the signal was armed
            os._exit(1)

    return prepare_child


@contextlib.contextmanager
def defer_signals() -> Iterator[None]:
    """Within, Ctrl-C and SIGTERM wait until it is over; from the main thread, else RuntimeError.

    For forks: what a signal's handler raises in the hooks that Python calls around a fork is swallowed, or leaves a lock
    of theirs taken for ever. And for noting down the child, so that it is stopped too.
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
        raise RuntimeError("start servers from the main thread: the kernel ends them together with the starting thread")


class ServerStartFailed(RuntimeError):
    """A server didn't come up; the message ends with its log, where it came so far."""

    def __init__(self, message: str, log: Path | None = None) -> None:
        super().__init__(f"{message}:\n{_read_log_tail(log)}" if log else message)


def _read_log_tail(log: Path) -> str:
    return log.read_text(errors="replace")[-2000:] if log.exists() else "(no log)"
