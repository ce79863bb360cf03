"""Extract an earlier release from git, to compare it with the current code."""

import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from tests.benchmarks.postgres import temporary_folder

CHECKOUT = Path(__file__).parents[2]
PRODUCT_PACKAGES = ("reglament", "services", "shared", "deploy")
PREVIOUS_VERSION, PREVIOUS_COMMIT = "1.2.0", "d9ed6dd4b"


@contextmanager
def extract_release(name: str) -> Iterator[Path]:
    """Yield a temporary folder with the files of the previous version, or of a commit."""
    commit = PREVIOUS_COMMIT if name == PREVIOUS_VERSION else name
    packed = subprocess.run(["git", "archive", commit], cwd=CHECKOUT, check=True, capture_output=True).stdout
    with temporary_folder() as folder:
        subprocess.run(["tar", "x", "-C", folder], input=packed, check=True)
        for package in PRODUCT_PACKAGES:  # As namespace packages, they would be merged with those of the checkout.
            (folder / package / "__init__.py").touch()
        yield folder
