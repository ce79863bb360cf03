"""Subscriptions miss no event, commit effect and checkpoint atomically, and survive transient errors."""

import asyncio
from collections import Counter
from typing import Any
from uuid import UUID

import asyncpg
import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from shared.kernel.store.event_store import Conflict, EventRow, EventStore, EventStorePosition, append_event_batches
from shared.kernel.store.event_store import EventAppendBatch as OneBatch
from shared.kernel.subscriptions import subscription as following
from shared.kernel.subscriptions.subscription import (
    MOVE_CHECKPOINT_SQL,
    HandlerResultWriter,
    SubscriptionBatch,
    run_subscription,
    run_subscriptions,
)
from tests.kernel.samples import append_rows, build_row, is_caught_up, read_all_events
from tests.support.waiting import TEST_TIMEOUT_SECONDS, eventually, run_in_background

WRITER_COUNT = 16
EVENTS_PER_WRITER = 60
TERMINATE_SESSIONS_SQL = "select count(pg_terminate_backend(pid)) from pg_stat_activity where datname = $1"


async def write_in_transactions(store: EventStore, writer: int) -> None:
    """Write as a busy service does: each row gets its position well before its commit makes it visible."""
    connection = await asyncpg.connect(store.dsn)
    for version in range(1, EVENTS_PER_WRITER + 1):
        async with connection.transaction():
            await append_event_batches(connection, [OneBatch((build_row(f"w{writer}", version, f"w{writer}"),))])
            await connection.execute("select pg_sleep(random() * 0.004)")
    await connection.close()


class TestSubscriptionWithConcurrentWriters:
    async def test_subscription_misses_no_event_where_a_sequence_reader_does(self, store: EventStore) -> None:
        seen: list[EventRow] = []
        by_number: list[int] = []
        done = asyncio.Event()

        async def handler(rows: list[EventRow]) -> None:
            seen.extend(rows)

        async def read_by_sequence() -> None:
            """Read after the highest position seen so far. This is the negative control."""
            last = 0
            while not done.is_set():
                rows = await store.pool.fetch("select position from events where position > $1 order by position", last)
                by_number.extend(r["position"] for r in rows)
                last = by_number[-1] if by_number else 0
                await asyncio.sleep(0)

        async with run_in_background(run_subscription(store, "tail", handler), read_by_sequence()):
            await asyncio.gather(*(write_in_transactions(store, n) for n in range(WRITER_COUNT)))
            await eventually(lambda: is_caught_up(store, "tail"))
            done.set()
        written = {r.id for r in await read_all_events(store)}
        assert len(written) == WRITER_COUNT * EVENTS_PER_WRITER
        assert Counter(r.id for r in seen) == dict.fromkeys(written, 1)
        assert len(by_number) < len(written)

    async def test_each_stream_is_delivered_in_version_order(self, store: EventStore) -> None:
        seen: dict[str, list[int]] = {}

        async def handler(rows: list[EventRow]) -> None:
            for r in rows:
                seen.setdefault(r.stream, []).append(r.version)

        async with run_in_background(run_subscription(store, "tail", handler, limit=7)):
            await asyncio.gather(*(write_in_transactions(store, n) for n in range(4)))
            await eventually(lambda: is_caught_up(store, "tail"))
        assert seen == {f"w{n}": list(range(1, EVENTS_PER_WRITER + 1)) for n in range(4)}


def build_counting_handler(store: EventStore) -> Any:
    """Return a handler whose effect writes one row per event, to a stream named after that event's stream."""

    async def handler(rows: list[EventRow]) -> HandlerResultWriter:
        effects = [build_row(f"effect:{r.stream}", r.version) for r in rows]
        return lambda connection: append_event_batches(connection, [OneBatch(tuple(effects))])

    return handler


async def count_effects(store: EventStore) -> Counter[tuple[str, int]]:
    return Counter((r.stream, r.version) for r in await read_all_events(store) if r.stream.startswith("effect:"))


async def store_hundred_events(store: EventStore) -> dict[tuple[str, int], int]:
    await append_rows(store, *(build_row(f"s{n}", 1, f"s{n}") for n in range(100)))
    return {(f"effect:s{n}", 1): 1 for n in range(100)}


async def are_all_checkpoints_at(store: EventStore, position: EventStorePosition) -> bool:
    return {row.global_position for row in await store.pool.fetch("select tx, position from cursors")} == {position}


class TestSharedSubscriptionLoop:
    async def test_each_subscription_gets_events_after_its_checkpoint_once_in_order(self, store: EventStore) -> None:
        await store_hundred_events(store)
        rows = await read_all_events(store)
        checkpoints = {
            "first": rows[70].global_position,
            "second": rows[10].global_position,
            "third": rows[10].global_position,
            "fourth": rows[99].global_position,
        }
        for name, position in checkpoints.items():
            await store.pool.execute("insert into cursors(name, tx, position) values($1, $2, $3)", name, *position)
        seen: dict[str, list[UUID]] = {name: [] for name in checkpoints}

        async def process_batch(batch: SubscriptionBatch) -> None:
            for name in batch.names:
                seen[name] += [r.id for r in batch.rows]
                await store.pool.execute(MOVE_CHECKPOINT_SQL, name, *batch.after, *batch.last)

        async with run_in_background(run_subscriptions(store, list(checkpoints), process_batch, limit=7)):
            await eventually(lambda: is_caught_up(store, "second"))
            await append_rows(store, build_row("last", 1))
            written = await read_all_events(store)
            await eventually(lambda: are_all_checkpoints_at(store, written[-1].global_position))
        assert seen == {
            name: [r.id for r in written if r.global_position > position] for name, position in checkpoints.items()
        }

    async def test_lagging_subscription_does_not_delay_the_others(self, store: EventStore) -> None:
        await store_hundred_events(store)
        rows = await read_all_events(store)
        await store.pool.execute(
            "insert into cursors(name, tx, position) values('near', $1, $2)", *rows[89].global_position
        )
        turns: list[str] = []

        async def process_batch(batch: SubscriptionBatch) -> None:
            turns.extend(batch.names)
            for name in batch.names:
                await store.pool.execute(MOVE_CHECKPOINT_SQL, name, *batch.after, *batch.last)

        async with run_in_background(run_subscriptions(store, ["far", "near"], process_batch, limit=10)):
            await eventually(lambda: asyncio.sleep(0, len(turns) >= 11))
        assert turns[:2] == ["far", "near"]


class TestEffectAndCheckpointAtomicity:
    async def test_failed_effect_rolls_back_with_its_checkpoint(self, store: EventStore) -> None:
        expected = await store_hundred_events(store)
        attempts = 0

        async def handler(rows: list[EventRow]) -> HandlerResultWriter:
            whole_effect = await build_counting_handler(store)(rows)

            async def effect(connection: Any) -> None:
                nonlocal attempts
                attempts += 1
                await whole_effect(connection)
                if attempts < 4:
                    raise ConnectionResetError

            return effect

        async with run_in_background(
            run_subscription(store, "reader", handler, event_filter="subject is not null", limit=30)
        ):
            await eventually(lambda: is_caught_up(store, "reader"))
        assert attempts > 4
        assert await count_effects(store) == expected

    async def test_effect_and_checkpoint_stay_consistent_after_connection_loss(
        self, store: EventStore, postgres: EmbeddedPostgres
    ) -> None:
        expected = await store_hundred_events(store)
        losses = 0

        async def handler(rows: list[EventRow]) -> HandlerResultWriter:
            whole_effect = await build_counting_handler(store)(rows)

            async def effect(connection: Any) -> None:
                nonlocal losses
                await whole_effect(connection)
                if losses < 3:
                    losses += 1
                    admin = await asyncpg.connect(postgres.build_database_dsn("postgres"))
                    await admin.execute("select pg_terminate_backend($1)", connection.get_server_pid())
                    await admin.close()

            return effect

        async with run_in_background(
            run_subscription(store, "reader", handler, event_filter="subject is not null", limit=30)
        ):
            await eventually(lambda: is_caught_up(store, "reader"))
        assert losses == 3
        assert await count_effects(store) == expected

    async def test_only_one_of_two_workers_commits_each_effect(self, store: EventStore) -> None:
        expected = await store_hundred_events(store)
        second = await EventStore(store.service, store.dsn).open()
        public = "subject is not null"
        async with run_in_background(
            run_subscription(store, "reader", build_counting_handler(store), event_filter=public, limit=3),
            run_subscription(second, "reader", build_counting_handler(second), event_filter=public, limit=3),
        ):
            await eventually(lambda: is_caught_up(store, "reader"))
        await second.close()
        assert await count_effects(store) == expected

    async def test_saving_checkpoint_before_effect_loses_events(self, store: EventStore) -> None:
        """This is the negative control. It simulates a crash between two separate commits."""
        expected = await store_hundred_events(store)
        rows = await store.read_events_after_position(
            await following.get_or_create_checkpoint(store, "reader"), "subject is not null", 30
        )
        move = "update cursors set tx = $1, position = $2 where name = 'reader'"
        await store.pool.execute(move, *rows[-1].global_position)  # and here the process is killed, before the effect
        async with run_in_background(
            run_subscription(store, "reader", build_counting_handler(store), event_filter="subject is not null")
        ):
            await eventually(lambda: is_caught_up(store, "reader"))
        assert len(await count_effects(store)) == len(expected) - 30


class TestRepeatedConflicts:
    async def test_subscription_shrinks_its_batch_until_it_commits(self, store: EventStore) -> None:
        """A command keeps writing to the same streams as the effect."""
        await append_rows(store, *(build_row(f"s{n}", 1, f"s{n}") for n in range(40)))
        sizes: list[int] = []

        async def handler(rows: list[EventRow]) -> HandlerResultWriter:
            sizes.append(len(rows))
            versions = {r.stream: len(await store.read_stream(f"effect:{r.stream}")) + 1 for r in rows}
            if len(rows) > 1:  # a batch with several streams conflicts in one of them
                contested_stream = f"effect:{rows[-1].stream}"
                await append_rows(store, build_row(contested_stream, versions[rows[-1].stream]))
            effect_rows = [build_row(f"effect:{s}", v) for s, v in versions.items()]
            return lambda connection: append_event_batches(connection, [OneBatch(tuple(effect_rows))])

        async with run_in_background(
            run_subscription(store, "reader", handler, event_filter="subject is not null", limit=40)
        ):
            await eventually(lambda: is_caught_up(store, "reader"))
        assert sizes[:5] == [40, 5, 1, 2, 1]  # divided by eight twice (minimum 1), then doubled
        assert sizes.count(1) == 40  # each event was committed alone

    async def test_persistent_conflict_ends_the_subscription(self, store: EventStore) -> None:
        await append_rows(store, build_row("a", 1, "a"))

        async def handler(_: list[EventRow]) -> HandlerResultWriter:
            raise Conflict

        with pytest.raises(Conflict):
            await run_subscription(store, "reader", handler)


class TestIdleSubscription:
    async def test_idle_subscription_notices_checkpoint_reset(self, store: EventStore) -> None:
        await append_rows(store, build_row("a", 1, "a"))
        received: list[str] = []

        async def handler(rows: list[EventRow]) -> None:
            received.extend(r.stream for r in rows)

        async def was_received_twice() -> bool:
            return received == ["a", "a"]

        async with run_in_background(run_subscription(store, "reader", handler)):
            await eventually(lambda: is_caught_up(store, "reader"))
            await store.pool.execute("update cursors set tx = '0', position = 0")
            await eventually(was_received_twice)

    async def test_checkpoint_reset_is_noticed_despite_constant_notifications(
        self, store: EventStore, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setattr(following, "IDLE_POLL_SECONDS", 0.2)
        await append_rows(store, build_row("a", 1, "a"))
        received: list[str] = []

        async def handler(rows: list[EventRow]) -> None:
            received.extend(r.stream for r in rows)

        async def notify_constantly() -> None:
            while True:
                store.wake_waiting_readers()
                await asyncio.sleep(0.02)

        async def was_received_twice() -> bool:
            return received == ["a", "a"]

        async with run_in_background(run_subscription(store, "reader", handler), notify_constantly()):
            await eventually(lambda: is_caught_up(store, "reader"))
            await store.pool.execute("update cursors set tx = '0', position = 0")
            await eventually(was_received_twice)

    async def test_commit_wakes_idle_subscription(self, store: EventStore, monkeypatch: pytest.MonkeyPatch) -> None:
        """Polling is disabled, so only a notification can wake the subscription."""
        monkeypatch.setattr(following, "IDLE_POLL_SECONDS", 3600)
        received = asyncio.Event()

        async def handler(_: list[EventRow]) -> None:
            received.set()

        async with run_in_background(run_subscription(store, "reader", handler)):
            await eventually(lambda: asyncio.sleep(0, bool(store.subscription_wakeups)))
            await append_rows(store, build_row("a", 1))
            await asyncio.wait_for(received.wait(), TEST_TIMEOUT_SECONDS)

    async def test_cancelled_subscription_ends_even_if_cleanup_fails(self, store: EventStore) -> None:
        handling = asyncio.Event()

        async def fail_during_cleanup(_: list[EventRow]) -> None:
            try:
                handling.set()
                await asyncio.sleep(3600)
            finally:
                raise ConnectionResetError

        await append_rows(store, build_row("abai", 1))
        subscription_task = asyncio.create_task(run_subscription(store, "tail", fail_during_cleanup))
        await handling.wait()
        subscription_task.cancel()
        await asyncio.wait({subscription_task}, timeout=TEST_TIMEOUT_SECONDS)
        assert subscription_task.cancelled()

    async def test_handler_error_ends_the_subscription(self, store: EventStore) -> None:
        await append_rows(store, build_row("a", 1))

        async def handler(_: list[EventRow]) -> None:
            raise ZeroDivisionError

        with pytest.raises(ZeroDivisionError):
            await run_subscription(store, "reader", handler)
        assert not store.subscription_wakeups
