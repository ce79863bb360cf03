"""Run PostgreSQL as a child process.

The binaries come from a wheel, and the data is stored in the installation's home.
"""

import shutil
import signal
import subprocess
import sys
import time
from contextlib import suppress
from pathlib import Path
from typing import IO, Self
from urllib.parse import quote

from deploy.child import ServerStartFailed, defer_signals, exit_with_parent
from deploy.postgres.binaries import CLEAN_ENVIRONMENT, find_postgres_binary
from deploy.postgres.folders import SOCKET_FILE_NAME, choose_socket_folder, make_private_folder
from deploy.postgres.home_lock import find_pid_holding_data_folder_lock, lock_data_folder
from deploy.postgres.server_user import choose_os_user_switch_function
from shared.paths import is_present

SERVER_SETTINGS = {
    "listen_addresses": "",
    "unix_socket_permissions": "0700",
    "max_connections": "400",
    # The operating system also caches the files, so a page that is missing here costs only a copy.
    "shared_buffers": "32MB",
    "io_method": "sync",
    "max_logical_replication_workers": "0",
    # Analysing a table holds 300 rows in memory for each unit of the target, and an event can take 2 KB.
    "default_statistics_target": "25",
    "autovacuum_max_workers": "1",
    "max_wal_size": "512MB",
    "jit": "off",
    "timezone": "UTC",
    # An open writing transaction delays every subscription in this cluster.
    "idle_in_transaction_session_timeout": "10s",
    "transaction_timeout": "60s",
    # The values of a rejected row or statement may be personal data.
    "log_error_verbosity": "terse",
    "log_min_error_statement": "panic",
    "log_timezone": "UTC",
    "log_checkpoints": "off",
}
MALLOC_SETTINGS = {"MALLOC_MMAP_THRESHOLD_": str(128 << 10), "MALLOC_TRIM_THRESHOLD_": str(1 << 20)}
"""By default, glibc raises both after a large statement, and each connection then keeps that statement's memory."""
START_TIMEOUT_SECONDS = 60
"""How long a start may take. After a crash, the server first replays its write-ahead log."""
BYTES_PER_MEGABYTE = 2**20
REQUIRED_DISK_MEGABYTES = 150
"""The disk space that a new installation needs."""


class EmbeddedPostgres:
    """A PostgreSQL server that exits with this process and listens on a socket that only this user can reach.

    All its files are in `home/postgres`. After a kill at any moment, it restarts with every acknowledged commit.
    """

    database_name_prefix = ""
    """No name prefix is needed, because this server has only our databases."""

    def __init__(self, home: Path, hba_file: Path | None = None) -> None:
        """Set up the PostgreSQL server in `home` without starting it.

        `hba_file` is a pg_hba.conf with login rules. Without it, anyone who reaches the socket may connect as any role.
        """
        self.home = home.absolute()
        self._hba_settings = {"hba_file": str(hba_file.absolute())} if hba_file else {}
        self.folder = self.home / "postgres"
        self.data = self.folder / "data"
        self.log_path = self.folder / "log"
        self.socket = choose_socket_folder(self.folder)
        self._server: subprocess.Popen[bytes] | None = None

    def __enter__(self) -> Self:
        self.start()
        return self

    def __exit__(self, *_: object) -> None:
        self.stop()

    @property
    def pid(self) -> int:
        """The server's process id. Raises RuntimeError before the start."""
        if self._server is None:
            raise RuntimeError("PostgreSQL isn't started")
        return self._server.pid

    @property
    def is_running(self) -> bool:
        return self._server is not None and self._server.poll() is None

    @property
    def owner_pid(self) -> int | None:
        """The id of the process that currently runs PostgreSQL in this installation's home directory, or None."""
        return find_pid_holding_data_folder_lock(self.home)

    def build_database_dsn(self, database: str, user: str = "postgres") -> str:
        """Return the connection URL for asyncpg and libpq. It is the same in every process that uses this home."""
        return f"postgresql://{quote(user)}@/{quote(database)}?host={quote(str(self.socket), safe='')}"

    def start(self) -> None:
        """Start the server and wait until it accepts connections. The first start creates the cluster, in about half a
        second.

        Call this from the main thread, before an event loop runs. Raises PostgresAlreadyRunning or ServerStartFailed.
        """
        if sys.platform != "linux":
            raise ServerStartFailed("Reglament runs on Linux; elsewhere start it in a container")
        with lock_data_folder(
            self.home
        ) as lock:  # The server inherits the lock, and holds it until its last process exits.
            make_private_folder(self.socket)
            self._remove_stale_files()
            if not is_present(self.data):
                self._run_initdb(lock)
            self._launch(lock)
        self._wait_until_ready()

    def stop(self) -> None:
        """End all sessions and stop the server cleanly. Do nothing if it is not running."""
        self._stop_with_signal(signal.SIGINT)

    def stop_immediately(self) -> None:
        """Stop PostgreSQL at once, without writing a checkpoint.

        Use this when its data directory is about to be deleted.
        """
        self._stop_with_signal(signal.SIGQUIT)

    def kill(self) -> None:
        """Kill the server to simulate a crash. The next `start` recovers."""
        self._stop_with_signal(signal.SIGKILL)

    def _remove_stale_files(self) -> None:
        """Remove the pid and socket files left by an earlier PostgreSQL server.

        This process holds the directory lock, so that server is gone, even if another process now has its pid.
        """
        for stale_file in (
            self.data / "postmaster.pid",
            self.socket / f"{SOCKET_FILE_NAME}.lock",
            self.socket / SOCKET_FILE_NAME,
        ):
            stale_file.unlink(missing_ok=True)

    def _run_initdb(self, lock: IO[str]) -> None:
        """Create the cluster in a temporary folder and rename it, so that an interrupted first start begins again."""
        if (free := shutil.disk_usage(self.folder).free // BYTES_PER_MEGABYTE) < REQUIRED_DISK_MEGABYTES:
            raise ServerStartFailed(
                f"{self.home} has {free} MB free; a new installation needs {REQUIRED_DISK_MEGABYTES} MB"
            )
        unfinished = self.folder / "data.new"
        shutil.rmtree(unfinished, ignore_errors=True)
        make_private_folder(unfinished)
        options = ["--username=postgres", "--auth=trust", "--encoding=UTF8", "--locale=C"]
        options += ["--locale-provider=builtin", "--builtin-locale=C.UTF-8", "--no-instructions"]
        preexec = exit_with_parent(signal.SIGTERM, choose_os_user_switch_function(self.folder, unfinished))
        with self.log_path.open("ab") as log, defer_signals():
            result = subprocess.run(
                [find_postgres_binary("initdb"), *options, "-D", unfinished],
                stdin=subprocess.DEVNULL,
                stdout=subprocess.DEVNULL,
                stderr=log,
                env=CLEAN_ENVIRONMENT,
                pass_fds=[lock.fileno()],
                preexec_fn=preexec,
                start_new_session=True,
            )
        if result.returncode != 0:
            raise ServerStartFailed(f"initdb failed ({result.returncode})", self.log_path)
        unfinished.rename(self.data)

    def _launch(self, lock: IO[str]) -> None:
        sockets = '"{}"'.format(str(self.socket).replace('"', '""'))
        settings = {**SERVER_SETTINGS, **self._hba_settings, "unix_socket_directories": sockets}
        preexec = exit_with_parent(signal.SIGINT, choose_os_user_switch_function(self.folder, self.data, self.socket))
        with self.log_path.open("ab") as log, defer_signals():
            self._server = subprocess.Popen(
                [
                    find_postgres_binary("postgres"),
                    "-D",
                    self.data,
                    *(f"--{name}={value}" for name, value in settings.items()),
                ],
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                env={**CLEAN_ENVIRONMENT, **MALLOC_SETTINGS},
                pass_fds=[lock.fileno()],
                preexec_fn=preexec,
                start_new_session=True,  # Ctrl-C must reach only us; we stop the server after our last write
            )

    def _wait_until_ready(self) -> None:
        assert self._server is not None
        deadline = time.monotonic() + START_TIMEOUT_SECONDS
        while not self._is_ready():
            if self._server.poll() is not None or time.monotonic() > deadline:
                self.stop()
                raise ServerStartFailed("PostgreSQL didn't start", self.log_path)
            time.sleep(0.005)

    def _is_ready(self) -> bool:
        """Return True if postmaster.pid shows that this server is ready.

        Line 1 is the process id, and line 8 is the state.
        """
        with suppress(FileNotFoundError):
            lines = (self.data / "postmaster.pid").read_text().splitlines()
            return len(lines) >= 8 and lines[0] == str(self.pid) and lines[7].strip() == "ready"
        return False

    def _stop_with_signal(self, stop_signal: signal.Signals) -> None:
        if self._server is None:
            return
        self._server.send_signal(stop_signal)
        try:
            self._server.wait(30)
        except subprocess.TimeoutExpired:
            self._server.kill()
            self._server.wait()
        self._server = None
        if stop_signal is not signal.SIGKILL and self.socket.parent != self.folder:
            with suppress(OSError):  # not empty: another server has started
                self.socket.rmdir()
