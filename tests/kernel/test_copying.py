"""Events are copied to another service's store verbatim, once and in order. Diverging histories are always detected."""

import asyncio
from collections.abc import AsyncIterator, Sequence
from datetime import UTC, datetime, timedelta
from itertools import pairwise
from typing import Any
from uuid import uuid4

import asyncpg
import pytest

from shared.kernel.store.event_store import START_POSITION, EventRow, EventStore, NewEventRow
from shared.kernel.store.vault import KeyVault
from shared.kernel.subscriptions.subscription import get_or_create_checkpoint
from shared.transport.copying import build_event_copy, copy_events_forever
from shared.transport.copying_watermarks import copy_watermarks
from shared.transport.dead_letters import DeadLetterCipher, list_dead_letters
from shared.transport.inbox_insert import (
    INSERT_EVENT_COPIES_SQL,
    LOCK_EVENT_COPYING_SQL,
    ReceivedEventConflictsWithHistory,
    insert_events_from_other_services,
    insert_valid_events,
)
from shared.transport.watermark import read_watermark_candidate
from tests.kernel.samples import (
    append_rows,
    begin_loan_work,
    build_foreign_event,
    build_row,
    open_loan,
    read_all_events,
    renew_loan,
)
from tests.support.waiting import eventually, run_in_background

CIPHER = DeadLetterCipher(b"the installation's secret")
EIGHT_EVENTS = [build_foreign_event("abai", version) for version in range(1, 9)]
ASSIGN_TRANSACTION_ID_SQL = "select pg_current_xact_id()"
"""Gives the transaction an id, as an insert that hit a conflict would."""
type Connection = asyncpg.Connection[asyncpg.Record]
COMPARED_COLUMNS = ("id", "stream", "version", "subject", "type", "data", "meta", "at")


@pytest.fixture
async def second_connection(store: EventStore) -> AsyncIterator[Connection]:
    """Yield a connection that stands for another process."""
    connection = await asyncpg.connect(store.dsn)
    yield connection
    await connection.close()


def get_event_columns(rows: Sequence[EventRow]) -> list[tuple[Any, ...]]:
    return [tuple(r[column] for column in COMPARED_COLUMNS) for r in rows]


async def copy_in_transaction(store: EventStore, rows: Sequence[NewEventRow]) -> None:
    async with store.pool.acquire() as connection, connection.transaction():
        await insert_events_from_other_services(connection, rows)


async def store_two_loans(store: EventStore, vault: KeyVault) -> list[EventRow]:
    """Open two loans and renew one. Return the three integration events."""
    for command, title in ((open_loan, "abai"), (open_loan, "auezov"), (renew_loan, "abai")):
        work = begin_loan_work(store, vault)
        await command(work, title)
        await work.commit()
    return [r for r in await read_all_events(store) if r.subject]


class TestCopyingBetweenStores:
    async def test_integration_events_are_copied_verbatim_with_their_origin(
        self, store: EventStore, other_connection: EventStore, vault: KeyVault
    ) -> None:
        public = await store_two_loans(store, vault)
        async with run_in_background(copy_events_forever(store, other_connection, CIPHER)):
            await eventually(lambda: has_event_count(other_connection, 3))
        assert get_event_columns(await read_all_events(other_connection)) == get_event_columns(public)
        assert {r.origin for r in await read_all_events(other_connection)} == {"archive"}

    async def test_copying_all_events_again_changes_nothing(
        self, store: EventStore, other_connection: EventStore, vault: KeyVault
    ) -> None:
        await store_two_loans(store, vault)
        async with run_in_background(copy_events_forever(store, other_connection, CIPHER)):
            await eventually(lambda: has_event_count(other_connection, 3))
        before = [tuple(r) for r in await read_all_events(other_connection)]
        await other_connection.pool.execute("delete from cursors")
        await append_rows(store, build_row("archive:last", 1, "last"))
        async with run_in_background(copy_events_forever(store, other_connection, CIPHER)):
            await eventually(lambda: has_event_count(other_connection, 4))
        assert [tuple(r) for r in await read_all_events(other_connection)][:3] == before

    async def test_copies_from_other_services_are_not_forwarded(
        self, store: EventStore, other_connection: EventStore
    ) -> None:
        await append_rows(store, build_foreign_event("abai", 1, service="museum"), build_row("archive:abai", 1, "abai"))
        async with run_in_background(copy_events_forever(store, other_connection, CIPHER)):
            await eventually(lambda: has_event_count(other_connection, 1))
        assert [r.stream for r in await read_all_events(other_connection)] == ["archive:abai"]

    async def test_conflicting_event_is_dead_lettered_while_others_are_copied(
        self, store: EventStore, other_connection: EventStore
    ) -> None:
        await append_rows(other_connection, build_foreign_event("abai", 1, service="archive"))
        await append_rows(store, build_row("archive:abai", 1, "abai"), build_row("archive:auezov", 1, "auezov"))
        async with run_in_background(copy_events_forever(store, other_connection, CIPHER)):
            await eventually(lambda: has_event_count(other_connection, 2))
        assert [r.stream for r in await read_all_events(other_connection)] == ["archive:abai", "archive:auezov"]
        assert [p.location.cluster for p in await list_dead_letters(other_connection)] == ["log:archive"]


async def test_watermark_is_saved_only_after_the_events_are_copied(
    store: EventStore, other_connection: EventStore, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("shared.transport.copying_watermarks.READERS", {"archive": ("library",), "library": ()})
    stores, select_sources = {"archive": store, "library": other_connection}, "select array_agg(source) from watermarks"
    await get_or_create_checkpoint(other_connection, "copy:archive")
    await append_rows(store, build_row("archive:abai", 1, "abai"))
    await eventually(lambda: store.read_events_after_position(START_POSITION))
    store.own_event_wakeups.add(copying_wakeup := asyncio.Event())
    assert not await copy_watermarks(stores)
    assert copying_wakeup.is_set()
    assert await other_connection.pool.fetchval(select_sources) is None
    async with run_in_background(copy_events_forever(store, other_connection, CIPHER)):
        await eventually(lambda: copy_watermarks(stores))
    assert await other_connection.pool.fetchval(select_sources) == ["archive"]


async def test_watermark_stays_before_an_event_that_an_open_transaction_hides(
    store: EventStore, other_connection: EventStore
) -> None:
    recorded_at = datetime.now(UTC) - timedelta(minutes=1)
    async with other_connection.pool.acquire() as connection, connection.transaction():
        await connection.execute("select pg_current_xact_id()")
        await append_rows(store, build_row("archive:abai", 1, "abai")._replace(at=recorded_at))
        hidden = await read_watermark_candidate(store)
    assert hidden.head == START_POSITION
    assert hidden.until < recorded_at
    await eventually(lambda: store.read_events_after_position(START_POSITION))
    assert (await read_watermark_candidate(store)).until > recorded_at


class TestDivergedHistory:
    async def test_different_event_at_same_version_is_detected(self, store: EventStore) -> None:
        await append_rows(store, build_foreign_event("abai", 1))
        with pytest.raises(ReceivedEventConflictsWithHistory, match="library:abai@1"):
            await copy_in_transaction(store, [build_foreign_event("abai", 1)])

    async def test_same_event_at_different_version_is_detected(self, store: EventStore) -> None:
        event = build_foreign_event("abai", 1)
        await append_rows(store, event)
        with pytest.raises(ReceivedEventConflictsWithHistory, match="library:abai@2"):
            await copy_in_transaction(store, [event._replace(version=2)])

    async def test_diverged_event_rolls_back_its_whole_batch(self, store: EventStore) -> None:
        await append_rows(store, build_foreign_event("abai", 1))
        with pytest.raises(ReceivedEventConflictsWithHistory):
            await copy_in_transaction(store, [build_foreign_event("auezov", 1), build_foreign_event("abai", 1)])
        assert len(await read_all_events(store)) == 1

    async def test_duplicate_event_in_one_batch_is_stored_once(self, store: EventStore) -> None:
        event = build_foreign_event("abai", 1)
        await copy_in_transaction(store, [event, event])
        assert [r.id for r in await read_all_events(store)] == [event.id]


class TestConcurrentCopiers:
    """The first worker has started to insert eight events when the second arrives with four of them."""

    async def test_concurrent_copiers_keep_stream_order(self, store: EventStore, second_connection: Connection) -> None:
        async with store.pool.acquire() as first, first.transaction():
            await first.execute(LOCK_EVENT_COPYING_SQL)
            await first.execute(ASSIGN_TRANSACTION_ID_SQL)
            overtaking = asyncio.create_task(copy_on_connection(second_connection, EIGHT_EVENTS[:4]))
            await insert_valid_events(first, EIGHT_EVENTS)
        await overtaking
        assert is_in_version_order(await read_all_events(store))

    async def test_concurrent_copiers_mix_stream_order_without_the_lock(
        self, store: EventStore, second_connection: Connection
    ) -> None:
        """This is the negative control."""
        async with store.pool.acquire() as first, first.transaction():
            await first.execute(ASSIGN_TRANSACTION_ID_SQL)
            await second_connection.execute(INSERT_EVENT_COPIES_SQL, *zip(*EIGHT_EVENTS[:4], strict=True))
            await first.execute(INSERT_EVENT_COPIES_SQL, *zip(*EIGHT_EVENTS, strict=True))
        assert not is_in_version_order(await read_all_events(store))


async def copy_on_connection(connection: Connection, rows: Sequence[NewEventRow]) -> None:
    async with connection.transaction():
        await insert_valid_events(connection, rows)


def is_in_version_order(rows: Sequence[EventRow]) -> bool:
    return all(earlier.version < later.version for earlier, later in pairwise(rows))


async def has_event_count(store: EventStore, count: int) -> bool:
    return len(await read_all_events(store)) >= count


def test_a_copy_differs_only_in_its_origin() -> None:
    event: Any = build_foreign_event("abai", 3)._replace(id=uuid4(), origin=None)
    assert build_event_copy(event, "library") == event._replace(origin="library")
