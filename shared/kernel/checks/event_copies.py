"""Read integration events in pages with a digest, so that two services' copies can be compared."""

import hashlib
from dataclasses import dataclass
from typing import NamedTuple

from shared.contracts.schema_names import published_as
from shared.contracts.topics import is_read_by
from shared.kernel.store.event_store import EventStore

# Hashes every column that a receiving service stores for an event.
EVENT_DIGEST_SQL = (
    r"sha256(convert_to(concat_ws(E'\x1f', id, stream, version, subject, type, data, meta,"
    r" extract(epoch from at)), 'UTF8'))"
)
# The inner query filters by the index key only. With any other condition, the planner may sort all of a source's events
# to return one page.
SELECT_EVENT_DIGESTS_PAGE_SQL = f"""select stream, version, id, type, encode({EVENT_DIGEST_SQL}, 'hex') as digest,
    subject is not null and origin is not distinct from $6 as counts
  from (
    select * from events where (stream, version) > ($1, $2) and (stream, version) <= ($3, $4)
    order by stream, version limit $5
  ) page order by stream, version"""


class StreamVersion(NamedTuple):
    """A stream name and a version in that stream, used as a page boundary."""

    stream: str = ""
    version: int = 0


@published_as("Fact")
class StoredEventDigest(NamedTuple):
    """The id, stream and version of a stored event, with a hash of its content.

    Used to compare copies between services.
    """

    stream: str
    version: int
    id: str
    digest: str


@dataclass(frozen=True, slots=True)
class EventRange:
    """A range of events, sorted by stream and version, that ends at `until` (inclusive).

    If `until` is None, the range runs to the last event.
    """

    events: list[StoredEventDigest]
    until: StreamVersion | None

    @property
    def digest(self) -> str:
        return hashlib.sha256("".join(event.digest for event in self.events).encode()).hexdigest()


async def read_range_of_event_digests(
    store: EventStore, source: str, after: StreamVersion, until: StreamVersion | None, limit: int, reader: str = ""
) -> EventRange:
    """Return a range of the integration events that the service `source` published, from this service's event store.

    The events are the originals if `source` is this service, and copies otherwise. If `until` is given, `limit` is
    ignored. With `reader`, the range has only the events that this service gets.
    """
    begin = after if after.stream.startswith(f"{source}:") else StreamVersion(f"{source}:")
    end = until or StreamVersion(f"{source};")
    origin = None if source == store.service else source
    rows = await store.pool.fetch(SELECT_EVENT_DIGESTS_PAGE_SQL, *begin, *end, None if until else limit, origin)
    wanted = (row for row in rows if row["counts"] and is_read_by(reader, source, row["type"]))
    events = [StoredEventDigest(r["stream"], r["version"], str(r["id"]), r["digest"]) for r in wanted]
    has_more = until is None and len(rows) == limit
    return EventRange(events, StreamVersion(rows[-1]["stream"], rows[-1]["version"]) if has_more else until)
