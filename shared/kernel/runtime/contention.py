"""Pauses a process's bulk work while the cores are full. It needs no signal from other processes or containers."""

from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

SCHEDULER_STATISTICS_FILE = Path("/proc/thread-self/schedstat")
NANOSECONDS_PER_SECOND = 10**9
WORK_SECONDS = 0.05
"""Bulk work runs at least this long between two pauses."""
PAUSE_PER_SECOND_WAITED = 4
MAX_PAUSE_SECONDS = 0.3
MAX_SAMPLE_SECONDS = 1.0
"""An older sample is from earlier work, and says nothing about the present load."""


def read_seconds_waited_for_core() -> float:
    """Return how long this thread has been ready to run without running, or zero if the kernel does not say."""
    with suppress(OSError, IndexError, ValueError):
        return int(SCHEDULER_STATISTICS_FILE.read_bytes().split()[1]) / NANOSECONDS_PER_SECOND
    return 0


@dataclass
class ContentionPacer:
    """The longer the process has just waited for a core, the longer it pauses."""

    _paused_until: float = 0
    _seconds_waited: float | None = None
    _sampled_at: float = 0

    def is_paused(self, now: float) -> bool:
        if now < self._paused_until:
            return True
        if self._seconds_waited is None or now > self._sampled_at + MAX_SAMPLE_SECONDS:
            self._seconds_waited, self._sampled_at = read_seconds_waited_for_core(), now
        elif now >= self._sampled_at + WORK_SECONDS:
            waited, self._seconds_waited = read_seconds_waited_for_core() - self._seconds_waited, None
            self._paused_until = now + min(PAUSE_PER_SECOND_WAITED * waited, MAX_PAUSE_SECONDS)
        return now < self._paused_until
