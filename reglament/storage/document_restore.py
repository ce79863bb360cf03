"""Check a backup's day files, and load them into a restored database."""

import asyncio
import json
import sys
from collections.abc import Iterator, Sequence
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import NamedTuple

from deploy.postgres.provision import get_owner_role
from deploy.postgres.session import open_session
from reglament.storage.backup_encryption import ENCRYPTED_SUFFIX, BackupOrRestoreError
from reglament.storage.backup_folder import BackupFolder
from reglament.storage.day_files import (
    BYTES_PER_MEGABYTE,
    DAY_LIST_SUFFIX,
    RESTORE_GUARD_TABLE,
    DayFile,
    compute_list_checksum,
    list_day_files,
)
from reglament.storage.postgres_tools import PSQL_OPTIONS, PostgresTools
from shared.contracts.services import SERVICES
from shared.progress import track_progress

MAX_DUMP_CONTENTS_BYTES = 2_000_000
"""A dump begins with its table of contents, which is not compressed and is much shorter than this."""
LOAD_DAY_SQL = "copy documents from stdin (format binary)"
DAMAGED_DOCUMENTS_ADVICE = (
    "use another copy of the backup, or add --skip-damaged-documents to restore it without the documents of these days"
)
LOST_LIST_ADVICE = (
    "With --skip-damaged-documents, the intact files of documents, {intact} of {total}, are restored without it"
)
MAX_NAMED_FILES = 10


class _DayList(NamedTuple):
    """If the backup `was_decrypted` with the program `age`, its checksums no longer apply."""

    labels: set[str]
    was_decrypted: bool = False


async def find_all_intact_day_files(backup: BackupFolder) -> dict[str, list[DayFile]]:
    """Report every service's damage in one error, because the operator decides by it whether to accept the loss."""
    files_by_service = {}
    errors = []
    for service in SERVICES:
        try:
            files_by_service[service] = await find_intact_day_files(backup, service)
        except BackupOrRestoreError as error:
            errors.append(str(error))
    if errors:
        raise BackupOrRestoreError("\n".join(errors))
    return files_by_service


async def find_intact_day_files(backup: BackupFolder, service: str) -> list[DayFile]:
    """Return the day files that belong to a service's dump. Raises BackupOrRestoreError if one is missing or damaged."""
    folder = backup.path / "services"
    try:
        labels, was_decrypted = _read_day_list(backup, service)
    except BackupOrRestoreError as error:
        if not backup.skips_damaged_documents:
            files = list_day_files(folder, service)
            advice = LOST_LIST_ADVICE.format(intact=sum(file.is_intact() for file in files), total=len(files))
            raise BackupOrRestoreError(f"{error}. {advice}") from None
        sys.stderr.write(f"warning: {service} has no readable list of documents, so a missing day goes unnoticed\n")
        labels, was_decrypted = _DayList(_list_newest_labels(folder, service))
    present = [file for file in list_day_files(folder, service) if file.label in labels]
    if was_decrypted:
        sys.stderr.write(f"warning: the files of {service} were decrypted, so their checksums cannot be compared\n")
        present = [file for file in present if file.path.suffix != ENCRYPTED_SUFFIX]
    intact = {}
    for file in _track_files(f"Checking the documents of {service}", present):
        if file.has_copy_trailer() if was_decrypted else file.is_intact():
            intact[file.label] = file
        await asyncio.sleep(0)  # A request to stop takes effect here.
    paths = {file.label: file.path for file in present}
    problems = [_describe_loss(folder, label, paths.get(label)) for label in sorted(labels - intact.keys())]
    if problems and not backup.skips_damaged_documents:
        summary = f"unusable files of {service}: {len(problems)} of {len(labels)}; {DAMAGED_DOCUMENTS_ADVICE}"
        raise BackupOrRestoreError("\n".join([*problems[:MAX_NAMED_FILES], summary]))
    sys.stderr.writelines(f"warning: {problem}, so its documents are not restored\n" for problem in problems)
    return list(intact.values())


async def restore_service_database(
    backup: BackupFolder, service: str, files: Sequence[DayFile], tools: PostgresTools, database: str
) -> None:
    """Fill an empty database with a service's dump and its documents. Raises BackupOrRestoreError."""
    if _has_day_files(backup, service):  # Such a dump fails without this table, so that older releases refuse it.
        async with open_session(tools.cluster.build_database_dsn(database, get_owner_role(service))) as owner:
            await owner.execute(f"create table {RESTORE_GUARD_TABLE}()")
    backup.restore_dump(f"services/{service}.dump", tools, database)
    await load_day_files(backup, service, files, tools, database)


async def load_day_files(
    backup: BackupFolder, service: str, files: Sequence[DayFile], tools: PostgresTools, database: str
) -> None:
    """Add the documents to a database whose dump has been restored. Raises BackupOrRestoreError."""
    for file in _track_files(f"Restoring the documents of {service}", files):
        write_rows = partial(backup.copy_content, file.path)
        try:
            tools.run("psql", database, *PSQL_OPTIONS, f"--command={LOAD_DAY_SQL}", write_input=write_rows)
        except BackupOrRestoreError as error:
            raise BackupOrRestoreError(f"{file.path} cannot be restored: {error}") from None
        await asyncio.sleep(0)


def _has_day_files(backup: BackupFolder, service: str) -> bool:
    """Only the dump can tell. Otherwise a lost list would look like an earlier release's backup, whose dump has it all."""
    contents = backup.read_start(f"services/{service}.dump", MAX_DUMP_CONTENTS_BYTES)
    return b"CREATE TABLE public.documents (" in contents and b"COPY public.documents (" not in contents


def _read_day_list(backup: BackupFolder, service: str) -> _DayList:
    if not _has_day_files(backup, service):
        return _DayList(set())
    name = f"services/{service}{DAY_LIST_SUFFIX}"
    backup.require_intact_files([name])
    with suppress(ValueError, TypeError, KeyError):
        listed = json.loads(backup.read_file(name))
        present = {file.label for file in list_day_files(backup.path / "services", service)}
        if listed["encrypted"] and not backup.secret_keys and present.issubset(listed["labels"]):
            return _DayList(set(listed["labels"]), was_decrypted=True)
        if listed["checksum"] == compute_list_checksum(
            backup.locate_file(f"services/{service}.dump"), listed["labels"]
        ):
            return _DayList(set(listed["labels"]))
    raise BackupOrRestoreError(
        f"{backup.locate_file(name)} is damaged, or belongs to another dump; use another copy of the whole backup"
    )


def _list_newest_labels(folder: Path, service: str) -> set[str]:
    """An interrupted backup can leave two files of one day."""
    files = sorted(list_day_files(folder, service), key=lambda file: file.path.stat().st_mtime)
    return set({file.label.rpartition(".")[0]: file.label for file in files}.values())


def _describe_loss(folder: Path, label: str, damaged: Path | None) -> str:
    return f"{damaged} is cut off or was changed" if damaged else f"{folder}/{label}.* is missing"


def _track_files(title: str, files: Sequence[DayFile]) -> Iterator[DayFile]:
    done_bytes = 0
    with track_progress(title, sum(file.size for file in files) // BYTES_PER_MEGABYTE, "MB") as progress:
        for file in files:
            yield file
            done_bytes += file.size
            progress.done = done_bytes // BYTES_PER_MEGABYTE
