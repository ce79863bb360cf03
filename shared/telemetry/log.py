"""Structured logging: one JSON object per line, with an action name and ids as fields.

No prose and no personal data.
"""

import json
import logging
import sys
import traceback
from datetime import UTC, datetime
from pathlib import Path

from shared.telemetry.correlation import get_current_correlation_id
from shared.telemetry.log_file import LogFileHandler
from shared.telemetry.service import current_service
from shared.telemetry.tracing import current_traceparent

REPEATED_KAFKA_LINE_INTERVAL_SECONDS = 10.0

_LOGGER = logging.getLogger("reglament")
_JSON_ENCODER = json.JSONEncoder(default=str)


class RepeatedKafkaLogLineFilter(logging.Filter):
    """Drops repeats of a log line from the Kafka client within an interval.

    While a broker is down, the client logs every attempt to reach it. That is hundreds of lines a second, which would
    push everything else out of the rotated logs.
    """

    def __init__(self) -> None:
        super().__init__()
        self._interval_start = 0.0
        self._seen: set[tuple[str | None, str]] = set()

    def filter(self, record: logging.LogRecord) -> bool:
        if not record.name.startswith("aiokafka"):
            return True
        if abs(record.created - self._interval_start) >= REPEATED_KAFKA_LINE_INTERVAL_SECONDS:
            self._interval_start, self._seen = record.created, set()
        line = current_service(), f"{record.msg} {record.args}"
        is_new = line not in self._seen
        self._seen.add(line)
        return is_new


class JsonLinesFormatter(logging.Formatter):
    """Formats a log record as one line of JSON, with the current service, correlation id and trace if there are any."""

    def format(self, record: logging.LogRecord) -> str:
        line = {
            "time": datetime.fromtimestamp(record.created, UTC).isoformat(timespec="milliseconds"),
            "level": record.levelname.lower(),
            "logger": record.name,
            "action": record.getMessage().partition("\n")[0],  # asyncio's further lines quote the error message
            "service": current_service(),
            "correlation": get_current_correlation_id(),
            "traceparent": current_traceparent(),
            **getattr(record, "fields", {}),
            **(describe_failure(record.exc_info[1]) if record.exc_info and record.exc_info[1] else {}),
        }
        return _JSON_ENCODER.encode({name: value for name, value in line.items() if value is not None})


def configure_logging(level: int = logging.INFO) -> None:
    """Send the process's logs to standard error as JSON lines, unless they already go to a file."""
    _install_as_only_log_handler(_find_log_file_handler() or logging.StreamHandler(sys.stderr), level)


def log_to_file(path: Path) -> None:
    """Append the process's logs to a file.

    A line that cannot be written goes to the standard error stream as of this call.
    """
    _install_as_only_log_handler(LogFileHandler(path), logging.INFO)


def _find_log_file_handler() -> LogFileHandler | None:
    return next((handler for handler in logging.root.handlers if isinstance(handler, LogFileHandler)), None)


def _install_as_only_log_handler(handler: logging.Handler, level: int) -> None:
    """Make this the process's only logging handler. Libraries log only warnings, because their info lines contain URLs."""
    handler.setFormatter(JsonLinesFormatter())
    handler.filters = [RepeatedKafkaLogLineFilter()]
    if logging.root.handlers != [handler]:
        logging.basicConfig(handlers=[handler], level=logging.WARNING, force=True)
    _LOGGER.setLevel(level)


def log(action: str, *, level: int = logging.INFO, **fields: object) -> None:
    """Log one line with an action name, such as `case-registered`, and its ids, counts and durations."""
    if _LOGGER.isEnabledFor(level):  # `Logger.log` would walk the stack for a source line that no handler prints.
        _LOGGER.handle(_LOGGER.makeRecord(_LOGGER.name, level, "", 0, action, (), None, extra={"fields": fields}))


def alert_operator(action: str, sentence: str, **fields: object) -> None:
    """Log a warning. If the log is a file, also print the sentence on the terminal, where the operator will see it."""
    if handler := _find_log_file_handler():
        handler.write_to_terminal(f"{datetime.now().astimezone():%Y-%m-%d %H:%M:%S} {sentence}\n".encode())
    log(action, level=logging.WARNING, **fields)


def log_failure(action: str, error: BaseException, **fields: object) -> None:
    """Log one line about an unexpected error, with its type and traceback locations."""
    _LOGGER.error(action, extra={"fields": {**fields, **describe_failure(error)}})


def describe_failure(error: BaseException) -> dict[str, object]:
    """Return an error's type and traceback locations. The message is omitted, because it may quote personal data."""
    frames = traceback.extract_tb(error.__traceback__)
    return {
        "error": f"{type(error).__module__}.{type(error).__qualname__}",
        "at": [f"{frame.filename}:{frame.lineno} {frame.name}" for frame in frames],
    }
