"""Up to which recorded instant a source's facts are complete here: absence can be judged no further than that."""

from collections.abc import Mapping
from datetime import UTC, datetime, timedelta

from shared.kernel.postgres.pool import DbPool
from shared.kernel.store.event_store import OWN_PUBLIC_EVENTS_FILTER, EventStore
from shared.kernel.subscriptions.subscription import find_checkpoint

COMMIT_MARGIN = timedelta(seconds=1)
"""A fact's recorded instant is taken shortly before its commit."""
WATERMARK_INTERVAL_SECONDS = 1.0
SAVE_WATERMARKS_SQL = (
    "insert into watermarks(source, at) select * from unnest($1::text[], $2::timestamptz[])"
    " on conflict (source) do update set at = greatest(watermarks.at, excluded.at)"
)


async def compute_watermark(source: EventStore, checkpoint_store: EventStore, checkpoint_name: str) -> datetime | None:
    """Until when the follower with this cursor in `keeper` has all of the source's facts; None while it is behind."""
    until = datetime.now(UTC) - COMMIT_MARGIN
    head, checkpoint = (
        await source.get_head_position(OWN_PUBLIC_EVENTS_FILTER),
        await find_checkpoint(checkpoint_store, checkpoint_name),
    )
    return until if checkpoint is not None and checkpoint >= head else None


async def save_watermarks(pool: DbPool, watermarks: Mapping[str, datetime]) -> None:
    """By source; none goes back."""
    sources = sorted(watermarks)  # in one order, so that two who note don't wait for each other
    await pool.execute(SAVE_WATERMARKS_SQL, sources, [watermarks[source] for source in sources])
