"""Whether this installation was restored from a backup, and so may be running beside its original.

Until the operator confirms that it replaces the original, it sends nothing to people or agencies. A copy never does.
"""

import asyncio
from collections.abc import Awaitable, Callable
from datetime import datetime
from logging import WARNING
from typing import Literal

import asyncpg

from shared.kernel.postgres.pool import DatabaseConnectionPool
from shared.telemetry.log import log

RestorationState = Literal["unconfirmed", "copy"]

CREATE_RESTORATION_TABLE_SQL = """create table if not exists restoration(
  state text check (state in ('unconfirmed', 'copy')), restored_at timestamptz,
  only_row boolean primary key default true check (only_row))"""
SELECT_RESTORATION_SQL = "select state from restoration"
CONFIRMATION_POLL_SECONDS = 2.0


class Restoration:
    """Reads the state from the vault's database, which all services share. `is_copy` is known after `read_state`."""

    def __init__(self, pool: DatabaseConnectionPool[asyncpg.Record] | None) -> None:
        self._pool = pool
        self.is_copy = False

    async def read_state(self) -> RestorationState | None:
        """Return None for an original, and for a restored installation that has replaced it."""
        try:
            state: RestorationState | None = await self._pool.fetchval(SELECT_RESTORATION_SQL) if self._pool else None
        except asyncpg.UndefinedTableError:  # `prepare-upgrade` reads the databases of an earlier release.
            return None
        self.is_copy = state == "copy"
        return state

    async def read_time(self) -> datetime | None:
        """Return when `reglament restore` created this installation, also after it has replaced its original."""
        return await self._pool.fetchval("select restored_at from restoration") if self._pool else None

    async def run_in_original(self, loop: Callable[[], Awaitable[None]]) -> None:
        """Run a loop that sends something to people or agencies, as soon as this installation may do that."""
        if state := await self.read_state():
            log("sending-held", level=WARNING, state=state)
        while state:
            await asyncio.sleep(CONFIRMATION_POLL_SECONDS)
            state = await self.read_state()
        await loop()
