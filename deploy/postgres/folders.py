"""Where the server's socket lies, and who may enter its folders."""

import hashlib
import os
import stat
import tempfile
from pathlib import Path

from deploy.postgres.server_user import get_allowed_owner_ids

SOCKET_FILE_NAME = ".s.PGSQL.5432"
_MAX_SOCKET_PATH_BYTES = 95  # bytes; the kernel's limit is 107, and the server makes a lock file beside the socket


def choose_socket_folder(folder: Path) -> Path:
    """Beside the data, unless that path is too long for a socket: then a short one whose name is made from it."""
    default_folder = folder / "socket"
    if len(os.fsencode(default_folder / SOCKET_FILE_NAME)) <= _MAX_SOCKET_PATH_BYTES:
        return default_folder
    return Path(tempfile.gettempdir()) / f"reglament-{hashlib.sha256(os.fsencode(folder)).hexdigest()[:16]}"


def make_private_folder(folder: Path) -> None:
    """Make the folder, for this user alone; PermissionError if it is somebody else's."""
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    status = folder.lstat()
    if not stat.S_ISDIR(status.st_mode) or status.st_uid not in get_allowed_owner_ids():
        raise PermissionError(f"{folder} isn't a folder of this user")
    folder.chmod(0o700)
