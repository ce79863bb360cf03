"""Rotate the log files in a data folder so that they do not grow without limit."""

import os
import shutil
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

MAX_LOG_BYTES = 20 * 1024 * 1024
"""Size at which a log is rotated. One previous file is kept."""
CHECK_INTERVAL_SECONDS = 10.0
LOG_FILE_GLOBS = ("*.log", "logs/*.log", "postgres/log", "kafka/broker.log", "brokers/*/broker.log")


@dataclass
class LogRotator:
    """Rotates logs by copying and truncating them, because the writing processes keep the files open."""

    home: Path
    _next_check_at: float = 0.0

    def rotate_logs_if_due(self, now: float) -> None:
        """Rotate oversized logs, at most once every ten seconds. `now` is a reading of the monotonic clock."""
        if now < self._next_check_at:
            return
        self._next_check_at = now + CHECK_INTERVAL_SECONDS
        for log_file in [path for pattern in LOG_FILE_GLOBS for path in self.home.glob(pattern)]:
            with suppress(OSError):  # The file was removed or moved. A log problem must not stop the server.
                if log_file.stat().st_size > MAX_LOG_BYTES:
                    _rotate_log_file(log_file)


def _rotate_log_file(log_file: Path) -> None:
    with suppress(OSError):  # If the disk is full, truncate the log anyway.
        shutil.copy(log_file, f"{log_file}.before")
    os.truncate(log_file, 0)
