"""Extract an earlier release from git, to compare it with the current code."""

import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from tests.benchmarks.postgres import temporary_folder

CHECKOUT = Path(__file__).parents[2]


@contextmanager
def extract_release(commit: str) -> Iterator[Path]:
    """Yield a temporary folder with the files of this commit."""
    packed = subprocess.run(["git", "archive", commit], cwd=CHECKOUT, check=True, capture_output=True).stdout
    with temporary_folder() as folder:
        subprocess.run(["tar", "x", "-C", folder], input=packed, check=True)
        yield folder
