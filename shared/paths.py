"""Tell a missing file from one that this user may not see."""

from pathlib import Path


def is_present(path: Path) -> bool:
    """Raises OSError if that is unknown, as in an unreadable folder. `Path.exists` would call the file missing."""
    try:
        path.stat()
    except FileNotFoundError, NotADirectoryError:
        return False
    return True
