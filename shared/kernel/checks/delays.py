"""Find delays in a service's delivery and processing of events, and how long each has lasted.

This covers other services that have stopped sending, subscriptions that lag, missing versions in streams copied from
other services, open database transactions, and events that were lost when a backup was restored.
"""

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from typing import Annotated

from pydantic import Field

from shared.contracts.schema_names import published_as
from shared.contracts.topics import READERS
from shared.contracts.watermark import WATERMARK_INTERVAL_SECONDS
from shared.kernel.checks.stream_gaps import find_stream_gaps
from shared.kernel.store.event_store import START_POSITION, EventStore
from shared.kernel.store.restore_guard import COUNT_MISSING_EVENTS_SQL
from shared.kernel.subscriptions.subscription import find_checkpoint

EVENT_PROCESSING_DELAY_THRESHOLD = timedelta(seconds=5)
"""A service's delay that is shorter than this is normal and is not reported to the operator."""
SELECT_NEXT_EVENT_TIME_SQL = (
    "select at from events where (tx, position) > ($1, $2) and tx < pg_snapshot_xmin(pg_current_snapshot())"
    " and {} order by tx, position limit 1"
)
SELECT_SOURCE_SERVICE_WATERMARKS_SQL = "select source, at from watermarks"
COUNT_UP_TO_DATE_SERVICES_SQL = "select count(*) from watermarks where source = any($1::text[]) and at > $2"
# This transaction delays every subscription in the cluster: no event that is newer than it can be read.
SELECT_OLDEST_TRANSACTION_SQL = """select pid, usename as role, application_name as application, xact_start as since, state
  from pg_stat_activity where backend_xid is not null and pid <> pg_backend_pid()
  order by age(backend_xid) desc limit 1"""


@published_as("Late")
@dataclass(frozen=True, slots=True)
class EventProcessingDelay:
    """A delay in the delivery or processing of a service's events.

    `kind` is one of:

    - `source`: another service has stopped sending.
    - `reader`: a subscription lags.
    - `gap`: a version of a stream is missing.
    - `log`: the event store was restored from a backup that lacks some of the service's own events, so the service
      accepts no commands. `name` is then the number of missing events.
    """

    kind: Annotated[str, Field(examples=["source", "reader", "gap", "log"])]
    name: str
    subject: str | None
    since: Annotated[datetime | None, Field(description="Start of the delay; null if nothing was ever received")]


@published_as("Transaction")
@dataclass(frozen=True, slots=True)
class OldestOpenTransaction:
    """The oldest open writing transaction in the PostgreSQL cluster. Subscriptions cannot see events newer than it."""

    pid: int
    role: str | None
    application: str
    since: datetime | None
    state: str | None


async def find_event_processing_delays(
    store: EventStore, filter_by_subscription: Mapping[str, str]
) -> list[EventProcessingDelay]:
    """Return every delay that is longer than EVENT_PROCESSING_DELAY_THRESHOLD."""
    limit = datetime.now(UTC) - EVENT_PROCESSING_DELAY_THRESHOLD
    delays = [
        *await _find_events_lost_by_restore(store),
        *await _list_delivery_delays_by_source_service(store),
        *[await _find_subscription_delay(store, *subscription) for subscription in filter_by_subscription.items()],
        *await _find_stream_version_gaps(store),
    ]
    return [entry for entry in delays if entry and (entry.since is None or entry.since < limit)]


async def have_events_arrived(store: EventStore, sources: Collection[str], grace: timedelta) -> bool:
    """Return True if all events that these services recorded until `grace` ago (system time) have arrived."""
    current_count = await store.pool.fetchval(COUNT_UP_TO_DATE_SERVICES_SQL, list(sources), datetime.now(UTC) - grace)
    return bool(current_count == len(sources))


async def find_oldest_transaction(store: EventStore) -> OldestOpenTransaction | None:
    """Return the oldest open PostgreSQL transaction that has written data, or None.

    PostgreSQL hides the start time (`since`) and `state` of other database roles' sessions, unless the service's role
    has permission to read their statistics.
    """
    row = await store.pool.fetchrow(SELECT_OLDEST_TRANSACTION_SQL)
    return (
        OldestOpenTransaction(row["pid"], row["role"], row["application"], row["since"], row["state"]) if row else None
    )


async def _find_events_lost_by_restore(store: EventStore) -> list[EventProcessingDelay]:
    """Report how many of this service's events were lost by restoring a backup, but still exist in other services."""
    missing = await store.pool.fetchval(COUNT_MISSING_EVENTS_SQL)
    return [EventProcessingDelay("log", str(missing), None, None)] if missing else []


async def _list_delivery_delays_by_source_service(store: EventStore) -> list[EventProcessingDelay]:
    """Leave out a source whose watermark is only as old as the interval between two watermarks explains."""
    watermarks = {r["source"]: r["at"] for r in await store.pool.fetch(SELECT_SOURCE_SERVICE_WATERMARKS_SQL)}
    limit = datetime.now(UTC) - EVENT_PROCESSING_DELAY_THRESHOLD - timedelta(seconds=WATERMARK_INTERVAL_SECONDS)
    return [
        EventProcessingDelay("source", source, None, watermarks.get(source))
        for source, readers in READERS.items()
        if store.service in readers and (source not in watermarks or watermarks[source] < limit)
    ]


async def _find_subscription_delay(store: EventStore, name: str, event_filter: str) -> EventProcessingDelay | None:
    """Return the subscription's delay, measured by the first event that it has not read."""
    row = await store.pool.fetchrow(
        SELECT_NEXT_EVENT_TIME_SQL.format(event_filter), *(await find_checkpoint(store, name) or START_POSITION)
    )
    return EventProcessingDelay("reader", name, None, row["at"]) if row else None


async def _find_stream_version_gaps(store: EventStore) -> list[EventProcessingDelay]:
    rows = await find_stream_gaps(store)
    return [EventProcessingDelay("gap", f"{r['stream']}@{r['before'] + 1}", r["subject"], r["at"]) for r in rows]
