"""Up to which recorded instant a source's facts are complete here: absence can be judged no further than that."""

from collections.abc import Mapping
from datetime import UTC, datetime, timedelta

from shared.kernel.follow import stands
from shared.kernel.log import OWN_PUBLIC, Log
from shared.kernel.pool import DbPool

MARGIN = timedelta(seconds=1)
"""A fact's recorded instant is taken shortly before its commit."""
EVERY = 1.0
NOTE = (
    "insert into watermarks(source, at) select * from unnest($1::text[], $2::timestamptz[])"
    " on conflict (source) do update set at = greatest(watermarks.at, excluded.at)"
)


async def complete_until(source: Log, keeper: Log, cursor: str) -> datetime | None:
    """Until when the follower with this cursor in `keeper` has all of the source's facts; None while it is behind."""
    until = datetime.now(UTC) - MARGIN
    head, place = await source.head(OWN_PUBLIC), await stands(keeper, cursor)
    return until if place is not None and place >= head else None


async def note(pool: DbPool, until: Mapping[str, datetime]) -> None:
    """By source; none goes back."""
    sources = sorted(until)  # in one order, so that two who note don't wait for each other
    await pool.execute(NOTE, sources, [until[source] for source in sources])
