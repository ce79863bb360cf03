"""Decides when a process's bulk work pauses: while requests are running, and while the cores are full."""

from contextlib import suppress
from dataclasses import dataclass
from math import inf
from pathlib import Path

SCHEDULER_STATISTICS_FILE = Path("/proc/thread-self/schedstat")
NANOSECONDS_PER_SECOND = 10**9
FIRST_TURN_SECONDS = 0.5
"""Work that ends within this time, such as the effects of a sitting, pauses only beside other bulk work."""
TURN_SECONDS = 0.05
MAX_PAUSE_SECONDS = 0.2
"""So bulk work has at least a fifth of the time, whatever the load."""
PAUSE_PER_SECOND_WAITED = 6
QUIET_SECONDS = 2.0
"""Bulk work that follows so long a gap is new, and gets a first turn."""


def read_seconds_waited_for_core() -> float:
    """Return how long this thread has been ready to run without running, or zero if the kernel does not say."""
    with suppress(OSError, IndexError, ValueError):
        return int(SCHEDULER_STATISTICS_FILE.read_bytes().split()[1]) / NANOSECONDS_PER_SECOND
    return 0


@dataclass
class BulkPacer:
    """Alternates turns and pauses. The longer the last turn waited for a core, the longer the pause."""

    _asked_at: float = -inf
    _turn_ends_at: float = 0
    _waited_before_turn: float = 0
    _paused_at: float | None = None
    _shortest_pause: float = 0

    def must_pause(self, now: float, *, has_requests: bool) -> bool:
        if now > self._asked_at + QUIET_SECONDS:
            self._begin_turn(now + FIRST_TURN_SECONDS)
        self._asked_at = now
        if now < self._turn_ends_at:
            return False
        if self._paused_at is None:
            waited = read_seconds_waited_for_core() - self._waited_before_turn
            self._paused_at, self._shortest_pause = now, min(PAUSE_PER_SECOND_WAITED * waited, MAX_PAUSE_SECONDS)
        if now < self._paused_at + (MAX_PAUSE_SECONDS if has_requests else self._shortest_pause):
            return True
        self._begin_turn(now + TURN_SECONDS)
        return False

    def _begin_turn(self, ends_at: float) -> None:
        self._turn_ends_at, self._paused_at = ends_at, None
        self._waited_before_turn = read_seconds_waited_for_core()
