"""Tests for an event store moved with `pg_dump`, whose transaction ids lie in the new server's future."""

from collections.abc import AsyncIterator

import asyncpg
import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from reglament.storage.moved_stores import (
    IS_RESTORED_FROM_OTHER_CLUSTER_SQL,
    is_restored_from_other_postgres_cluster,
    repair_event_store_after_cluster_move,
)
from shared.kernel.store.event_store import START_POSITION, EventStore
from shared.kernel.subscriptions.subscription import find_checkpoint
from tests.kernel.samples import append_rows, build_foreign_event
from tests.support.stores import ScratchDatabase, open_empty_store

SHIFT_TRANSACTION_IDS_SQL = """update events set tx = (tx::text::bigint + 9000000000)::text::xid8;
  update cursors set tx = (tx::text::bigint + 9000000000)::text::xid8"""
REACTION_SUBSCRIPTION = "archive-reactions"


@pytest.fixture
async def store(postgres: EmbeddedPostgres) -> AsyncIterator[EventStore]:
    store = await open_empty_store(postgres, "archive")
    yield store
    await store.close()


@pytest.fixture
async def store_database(store: EventStore, postgres: EmbeddedPostgres) -> ScratchDatabase:
    return ScratchDatabase(postgres, store.dsn.split("//")[1].split("@")[0])


async def read_unprocessed_subjects(store: EventStore, reader: str) -> list[str | None]:
    return [
        row.subject
        for row in await store.read_events_after_position(await find_checkpoint(store, reader) or START_POSITION)
    ]


async def simulate_move(place: ScratchDatabase) -> None:
    connection = await asyncpg.connect(place.owner_dsn)
    await connection.execute(SHIFT_TRANSACTION_IDS_SQL)
    await connection.close()


async def test_subscribers_resume_without_gaps_after_a_moved_store_is_adopted(
    store: EventStore, store_database: ScratchDatabase
) -> None:
    await append_rows(store, build_foreign_event("taken", 1))
    for reader in (REACTION_SUBSCRIPTION, "kafka:one"):
        await store.pool.execute("insert into cursors values($1, $2, $3)", reader, *await store.get_head_position())
    await append_rows(store, build_foreign_event("untaken", 1))
    assert not await is_restored_from_other_postgres_cluster(store_database.owner_dsn)
    await simulate_move(store_database)
    await append_rows(store, build_foreign_event("written there", 1))
    assert (
        await read_unprocessed_subjects(store, REACTION_SUBSCRIPTION) == []
    )  # The subscriber would skip the new events.
    assert await is_restored_from_other_postgres_cluster(store_database.owner_dsn)
    await repair_event_store_after_cluster_move(store_database.owner_dsn, store_database.name)
    assert not await is_restored_from_other_postgres_cluster(store_database.owner_dsn)
    await append_rows(store, build_foreign_event("written since", 1))
    assert await read_unprocessed_subjects(store, REACTION_SUBSCRIPTION) == [
        "untaken",
        "written there",
        "written since",
    ]
    assert await read_unprocessed_subjects(store, "kafka:one") == ["taken", "untaken", "written there", "written since"]


async def test_concurrent_write_is_not_mistaken_for_a_moved_store(
    store: EventStore, store_database: ScratchDatabase
) -> None:
    connection = await asyncpg.connect(store_database.owner_dsn)
    async with connection.transaction():
        # Take a transaction id first, as query planning does.
        await connection.execute("select pg_current_xact_id()")
        await append_rows(store, build_foreign_event("written meanwhile", 1))
        assert not await connection.fetchval(IS_RESTORED_FROM_OTHER_CLUSTER_SQL)
    await connection.close()
