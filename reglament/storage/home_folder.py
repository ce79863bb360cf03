"""Which folder is an installation's home, and how something is written there."""

import os
from pathlib import Path

from deploy.xdg import get_data_dir

_LOCAL_HOME = Path(".reglament")
_CHECKOUT_MARKER = Path("reglament/cli.py")


class HomeUnusable(Exception):
    """The folder can't be made or read, or what it holds is damaged."""


def find_home_folder() -> Path:
    """REGLAMENT_HOME; else .reglament where there is one or the checkout is; else the user's own. Raises Unusable."""
    if configured := os.environ.get("REGLAMENT_HOME"):
        return Path(configured).absolute()
    try:
        return _LOCAL_HOME.absolute() if _LOCAL_HOME.exists() or _CHECKOUT_MARKER.exists() else get_data_dir()
    except RuntimeError as error:
        raise HomeUnusable(f"name a folder with REGLAMENT_HOME: {error}") from None


def write_privately(path: Path, text: str) -> None:
    """Whole or not at all, for this user alone."""
    temporary = path.with_suffix(".new")
    temporary.touch(mode=0o600)
    temporary.write_text(text)
    temporary.rename(path)
