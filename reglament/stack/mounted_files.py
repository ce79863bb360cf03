"""The files of a clone that Compose mounts into containers, whose users own none of them."""

import stat
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from reglament.stack.compose import COMPOSE_FILE, list_mounted_paths

OWN_FOLDER = Path("deploy/own")
CONTAINER_USER_ID = 1000


def share_mounted_files(clone: Path) -> list[Path]:
    """Let everybody read the shipped files, which a strict umask hides. Return what the containers still cannot read.

    The operator's own files may be secret, so they are left as they are.
    """
    if not (clone / COMPOSE_FILE.name).exists():
        return []
    own, own_readme = clone / OWN_FOLDER, clone / OWN_FOLDER / "README.md"
    unreadable = list[Path]()
    for path in _walk_mounted_paths(clone):
        is_own = own in path.parents and path != own_readme
        with suppress(OSError):  # It belongs to somebody else, or is a broken link.
            if not is_own:
                path.chmod(path.stat().st_mode | _get_read_bits(path))
        if path.exists() and not _is_readable(path, is_own=is_own):
            unreadable.append(path.relative_to(clone))
    return unreadable


def _walk_mounted_paths(clone: Path) -> Iterator[Path]:
    for mounted in list_mounted_paths():
        yield clone / mounted
        yield from sorted((clone / mounted).rglob("*"))


def _get_read_bits(path: Path) -> int:
    return stat.S_IROTH | (stat.S_IXOTH if path.is_dir() else 0)


def _is_readable(path: Path, *, is_own: bool) -> bool:
    """Only Reglament's containers read the operator's own files."""
    status, bits = path.stat(), _get_read_bits(path)
    if is_own and status.st_uid == CONTAINER_USER_ID:
        bits <<= 6
    elif is_own and status.st_gid == CONTAINER_USER_ID:
        bits <<= 3
    return status.st_mode & bits == bits
