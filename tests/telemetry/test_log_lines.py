"""When a library logs an error, the log line has the error's type but never its message."""

import json
import logging
import sys

from shared.telemetry.log import JsonLinesFormatter


class TestUnretrievedTaskError:
    def test_unretrieved_task_error_is_logged_without_its_message(self) -> None:
        try:
            raise ValueError("Aigerim")
        except ValueError as error:
            message = f"Task exception was never retrieved\nfuture: <Task exception={error!r}>"
            record = logging.LogRecord("asyncio", logging.ERROR, "", 0, message, (), sys.exc_info())
        line = JsonLinesFormatter().format(record)
        assert "Aigerim" not in line
        assert json.loads(line)["action"] == "Task exception was never retrieved"
        assert json.loads(line)["error"] == "builtins.ValueError"
