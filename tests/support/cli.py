"""Run `reglament` as a process of its own, without the seconds that its imports take.

The process is forked from `fork_server.py`. A test of the imports, or of a variable that Python reads at its start, needs
`REGLAMENT_EXECUTABLE` instead.
"""

import atexit
import json
import os
import signal
import socket
import subprocess
import sys
from collections.abc import Mapping, Sequence
from contextlib import suppress
from functools import cache
from pathlib import Path
from tempfile import TemporaryFile
from typing import IO, NamedTuple

from tests.markers import fail_on_forbidden_start
from tests.support.waiting import TEST_TIMEOUT_SECONDS

REGLAMENT_EXECUTABLE = Path(sys.executable).with_name("reglament")
CLI_MAIN = "reglament.cli:main"


class ForkServer(NamedTuple):
    requests: socket.socket
    state_after_preloading: dict[str, int]


class CliProcess:
    """A running `reglament` command in a session of its own. The methods work like those of `subprocess.Popen`."""

    def __init__(
        self,
        arguments: Sequence[str | Path],
        variables: Mapping[str, str],
        streams: Sequence[IO[str]],
        main: str = CLI_MAIN,
    ) -> None:
        self.args = ["reglament", *map(str, arguments)]
        self.returncode: int | None = None
        fail_on_forbidden_start(self.args)
        request = json.dumps([main, self.args[1:], dict(variables), str(Path.cwd())]).encode()
        self._replies, far_end = socket.socketpair(type=socket.SOCK_SEQPACKET)
        with far_end:
            socket.send_fds(_start_fork_server().requests, [request], [file.fileno() for file in (*streams, far_end)])
        self.pid = self._read_reply()

    def poll(self) -> int | None:
        with suppress(TimeoutError, BlockingIOError):
            self.wait(0)
        return self.returncode

    def wait(self, timeout: float = TEST_TIMEOUT_SECONDS) -> int:
        if self.returncode is None:
            self._replies.settimeout(timeout)
            self.returncode = self._read_reply()
            self._replies.close()
        return self.returncode

    def send_signal(self, number: signal.Signals) -> None:
        if self.poll() is None:
            with suppress(ProcessLookupError):
                os.kill(self.pid, number)

    def kill(self) -> None:
        self.send_signal(signal.SIGKILL)

    def _read_reply(self) -> int:
        reply = self._replies.recv(32)
        assert reply, "the fork server has ended"
        return int(reply)


def start_reglament(
    arguments: Sequence[str], variables: Mapping[str, str], output: Path, is_forked: bool = True
) -> CliProcess | subprocess.Popen[bytes]:
    """Start a command with exactly these variables. It appends all that it prints to `output`."""
    with Path(os.devnull).open() as nothing, output.open("a") as out:
        if is_forked:
            return CliProcess(arguments, variables, (nothing, out, out))
        command = [REGLAMENT_EXECUTABLE, *arguments]
        return subprocess.Popen(command, env=variables, stdin=nothing, stdout=out, stderr=out, start_new_session=True)


def run_reglament(*arguments: str | Path, stdin: str = "", **variables: str | Path) -> subprocess.CompletedProcess[str]:
    """Run a command to its end, with `variables` added to the environment."""
    return run_forked(CLI_MAIN, *arguments, stdin=stdin, **variables)


def run_forked(
    main: str, *arguments: str | Path, stdin: str = "", **variables: str | Path
) -> subprocess.CompletedProcess[str]:
    """Run the program whose main function is `module:function`. It finds the arguments in `sys.argv`."""
    environment = os.environ | {name: str(value) for name, value in variables.items()}
    with TemporaryFile("w+") as typed, TemporaryFile("w+") as out, TemporaryFile("w+") as errors:
        typed.write(stdin)
        typed.seek(0)
        process = CliProcess(arguments, environment, (typed, out, errors), main)
        try:
            code = process.wait()
        finally:
            process.kill()
            process.wait()
        out.seek(0)
        errors.seek(0)
        return subprocess.CompletedProcess(process.args, code, out.read(), errors.read())


def read_state_after_preloading() -> dict[str, int]:
    """Return the numbers of `threads` and `opened` descriptors of a new process that has imported all services."""
    return _start_fork_server().state_after_preloading


@cache
def _start_fork_server() -> ForkServer:
    requests, far_end = socket.socketpair(type=socket.SOCK_SEQPACKET)
    command = [sys.executable, "-c", "from tests.support.fork_server import main; main()"]
    with far_end:
        server = subprocess.Popen(command, stdin=far_end, stdout=subprocess.DEVNULL, cwd=Path(__file__).parents[2])
    atexit.register(server.wait)
    atexit.register(requests.close)
    return ForkServer(requests, json.loads(requests.recv(1024)))
