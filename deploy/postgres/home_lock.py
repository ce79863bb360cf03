"""The lock on an installation's data folder. It lets only one process run the installation, whichever PostgreSQL it uses."""

import fcntl
import os
import signal
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import IO

from deploy.postgres.folders import make_private_folder
from shared.paths import is_present

LOCK_FILE = "postgres/lock"
CLEAN_SHUTDOWN_SECONDS = 10


class PostgresAlreadyRunning(RuntimeError):
    """Another process is already using the databases of this home directory."""

    def __init__(self, home: Path, owner: int | None) -> None:
        by = f" (process {owner})" if owner else ""
        super().__init__(f"{home} is already in use by another Reglament{by}; stop it, or choose another data folder")


@contextmanager
def lock_data_folder(home: Path) -> Iterator[IO[str]]:
    """Lock the home directory, and yield the open lock file. Raises PostgresAlreadyRunning.

    A child process that inherits the file holds the lock until it exits, even after the `with` block.
    """
    make_private_folder((home / LOCK_FILE).parent)
    with (home / LOCK_FILE).open("a+") as lock:
        started_at = time.monotonic()
        while not _try_lock(lock):
            lock.seek(0)
            owner = int(lock.read() or 0)
            # If the owner was killed, its children are shutting down, so it is worth waiting.
            is_owner_alive, waited = owner and Path(f"/proc/{owner}").exists(), time.monotonic() - started_at
            if waited > (1 if is_owner_alive else 20):
                raise PostgresAlreadyRunning(home, owner)
            if not is_owner_alive and waited > CLEAN_SHUTDOWN_SECONDS:
                _end_orphaned_server((home / LOCK_FILE).with_name("data"))
            time.sleep(0.02)
        lock.truncate(0)
        lock.write(str(os.getpid()))
        lock.flush()
        yield lock


def find_pid_holding_data_folder_lock(home: Path) -> int | None:
    """Return the id of the process that has locked this home directory, or None."""
    if not is_present(home / LOCK_FILE):
        return None
    with (home / LOCK_FILE).open() as lock:
        owner = 0 if _try_lock(lock) else int(lock.read() or 0)
    return owner if owner and Path(f"/proc/{owner}").exists() else None


def _end_orphaned_server(data: Path) -> None:
    """Shut PostgreSQL down immediately. Its clean shutdown can hang if it begins during the recovery from a crash."""
    with suppress(OSError, ValueError):
        pid = int((data / "postmaster.pid").read_text().partition("\n")[0])
        if Path(f"/proc/{pid}/cwd").samefile(data):
            os.kill(pid, signal.SIGQUIT)


def _try_lock(lock: IO[str]) -> bool:
    try:
        fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        return False
    return True
