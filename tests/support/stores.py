"""Test databases: each event store and vault gets its own, with the same roles as in production. Also a fixed clock."""

import asyncio
import os
import signal
from collections.abc import Callable, Collection, Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path
from typing import Any
from uuid import uuid4

import asyncpg

from deploy.postgres.embedded import EmbeddedPostgres
from deploy.postgres.provision import ensure_database, get_database_name, get_owner_role
from shared.contracts.common import PublicFact
from shared.contracts.topics import SERVICES
from shared.kernel.commands.aggregate import DomainEvent, EventRegistry
from shared.kernel.commands.unit_of_work import ServiceDefinition, UnitOfWork
from shared.kernel.migrate import migrate
from shared.kernel.postgres.connections import open_pool
from shared.kernel.postgres.pool import DbConnection
from shared.kernel.store.event_store import EventStore
from shared.kernel.store.revocations import CREATE_REVOCATIONS_TABLE_SQL
from shared.kernel.store.vault import CREATE_KEYS_TABLE_SQL, KeyVault

ROOT = Path(__file__).parents[2]
VAULT = "vault"
DIGITS_TO_LETTERS = str.maketrans("0123456789", "ghijklmnop")
MARCH_2019 = datetime(2019, 3, 11, 5, tzinfo=UTC)
FAR_FUTURE = datetime(9999, 1, 1, tzinfo=UTC)
SET_WATERMARKS_SQL = (
    "insert into watermarks(source, at) select unnest($1::text[]), $2"
    " on conflict (source) do update set at = excluded.at"
)
DELETE_ALL_DATA_SQL = """
set session_replication_role = replica;  -- no triggers, so the order of the tables does not matter
do $$ declare target record; begin
  for target in
    select oid::regclass as name, relkind, pg_relation_size(oid) as bytes from pg_class
    where relnamespace::regnamespace::text in ('public', 'views') and relname not in ('migrations', 'views')
  loop
    if target.relkind = 'S' then perform setval(target.name, 1, false);
    elsif target.relkind = 'r' and target.bytes > 1000000 then execute format('truncate %s cascade', target.name);
    elsif target.relkind = 'r' and target.bytes > 0 then execute format('delete from %s', target.name);
    end if;
  end loop;
end $$
"""
"""Empties a database but keeps its read models built. Truncating small tables or building them again takes longer
than most tests do."""


@dataclass
class FixedClock:
    """A legal clock that changes only when a test sets it."""

    at: datetime = MARCH_2019

    async def now(self) -> datetime:
        return self.at


@dataclass(frozen=True)
class ScratchDatabase:
    """A database that belongs to one test, with its owner role and its service role."""

    postgres: EmbeddedPostgres
    name: str

    @property
    def owner_dsn(self) -> str:
        return self.postgres.build_database_dsn(get_database_name(self.name), get_owner_role(self.name))

    @property
    def dsn(self) -> str:
        return self.postgres.build_database_dsn(get_database_name(self.name), self.name)


def skip_disk_upkeep(postgres: EmbeddedPostgres) -> None:
    """Switch off what only a power failure or a long life would need. With hundreds of databases, it is costly."""
    (postgres.data / "postgresql.auto.conf").write_text("fsync = off\nautovacuum = off\n")
    os.kill(postgres.pid, signal.SIGHUP)


@contextmanager
def run_postgres_without_fsync(home: Path, hba_file: Path | None = None) -> Iterator[EmbeddedPostgres]:
    with EmbeddedPostgres(home, hba_file) as postgres:
        skip_disk_upkeep(postgres)
        yield postgres


async def create_scratch_database(postgres: EmbeddedPostgres) -> ScratchDatabase:
    """Create an empty database with its own owner role and service role."""
    name = uuid4().hex.translate(DIGITS_TO_LETTERS)
    admin = await asyncpg.connect(postgres.build_database_dsn("postgres"))
    try:
        # with hundreds of databases, each checkpoint would take seconds
        if await admin.fetchval("show fsync") == "on":
            await admin.execute("alter system set fsync = off")
            await admin.execute("select pg_reload_conf()")
        await ensure_database(admin, name)
    finally:
        await admin.close()
    return ScratchDatabase(postgres, name)


COUNT_OTHER_SESSIONS_SQL = (
    "select count(*) from pg_stat_activity"
    " where datname = current_database() and pid <> pg_backend_pid() and backend_type = 'client backend'"
    " and pid <> all($1::int[])"
)
_issued_databases: dict[str, list[tuple[ScratchDatabase, EventStore | KeyVault]]] = {}
"""The databases handed out, by service or `vault`. Closed ones are emptied and reused, since creating one is slow."""


async def open_empty_store(postgres: EmbeddedPostgres, service: str, size: int = 8) -> EventStore:
    """Open an empty event store with the kernel's and the service's migrations applied. The caller must close it."""
    scratch_database = await _reuse_closed_database(postgres, service) or await create_migrated_database(
        postgres, service
    )
    store = await EventStore(service, scratch_database.dsn, size).open()
    _issued_databases[service].append((scratch_database, store))
    return store


async def open_empty_vault(postgres: EmbeddedPostgres) -> KeyVault:
    """Open an empty, writable vault. The caller must close its pool."""
    scratch_database = await _reuse_closed_database(postgres, VAULT) or await _create_vault_database(postgres)
    vault = KeyVault(await open_pool(scratch_database.dsn, 4, asyncpg.Record))
    _issued_databases[VAULT].append((scratch_database, vault))
    return vault


def get_dsn(vault: KeyVault) -> str:
    """Return the DSN with which another process can open a vault from `open_empty_vault`."""
    return next(database.dsn for database, issued in _issued_databases[VAULT] if issued is vault)


async def _reuse_closed_database(postgres: EmbeddedPostgres, name: str) -> ScratchDatabase | None:
    issued = _issued_databases.setdefault(name, [])
    free = next((g for g in issued if g[0].postgres is postgres and g[1].pool.is_closing()), None)
    if not free:
        return None
    issued.remove(free)
    superuser = await connect_as_superuser(free[0])
    try:
        return free[0] if await try_delete_all_data(superuser) else None
    finally:
        await superuser.close()


def exclude_from_reuse(store: EventStore) -> EventStore:
    """Prevent this store's database from being reused, because the test will change its schema."""
    issued = _issued_databases[store.service]
    issued[:] = [(scratch_database, other) for scratch_database, other in issued if other is not store]
    return store


async def create_migrated_database(postgres: EmbeddedPostgres, service: str) -> ScratchDatabase:
    scratch_database, service_migrations = (
        await create_scratch_database(postgres),
        ROOT / "services" / service / "migrations",
    )
    await migrate(
        scratch_database.owner_dsn,
        scratch_database.name,
        *([service_migrations] if service_migrations.is_dir() else []),
    )
    return scratch_database


async def _create_vault_database(postgres: EmbeddedPostgres) -> ScratchDatabase:
    scratch_database = await create_scratch_database(postgres)
    connection = await asyncpg.connect(scratch_database.owner_dsn)
    try:
        await connection.execute(CREATE_KEYS_TABLE_SQL)
        await connection.execute(CREATE_REVOCATIONS_TABLE_SQL)
        await connection.execute(f"grant select, insert, delete on keys, revocations to {scratch_database.name}")
    finally:
        await connection.close()
    return scratch_database


async def connect_as_superuser(scratch_database: ScratchDatabase) -> DbConnection:
    return await asyncpg.connect(scratch_database.postgres.build_database_dsn(get_database_name(scratch_database.name)))


async def try_delete_all_data(superuser: DbConnection, idle_pids: Collection[int] = ()) -> bool:
    """Delete all data from the database. Return False, and delete nothing, if a session not in `idle_pids` still uses it.

    A session that was just closed lingers for a moment.
    """
    for _ in range(100):
        if not await superuser.fetchval(COUNT_OTHER_SESSIONS_SQL, idle_pids):
            await superuser.execute(DELETE_ALL_DATA_SQL)
            return True
        await asyncio.sleep(0.002)
    return False


def publish_nothing(_event: DomainEvent, _aggregate: Any, _work: UnitOfWork) -> Iterable[tuple[str, PublicFact]]:
    return ()


def build_minimal_service(
    name: str,
    stored: dict[str, type[Any]] | None = None,
    publish: Callable[..., Iterable[tuple[str, PublicFact]]] = publish_nothing,
) -> ServiceDefinition:
    """Build a service definition with these domain events. It publishes nothing unless `publish` is given."""
    return ServiceDefinition(name, EventRegistry(stored or {}), publish)


async def set_watermarks(store: EventStore, until: datetime | None = None) -> None:
    """Move every service's watermark, forwards or back, to this system time (default: now)."""
    await store.pool.execute(SET_WATERMARKS_SQL, list(SERVICES), until or datetime.now(UTC))
