"""Refresh the Prometheus gauges that need a database query.

Cheap queries run every few seconds in the background, never during a scrape.
"""

from collections.abc import Awaitable, Callable, Iterable
from dataclasses import dataclass
from time import monotonic

from shared.kernel.runtime.cancellation import raise_if_cancelled
from shared.kernel.store import restore_guard
from shared.kernel.store.event_store import START_POSITION, EventStore
from shared.kernel.subscriptions.notify import sleep_after_round
from shared.kernel.subscriptions.subscription import TRANSIENT_ERRORS, find_checkpoint
from shared.telemetry import metrics

GAUGE_REFRESH_INTERVAL_SECONDS = 10.0
IDLE_GAUGE_REFRESH_INTERVAL_SECONDS = 20.0
"""The interval while the service commits nothing."""
SELECT_SUBSCRIPTION_LAG_SQL = (
    "select count(*) as facts, extract(epoch from now() - min(at))::float8 as seconds from ("
    "select at from events where (tx, position) > ($1, $2) and %s order by tx, position limit 10000) later"
)
COUNT_HELD_BACK_EVENTS_SQL = (
    "select count(*) filter (where error is not null) as parked, count(*) filter (where awaits <> '{}') as waiting,"
    f" (select count(*) from parked_records) as records, ({restore_guard.COUNT_MISSING_EVENTS_SQL}) as missing from held"
)
SELECT_SOURCE_SERVICE_LAG_SQL = "select source, extract(epoch from now() - at)::float8 as seconds from watermarks"
SELECT_OLDEST_TRANSACTION_SQL = (
    "select pg_snapshot_xmin(now) as oldest, pg_snapshot_xmin(now) < pg_snapshot_xmax(now) as open"
    " from pg_current_snapshot() now"
)

GaugeUpdater = Callable[[], Awaitable[None]]


@dataclass(slots=True)
class OldestTransactionTracker:
    """Measures how long the oldest writing transaction in PostgreSQL has been open.

    A service cannot see when another database role started its transaction. The tracker therefore measures how long the
    same transaction id stays the oldest.
    """

    store: EventStore
    transaction_id: int = 0
    since: float = 0.0

    async def update_gauge(self) -> None:
        """Set the metric to how long the oldest open transaction has kept subscriptions from seeing later commits.

        Set it to 0 if no commit is hidden.
        """
        [row], now = await self.store.pool.fetch(SELECT_OLDEST_TRANSACTION_SQL), monotonic()
        if not row["open"] or row["oldest"] != self.transaction_id:
            self.transaction_id, self.since = row["oldest"], now
        metrics.OLDEST_TRANSACTION_SECONDS.labels(self.store.service).set(now - self.since)


async def refresh_gauges_forever(store: EventStore, extra_updaters: Iterable[GaugeUpdater] = ()) -> None:
    """Update all gauges in a loop. Transient database errors are ignored until the next round."""
    updaters = [
        lambda: _update_gauges_of_held_back_events(store),
        lambda: _update_lag_gauge_per_source_service(store),
        lambda: _update_subscription_lag_gauges(store),
        OldestTransactionTracker(store).update_gauge,
        *extra_updaters,
    ]
    while True:
        async with sleep_after_round(store, GAUGE_REFRESH_INTERVAL_SECONDS, IDLE_GAUGE_REFRESH_INTERVAL_SECONDS):
            try:
                for update in updaters:
                    await update()
                metrics.mark_gauges_refreshed(store.service)
            except TRANSIENT_ERRORS:
                raise_if_cancelled()


async def _update_gauges_of_held_back_events(store: EventStore) -> None:
    [counts] = await store.pool.fetch(COUNT_HELD_BACK_EVENTS_SQL)
    metrics.DEAD_LETTER_EVENTS.labels(store.service).set(counts["parked"])
    metrics.DEFERRED_EVENTS.labels(store.service).set(counts["waiting"])
    metrics.DEAD_LETTER_RECORDS.labels(store.service).set(counts["records"])
    metrics.EVENTS_LOST_BY_RESTORE_GAUGE.labels(store.service).set(counts["missing"])


async def _update_lag_gauge_per_source_service(store: EventStore) -> None:
    for row in await store.pool.fetch(SELECT_SOURCE_SERVICE_LAG_SQL):
        metrics.SOURCE_SERVICE_LAG_SECONDS_GAUGE.labels(store.service, row["source"]).set(row["seconds"])


async def _update_subscription_lag_gauges(source: EventStore) -> None:
    """Update the lag metrics of this process's event store subscriptions, including those that are restarting."""
    for (service, kind), (target, name, event_filter) in list(source.subscriptions.items()):
        [lag] = await source.pool.fetch(
            SELECT_SUBSCRIPTION_LAG_SQL % event_filter, *(await find_checkpoint(target, name) or START_POSITION)
        )
        metrics.SUBSCRIPTION_LAG_EVENTS.labels(service, source.service, kind).set(lag["facts"])
        metrics.SUBSCRIPTION_LAG_SECONDS.labels(service, source.service, kind).set(lag["seconds"] or 0)
