"""The files of a clone that Compose mounts into containers, whose users own none of them."""

import stat
from contextlib import suppress
from pathlib import Path

from reglament.stack.compose import COMPOSE_FILE, list_mounted_paths

OWN_FOLDER = Path("deploy/own")
SHIPPED_OWN_FILES = ("README.md", ".gitignore")
CONFIGURATION_SUFFIXES = (".ini", ".json", ".properties", ".sh", ".yaml", ".yml")
CONTAINER_USER_ID = 1000


def share_mounted_files(clone: Path) -> list[Path]:
    """Let everybody read the servers' configuration, which a strict umask hides. Return what containers cannot read.

    The operator's own files may be secret, so they stay as they are. So do links, and files of other kinds, such as keys.
    """
    if not (clone / COMPOSE_FILE.name).exists():
        return []
    configuration, own = _list_configuration(clone), _list_own_files(clone / OWN_FOLDER)
    for path in configuration:
        if path.resolve() == clone.resolve() / path.relative_to(clone):
            with suppress(PermissionError):  # It belongs to somebody else.
                path.chmod(path.stat().st_mode | _get_read_bits(path))
    unreadable = [path for path in configuration if not _is_readable(path)]
    unreadable += [path for path in own if not _is_readable(path, CONTAINER_USER_ID)]
    return [path.relative_to(clone) for path in unreadable]


def _list_configuration(clone: Path) -> list[Path]:
    mounted = [clone / path for path in list_mounted_paths() if Path(path) != OWN_FOLDER]
    found = [path for root in mounted for path in (root, *sorted(root.rglob("*"))) if path.name != "__pycache__"]
    return [path for path in found if path.is_dir() or (path.is_file() and path.suffix in CONFIGURATION_SUFFIXES)]


def _list_own_files(folder: Path) -> list[Path]:
    """The folder itself matters only if it has any."""
    found = [path for path in sorted(folder.rglob("*")) if path.exists() and path.name not in SHIPPED_OWN_FILES]
    return [folder, *found] if found else []


def _get_read_bits(path: Path) -> int:
    return stat.S_IROTH | (stat.S_IXOTH if path.is_dir() else 0)


def _is_readable(path: Path, reader_id: int | None = None) -> bool:
    """The reader's user and group have the same id. Without one, everybody must be able to read the file."""
    status = path.stat()
    shift = 6 if status.st_uid == reader_id else 3 if status.st_gid == reader_id else 0
    return status.st_mode >> shift & _get_read_bits(path) == _get_read_bits(path)
