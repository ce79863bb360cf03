"""Puts editions into a test's empty event store. Publishing them anew would take longer than most tests do."""

from collections.abc import Collection
from typing import Any

from services.intake.main import publish_editions
from shared.kernel.node import ServiceNode
from shared.procedure.editions import PublishedEdition

SELECT_EVENTS_SQL = "select id, stream, version, subject, type, data, meta, at from events order by position"
INSERT_EVENT_SQL = (
    "insert into events(id, stream, version, subject, type, data, meta, at) values ($1, $2, $3, $4, $5, $6, $7, $8)"
)

_events_by_digests: dict[tuple[str, ...], list[tuple[Any, ...]]] = {}


async def publish_or_copy_editions(node: ServiceNode, editions: Collection[PublishedEdition]) -> None:
    """Publish the editions the first time, and copy those events afterwards. All such nodes must share one key vault."""
    digests = tuple(published.digest for published in editions)
    if digests in _events_by_digests:
        async with node.store.pool.acquire() as connection:
            await connection.executemany(INSERT_EVENT_SQL, _events_by_digests[digests])
    else:
        await publish_editions(node, editions)
        _events_by_digests[digests] = [tuple(row) for row in await node.store.pool.fetch(SELECT_EVENTS_SQL)]
