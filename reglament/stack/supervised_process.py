"""State machine of one supervised process: start it, detect readiness, restart it when it exits, stop it gracefully."""

import signal
from collections.abc import Callable
from dataclasses import dataclass
from enum import StrEnum
from typing import Protocol

from deploy.child import defer_signals

MIN_RESTART_DELAY_SECONDS = 0.1
MAX_RESTART_DELAY_SECONDS = 10.0
"""Upper limit of the restart backoff. A process that ran for longer than this resets the backoff."""

TRAFFIC_DRAIN_SECONDS = 0.3
"""Time for the gateway to learn that a process is about to stop."""
KILL_TIMEOUT_SECONDS = 10.0
"""Time that a process has to finish its work after SIGTERM, before it is killed."""


class ProcessHandle(Protocol):
    @property
    def pid(self) -> int: ...

    def poll(self) -> int | None:
        """Return the exit code, or None while the process is running."""
        ...

    def send_signal(self, number: signal.Signals) -> None: ...


class ProcessPhase(StrEnum):
    WAITING = "waiting"
    STARTING = "starting"
    READY = "ready"
    LEAVING = "leaving"
    DONE = "done"


@dataclass
class SupervisedProcess:
    """One supervised process. `spawn` starts it and `is_ready` probes it.

    If `runs_once` is true, it is not restarted after a successful exit.
    """

    name: str
    spawn: Callable[[], ProcessHandle]
    is_ready: Callable[[], bool]
    runs_once: bool = False
    phase: ProcessPhase = ProcessPhase.WAITING
    failures: int = 0
    process: ProcessHandle | None = None
    _should_restart: bool = True
    _next_action_at: float = 0.0
    _started_at: float = 0.0
    _sigterm_sent: bool = False

    @property
    def pid(self) -> int | None:
        return self.process.pid if self.process else None

    @property
    def is_stopping_permanently(self) -> bool:
        """True if the process is stopping and will not be restarted."""
        return self.phase is ProcessPhase.LEAVING and not self._should_restart

    def request_stop(self, now: float, *, restart: bool) -> None:
        """Stop the process gracefully: stop sending it requests, then send SIGTERM, and finally SIGKILL.

        If the process is already stopping permanently, `restart` is ignored.
        """
        self._should_restart = restart and not self.is_stopping_permanently
        if self.process is None:
            self.phase = ProcessPhase.WAITING if restart else ProcessPhase.DONE
        elif self.phase is not ProcessPhase.LEAVING:
            self.phase, self._next_action_at, self._sigterm_sent = (
                ProcessPhase.LEAVING,
                now + (0.0 if self.runs_once else TRAFFIC_DRAIN_SECONDS),
                False,
            )

    def advance_process_state(self, now: float) -> None:
        """Start the process, note that it is ready or has exited, or signal it to stop. `now` is monotonic time."""
        if self.phase is ProcessPhase.DONE:
            return
        if self.process is None:
            self._start_after_restart_delay(now)
        elif (code := self.process.poll()) is not None:
            self._on_exit(code, now)
        elif self.phase is ProcessPhase.STARTING and not self.runs_once and self.is_ready():
            self.phase = ProcessPhase.READY
        elif self.phase is ProcessPhase.LEAVING and now >= self._next_action_at:
            self.process.send_signal(signal.SIGKILL if self._sigterm_sent else signal.SIGTERM)
            self._sigterm_sent, self._next_action_at = True, now + KILL_TIMEOUT_SECONDS

    def _start_after_restart_delay(self, now: float) -> None:
        if now < self._next_action_at:
            return
        try:
            with defer_signals():
                self.process = self.spawn()
        except OSError:  # Out of memory or disk space for now.
            self._schedule_restart_with_backoff(now)
        else:
            self.phase, self._started_at = ProcessPhase.STARTING, now

    def _on_exit(self, code: int, now: float) -> None:
        self.process = None
        if (self.phase is ProcessPhase.LEAVING and not self._should_restart) or (self.runs_once and code == 0):
            self.phase = ProcessPhase.DONE
            return
        planned = self.phase is ProcessPhase.LEAVING
        self.phase, self._should_restart, self._next_action_at = ProcessPhase.WAITING, True, now
        if planned or now - self._started_at > MAX_RESTART_DELAY_SECONDS:
            self.failures = 0
        if not planned:
            self._schedule_restart_with_backoff(now)

    def _schedule_restart_with_backoff(self, now: float) -> None:
        self.failures += 1
        self._next_action_at = now + min(
            MIN_RESTART_DELAY_SECONDS * 2 ** (self.failures - 1), MAX_RESTART_DELAY_SECONDS
        )
