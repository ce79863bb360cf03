"""Keep a series of backups in one folder, each in a subfolder that is named after its time, and delete the oldest.

Old backups are deleted only after a new one is complete and on the disk. Only files that this installation's rotation
has written are ever deleted, so the folder may hold other things, including another installation's series.
"""

import hmac
import os
import re
import secrets
import sys
from collections.abc import Sequence
from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path

from reglament.storage.backup import (
    STAGING_FOLDER,
    create_backup,
    list_backup_files,
    list_document_files,
    lock_backup_folder,
    require_installation,
)
from reglament.storage.backup_encryption import BackupOrRestoreError, add_encrypted_suffix
from reglament.storage.day_files import UNFINISHED_DAY_FILE
from reglament.storage.home_folder import write_owner_only_file
from shared.paths import is_present

FOLDER_NAME_FORMAT = "reglament-%Y%m%dT%H%M%SZ"
FOLDER_NAME_PATTERN = re.compile(r"reglament-\d{8}T\d{6}Z")
BACKUP_OWNER_ID_FILE = "rotated-by"
"""The file in a backup that identifies the installation allowed to delete it. A backup without this file is never deleted."""
BACKUP_OWNER_KEY_FILE = "backup-series"
"""The file with the random secret from which the id in `BACKUP_OWNER_ID_FILE` is derived."""
DAY_COUNT_FILE = "day-count"
"""How many day files and lists of them the backup had. The lists may be encrypted, and the server cannot read those."""
MACHINE_ID_FILE = Path("/etc/machine-id")
FOREIGN_BACKUPS_WARNING = """\
warning: {folder} also holds backups of another installation, or of this one before it was restored or moved.
They are not rotated; delete them when nobody needs them. The newest is {newest}.
"""


async def create_backup_and_delete_oldest(
    home: Path, folder: Path, keep: int, encrypt_to: Sequence[str] = ()
) -> list[Path]:
    """Take a full backup into a new subfolder, then delete all but the newest `keep`. Return the new files.

    Raises BackupOrRestoreError.
    """
    require_installation(home)
    owner = _compute_backup_owner_id(home)
    with lock_backup_folder(folder):
        new = folder / datetime.now(UTC).strftime(FOLDER_NAME_FORMAT)
        if is_present(new):
            raise BackupOrRestoreError(f"{new} exists already; try again in a second")
        earlier = [backup for backup in _list_backups(folder) if _read_owning_installation_id(backup) == owner.encode()]
        finished = [backup for backup in earlier if _did_backup_run_to_end(backup)]
        for backup in earlier:
            if os.access(backup / STAGING_FOLDER, os.F_OK) and not _has_all_backup_files(backup):
                _delete_backup(backup)  # A killed backup may take the room that this one needs.
        new.mkdir(mode=0o700)
        try:
            (new / BACKUP_OWNER_ID_FILE).write_text(owner)
            files = await create_backup(
                home, new, encrypt_to=encrypt_to, earlier=[*finished, *_list_renamed_backups(folder, owner)]
            )
            write_owner_only_file(new / DAY_COUNT_FILE, str(_count_day_files(new)))
        except BaseException:
            if not _has_all_backup_files(new):
                _delete_backup(new)
            raise
        for backup in filter(_has_lost_day_files, finished):
            sys.stderr.write(f"warning: {backup} has lost files of documents, and does not count as complete\n")
        delete_old_backups(new, keep)
        if others := [
            backup
            for backup in _list_backups(folder)
            if _read_owning_installation_id(backup) not in (None, owner.encode())
        ]:
            sys.stderr.write(FOREIGN_BACKUPS_WARNING.format(folder=folder, newest=others[0].name))
    return files


def _compute_backup_owner_id(home: Path) -> str:
    """Return the id that marks this installation's backups as its own.

    A restored installation gets another id, because the key behind it is never backed up. So does a copy of the home at
    another path or on another machine. Such a clone therefore does not delete the backups of its original.
    """
    if not is_present(key := home / BACKUP_OWNER_KEY_FILE):
        write_owner_only_file(key, secrets.token_hex(16))
    machine = MACHINE_ID_FILE.read_bytes() if is_present(MACHINE_ID_FILE) else b""
    return hmac.digest(key.read_bytes(), machine + bytes(home.resolve()), "sha256").hex()


def delete_old_backups(new: Path, keep: int) -> None:
    """Delete this installation's old and interrupted backups, keeping the newest `keep` complete ones.

    `new` is the backup that was just taken. Only its parent folder is cleaned.

    `new` is always kept, even if the clock was set back and its name is not the latest. A finished backup that has
    since lost files does not count as complete. It is still kept while it is among the newest `keep`, because the
    operator may have moved its key vault elsewhere.
    """
    owner = _read_owning_installation_id(new)
    earlier = [
        backup
        for backup in _list_backups(new.parent)
        if backup != new and _read_owning_installation_id(backup) == owner
    ]
    complete = [backup for backup in earlier if _has_all_backup_files(backup) and not _has_lost_day_files(backup)]
    finished = [backup for backup in earlier if _did_backup_run_to_end(backup)]
    kept = {*complete[: keep - 1], *finished[: keep - 1]}
    for backup in earlier:
        if backup not in kept:
            _delete_backup(backup)


def find_newest_backup(folder: Path) -> Path | None:
    """Return the newest complete backup of the series in this folder, or None if it holds no series.

    Raises BackupOrRestoreError if several installations keep their series here.
    """
    backups = [backup for backup in _list_backups(folder) if _has_all_backup_files(backup)] if folder.is_dir() else []
    if len({_read_owning_installation_id(backup) for backup in backups} - {None}) > 1:
        raise BackupOrRestoreError(f"{folder} holds backups of several installations; name one, such as {backups[0]}")
    return backups[0] if backups else None


def warn_about_skipped_backups(chosen: Path) -> None:
    """Print a warning for each backup that is newer than `chosen` but was skipped because it has lost files."""
    sys.stderr.writelines(
        f"warning: the newer backup {backup} was skipped, because some of its files are missing or empty\n"
        for backup in _list_backups(chosen.parent)
        if backup > chosen and _did_backup_run_to_end(backup)
    )


def _list_backups(folder: Path) -> list[Path]:
    """Return the subfolders that are named like a backup, newest first."""
    named = [path for path in folder.iterdir() if FOLDER_NAME_PATTERN.fullmatch(path.name)]
    return sorted((path for path in named if path.is_dir() and not path.is_symlink()), reverse=True)


def _list_renamed_backups(folder: Path, owner: str) -> list[Path]:
    """These are no longer rotated, but still share the files of documents."""
    others = (path for path in sorted(folder.iterdir()) if not FOLDER_NAME_PATTERN.fullmatch(path.name))
    return [path for path in others if _read_owning_installation_id(path) == owner.encode()]


def _read_owning_installation_id(backup: Path) -> bytes | None:
    try:
        return (backup / BACKUP_OWNER_ID_FILE).read_bytes()
    except OSError:
        return None


def _has_all_backup_files(backup: Path) -> bool:
    """Return True if no file of a full backup is missing or empty. Only a demo has a dump of its clock."""
    required = [file for file in list_backup_files(backup) if file.stem != "demonstration"]
    return all(_is_non_empty_file(file) or _is_non_empty_file(add_encrypted_suffix(file)) for file in required)


def _count_day_files(backup: Path) -> int:
    return sum(_is_non_empty_file(path) for path in list_document_files(backup) if path.name != UNFINISHED_DAY_FILE)


def _has_lost_day_files(backup: Path) -> bool:
    try:
        return _count_day_files(backup) < int((backup / DAY_COUNT_FILE).read_text())
    except OSError, ValueError:  # An earlier release wrote no count.
        return False


def _did_backup_run_to_end(backup: Path) -> bool:
    """Return whether the backup ran to its end. An interrupted one has no `services` folder, or still has its staging folder."""
    return os.access(backup / "services", os.F_OK) and not os.access(backup / STAGING_FOLDER, os.F_OK)


def _is_non_empty_file(file: Path) -> bool:
    return os.access(file, os.F_OK) and file.stat().st_size > 0


def _delete_backup(backup: Path) -> None:
    """Delete a backup's own files, and the folders that are empty afterwards. Links to other folders are not followed."""
    for root in (backup / STAGING_FOLDER, backup):
        for file in (*list_document_files(root), *list_backup_files(root)):
            if not (root.is_symlink() or file.parent.is_symlink()):
                file.unlink(missing_ok=True)
                add_encrypted_suffix(file).unlink(missing_ok=True)
                with suppress(OSError):
                    file.parent.rmdir()
    (backup / DAY_COUNT_FILE).unlink(missing_ok=True)
    (backup / BACKUP_OWNER_ID_FILE).unlink(missing_ok=True)
    for folder in (backup / STAGING_FOLDER, backup):
        with suppress(OSError):
            folder.rmdir()
