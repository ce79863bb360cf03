"""Back up an installation: each service's dump and documents, and the key vault in a separate folder.

Writes to all event stores are blocked while their snapshots are taken. Otherwise one service's dump could hold a copy
of an event that is missing from the dump of the service that published it. The dumps read these snapshots while work
goes on. Login sessions are left out, so a restore logs everyone out.
"""

import asyncio
import contextlib
import fcntl
import json
import os
import shutil
from collections.abc import AsyncIterator, Iterator, Mapping, Sequence
from datetime import UTC, datetime
from io import BytesIO
from pathlib import Path
from tempfile import TemporaryFile

from asyncpg import UndefinedTableError
from pyrage.x25519 import Recipient

from deploy.postgres.provision import PostgresCluster, get_database_name
from deploy.postgres.requirements import require_connection
from deploy.postgres.session import open_session
from reglament.settings import Settings
from reglament.storage.backup_encryption import (
    BackupOrRestoreError,
    add_encrypted_suffix,
    parse_public_keys,
    write_backup_file,
)
from reglament.storage.day_files import DAY_FILE_PATTERN, RESTORE_GUARD_TABLE, flush_to_disk, list_document_paths
from reglament.storage.document_backup import IS_MIGRATED_FOR_DAY_FILES_SQL, DatabaseSnapshot, DocumentBackup
from reglament.storage.external_postgres import find_external_postgres, require_no_foreign_databases
from reglament.storage.home import SECRET_LENGTH_BYTES, is_demo_home, parse_demo_flag, read_demo_flag
from reglament.storage.home_folder import TEMPORARY_FILE_SUFFIX, write_owner_only_file
from reglament.storage.installation_kind import read_stored_kind
from reglament.storage.pending_restore import require_no_pending_restore
from reglament.storage.postgres import open_postgres
from reglament.storage.postgres_tools import PostgresTools
from reglament.storage.restoration import read_restoration
from shared.contracts.services import SERVICES
from shared.identity.tokens import load_private_key
from shared.kernel.postgres.connections import DISABLE_TIMEOUTS_SQL
from shared.paths import is_present
from shared.progress import track_progress

SECRET_FILES = ("installation.json", "secret", "signing-key.pem")
BACKUP_TIME_FILE = "taken.json"
STAGING_FOLDER = "unfinished"
TABLES_WITHOUT_BACKUP = ("sessions", "challenges", "failed_attempts", "spans", "snapshots")
RECORD_BACKUP_SQL = "insert into backups(taken_at, is_encrypted) values($1, $2) on conflict do nothing"
LOCK_EVENTS_SQL = f"{DISABLE_TIMEOUTS_SQL}; begin; lock table events in exclusive mode"
BEGIN_SNAPSHOT_SQL = f"{DISABLE_TIMEOUTS_SQL}; begin isolation level repeatable read read only"


async def create_backup(
    home: Path,
    folder: Path,
    services: tuple[str, ...] = SERVICES,
    encrypt_to: Sequence[str] = (),
    earlier: Sequence[Path] = (),
    *,
    uses_day_files: bool = True,
) -> list[Path]:
    """Dump the services' databases, and return the dumps followed by the files of documents. A full backup includes the
    vault. The installation may be running.

    `encrypt_to` holds the public keys for which every file is encrypted. An older backup is replaced only after all
    files are written. Unchanged documents are taken from it, or from the first of the `earlier` backups of a series.
    Raises BackupOrRestoreError.
    """
    require_installation(home)
    keys, is_full = parse_public_keys(encrypt_to), set(services) == set(SERVICES)
    _require_matching_encryption(folder, is_encrypted=bool(keys), is_full=is_full)
    if is_full:
        _require_intact_secrets(home)
    external = await find_external_postgres(home, may_have_moved=True)
    with open_postgres(home, ignore_host=external is None) as cluster:
        await require_connection(cluster)
        if isinstance(cluster, Settings):
            await require_no_foreign_databases(home, cluster)
        if is_full:
            await _require_restorable_kind(home, cluster)
        if not keys:
            await _require_demo(home, cluster)
        if await read_restoration(cluster) == "copy" and is_present(folder / "services"):
            raise BackupOrRestoreError(
                f"this is a copy, and {folder} may hold its original's backup; choose a new folder"
            )
        tools = await PostgresTools.choose_and_warn(cluster)
        with lock_backup_folder(folder), _use_staging_folder(folder) as staging:
            shared = [backup / "services" for backup in earlier or [folder]]
            documents = DocumentBackup(tools, keys, staging / "services", folder / "services", shared, uses_day_files)
            taken_at, files = await _dump_databases(home, tools, services, staging, documents)
            if is_full:
                _write_vault_files(home, staging / "vault", keys, taken_at, cluster.database_name_prefix)
            _replace_old_backup_files(staging, folder)
            documents.delete_replaced_files(services)
            for unencrypted in list_backup_files(folder) if keys else ():
                unencrypted.unlink(missing_ok=True)
        if is_full:
            await record_backup_completed(cluster, taken_at, is_encrypted=bool(keys))
    return [*(folder / file.relative_to(staging) for file in files), *documents.list_saved_files()]


@contextlib.contextmanager
def lock_backup_folder(folder: Path) -> Iterator[None]:
    """Create and lock the backup folder. Without the lock, a concurrent backup would delete this one's unfinished files."""
    try:
        folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        TemporaryFile(dir=folder).close()
    except OSError as error:
        reason = "it is not a folder" if isinstance(error, FileExistsError) else error.strerror
        raise BackupOrRestoreError(f"no backup can be written to {folder}: {reason}") from None
    descriptor = os.open(folder, os.O_RDONLY)
    try:
        try:
            fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise BackupOrRestoreError(f"another backup into {folder} is running; wait until it has ended") from None
        yield
    finally:
        os.close(descriptor)


@contextlib.contextmanager
def _use_staging_folder(folder: Path) -> Iterator[Path]:
    """Yield the folder for the new files. Raises BackupOrRestoreError if the operator keeps other files under its name."""
    staging = folder / STAGING_FOLDER
    own = {
        path
        for file in list_backup_files(staging)
        for path in (file.parent, file, add_encrypted_suffix(file), file.with_suffix(TEMPORARY_FILE_SUFFIX))
    }
    own.update(list_document_files(staging))
    if other := next((path for path in staging.rglob("*") if path not in own), None):
        raise BackupOrRestoreError(f"a backup would delete {other}; rename {staging}, or choose another folder")
    shutil.rmtree(staging, ignore_errors=True)
    try:
        yield staging
    finally:
        shutil.rmtree(staging, ignore_errors=True)


def require_installation(home: Path) -> None:
    if not is_present(home / "installation.json"):
        raise BackupOrRestoreError(f"{home} holds no installation")
    require_no_pending_restore(home)


def are_secrets_intact(content_by_file_name: Mapping[str, bytes]) -> bool:
    """Return True if the installation's `SECRET_FILES` are all present and complete."""
    try:
        parse_demo_flag(content_by_file_name["installation.json"])
        load_private_key(content_by_file_name["signing-key.pem"])
        return len(bytes.fromhex(content_by_file_name["secret"].decode())) >= SECRET_LENGTH_BYTES
    except KeyError, ValueError:
        return False


def _require_intact_secrets(home: Path) -> None:
    """Raise BackupOrRestoreError if a secret is damaged, so that the backup keeps its intact copy."""
    if not are_secrets_intact({name: (home / name).read_bytes() for name in SECRET_FILES if is_present(home / name)}):
        raise BackupOrRestoreError(
            f"installation.json, the secret or the signing key in {home} is missing or damaged; "
            "copy it from the last backup's folder vault"
        )


async def _require_restorable_kind(home: Path, cluster: PostgresCluster) -> None:
    """Raise BackupOrRestoreError for a demo's databases in a home that says it is real. No restore accepts that pair."""
    has_demo_databases = await read_stored_kind(cluster.build_database_dsn(get_database_name("vault")))
    if has_demo_databases and not read_demo_flag(home):
        raise BackupOrRestoreError(
            f"the databases belong to a demo, but installation.json in {home} describes a real installation;"
            " such a backup could not be restored"
        )


async def _require_demo(home: Path, cluster: PostgresCluster) -> None:
    """Raise BackupOrRestoreError unless the data are invented. Real databases may have a demo's home folder."""
    is_demo = await read_stored_kind(cluster.build_database_dsn(get_database_name("vault")))
    if is_demo is False or not is_demo_home(home):
        raise BackupOrRestoreError(
            "a real installation's backup must be encrypted, because it holds every key. Run `reglament backup-key FILE`"
            " on another machine, and add `--encrypt-to` with the public key that it prints"
        )


async def record_backup_completed(cluster: PostgresCluster, taken_at: datetime, *, is_encrypted: bool) -> None:
    """Note a complete backup in intake's database, where the System page and the alerts read it."""
    async with open_session(cluster.build_database_dsn(get_database_name("intake"))) as connection:
        with contextlib.suppress(UndefinedTableError):  # The database of an earlier release is not migrated yet.
            await connection.execute(RECORD_BACKUP_SQL, taken_at, is_encrypted)


def list_backup_files(folder: Path) -> list[Path]:
    """Return the path of every file that an unencrypted backup may have, apart from its documents."""
    dumps = [folder / "services" / f"{name}.dump" for name in (*SERVICES, "demonstration")]
    return [*(folder / "vault" / name for name in (BACKUP_TIME_FILE, "vault.dump", *SECRET_FILES)), *dumps]


def list_document_files(folder: Path) -> list[Path]:
    return [path for service in SERVICES for path in list_document_paths(folder / "services", service)]


def is_encrypted_backup(folder: Path) -> bool:
    return any(is_present(add_encrypted_suffix(file)) for file in list_backup_files(folder))


def _require_matching_encryption(folder: Path, *, is_encrypted: bool, is_full: bool) -> None:
    """Raise BackupOrRestoreError if the new backup would leave unencrypted files beside encrypted ones."""
    if not is_encrypted and is_encrypted_backup(folder):
        raise BackupOrRestoreError(f"{folder} holds an encrypted backup; add --encrypt-to, or choose another folder")
    if is_encrypted and not is_full and any(is_present(file) for file in list_backup_files(folder)):
        raise BackupOrRestoreError(
            f"{folder} holds an unencrypted backup; back up all services, or choose another folder"
        )


def _replace_old_backup_files(staging: Path, folder: Path) -> None:
    """Move the new files over the old backup.

    The timestamp file is deleted first and moved last. Restore requires it, so a half-replaced backup is never
    restored. The new files reach the disk first, so that a power cut cannot lose both backups.
    The day files are moved before all that, because the old backup ignores those that it does not list.
    """
    (folder / "services").mkdir(mode=0o700, exist_ok=True)
    for file in sorted(staging.glob("services/*")):
        if DAY_FILE_PATTERN.fullmatch(file.name):
            file.replace(folder / "services" / file.name)
    flush_to_disk(folder / "services")
    for file in staging.glob("*/*"):
        flush_to_disk(file)
    time_file = next(staging.glob(f"vault/{BACKUP_TIME_FILE}*"), None)
    if time_file:
        (folder / "vault" / time_file.name).unlink(missing_ok=True)
    for file in sorted(staging.glob("*/*"), key=lambda file: (file == time_file, file)):
        destination = folder / file.relative_to(staging)
        destination.parent.mkdir(mode=0o700, exist_ok=True)
        file.replace(destination)
        flush_to_disk(destination.parent)
    flush_to_disk(folder)


@contextlib.asynccontextmanager
async def _block_event_writes(cluster: PostgresCluster, services: tuple[str, ...]) -> AsyncIterator[None]:
    """Lock the services' event tables against writes; reads continue. Closing the connections releases the locks."""
    async with contextlib.AsyncExitStack() as connections:
        for service in sorted(set(services)):
            connection = await connections.enter_async_context(
                open_session(cluster.build_database_dsn(get_database_name(service)))
            )
            await connection.execute(LOCK_EVENTS_SQL)
        yield


async def _dump_databases(
    home: Path, tools: PostgresTools, services: tuple[str, ...], staging: Path, documents: DocumentBackup
) -> tuple[datetime, list[Path]]:
    """Dump the databases as of one instant, and return that instant and the files.

    The small key vault is dumped immediately instead of from a snapshot. An open snapshot would keep a person's
    encryption key on disk even if that person's data is erased during the backup.
    """
    is_full = set(services) == set(SERVICES)
    names = [*services, *(_list_demo_clock_databases(home) if is_full else ())]
    async with contextlib.AsyncExitStack() as readers:
        async with _block_event_writes(tools.cluster, services):
            taken_at = datetime.now(UTC)
            snapshots = {
                name: await readers.enter_async_context(_hold_database_snapshot(tools.cluster, name)) for name in names
            }
            vault = [_dump_database(tools, "vault", staging / "vault", documents.public_keys)] if is_full else []
        files = []
        with track_progress("Backing up", len(snapshots), "databases") as progress:
            for name, snapshot in snapshots.items():
                progress.title = f"Saving {name}"
                files.append(await _save_snapshot(tools, snapshot, documents))
                progress.done += 1
                await asyncio.sleep(0)  # A request to stop takes effect here.
    return taken_at, files + vault


async def _save_snapshot(tools: PostgresTools, snapshot: DatabaseSnapshot, documents: DocumentBackup) -> Path:
    """Write a database's dump and day files, and return the dump.

    A database that an earlier release left unmigrated keeps its documents in the dump, so that this earlier release can
    restore the backup if the upgrade fails.
    """
    options = [f"--snapshot={snapshot.id}"]
    if has_day_files := documents.uses_day_files and await snapshot.connection.fetchval(IS_MIGRATED_FOR_DAY_FILES_SQL):
        options += ("--exclude-table-data=public.documents", f"--exclude-table={RESTORE_GUARD_TABLE}")
    dump = _dump_database(tools, snapshot.name, documents.staging, documents.public_keys, *options)
    if has_day_files:
        await documents.save(snapshot, dump)
    return dump


@contextlib.asynccontextmanager
async def _hold_database_snapshot(cluster: PostgresCluster, name: str) -> AsyncIterator[DatabaseSnapshot]:
    """Yield a snapshot of the database as it is now. Holding it blocks no other work."""
    async with open_session(cluster.build_database_dsn(get_database_name(name))) as connection:
        await connection.execute(BEGIN_SNAPSHOT_SQL)
        yield DatabaseSnapshot(name, connection, await connection.fetchval("select pg_export_snapshot()"))


def _dump_database(
    tools: PostgresTools, name: str, folder: Path, public_keys: Sequence[Recipient], *options: str
) -> Path:
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    file = folder / f"{name}.dump"
    exclusions = (
        "--exclude-schema=views",
        "--exclude-table=views_next.*",
        *(f"--exclude-table-data={name}" for name in TABLES_WITHOUT_BACKUP),
    )
    command = ("pg_dump", get_database_name(name), "--format=custom", *exclusions, *options)
    if public_keys:
        file = add_encrypted_suffix(file)
        tools.run(*command, read_output=lambda pipe: write_backup_file(pipe, file, public_keys))
    else:
        tools.run(*command, f"--file={file}")
        file.chmod(0o600)
    return file


def _list_demo_clock_databases(home: Path) -> list[str]:
    """Return the databases to back up for the simulated clock: one name in a demo, and an empty list otherwise."""
    return ["demonstration"] if read_demo_flag(home) else []


def _write_vault_files(
    home: Path, folder: Path, public_keys: Sequence[Recipient], taken_at: datetime, prefix: str
) -> None:
    """Write the installation's secrets into the backup, with the backup's time and the name prefix of its database roles."""
    contents = {name: (home / name).read_bytes() for name in SECRET_FILES}
    contents[BACKUP_TIME_FILE] = json.dumps({"at": taken_at.isoformat(), "postgres_prefix": prefix}).encode()
    for name, content in contents.items():
        if public_keys:
            write_backup_file(BytesIO(content), add_encrypted_suffix(folder / name), public_keys)
        else:
            write_owner_only_file(folder / name, content.decode())
