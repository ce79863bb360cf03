"""Write the log to a file, and to the terminal while the file cannot be written."""

import asyncio
import errno
import logging
import os
from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path

STANDARD_ERROR_FD = 2
RETRY_INTERVAL_SECONDS = 2.0


class LogFileHandler(logging.Handler):
    """Appends log lines to a file. If that fails, it prints them to the terminal and later notes the gap in the file.

    The terminal is the standard error stream at the time when the handler was created. Nothing is buffered, so no line
    is written twice. A library's repeated warning is printed only once, because Kafka's client repeats hundreds a
    second.
    """

    def __init__(self, path: Path) -> None:
        super().__init__()
        self._file = os.fdopen(os.open(path, os.O_WRONLY | os.O_APPEND | os.O_CREAT, 0o600), "ab", buffering=0)
        self._terminal = os.fdopen(os.dup(STANDARD_ERROR_FD), "wb", buffering=0)
        self._missing_count, self._first_failure = 0, dict[str, str]()
        self._shown_library_lines = set[tuple[str, int]]()
        self._ends_inside_line, self._is_retry_scheduled = False, False

    def emit(self, record: logging.LogRecord) -> None:
        try:
            line = f"{self.format(record)}\n".encode()
        except Exception:
            self.handleError(record)
            return
        try:
            self._report_lost_log_lines()
            self._append(line)
        except OSError as error:
            if not self._missing_count:
                since = datetime.fromtimestamp(record.created, UTC).isoformat(timespec="milliseconds")
                self._first_failure = {"since": since, "reason": errno.errorcode.get(error.errno or 0, "")}
            self._missing_count += 1
            if record.name == "reglament" or (record.pathname, record.lineno) not in self._shown_library_lines:
                self._shown_library_lines.add((record.pathname, record.lineno))
                self.write_to_terminal(line)
            self._schedule_retry()

    def write_to_terminal(self, line: bytes) -> None:
        with suppress(OSError):  # It was closed, or leads to the same full disk.
            self._terminal.write(line)

    def close(self) -> None:
        self._file.close()
        self._terminal.close()
        super().close()

    def _append(self, line: bytes) -> None:
        """Append a line. If a full disk cut off the previous one, begin a new line first. Raises OSError."""
        rest = b"\n" + line if self._ends_inside_line else line
        while rest:
            written = self._file.write(rest)
            self._ends_inside_line, rest = not rest[:written].endswith(b"\n"), rest[written:]

    def _report_lost_log_lines(self) -> None:
        if self._missing_count:
            fields = {"count": self._missing_count, **self._first_failure}
            record = {"name": "reglament", "levelname": "WARNING", "msg": "log-lines-missing", "fields": fields}
            self._append(f"{self.format(logging.makeLogRecord(record))}\n".encode())
            self._missing_count = 0
            self._shown_library_lines.clear()

    def _schedule_retry(self) -> None:
        """Schedule another attempt to record in the log file that lines were lost.

        Without a timer, that record would wait for the next log line, which may be hours away.
        """
        if not self._is_retry_scheduled:
            with suppress(RuntimeError):  # No event loop is running. The next line will report the gap.
                asyncio.get_running_loop().call_later(RETRY_INTERVAL_SECONDS, self._retry)
                self._is_retry_scheduled = True

    def _retry(self) -> None:
        self._is_retry_scheduled = False
        self.acquire()
        try:
            self._report_lost_log_lines()
        except OSError:
            self._schedule_retry()
        finally:
            self.release()
