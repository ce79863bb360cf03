"""Pytest plugin that keeps the tests' temporary files in memory, where there is room, and deletes used databases early.

A run creates about a hundred PostgreSQL clusters of 130 MB each. Writing, syncing and deleting them on a disk takes minutes.
"""

import os
import shutil
import tempfile
from collections.abc import Iterator
from pathlib import Path

import pytest

from deploy.postgres.home_lock import find_pid_holding_data_folder_lock
from tests.support.run_files import ensure_run_folder

MEMORY_FOLDER = Path("/dev/shm")
REQUIRED_FREE_BYTES = 6 * 2**30


@pytest.hookimpl(tryfirst=True)
def pytest_configure() -> None:
    if "TMPDIR" not in os.environ and _can_use_memory():
        os.environ["TMPDIR"] = tempfile.tempdir = str(MEMORY_FOLDER)
    ensure_run_folder()


def _can_use_memory() -> bool:
    """Some tests install and run programs in their folder."""
    return (
        os.access(MEMORY_FOLDER, os.W_OK)
        and not os.statvfs(MEMORY_FOLDER).f_flag & os.ST_NOEXEC
        and shutil.disk_usage(MEMORY_FOLDER).free >= REQUIRED_FREE_BYTES
    )


@pytest.fixture(scope="module", autouse=True)
def delete_stopped_databases(tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
    """After each test file, delete the data of the PostgreSQL servers that have stopped. Their logs stay."""
    yield
    for pattern in ("*/postgres/data", "*/*/postgres/data"):
        for data in list(tmp_path_factory.getbasetemp().glob(pattern)):
            if find_pid_holding_data_folder_lock(data.parents[1]) is None:
                shutil.rmtree(data, ignore_errors=True)
