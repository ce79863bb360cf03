"""Gauges whose values come from database queries."""

from collections.abc import AsyncIterator
from uuid import uuid4

import asyncpg
import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from shared.kernel.gauges import OldestTransactionTracker, refresh_gauges_forever
from shared.kernel.store.event_store import (
    OWN_INTEGRATION_EVENTS_FILTER,
    EventAppendBatch,
    EventRow,
    EventStore,
    EventStorePosition,
    NewEventRow,
)
from shared.kernel.subscriptions.held_events import EventHoldBackRequest, save_held_back_events
from shared.kernel.subscriptions.subscription import run_subscription
from shared.telemetry.metrics import METRICS_REGISTRY
from tests.support.stores import MARCH_2019, open_empty_store
from tests.support.waiting import eventually, run_in_background


@pytest.fixture
async def store(postgres: EmbeddedPostgres) -> AsyncIterator[EventStore]:
    store = await open_empty_store(postgres, "archive")
    yield store
    await store.close()


def read_gauge(name: str, **labels: str) -> float | None:
    return METRICS_REGISTRY.get_sample_value(f"reglament_{name}", {"service": "archive", **labels})


async def append_events(store: EventStore, count: int) -> None:
    rows = [NewEventRow(uuid4(), f"archive:{n}", 1, str(n), "Shelved", "{}", "{}", MARCH_2019) for n in range(count)]
    await store.append(EventAppendBatch(tuple(rows)))


class TestHeldEventGauges:
    async def test_held_events_are_counted_by_reason(self, store: EventStore) -> None:
        async with store.pool.acquire() as connection:
            failed = [EventHoldBackRequest("a", EventStorePosition(1, n), uuid4(), error="ValueError") for n in (1, 2)]
            await save_held_back_events(
                connection,
                "reader",
                [*failed, EventHoldBackRequest("b", EventStorePosition(1, 3), uuid4(), awaits=("c",))],
            )
            await save_held_back_events(
                connection, "reader", [EventHoldBackRequest("a", EventStorePosition(1, 4), uuid4())]
            )  # queued behind the failed ones
        async with run_in_background(refresh_gauges_forever(store)):

            async def has_expected_counts() -> bool:
                return (read_gauge("parked_facts"), read_gauge("waiting_facts"), read_gauge("parked_records")) == (
                    2,
                    1,
                    0,
                )

            await eventually(has_expected_counts)


class TestSubscriptionLagGauges:
    async def test_stuck_subscription_lags_by_all_events_since_the_oldest(self, store: EventStore) -> None:
        async def always_fail(_: list[EventRow]) -> None:
            raise ConnectionError

        await append_events(store, 3)
        async with run_in_background(
            run_subscription(store, "slow:one", always_fail, event_filter=OWN_INTEGRATION_EVENTS_FILTER)
        ):

            async def has_started() -> bool:
                return bool(store.subscriptions)

            await eventually(has_started)
            async with run_in_background(refresh_gauges_forever(store)):

                async def has_expected_lag() -> bool:
                    return read_gauge("follower_behind_facts", source="archive", follower="slow") == 3

                await eventually(has_expected_lag)
        # the events are dated March 2019
        assert (read_gauge("follower_behind_seconds", source="archive", follower="slow") or 0) > 365 * 86400


class TestOldestTransactionGauge:
    async def test_oldest_transaction_gauge_grows_until_the_transaction_ends(self, store: EventStore) -> None:
        oldest, connection = OldestTransactionTracker(store), await asyncpg.connect(store.dsn)
        try:
            async with connection.transaction():
                await connection.execute("select pg_current_xact_id()")
                await append_events(store, 1)  # hidden from subscriptions while the older transaction is open
                await oldest.update_gauge()
                assert read_gauge("oldest_transaction_seconds") == 0
                await oldest.update_gauge()
                assert (read_gauge("oldest_transaction_seconds") or 0) > 0
        finally:
            await connection.close()

        async def is_back_to_zero() -> bool:  # other tests' transactions may be open in the same cluster
            await oldest.update_gauge()
            return read_gauge("oldest_transaction_seconds") == 0

        await eventually(is_back_to_zero)

    async def test_read_only_transaction_is_not_counted(self, store: EventStore) -> None:
        oldest, connection = OldestTransactionTracker(store), await asyncpg.connect(store.dsn)
        async with connection.transaction(isolation="repeatable_read"):
            await connection.fetchval("select count(*) from events")

            async def is_zero() -> bool:
                await oldest.update_gauge()
                return read_gauge("oldest_transaction_seconds") == 0

            await eventually(is_zero)
        await connection.close()
