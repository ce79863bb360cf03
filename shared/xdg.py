"""Reglament's per-user folders, following the XDG Base Directory Specification."""

import os
from pathlib import Path


def get_cache_dir() -> Path:
    """Return the folder for files that can be downloaded or generated again."""
    return _resolve_xdg_dir("XDG_CACHE_HOME", "~/.cache")


def get_data_dir() -> Path:
    """Return the folder for files that must be kept."""
    return _resolve_xdg_dir("XDG_DATA_HOME", "~/.local/share")


def _resolve_xdg_dir(variable: str, default: str) -> Path:
    """Return Reglament's folder under an XDG variable, ignoring a relative path as the specification requires.

    Raises RuntimeError if the user has no home directory.
    """
    configured = Path(os.environ.get(variable, ""))
    return (configured if configured.is_absolute() else Path(default).expanduser()) / "reglament"
