"""Back up documents, and write only the days that the last backup lacks.

A stored document never changes. A day's file therefore stays valid until one of its documents is added or deleted, or
the backup's public keys change.
"""

import asyncio
import hashlib
import json
import math
import sys
from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import UTC, date, datetime, timedelta
from io import BytesIO
from pathlib import Path
from typing import NamedTuple

from asyncpg import Connection
from pyrage.x25519 import Recipient

from deploy.postgres.provision import get_database_name
from reglament.storage.backup_encryption import add_encrypted_suffix, write_backup_file
from reglament.storage.day_files import (
    BYTES_PER_MEGABYTE,
    DAY_LIST_SUFFIX,
    UNFINISHED_DAY_FILE,
    DayFile,
    compute_list_checksum,
    list_day_files,
    list_document_paths,
)
from reglament.storage.postgres_tools import PSQL_OPTIONS, PostgresTools
from shared.paths import is_present
from shared.progress import track_progress

REREAD_BYTES_PER_DAY = 10_000_000_000
MAX_REREAD_PERIOD_DAYS = 7
IS_MIGRATED_FOR_DAY_FILES_SQL = "select to_regclass('documents_by_time') is not null"
SELECT_COLUMNS_SQL = """select string_agg(attname || ' ' || atttypid, ',' order by attnum) from pg_attribute
  where attrelid = 'documents'::regclass and attnum > 0 and not attisdropped"""
SELECT_DAYS_SQL = """select (at at time zone 'UTC')::date as day, sum(octet_length(sealed)) as size, sha256(convert_to(
    string_agg(concat_ws(' ', person, digest, media_type, extract(epoch from at)), ',' order by person, digest), 'UTF8'))
  from documents group by day order by day"""
USE_SNAPSHOT_SQL = "begin isolation level repeatable read read only; set transaction snapshot '{}'"
COPY_DAY_SQL = "copy (select * from documents where at >= '{} 00:00Z' and at < '{} 00:00Z') to stdout (format binary)"
DAMAGED_FILE_WARNING = "warning: {path} was damaged, and is written again; check the disk and your copies of it\n"


class DatabaseSnapshot(NamedTuple):
    """A database as of one instant. `connection` reads it, and other programs can do so by its `id`."""

    name: str
    connection: Connection
    id: str


class UploadDay(NamedTuple):
    day: date
    size: int
    label: str


@dataclass
class DocumentBackup:
    """The documents of one backup. All paths are folders named `services`.

    New files go into `staging`, from where the caller moves them to `target`. `earlier` are the backups to share files
    with, newest first. If the new backup replaces one, that is `target` itself. Unless it `uses_day_files`, the
    documents stay in the dumps.
    """

    tools: PostgresTools
    public_keys: Sequence[Recipient]
    staging: Path
    target: Path
    earlier: Sequence[Path]
    uses_day_files: bool
    _file_names: set[str] = field(default_factory=set)

    async def save(self, snapshot: DatabaseSnapshot, dump: Path) -> None:
        """Write or share a service's day files, and list them. Raises BackupOrRestoreError or OSError."""
        days = await self._list_days(snapshot)
        known = {file.label: file for file in list_day_files(self.earlier[0], snapshot.name)}
        total_bytes = sum(day.size for day in days)
        done_bytes = 0
        today = datetime.now(UTC).date()
        last_backup_on = self._read_date_of_last_backup(snapshot.name)
        title = f"Saving the documents of {snapshot.name}"
        with track_progress(title, total_bytes // BYTES_PER_MEGABYTE, "MB") as progress:
            for day in days:
                is_read = is_due_for_rereading(day.day, total_bytes, last_backup_on, today)
                file = self._save_day(snapshot, day, known.get(day.label), is_read=is_read)
                self._file_names.add(file.path.name)
                done_bytes += day.size
                progress.done = done_bytes // BYTES_PER_MEGABYTE
                await asyncio.sleep(0)  # A request to stop takes effect here.
        day_list = self._locate_day_list(self.staging, snapshot.name)
        labels = [day.label for day in days]
        content = json.dumps(
            {"labels": labels, "checksum": compute_list_checksum(dump, labels), "encrypted": bool(self.public_keys)},
            indent=0,
        )
        write_backup_file(BytesIO(content.encode()), day_list, self.public_keys)
        self._file_names.add(day_list.name)

    def list_saved_files(self) -> list[Path]:
        """Return the day files and their lists, including those that an earlier backup had written."""
        return [self.target / name for name in sorted(self._file_names)]

    def delete_replaced_files(self, services: Sequence[str]) -> None:
        """Delete what only the replaced backup needed, such as the days with an erased person's documents."""
        for service in services:
            for path in list_document_paths(self.target, service):
                if path.name not in self._file_names:
                    path.unlink(missing_ok=True)

    async def _list_days(self, snapshot: DatabaseSnapshot) -> list[UploadDay]:
        columns = await snapshot.connection.fetchval(SELECT_COLUMNS_SQL)
        form = " ".join([columns, *sorted(set(map(str, self.public_keys)))]).encode()
        return [
            UploadDay(day, size, f"{snapshot.name}.{day}.{hashlib.sha256(rows + form).hexdigest()[:32]}")
            for day, size, rows in await snapshot.connection.fetch(SELECT_DAYS_SQL)
        ]

    def _locate_day_list(self, folder: Path, service: str) -> Path:
        path = folder / f"{service}{DAY_LIST_SUFFIX}"
        return add_encrypted_suffix(path) if self.public_keys else path

    def _read_date_of_last_backup(self, service: str) -> date:
        day_list = self._locate_day_list(self.earlier[0], service)
        return datetime.fromtimestamp(day_list.stat().st_mtime, UTC).date() if is_present(day_list) else date.min

    def _save_day(self, snapshot: DatabaseSnapshot, day: UploadDay, known: DayFile | None, *, is_read: bool) -> DayFile:
        if known and known.is_intact(is_read=is_read):
            if known.path.parent != self.target:
                known.share_with(self.staging)
            return known
        written = self._write_day(snapshot, day)
        if known:
            sys.stderr.write(DAMAGED_FILE_WARNING.format(path=known.path))
            self._repair_earlier_backups(known.path.name, written)
        return written

    def _write_day(self, snapshot: DatabaseSnapshot, day: UploadDay) -> DayFile:
        unfinished = self.staging / UNFINISHED_DAY_FILE
        self.tools.run(
            "psql",
            get_database_name(snapshot.name),
            *PSQL_OPTIONS,
            f"--command={USE_SNAPSHOT_SQL.format(snapshot.id)}",
            f"--command={COPY_DAY_SQL.format(day.day, day.day + timedelta(days=1))}",
            "--command=commit",
            read_output=lambda pipe: write_backup_file(pipe, unfinished, self.public_keys),
        )
        return DayFile.finish(unfinished, day.label, is_encrypted=bool(self.public_keys))

    def _repair_earlier_backups(self, damaged_name: str, written: DayFile) -> None:
        """Replace the damaged file wherever it is shared. A backup that cannot be repaired does not stop the new one."""
        for folder in reversed(self.earlier):  # The newest is last, so that an interrupted repair is repeated.
            try:
                if is_present(folder / damaged_name):
                    written.share_with(folder)
                    if written.path.name != damaged_name:
                        (folder / damaged_name).unlink()
            except OSError as error:
                sys.stderr.write(f"warning: {folder / damaged_name} cannot be replaced: {error.strerror}\n")


def is_due_for_rereading(day: date, total_bytes: int, last_backup_on: date, today: date) -> bool:
    """Return True if it was this day's turn to have its checksum compared, today or since the last backup.

    A service with few documents has all of them read by every backup. A large one spreads them over a week.
    """
    period_days = min(math.ceil(total_bytes / REREAD_BYTES_PER_DAY) or 1, MAX_REREAD_PERIOD_DAYS)
    days_since_turn = (today - day).days % period_days
    return days_since_turn < max((today - last_backup_on).days, 1)
