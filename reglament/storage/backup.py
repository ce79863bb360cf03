"""Back up an installation: one dump per service, and the key vault in a separate folder.

Writes to all event stores are blocked during the backup. Otherwise one service's dump could hold a copy of an event
that is missing from the dump of the service that published it. Login sessions are left out, so a restore logs everyone
out.
"""

import contextlib
import json
import shutil
import subprocess
from collections.abc import AsyncIterator
from datetime import UTC, datetime
from pathlib import Path

from deploy.postgres.binaries import build_client_command
from deploy.postgres.provision import PostgresCluster, get_database_name
from deploy.postgres.session import open_session
from reglament.storage.postgres import open_postgres
from shared.contracts.services import SERVICES
from shared.kernel.postgres.connections import DISABLE_TIMEOUTS_SQL

SECRET_FILES = ("installation.json", "secret", "signing-key.pem")
BACKUP_TIME_FILE = "taken.json"
LOCK_EVENTS_SQL = f"{DISABLE_TIMEOUTS_SQL}; begin; lock table events in exclusive mode"


class BackupOrRestoreError(Exception):
    """A backup or restore cannot proceed. The message says how to fix the problem."""


async def create_backup(home: Path, folder: Path, services: tuple[str, ...] = SERVICES) -> list[Path]:
    """Dump the services' databases and return the files. A full backup includes the vault. The installation may be
    running.

    An older backup is replaced only after all files are written. Raises BackupOrRestoreError if there is nothing to back up.
    """
    if not (home / "installation.json").exists():
        raise BackupOrRestoreError(f"{home} holds no installation")
    staging = folder / "unfinished"
    shutil.rmtree(staging, ignore_errors=True)
    try:
        with open_postgres(home) as cluster:
            async with _block_writes(cluster, services):
                files = [_dump_database(cluster, service, staging / "services") for service in services]
                if set(services) == set(SERVICES):
                    files += [
                        _dump_database(cluster, name, staging / "services") for name in _list_demo_clock_databases(home)
                    ]
                    files.append(_dump_database(cluster, "vault", staging / "vault"))
                    copy_secrets(home, staging / "vault")
                    _write_backup_time(staging / "vault")
        _replace_old_backup_files(staging, folder)
    finally:
        shutil.rmtree(staging, ignore_errors=True)
    return [folder / file.relative_to(staging) for file in files]


def _replace_old_backup_files(staging: Path, folder: Path) -> None:
    """Move the new files over the old backup.

    The timestamp file is deleted first and moved last. Restore requires it, so a half-replaced backup is never
    restored.
    """
    time_file = staging / "vault" / BACKUP_TIME_FILE
    if time_file.exists():
        (folder / "vault" / BACKUP_TIME_FILE).unlink(missing_ok=True)
    for file in sorted(staging.glob("*/*"), key=lambda file: file == time_file):
        destination = folder / file.relative_to(staging)
        destination.parent.mkdir(mode=0o700, exist_ok=True)
        file.replace(destination)


@contextlib.asynccontextmanager
async def _block_writes(cluster: PostgresCluster, services: tuple[str, ...]) -> AsyncIterator[None]:
    """Lock the services' event tables against writes; reads continue. Closing the connections releases the locks."""
    async with contextlib.AsyncExitStack() as connections:
        for service in sorted(services):
            connection = await connections.enter_async_context(
                open_session(cluster.build_database_dsn(get_database_name(service)))
            )
            await connection.execute(LOCK_EVENTS_SQL)
        yield


def _dump_database(cluster: PostgresCluster, name: str, folder: Path) -> Path:
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    file = folder / f"{name}.dump"
    exclusions = ("--exclude-schema=views", *(f"--exclude-table-data={name}" for name in ("sessions", "challenges")))
    run_postgres_tool(
        "pg_dump", cluster.build_database_dsn(get_database_name(name)), "--format=custom", *exclusions, f"--file={file}"
    )
    file.chmod(0o600)
    return file


def _list_demo_clock_databases(home: Path) -> list[str]:
    """Return the databases to back up for the simulated clock: one name in a demo, and an empty list otherwise."""
    return ["demonstration"] if json.loads((home / "installation.json").read_text())["demonstration"] else []


def _write_backup_time(folder: Path) -> None:
    (folder / BACKUP_TIME_FILE).write_text(json.dumps({"at": datetime.now(UTC).isoformat()}))


def copy_secrets(source: Path, target: Path) -> None:
    target.mkdir(mode=0o700, parents=True, exist_ok=True)
    for name in SECRET_FILES:
        shutil.copy2(source / name, target / name)


def run_postgres_tool(program: str, dsn: str, *arguments: str) -> None:
    """Run a PostgreSQL client program, such as pg_dump, against a database. Raises BackupOrRestoreError if it fails."""
    try:
        command, environment = build_client_command(program, dsn)
    except FileNotFoundError as missing:
        raise BackupOrRestoreError(str(missing)) from None
    result = subprocess.run([*command, *arguments], env=environment, capture_output=True, text=True)
    if result.returncode:
        raise BackupOrRestoreError(f"{program}: {result.stderr.strip()[:500]}")
