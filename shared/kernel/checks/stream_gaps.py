"""Find the versions that are missing in event streams copied from other services.

The System page asks every ten seconds, so only a process's first search reads all copied events. A new gap can appear
only when an event arrives. Later searches therefore read only the streams that have received events or had a gap
before. They miss a row that somebody deletes from the database; `reglament verify` finds that.
"""

from typing import NamedTuple
from weakref import WeakKeyDictionary

from shared.kernel.postgres.connections import ALLOW_SEQSCAN_SQL
from shared.kernel.store.event_store import EventRow, EventStore, EventStorePosition

MAX_REPORTED_GAPS = 1000
GAPS_SQL_TEMPLATE = f"""select stream, version, before, at, subject from (
    select stream, version, subject, at, lag(version, 1, 0) over (partition by stream order by version) as before
    from events where {{copies}}
  ) f where version > before + 1 order by at limit {MAX_REPORTED_GAPS}"""
ALL_GAPS_SQL = GAPS_SQL_TEMPLATE.format(copies="origin is not null")
GAPS_SINCE_POSITION_SQL = GAPS_SQL_TEMPLATE.format(
    copies="stream = any(array(select stream from events where (tx, position) > ($1, $2) and origin is not null"
    " union select unnest($3::text[])))"
)


class _LastGapSearchResult(NamedTuple):
    position: EventStorePosition
    streams_with_gaps: list[str]


_last_search_by_store = WeakKeyDictionary[EventStore, _LastGapSearchResult]()


async def find_stream_gaps(store: EventStore) -> list[EventRow]:
    """Find missing versions in the event streams copied from other services, oldest first.

    Each row is the first event after a gap. Its column `before` is the last version before the gap.
    """
    head, last = await store.get_head_position(), _last_search_by_store.get(store)
    if last and last.position <= head:  # The head moves back when the database is restored.
        rows = await store.pool.fetch(GAPS_SINCE_POSITION_SQL, *last.position, last.streams_with_gaps)
    else:
        async with store.pool.acquire() as connection, connection.transaction():
            await connection.execute(ALLOW_SEQSCAN_SQL)
            rows = await connection.fetch(ALL_GAPS_SQL)
    if len(rows) < MAX_REPORTED_GAPS:
        _last_search_by_store[store] = _LastGapSearchResult(head, [row["stream"] for row in rows])
    return rows
