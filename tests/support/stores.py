"""Databases for tests: each log and vault in one of its own, with roles as in an installation; a clock that stands."""

import asyncio
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path
from typing import Any
from uuid import uuid4

import asyncpg

from deploy.postgres.embedded import EmbeddedPostgres
from deploy.postgres.provision import ensure_database, get_database_name, get_owner_role
from shared.contracts.common import PublicFact
from shared.kernel.commands.aggregate import DomainEvent, EventRegistry
from shared.kernel.commands.unit_of_work import ServiceDefinition, UnitOfWork
from shared.kernel.migrate import migrate
from shared.kernel.postgres.connections import open_pool
from shared.kernel.store.event_store import EventStore
from shared.kernel.store.vault import CREATE_KEYS_TABLE_SQL, Vault

ROOT = Path(__file__).parents[2]
VAULT = "vault"
DIGITS_TO_LETTERS = str.maketrans("0123456789", "ghijklmnop")
MARCH_2019 = datetime(2019, 3, 11, 5, tzinfo=UTC)
LIST_TABLES_SQL = (
    "select string_agg(quote_ident(tablename), ', ') from pg_tables"
    " where schemaname = 'public' and tablename <> 'migrations'"
)


@dataclass
class FixedClock:
    """Legal time that stands still until a test moves it."""

    at: datetime = MARCH_2019

    async def now(self) -> datetime:
        return self.at


@dataclass(frozen=True)
class ScratchDatabase:
    """A database of one test's own, and its two roles."""

    postgres: EmbeddedPostgres
    name: str

    @property
    def owner_dsn(self) -> str:
        return self.postgres.dsn(get_database_name(self.name), get_owner_role(self.name))

    @property
    def dsn(self) -> str:
        return self.postgres.dsn(get_database_name(self.name), self.name)


async def create_scratch_database(postgres: EmbeddedPostgres) -> ScratchDatabase:
    """A new empty database with an owner's role and a service's role, nobody else's."""
    name = uuid4().hex.translate(DIGITS_TO_LETTERS)
    admin = await asyncpg.connect(postgres.dsn("postgres"))
    try:
        if await admin.fetchval("show fsync") == "on":  # hundreds of databases: seconds for each checkpoint
            await admin.execute("alter system set fsync = off")
            await admin.execute("select pg_reload_conf()")
        await ensure_database(admin, name)
    finally:
        await admin.close()
    return ScratchDatabase(postgres, name)


COUNT_OTHER_SESSIONS_SQL = (
    "select count(*) from pg_stat_activity"
    " where datname = current_database() and pid <> pg_backend_pid() and backend_type = 'client backend'"
)
_issued_databases: dict[str, list[tuple[ScratchDatabase, EventStore | Vault]]] = {}
"""Stores by service, and the vaults: what was closed is emptied and given again, since making a database takes longer
than most tests."""


async def open_empty_store(postgres: EmbeddedPostgres, service: str, size: int = 8) -> EventStore:
    """The open, empty, migrated log of a service, its own migrations included; whoever asks closes it."""
    scratch_database = await _reuse_closed_database(postgres, service) or await _create_migrated_database(
        postgres, service
    )
    store = await EventStore(service, scratch_database.dsn, size).open()
    _issued_databases[service].append((scratch_database, store))
    return store


async def open_empty_vault(postgres: EmbeddedPostgres) -> Vault:
    """An empty vault that may be written to; whoever asks closes its pool."""
    scratch_database = await _reuse_closed_database(postgres, VAULT) or await _create_vault_database(postgres)
    vault = Vault(await open_pool(scratch_database.dsn, 4, asyncpg.Record))
    _issued_databases[VAULT].append((scratch_database, vault))
    return vault


async def _reuse_closed_database(postgres: EmbeddedPostgres, name: str) -> ScratchDatabase | None:
    issued = _issued_databases.setdefault(name, [])
    free = next((g for g in issued if g[0].postgres is postgres and g[1].pool.is_closing()), None)
    if free:
        issued.remove(free)
    return free[0] if free and await _try_truncate(free[0]) else None


def exclude_from_reuse(store: EventStore) -> EventStore:
    """A log whose database a test is going to change in form: nobody is given it again."""
    issued = _issued_databases[store.service]
    issued[:] = [(scratch_database, other) for scratch_database, other in issued if other is not store]
    return store


async def _create_migrated_database(postgres: EmbeddedPostgres, service: str) -> ScratchDatabase:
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
        await connection.execute(f"grant select, insert, delete on keys to {scratch_database.name}")
    finally:
        await connection.close()
    return scratch_database


async def _try_truncate(scratch_database: ScratchDatabase) -> bool:
    """As on the first day: no facts, no read models. False when somebody still uses it."""
    connection = await asyncpg.connect(scratch_database.owner_dsn)
    try:
        is_unused = await _wait_until_unused(connection)
        if is_unused:
            await connection.execute(f"truncate {await connection.fetchval(LIST_TABLES_SQL)} restart identity")
    finally:
        await connection.close()
    return is_unused


async def _wait_until_unused(connection: Any) -> bool:
    """A session just closed stays for a moment."""
    for _ in range(100):
        if not await connection.fetchval(COUNT_OTHER_SESSIONS_SQL):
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
    """A service of these private facts; nothing of it is public unless `publish` says so."""
    return ServiceDefinition(name, EventRegistry(stored or {}), publish)
