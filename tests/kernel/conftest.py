"""Fixtures for the kernel's tests: an empty event store for each test, and one shared vault."""

from collections.abc import AsyncIterator

import asyncpg
import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from deploy.postgres.provision import get_database_name
from shared.kernel.migrate import migrate
from shared.kernel.store.event_store import EventStore
from shared.kernel.store.vault import KeyVault
from tests.support.stores import ScratchDatabase, create_scratch_database, open_empty_vault

RESET_DATABASE_SQL = """
do $$ declare name text; begin
  for name in select oid::regclass from pg_class where relkind = 'r' and relnamespace::regnamespace::text ~ '^views'
  loop execute 'drop table ' || name; end loop;
end $$;
truncate events, cursors, held, answers, watermarks, parked_records, views, spans, snapshots
"""


@pytest.fixture(scope="session")
async def scratch_databases(postgres: EmbeddedPostgres) -> tuple[ScratchDatabase, ScratchDatabase]:
    """Create two migrated databases that are emptied for each test. Creating new ones takes longer than most tests."""
    one, two = await create_scratch_database(postgres), await create_scratch_database(postgres)
    for scratch_database in (one, two):
        await migrate(scratch_database.owner_dsn, scratch_database.name)
    return one, two


@pytest.fixture
async def store(scratch_databases: tuple[ScratchDatabase, ScratchDatabase]) -> AsyncIterator[EventStore]:
    """Yield the event store of the service under test."""
    store = await _reset_and_open("archive", scratch_databases[0])
    yield store
    await store.close()


@pytest.fixture
async def other_connection(scratch_databases: tuple[ScratchDatabase, ScratchDatabase]) -> AsyncIterator[EventStore]:
    """Yield the event store of a second service."""
    store = await _reset_and_open("library", scratch_databases[1])
    yield store
    await store.close()


@pytest.fixture(scope="session")
async def vault(postgres: EmbeddedPostgres) -> AsyncIterator[KeyVault]:
    """Yield one vault for all tests. They do not interfere, because each test creates its own persons."""
    vault = await open_empty_vault(postgres)
    yield vault
    await vault.pool.close()


async def _reset_and_open(service: str, scratch_database: ScratchDatabase) -> EventStore:
    admin = await asyncpg.connect(
        scratch_database.postgres.build_database_dsn(get_database_name(scratch_database.name))
    )
    await admin.execute(RESET_DATABASE_SQL)
    await admin.close()
    return await EventStore(service, scratch_database.dsn).open()


@pytest.fixture
async def second_process_store(store: EventStore) -> AsyncIterator[EventStore]:
    """Open the same event store again, as a second process of the service would."""
    other = await EventStore(store.service, store.dsn).open()
    yield other
    await other.close()
