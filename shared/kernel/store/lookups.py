"""What is told of facts beside what stands in them: of which application they are, and which were written together."""

from collections.abc import Iterable
from typing import Any

from shared.kernel.postgres.connections import ALLOW_SEQSCAN_SQL
from shared.kernel.store.event_store import EventRow, EventStore
from shared.kernel.store.read_sql import SELECT_EVENTS_SQL

SELECT_APPLICATION_NUMBERS_SQL = (
    "select subject, data::jsonb ->> 'number' as number from events"
    " where subject = any($1::text[]) and type = 'ApplicationRegistered'"
)
SELECT_EVENT_TYPES_SQL = "select id, type from events where id = any($1::uuid[])"
SELECT_EVENTS_BY_TRACE_SQL = f"{SELECT_EVENTS_SQL} where subject is not null and origin is null and position($1 in meta) > 0 order by at limit 200"


async def find_application_numbers(store: EventStore, subjects: Iterable[str]) -> dict[str, str]:
    """Of those that are applications, as far as their registration has come."""
    return {r["subject"]: r["number"] for r in await store.pool.fetch(SELECT_APPLICATION_NUMBERS_SQL, list(subjects))}


async def find_event_types(store: EventStore, event_ids: Iterable[Any]) -> dict[Any, str]:
    """What each of these facts is, by its id."""
    return {r["id"]: r["type"] for r in await store.pool.fetch(SELECT_EVENT_TYPES_SQL, list(event_ids))}


async def find_events_by_trace(store: EventStore, trace_or_correlation_id: str) -> list[EventRow]:
    """This service's own public facts in whose trace, or under whose correlation id, they were written. Seldom asked, so it
    looks through the whole log: an index would cost each command."""
    async with store.pool.acquire() as connection, connection.transaction(readonly=True):
        await connection.execute(ALLOW_SEQSCAN_SQL)
        rows: list[EventRow] = await connection.fetch(SELECT_EVENTS_BY_TRACE_SQL, trace_or_correlation_id)
        return rows
