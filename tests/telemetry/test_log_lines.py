"""When a library logs an error, the log line has the error's type but never its message. Repeated lines are dropped."""

import json
import logging
import sys

import pytest

from shared.telemetry.log import JsonLinesFormatter, configure_logging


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


def test_kafka_client_repeats_a_line_only_after_ten_seconds(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    root = logging.RootLogger(logging.WARNING)
    with monkeypatch.context() as patched:
        patched.setattr(logging, "root", root)
        configure_logging(logging.getLogger("reglament").level)
    sent = [("aiokafka.conn", 1, 100), ("aiokafka.conn", 1, 109), ("aiokafka.conn", 2, 109), ("aiokafka.conn", 1, 110)]
    for name, node, second in [*sent, ("reglament", 3, 110), ("reglament", 3, 110)]:
        root.handle(logging.makeLogRecord({"name": name, "levelno": 40, "msg": "%d", "args": node, "created": second}))
    assert [json.loads(line)["action"] for line in capsys.readouterr().err.splitlines()] == ["1", "2", "1", "3", "3"]
