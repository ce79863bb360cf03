"""Watermarks: the time up to which all events from another service have arrived.

A service may conclude that an event did not happen only for times before the watermark.
"""

from collections.abc import Mapping
from datetime import UTC, datetime, timedelta
from typing import NamedTuple

from shared.kernel.postgres.pool import DbPool
from shared.kernel.store.event_store import OWN_INTEGRATION_EVENTS_FILTER, EventStore, EventStorePosition

WATERMARK_SAFETY_MARGIN = timedelta(seconds=1)
"""How far a watermark (the time up to which all events have arrived) stays in the past.

The margin is needed because an event's timestamp is taken shortly before its commit.
"""
WATERMARK_RETRY_SECONDS = 1.0
"""How soon a watermark is tried again after a failure, or if its events were still being delivered."""
SELECT_OLDEST_HIDDEN_EVENT_TIME_SQL = (
    "select min(at) from events where tx >= pg_snapshot_xmin(pg_current_snapshot()) and "
    + OWN_INTEGRATION_EVENTS_FILTER
)
SAVE_WATERMARKS_SQL = (
    "insert into watermarks(source, at) select * from unnest($1::text[], $2::timestamptz[])"
    " on conflict (source) do update set at = greatest(watermarks.at, excluded.at)"
)


class WatermarkCandidate(NamedTuple):
    """`until` becomes a watermark once a service's integration events have been delivered up to `head`."""

    until: datetime
    head: EventStorePosition


async def read_watermark_candidate(source: EventStore) -> WatermarkCandidate:
    """`until` stays before any committed event that an older open transaction hides from `head`."""
    now = datetime.now(UTC)
    hidden_since = await source.pool.fetchval(SELECT_OLDEST_HIDDEN_EVENT_TIME_SQL)
    until = min(now, hidden_since or now) - WATERMARK_SAFETY_MARGIN
    return WatermarkCandidate(until, await source.get_head_position(OWN_INTEGRATION_EVENTS_FILTER))


async def save_event_delivery_watermarks(pool: DbPool, watermarks: Mapping[str, datetime]) -> None:
    """Save each source service's watermark: the time up to which all of its events have been received.

    A watermark never moves backwards.
    """
    sources = sorted(watermarks)  # a fixed order prevents deadlocks between two writers
    await pool.execute(SAVE_WATERMARKS_SQL, sources, [watermarks[source] for source in sources])
