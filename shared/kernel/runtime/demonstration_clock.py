"""The legal clock of a demonstration, which can be set."""

from datetime import UTC, datetime, timedelta
from time import monotonic

import asyncpg

from shared.kernel.postgres.pool import Pool


class DemonstrationClock:
    """Legal time of a demonstration installation: the machine's plus an offset, one row in a database of its own.

    The row is read at each call, so every process sees a move at once; from there the clock runs on. While nobody reads it,
    since the installation is off, it stands: whoever comes back after weeks finds each case as it was left.
    """

    CREATE_TABLE_SQL = """
        create table if not exists clock (
            "offset" interval not null,
            only_row boolean primary key default true check (only_row)
        )"""
    INSERT_OFFSET_SQL = """insert into clock ("offset") values ($1) on conflict do nothing"""
    SELECT_OFFSET_SQL = 'select "offset" from clock'
    UPDATE_OFFSET_SQL = 'update clock set "offset" = $1'
    ADD_LAST_READ_COLUMN_SQL = "alter table clock add column if not exists last_read timestamptz"
    UPDATE_LAST_READ_SQL = "update clock set last_read = now()"
    SUBTRACT_DOWNTIME_SQL = """
        update clock set "offset" = "offset" - (now() - last_read - $1::interval), last_read = now()
        where now() - last_read > $1::interval"""
    # Seconds between two notes of when it was read, and for how long at most it may have run on after the last.
    HEARTBEAT_INTERVAL_SECONDS = 20.0
    MAX_TIME_AFTER_HEARTBEAT = timedelta(minutes=1)

    def __init__(self, pool: Pool[asyncpg.Record]) -> None:
        self.pool = pool
        self._next_heartbeat_at = 0.0

    async def initialize(self, start_time: datetime) -> None:
        """Makes the table and its row where they are missing, legal time beginning then; else it goes on from where it stood."""
        async with self.pool.acquire() as connection, connection.transaction():
            await connection.execute("select pg_advisory_xact_lock(hashtext('clock'))")
            await connection.execute(self.CREATE_TABLE_SQL)
            await connection.execute(self.ADD_LAST_READ_COLUMN_SQL)
            await connection.execute(self.INSERT_OFFSET_SQL, start_time - datetime.now(UTC))
            await connection.execute(self.SUBTRACT_DOWNTIME_SQL, self.MAX_TIME_AFTER_HEARTBEAT)

    async def now(self) -> datetime:
        if monotonic() > self._next_heartbeat_at:
            self._next_heartbeat_at = monotonic() + self.HEARTBEAT_INTERVAL_SECONDS
            await self.pool.execute(self.UPDATE_LAST_READ_SQL)
        offset: timedelta = await self.pool.fetchval(self.SELECT_OFFSET_SQL)
        return datetime.now(UTC) + offset

    async def set_to(self, moment: datetime) -> None:
        """Moves legal time to the moment, forwards or back; system time stays. ValueError: the moment has no offset."""
        if moment.tzinfo is None:
            raise ValueError(f"the moment {moment.isoformat()} has no offset; state it")
        await self.pool.execute(self.UPDATE_OFFSET_SQL, moment - datetime.now(UTC))
