"""Watermarks: the time up to which all events from another service have arrived.

A service may conclude that an event did not happen only for times before the watermark.
"""

from collections.abc import Mapping
from datetime import UTC, datetime, timedelta

from shared.kernel.postgres.pool import DbPool
from shared.kernel.store.event_store import OWN_INTEGRATION_EVENTS_FILTER, EventStore
from shared.kernel.subscriptions.subscription import find_checkpoint

WATERMARK_SAFETY_MARGIN = timedelta(seconds=1)
"""How far a watermark (the time up to which all events have arrived) stays in the past.

The margin is needed because an event's timestamp is taken shortly before its commit.
"""
WATERMARK_INTERVAL_SECONDS = 1.0
SAVE_WATERMARKS_SQL = (
    "insert into watermarks(source, at) select * from unnest($1::text[], $2::timestamptz[])"
    " on conflict (source) do update set at = greatest(watermarks.at, excluded.at)"
)


async def compute_event_delivery_watermark(
    source: EventStore, checkpoint_store: EventStore, checkpoint_name: str
) -> datetime | None:
    """Return the time up to which a subscription has processed all integration events that `source` published.

    Return None if the subscription has not yet reached the newest of those events.
    """
    until = datetime.now(UTC) - WATERMARK_SAFETY_MARGIN
    head, checkpoint = (
        await source.get_head_position(OWN_INTEGRATION_EVENTS_FILTER),
        await find_checkpoint(checkpoint_store, checkpoint_name),
    )
    return until if checkpoint is not None and checkpoint >= head else None


async def save_event_delivery_watermarks(pool: DbPool, watermarks: Mapping[str, datetime]) -> None:
    """Save each source service's watermark: the time up to which all of its events have been received.

    A watermark never moves backwards.
    """
    sources = sorted(watermarks)  # a fixed order prevents deadlocks between two writers
    await pool.execute(SAVE_WATERMARKS_SQL, sources, [watermarks[source] for source in sources])
