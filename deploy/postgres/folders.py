"""Choose the folder for PostgreSQL's socket, and restrict access to the server's folders."""

import hashlib
import os
import stat
import tempfile
from pathlib import Path

from deploy.postgres.server_user import get_uids_allowed_to_own_server_folders

SOCKET_FILE_NAME = ".s.PGSQL.5432"
_MAX_SOCKET_PATH_BYTES = 95  # the kernel's limit is 107, and the server adds a lock file next to the socket


def choose_socket_folder(folder: Path) -> Path:
    """Return the folder for PostgreSQL's Unix socket, normally next to the data.

    If that path is too long for a socket, return a folder in TMPDIR, or in /tmp if that is too long as well.
    """
    name = f"reglament-{hashlib.sha256(os.fsencode(folder)).hexdigest()[:16]}"
    for candidate in (folder / "socket", Path(tempfile.gettempdir()) / name):
        if len(os.fsencode(candidate / SOCKET_FILE_NAME)) <= _MAX_SOCKET_PATH_BYTES:
            return candidate
    return Path("/tmp") / name  # noqa: S108 - `make_private_folder` refuses a folder that somebody else has created


def make_private_folder(folder: Path) -> None:
    """Create a folder that only this user can access. Raises PermissionError if it belongs to another user."""
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    status = folder.lstat()
    if not stat.S_ISDIR(status.st_mode) or status.st_uid not in get_uids_allowed_to_own_server_folders():
        raise PermissionError(f"{folder} isn't a folder of this user")
    folder.chmod(0o700)
