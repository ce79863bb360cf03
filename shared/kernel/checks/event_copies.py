"""Public facts in pages, each with a digest over everything in it, so that two services' pages can be compared."""

import hashlib
from dataclasses import dataclass
from typing import NamedTuple

from shared.kernel.store.event_store import EventStore

# Everything that its receivers keep of a fact.
EVENT_DIGEST_SQL = r"sha256(convert_to(concat_ws(E'\x1f', id, stream, version, subject, type, data, meta, extract(epoch from at)), 'UTF8'))"
# The key alone is walked and stopped at: with another condition the planner may sort a source's whole log for a page.
SELECT_DIGESTS_PAGE_SQL = f"""select stream, version, id, encode({EVENT_DIGEST_SQL}, 'hex') as digest,
    subject is not null and origin is not distinct from $6 as counts
  from (
    select * from events where (stream, version) > ($1, $2) and (stream, version) <= ($3, $4)
    order by stream, version limit $5
  ) page order by stream, version"""


class StreamVersion(NamedTuple):
    """A version of a stream."""

    stream: str = ""
    version: int = 0


class Fact(NamedTuple):
    stream: str
    version: int
    id: str
    digest: str


@dataclass(frozen=True, slots=True)
class EventRange:
    """The facts behind one place up to another; `until` None: to the end."""

    events: list[Fact]
    until: StreamVersion | None

    @property
    def digest(self) -> str:
        return hashlib.sha256("".join(event.digest for event in self.events).encode()).hexdigest()


async def read_event_range(
    store: EventStore, source: str, after: StreamVersion, until: StreamVersion | None, limit: int
) -> EventRange:
    """Facts of the source as this service has them: its own, or copies. With `until` there is no other limit."""
    begin, end = after if after.stream else StreamVersion(f"{source}:"), until or StreamVersion(f"{source};")
    origin = None if source == store.service else source
    rows = await store.pool.fetch(SELECT_DIGESTS_PAGE_SQL, *begin, *end, None if until else limit, origin)
    events = [Fact(r["stream"], r["version"], str(r["id"]), r["digest"]) for r in rows if r["counts"]]
    has_more = until is None and len(rows) == limit
    return EventRange(events, StreamVersion(rows[-1]["stream"], rows[-1]["version"]) if has_more else until)
