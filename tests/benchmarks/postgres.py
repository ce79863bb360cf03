"""A temporary PostgreSQL configured as in an installation."""

import shutil
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from deploy.postgres.embedded import EmbeddedPostgres


@contextmanager
def temporary_folder() -> Iterator[Path]:
    """Yield a temporary folder on disk and delete it afterwards."""
    folder_path = Path(tempfile.mkdtemp(prefix="reglament-bench-"))
    try:
        yield folder_path
    finally:
        shutil.rmtree(folder_path, ignore_errors=True)


@contextmanager
def server() -> Iterator[EmbeddedPostgres]:
    """Yield a running PostgreSQL in a temporary folder."""
    with temporary_folder() as folder, EmbeddedPostgres(folder) as started:
        yield started
