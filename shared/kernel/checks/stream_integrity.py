"""Check the integrity of streams.

The service's own streams must have no version gaps and must follow the store's order. The hash chain must be unbroken
in all streams, including copies from other services.
"""

import json
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from shared.kernel.checks.finding import ConsistencyProblem
from shared.kernel.store.append_sql import EVENT_COLUMNS
from shared.kernel.store.event_store import EventRow, EventStore, EventStorePosition
from shared.kernel.store.hash_chain import GENESIS_HASH, compute_event_hash

SELECT_EVENTS_PAGE_SQL = (
    f"select tx, position, {EVENT_COLUMNS} from events where (stream, version) > ($1, $2)"
    " order by stream, version limit $3"
)


class HashChainLink(NamedTuple):
    """The last event that the stream integrity check has verified.

    The next event of the same stream must continue the hash chain from this event, and must come later in the event
    store.
    """

    stream: str = ""
    version: int = 0
    hash: str = GENESIS_HASH
    tx: int = 0
    position: int = 0


async def check_stream_integrity(
    store: EventStore, after: HashChainLink, limit: int
) -> tuple[list[ConsistencyProblem], HashChainLink | None]:
    """Check one page of events for version gaps, wrong order and broken hash chains.

    Events are sorted by stream and version. Return the problems found and the cursor of the next page, or None after
    the last page.
    """
    rows = await store.pool.fetch(SELECT_EVENTS_PAGE_SQL, after.stream, after.version, limit)
    problems = list(find_event_stream_integrity_problems(rows, after))
    return problems, _build_hash_chain_link(rows[-1]) if len(rows) == limit else None


def find_event_stream_integrity_problems(
    rows: Iterable[EventRow], last: HashChainLink | None = None
) -> Iterator[ConsistencyProblem]:
    """Yield the problems in events that are sorted by stream and version. `last` is the event before the first row."""
    last = last or HashChainLink()
    for row in rows:
        before = last if last.stream == row.stream else HashChainLink(row.stream)
        last = _build_hash_chain_link(row)
        for message in _describe_event_integrity_problems(row, before):
            yield ConsistencyProblem("stream", f"{row.stream}@{row.version}", message)


def _describe_event_integrity_problems(row: EventRow, before: HashChainLink) -> Iterator[str]:
    follows = row.version == before.version + 1
    if not follows and row.origin is None:
        yield f"versions are missing after version {before.version}"
    if follows and not _has_valid_hash(row, before.hash):
        yield "the event does not match its hash"
    if row.origin is None and row.global_position <= EventStorePosition(before.tx, before.position):
        yield "the event is stored before an earlier version of its stream"


def _has_valid_hash(row: EventRow, previous_hash: str) -> bool:
    meta = json.loads(row.meta)
    stored_hash = meta.pop("hash", None)
    return bool(stored_hash == compute_event_hash(previous_hash, row, meta))


def _build_hash_chain_link(row: EventRow) -> HashChainLink:
    return HashChainLink(row.stream, row.version, json.loads(row.meta).get("hash", GENESIS_HASH), *row.global_position)
