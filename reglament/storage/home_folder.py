"""Locate an installation's home (its data folder) and write private files in it."""

import os
from pathlib import Path

from shared.xdg import get_data_dir

TEMPORARY_FILE_SUFFIX = ".new"
_LOCAL_DATA_FOLDER = Path(".reglament")
_SOURCE_CHECKOUT_MARKER_FILE = Path("reglament/cli.py")


class InstallationHomeUnusable(Exception):
    """The data folder cannot be created or read, or its content is damaged."""


def find_data_folder() -> Path:
    """Return the installation's data folder. Raises InstallationHomeUnusable.

    Use REGLAMENT_HOME if it is set. Otherwise use `.reglament` if it exists in the current directory or that directory
    is a source checkout. Otherwise use the user's data directory.
    """
    if configured := os.environ.get("REGLAMENT_HOME"):
        return Path(configured).absolute()
    try:
        return (
            _LOCAL_DATA_FOLDER.absolute()
            if _LOCAL_DATA_FOLDER.exists() or _SOURCE_CHECKOUT_MARKER_FILE.exists()
            else get_data_dir()
        )
    except RuntimeError as error:
        raise InstallationHomeUnusable(f"set REGLAMENT_HOME to a data folder: {error}") from None


def write_owner_only_file(path: Path, text: str) -> None:
    """Write a file atomically, readable only by this user."""
    temporary = path.with_suffix(TEMPORARY_FILE_SUFFIX)
    temporary.touch(mode=0o600)
    temporary.write_text(text)
    temporary.rename(path)
