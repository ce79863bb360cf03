"""Read the files of a backup, whether it is encrypted or not."""

import json
import os
import re
import shutil
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from functools import partial
from io import BytesIO
from pathlib import Path
from typing import IO, NamedTuple, Self

from pyrage.x25519 import Identity

from reglament.storage.backup import BACKUP_TIME_FILE, is_encrypted_backup
from reglament.storage.backup_encryption import (
    BackupOrRestoreError,
    add_encrypted_suffix,
    decrypt_file,
    decrypt_start,
    read_secret_keys,
)
from reglament.storage.backup_rotation import find_newest_backup
from reglament.storage.home import parse_demo_flag
from reglament.storage.postgres_tools import PostgresTools
from shared.paths import is_present

DUMP_HEADER_BYTES = 200
VAULT_DATABASE_NAME_PATTERN = re.compile(rb"\0(?P<prefix>\w*)reglament_vault")


class BackupDescription(NamedTuple):
    """The metadata of a full backup: whether it is of a demo, when it was taken, and the name prefix of its databases."""

    is_demo: bool
    taken_at: datetime
    postgres_prefix: str


@dataclass(frozen=True)
class BackupFolder:
    """A backup to restore from. `secret_keys` is empty if it is not encrypted.

    `confirmed_age_days` is the age up to which the operator has agreed to restore it.
    Files are named by their path in an unencrypted backup, such as `vault/vault.dump`.
    """

    path: Path
    secret_keys: Sequence[Identity] = ()
    skips_damaged_documents: bool = False
    confirmed_age_days: float = 0

    @classmethod
    def open(
        cls, path: Path, key_file: Path | None, *, skips_damaged_documents: bool = False, confirmed_age_days: float = 0
    ) -> Self:
        """Open the backup in this folder. Raises BackupOrRestoreError if there is none, or if it needs a key."""
        if not (is_present(path) and path.is_dir()):
            raise BackupOrRestoreError(f"there is no folder {path}; name the folder that `reglament backup` wrote")
        has_single_backup = is_present(path / "services") or is_present(path / "vault")
        if newest := find_newest_backup(path):
            message = f"{path} holds a series of backups; name one, such as the newest: {newest}"
            if has_single_backup:  # It may be much older than the series, so it is never chosen silently.
                message += ". To restore the single backup beside them, move `services` and `vault` into a new folder"
            raise BackupOrRestoreError(message)
        if not has_single_backup:
            raise BackupOrRestoreError(f"{path} holds no backup; name the folder that `reglament backup` wrote")
        is_encrypted = is_encrypted_backup(path)
        if is_encrypted and key_file is None:
            raise BackupOrRestoreError(f"the backup in {path} is encrypted; give its secret key with --key FILE")
        if key_file and not is_encrypted:
            raise BackupOrRestoreError(f"the backup in {path} is not encrypted; if you expect that, leave out --key")
        return cls(path, read_secret_keys(key_file) if key_file else (), skips_damaged_documents, confirmed_age_days)

    def locate_file(self, name: str) -> Path:
        return add_encrypted_suffix(self.path / name) if self.secret_keys else self.path / name

    def require_intact_files(self, names: Sequence[str]) -> None:
        """Raise BackupOrRestoreError if a file is missing or empty, or if it cannot be decrypted to its end."""
        files = [self.locate_file(name) for name in names]
        if missing := [str(file) for file in files if not is_present(file)]:
            raise BackupOrRestoreError(f"the backup is incomplete; missing: {', '.join(missing)}")
        if empty := [str(file) for file in files if not file.stat().st_size]:
            raise BackupOrRestoreError(f"the backup is incomplete; empty: {', '.join(empty)}")
        with Path(os.devnull).open("wb") as nowhere:
            for file in files if self.secret_keys else ():
                decrypt_file(file, nowhere, self.secret_keys)

    def copy_content(self, file: Path, target: IO[bytes]) -> None:
        if self.secret_keys:
            decrypt_file(file, target, self.secret_keys)
        else:
            with file.open("rb") as source:
                shutil.copyfileobj(source, target)

    def read_file(self, name: str) -> bytes:
        self.copy_content(self.locate_file(name), content := BytesIO())
        return content.getvalue()

    def read_start(self, name: str, size: int) -> bytes:
        """Return about the first `size` bytes of a file that has passed `require_intact_files`."""
        with self.locate_file(name).open("rb") as file:
            start = file.read(size)
        return decrypt_start(start, self.secret_keys) if self.secret_keys else start

    def read_description(self) -> BackupDescription:
        """Read the description of a full backup. Raises BackupOrRestoreError if it is damaged."""
        try:
            is_demo = parse_demo_flag(self.read_file("vault/installation.json"))
            taken = json.loads(self.read_file(f"vault/{BACKUP_TIME_FILE}"))
            prefix = (
                taken["postgres_prefix"] if "postgres_prefix" in taken else self._read_database_name_prefix_from_dump()
            )
            return BackupDescription(is_demo, datetime.fromisoformat(taken["at"]), prefix)
        except ValueError, KeyError, TypeError:
            raise BackupOrRestoreError(
                f"installation.json or {BACKUP_TIME_FILE} in {self.path / 'vault'} is damaged; use another copy of the backup"
            ) from None

    def _read_database_name_prefix_from_dump(self) -> str:
        """Read the database name prefix from the header of the key vault's dump. Older backups record it nowhere else."""
        with suppress(FileNotFoundError), self.locate_file("vault/vault.dump").open("rb") as dump:
            if name := VAULT_DATABASE_NAME_PATTERN.search(dump.read(DUMP_HEADER_BYTES)):
                return name["prefix"].decode()
        return ""

    def restore_dump(self, name: str, tools: PostgresTools, database: str) -> None:
        """Load a dump into a database. Raises BackupOrRestoreError."""
        file = self.locate_file(name)
        if not self.secret_keys:
            arguments, write_input = [str(file)], None
        else:
            arguments, write_input = [], partial(decrypt_file, file, secret_keys=self.secret_keys)
        try:
            tools.run("pg_restore", database, "--exit-on-error", *arguments, write_input=write_input)
        except BackupOrRestoreError as error:
            raise BackupOrRestoreError(f"{file} cannot be restored: {error}") from None
