"""A stop signal that arrives while a child process is being started is not lost."""

import os
import signal
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from deploy.child import defer_signals
from deploy.kafka.broker import prepare_broker_files
from reglament.foreground import stop_on_sigterm
from tests.support.variations import exhaustive_case
from tests.support.waiting import TEST_TIMEOUT_SECONDS

ROOT = Path(__file__).parents[2]

SIGNAL_AT_FORK_SCRIPT = """
import os, signal, sys, time
from pathlib import Path
from reglament.foreground import stop_on_sigterm

root, told_at, forks = Path(sys.argv[1]), int(sys.argv[2]), 0

def forked():
    global forks
    forks += 1
    if forks == told_at:
        os.kill(os.getpid(), signal.SIGTERM)

os.register_at_fork(after_in_parent=forked)
stop_on_sigterm()
"""
POSTGRES_SCRIPT = """
from deploy.postgres.embedded import EmbeddedPostgres
server = EmbeddedPostgres(root)
try:
    server.start()
except KeyboardInterrupt:
    server.stop()
    print("still there:", server.owner_pid)
"""
BROKER_SCRIPT = """
from deploy.kafka.broker import LocalKafkaBroker
broker = LocalKafkaBroker(root)
try:
    broker.start()
except KeyboardInterrupt:
    known = Path(f"/proc/{broker.pid}")
    broker.stop()
    print("still there:", known.exists() or None)
"""
SERVICE_SCRIPT = """
from reglament.stack.supervised_process import SupervisedProcess
from reglament.stack.spawning import ForkedProcess

def spawn():
    if (pid := os.fork()) == 0:
        time.sleep(600)
    return ForkedProcess(pid)

service = SupervisedProcess("some", spawn, lambda: True)
try:
    service.advance_process_state(0)
except KeyboardInterrupt:
    service.process.send_signal(signal.SIGKILL)
    while service.process.poll() is None:
        time.sleep(0.01)
    print("still there:", None)
"""


@pytest.fixture(autouse=True)
def product_signal_handlers() -> Iterator[None]:
    before = {number: signal.getsignal(number) for number in (signal.SIGINT, signal.SIGTERM)}
    stop_on_sigterm()
    yield
    for number, handler in before.items():
        signal.signal(number, handler)


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGTERM])
class TestDeferSignals:
    def test_signal_is_deferred_until_the_block_ends(self, number: signal.Signals) -> None:
        done: list[str] = []

        def work() -> None:
            with defer_signals():
                signal.raise_signal(number)
                done.append("all of it")

        with pytest.raises(KeyboardInterrupt):
            work()
        assert done == ["all of it"]

    def test_signal_is_delivered_at_once_after_the_block(self, number: signal.Signals) -> None:
        with defer_signals():
            pass
        with pytest.raises(KeyboardInterrupt):
            signal.raise_signal(number)


POSTGRES_FORKS = 4 if os.geteuid() == 0 else 2
"""The forks for initdb and the server. As root, each is preceded by a fork that tests user namespaces."""


@pytest.mark.parametrize(
    ("what", "fork"),
    [
        *(exhaustive_case(POSTGRES_SCRIPT, fork) for fork in range(1, POSTGRES_FORKS)),
        (POSTGRES_SCRIPT, POSTGRES_FORKS),
        (BROKER_SCRIPT, 1),
        (SERVICE_SCRIPT, 1),
    ],
    ids=[*(f"postgres-{fork}" for fork in range(1, POSTGRES_FORKS + 1)), "broker", "service"],
)
@pytest.mark.server
class TestSignalDuringFork:
    def test_signal_during_fork_stops_parent_and_child(self, tmp_path: Path, what: str, fork: int) -> None:
        if what == BROKER_SCRIPT:
            prepare_broker_files()  # With an empty cache, this starts another broker, which would get the signal.
        command = [sys.executable, "-c", SIGNAL_AT_FORK_SCRIPT + what, str(tmp_path), str(fork)]
        result = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, timeout=TEST_TIMEOUT_SECONDS)
        assert result.stdout == "still there: None\n", result.stderr
