"""Event store lookups for the operator's routes: application numbers, event types and the events of one trace."""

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
SELECT_EVENTS_BY_TRACE_SQL = (
    f"{SELECT_EVENTS_SQL} where subject is not null and origin is null and position($1 in meta) > 0"
    " order by at limit 200"
)


async def find_application_numbers(store: EventStore, subjects: Iterable[str]) -> dict[str, str]:
    """Return the application numbers for these ids.

    An id is left out if it is not an application, or if its registration event has not arrived yet.
    """
    return {r["subject"]: r["number"] for r in await store.pool.fetch(SELECT_APPLICATION_NUMBERS_SQL, list(subjects))}


async def find_event_types(store: EventStore, event_ids: Iterable[Any]) -> dict[Any, str]:
    """Return the type of each of these events, keyed by event id."""
    return {r["id"]: r["type"] for r in await store.pool.fetch(SELECT_EVENT_TYPES_SQL, list(event_ids))}


async def find_events_by_trace(store: EventStore, trace_or_correlation_id: str) -> list[EventRow]:
    """Return this service's own integration events that were written under a trace id or correlation id.

    The query scans the whole table. It is rare, and an index would slow down every command.
    """
    async with store.pool.acquire() as connection, connection.transaction(readonly=True):
        await connection.execute(ALLOW_SEQSCAN_SQL)
        rows: list[EventRow] = await connection.fetch(SELECT_EVENTS_BY_TRACE_SQL, trace_or_correlation_id)
        return rows
