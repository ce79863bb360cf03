"""Shares files that are slow to build among the processes of one test run."""

import atexit
import fcntl
import os
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import mkdtemp

FOLDER_VARIABLE = "TEST_RUN_FOLDER"


def ensure_run_folder() -> Path:
    """The first caller creates the folder and deletes it at its exit. Its child processes inherit it."""
    if FOLDER_VARIABLE not in os.environ:
        os.environ[FOLDER_VARIABLE] = mkdtemp(prefix="reglament-tests-")
        atexit.register(shutil.rmtree, os.environ[FOLDER_VARIABLE])
    return Path(os.environ[FOLDER_VARIABLE])


@contextmanager
def lock_run_file(name: str) -> Iterator[Path]:
    """Yield the file's path. If it does not exist, the caller builds it while the other processes wait."""
    with (ensure_run_folder() / f"{name}.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield ensure_run_folder() / name
