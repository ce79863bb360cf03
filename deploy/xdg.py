"""The user's own folders for programs, as the XDG Base Directory Specification names them."""

import os
from pathlib import Path


def get_cache_dir() -> Path:
    """What can be fetched or made again."""
    return _resolve_xdg_dir("XDG_CACHE_HOME", "~/.cache")


def get_data_dir() -> Path:
    """What has to stay."""
    return _resolve_xdg_dir("XDG_DATA_HOME", "~/.local/share")


def _resolve_xdg_dir(variable: str, default: str) -> Path:
    """The specification wants a relative path ignored. RuntimeError for a user without a home."""
    configured = Path(os.environ.get(variable, ""))
    return (configured if configured.is_absolute() else Path(default).expanduser()) / "reglament"
