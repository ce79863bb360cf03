"""Forward-only migrations: numbered SQL files, first the kernel's and then the service's, applied under one lock.

Each file runs in one transaction. A file that starts with `-- statement by statement` runs without a transaction, as
`create index concurrently` and `vacuum` require. Such a file may run again, so each of its statements must be
idempotent.
"""

import asyncio
import hashlib
import re
from pathlib import Path

from shared.kernel.postgres.collation import enforce_code_point_collation
from shared.kernel.postgres.connections import DISABLE_TIMEOUTS_SQL
from shared.kernel.postgres.pool import DbConnection
from shared.kernel.postgres.watchdog import open_watched_connection
from shared.progress import track_progress

KERNEL_MIGRATIONS_DIR = Path(__file__).parent / "migrations"
TRY_MIGRATION_LOCK_SQL = "select pg_try_advisory_lock(7162001)"
CREATE_MIGRATIONS_TABLE_SQL = (
    "create table if not exists migrations("
    "name text primary key, digest text not null, at timestamptz not null default now())"
)
SELECT_APPLIED_MIGRATIONS_SQL = "select name, digest from migrations"
DATABASE_ROLE_PLACEHOLDER_PATTERN = re.compile(r"(?<!:):service\b")
RECORD_MIGRATION_SQL = "insert into migrations(name, digest) values($1, $2)"
NO_TRANSACTION_MARKER = "-- statement by statement\n"
INVALIDATE_READ_MODELS_SQL = "delete from views"
"""SQL that forces a rebuild of all read models. It runs after a migration changes the text sort order.

Events are selected by ranges of stream names, so a read model built with the old sort order may have missed some.
"""


class AppliedMigrationWasEdited(Exception):
    """A migration file was edited after it had been applied. Write a new migration instead."""


async def migrate(dsn: str, service: str, *folders: Path) -> list[str]:
    """Apply the pending migrations and return their names.

    Connect as the database owner. Concurrent calls take turns.
    """
    connection = await open_watched_connection(dsn)
    try:
        await connection.execute(DISABLE_TIMEOUTS_SQL)
        while not await connection.fetchval(TRY_MIGRATION_LOCK_SQL):  # noqa: ASYNC110 - a blocking statement would stall a concurrent index build
            await asyncio.sleep(0.05)
        await connection.execute(CREATE_MIGRATIONS_TABLE_SQL)
        applied_digests = {r["name"]: r["digest"] for r in await connection.fetch(SELECT_APPLIED_MIGRATIONS_SQL)}
        applied = []
        for name, sql in _read_migrations(KERNEL_MIGRATIONS_DIR, *folders):
            digest = hashlib.sha256(sql.encode()).hexdigest()
            if applied_digests.get(name, digest) != digest:
                raise AppliedMigrationWasEdited(name)
            if name not in applied_digests:
                with track_progress(f"Migrating {service}: {name}"):
                    await _apply_migration(
                        connection, DATABASE_ROLE_PLACEHOLDER_PATTERN.sub(f'"{service}"', sql), name, digest
                    )
                applied.append(name)
        async with connection.transaction():
            if await enforce_code_point_collation(connection, "public"):
                await connection.execute(INVALIDATE_READ_MODELS_SQL)
        return applied
    finally:
        await connection.close()


async def _apply_migration(connection: DbConnection, sql: str, name: str, digest: str) -> None:
    if sql.startswith(NO_TRANSACTION_MARKER):
        for statement in filter(str.strip, sql.removeprefix(NO_TRANSACTION_MARKER).split(";\n")):
            await connection.execute(statement)
        await connection.execute(RECORD_MIGRATION_SQL, name, digest)
        return
    async with connection.transaction():
        await connection.execute(sql)
        await connection.execute(RECORD_MIGRATION_SQL, name, digest)


def _read_migrations(*folders: Path) -> list[tuple[str, str]]:
    files = [p for folder in folders for p in sorted(folder.glob("*.sql"))]
    return [(f"{p.parent.parent.name}/{p.name}", p.read_text()) for p in files]
