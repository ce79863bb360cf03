"""The lock on an installation's data folder. It lets only one process run the installation, whichever PostgreSQL it uses."""

import fcntl
import os
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import IO

from deploy.postgres.folders import make_private_folder

LOCK_FILE = "postgres/lock"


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
            timeout_seconds = 1 if owner and Path(f"/proc/{owner}").exists() else 20
            if time.monotonic() - started_at > timeout_seconds:
                raise PostgresAlreadyRunning(home, owner)
            time.sleep(0.02)
        lock.truncate(0)
        lock.write(str(os.getpid()))
        lock.flush()
        yield lock


def find_pid_holding_data_folder_lock(home: Path) -> int | None:
    """Return the id of the process that has locked this home directory, or None."""
    if not (home / LOCK_FILE).exists():
        return None
    with (home / LOCK_FILE).open() as lock:
        owner = 0 if _try_lock(lock) else int(lock.read() or 0)
    return owner if owner and Path(f"/proc/{owner}").exists() else None


def _try_lock(lock: IO[str]) -> bool:
    try:
        fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        return False
    return True
