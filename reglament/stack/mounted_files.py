"""The files of a clone that Compose mounts into containers, whose users own none of them."""

import os
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from reglament.stack.compose import COMPOSE_FILE

SHIPPED_FILES_BY_FOLDER = {
    "collector": ("config.yaml",),
    "grafana": ("grafana.ini", "reglament.json", "case-traces.json"),
    "grafana/provisioning/alerting": ("none.yaml",),
    "grafana/provisioning/dashboards": ("reglament.yaml",),
    "grafana/provisioning/datasources": ("reglament.yaml",),
    "grafana/provisioning/plugins": ("none.yaml",),
    "grafana/provisioning": (),
    "kafka": ("in_container.sh", "server.properties", "secured.properties", "agencies.properties", "log4j2.properties"),
    "prometheus": ("prometheus.yml", "rules.yml", "compose-rules.yml"),
    "tempo": ("tempo.yaml",),
}
"""Below `deploy`. Any other file there is the operator's, and may be secret."""
SHIPPED_OWN_FILES = ("README.md", ".gitignore")
CONTAINER_USER_ID = 1000
MAX_NAMED_PATHS = 10
GROUP_SHIFT, OWNER_SHIFT = 3, 6


def share_mounted_files(clone: Path) -> Iterator[str]:
    """Let everybody read the shipped configuration, which a strict umask hides. Yield warnings of what stays hidden."""
    if not os.access(clone / COMPOSE_FILE.name, os.F_OK):
        return
    deploy = clone / "deploy"
    shipped = [deploy / folder / name for folder, names in SHIPPED_FILES_BY_FOLDER.items() for name in ("", *names)]
    if hidden := [path for path in shipped if not _share(path, deploy)]:
        yield f"Docker's containers cannot read {_join(hidden, clone)}; each must exist, be no link, and be readable by all"
    if hidden := [
        path for path in _list_own_files(deploy / "own") if not _is_readable_in_container(path, deploy / "own")
    ]:
        yield (
            f"Docker's containers cannot read {_join(hidden, clone)}; let the user id {CONTAINER_USER_ID} read each,"
            " and use no links that leave the folder"
        )


def _join(paths: list[Path], clone: Path) -> str:
    more = f" and {len(paths) - MAX_NAMED_PATHS} more" if len(paths) > MAX_NAMED_PATHS else ""
    return ", ".join(str(path.relative_to(clone)) for path in paths[:MAX_NAMED_PATHS]) + more


def _get_read_bits(path: Path) -> int:
    return os.R_OK | (os.X_OK if path.is_dir() else 0)


def _share(path: Path, deploy: Path) -> bool:
    """Return False if that fails. A link's target is not changed."""
    with suppress(OSError):
        if Path(os.path.realpath(path)) == Path(os.path.realpath(deploy), path.relative_to(deploy)):
            mode, bits = path.stat().st_mode, _get_read_bits(path)
            if (shared := mode | bits | bits << GROUP_SHIFT) != mode:
                path.chmod(shared)
            return True
    return False


def _list_own_files(folder: Path) -> list[Path]:
    """The folder itself matters only if it may have any."""
    names = (Path(parent, name) for parent, folders, files in os.walk(folder) for name in (*folders, *files))
    found = sorted(path for path in names if path.name not in SHIPPED_OWN_FILES)
    is_closed = os.access(folder, os.F_OK) and not os.access(folder, os.R_OK | os.X_OK)
    return [folder, *found] if found or is_closed else []


def _is_readable_in_container(path: Path, folder: Path) -> bool:
    """The containers' user and group have the same id."""
    with suppress(OSError):
        status, bits = path.stat(), _get_read_bits(path)
        is_outside = not Path(os.path.realpath(path)).is_relative_to(os.path.realpath(folder))
        if is_outside or (path != folder and path.is_symlink() and path.readlink().is_absolute()):
            return False
        shift = (
            OWNER_SHIFT if status.st_uid == CONTAINER_USER_ID else GROUP_SHIFT * (status.st_gid == CONTAINER_USER_ID)
        )
        return status.st_mode >> shift & bits == bits
    return False
