"""Read a large result page by page."""

from collections.abc import AsyncIterator
from typing import Any

from shared.kernel.postgres.pool import DbConnection


async def fetch_pages(
    connection: DbConnection, cursor_name: str, page_size: int, query: str, *args: object
) -> AsyncIterator[list[Any]]:
    """Yield the query's rows in pages. Call it inside a transaction, with one `cursor_name` for each query.

    It declares an SQL cursor instead of using asyncpg's cursor API, whose requests the watchdog for dead connections
    cannot observe.
    """
    await connection.execute(f"declare {cursor_name} no scroll cursor for {query}", *args)
    while page := await connection.fetch(f"fetch {page_size} from {cursor_name}"):
        yield page
    await connection.execute(f"close {cursor_name}")
