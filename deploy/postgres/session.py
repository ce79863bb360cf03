"""One connection to PostgreSQL, as those take it who make, move and look after databases."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import asyncpg


@asynccontextmanager
async def open_session(dsn: str) -> AsyncIterator[asyncpg.Connection]:
    """Open while within."""
    connection = await asyncpg.connect(dsn)
    try:
        yield connection
    finally:
        await connection.close()
