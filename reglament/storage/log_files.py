"""The logs of a home, kept from growing for ever."""

import os
import shutil
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

MAX_LOG_BYTES = 20 * 1024 * 1024
"""Bytes; as much is kept of what came before."""
CHECK_INTERVAL_SECONDS = 10.0
LOG_FILE_GLOBS = ("*.log", "logs/*.log", "postgres/log", "kafka/broker.log", "brokers/*/broker.log")


@dataclass
class LogRotator:
    """Their processes hold them open and append, so a log that is full is copied aside and goes on empty."""

    home: Path
    _next_check_at: float = 0.0

    def rotate_if_due(self, now: float) -> None:
        """Every ten seconds of a monotonic clock."""
        if now < self._next_check_at:
            return
        self._next_check_at = now + CHECK_INTERVAL_SECONDS
        for log_file in [path for pattern in LOG_FILE_GLOBS for path in self.home.glob(pattern)]:
            with suppress(OSError):  # somebody took it away, or keeps it elsewhere: nothing stops for a log
                if log_file.stat().st_size > MAX_LOG_BYTES:
                    _rotate(log_file)


def _rotate(log_file: Path) -> None:
    with suppress(OSError):  # the disk is full: all the more reason to empty it
        shutil.copy(log_file, f"{log_file}.before")
    os.truncate(log_file, 0)
