"""The adjustable clock that a demo installation uses for legal deadlines."""

from datetime import UTC, datetime, timedelta
from time import monotonic

import asyncpg

from shared.kernel.postgres.pool import DatabaseConnectionPool


class DemonstrationClock:
    """The clock that a demo installation uses for legal deadlines.

    Its time is the system time plus an offset, which is stored in a separate database.

    Every call reads the offset, so all processes see a change at once. The clock keeps running after it is set. It
    stops while the installation is off, so a user who returns weeks later finds every case unchanged.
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
    # How often the time of the last read is saved, and how long the clock may have run after the last save.
    HEARTBEAT_INTERVAL_SECONDS = 20.0
    MAX_TIME_AFTER_HEARTBEAT = timedelta(minutes=1)

    def __init__(self, pool: DatabaseConnectionPool[asyncpg.Record]) -> None:
        self.pool = pool
        self._next_heartbeat_at = 0.0

    async def initialize(self, start_time: datetime) -> None:
        """Create the clock at `start_time` if it does not exist. Otherwise resume it from where it stopped."""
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

    async def set_time(self, moment: datetime) -> None:
        """Move the demo clock forwards or backwards to the given time. System time does not change.

        Raises ValueError if `moment` has no UTC offset.
        """
        if moment.tzinfo is None:
            raise ValueError(f"the time {moment.isoformat()} has no offset; add one")
        await self.pool.execute(self.UPDATE_OFFSET_SQL, moment - datetime.now(UTC))
