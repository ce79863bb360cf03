"""What is told of facts beside what stands in them: of which application they are, and which were written together."""

from collections.abc import Iterable
from typing import Any

from shared.kernel.log import Log, Row
from shared.kernel.reading import KEPT
from shared.kernel.sessions import AS_IT_LIES

NUMBERS = (
    "select subject, data::jsonb ->> 'number' as number from events"
    " where subject = any($1::text[]) and type = 'ApplicationRegistered'"
)
KINDS = "select id, type from events where id = any($1::uuid[])"
TOGETHER = f"{KEPT} where subject is not null and origin is null and position($1 in meta) > 0 order by at limit 200"


async def numbers(log: Log, subjects: Iterable[str]) -> dict[str, str]:
    """Of those that are applications, as far as their registration has come."""
    return {r["subject"]: r["number"] for r in await log.pool.fetch(NUMBERS, list(subjects))}


async def kinds(log: Log, facts: Iterable[Any]) -> dict[Any, str]:
    """What each of these facts is, by its id."""
    return {r["id"]: r["type"] for r in await log.pool.fetch(KINDS, list(facts))}


async def written_together(log: Log, what: str) -> list[Row]:
    """This service's own public facts in whose trace, or under whose correlation id, they were written. Seldom asked, so it
    looks through the whole log: an index would cost each command."""
    async with log.pool.acquire() as connection, connection.transaction(readonly=True):
        await connection.execute(AS_IT_LIES)
        found: list[Row] = await connection.fetch(TOGETHER, what)
        return found
