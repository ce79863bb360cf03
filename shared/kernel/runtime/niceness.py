"""Lowers the CPU weight of a process that serves nobody, such as a worker or a backup.

Why: docs/decisions/0051-let-people-go-before-bulk-work.md
"""

import os
import time
from contextlib import suppress
from pathlib import Path

BACKGROUND_NICENESS = 6
"""This gives a quarter of an ordinary process's weight. Less would let a busy machine starve a worker of its heartbeats."""
SESSION_NICENESS_FILE = Path("/proc/self/autogroup")
MAX_SESSION_NICENESS_ATTEMPTS = 30
SESSION_NICENESS_RETRY_SECONDS = 0.1
"""Linux accepts one change in this time from all unprivileged processes together."""


def lower_process_priority() -> None:
    """Call this before starting threads or subprocesses, which inherit it.

    Many kernels share the cores by session first, so a process that leads its own session lowers that too.
    """
    with suppress(OSError):
        os.nice(max(0, BACKGROUND_NICENESS - os.nice(0)))
        if os.getsid(0) == os.getpid():
            _lower_session_priority()


def _lower_session_priority() -> None:
    for _ in range(MAX_SESSION_NICENESS_ATTEMPTS):
        with suppress(BlockingIOError):
            SESSION_NICENESS_FILE.write_text(str(BACKGROUND_NICENESS))
            return
        time.sleep(SESSION_NICENESS_RETRY_SECONDS)
