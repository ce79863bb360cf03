"""The adjustable clock that a demo installation uses for legal deadlines."""

from collections.abc import Callable, Sequence
from contextvars import ContextVar
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from time import monotonic
from uuid import UUID

import asyncpg
from pydantic_core import from_json

from shared.kernel.postgres.pool import DatabaseConnectionPool
from shared.kernel.runtime.read_batching import ReadBatcher

CREATE_TABLES_SQL = """
    create table if not exists clock (
        "offset" interval not null,
        only_row boolean primary key default true check (only_row)
    );
    alter table clock add column if not exists last_read timestamptz;
    create table if not exists periods (
        starts timestamptz primary key,
        ends timestamptz not null,
        "offset" interval,
        accounts uuid[] not null
    )"""
INSERT_OFFSET_SQL = """insert into clock ("offset") values ($1) on conflict do nothing"""
SELECT_OFFSETS_SQL = """
    select clock."offset", starts, ends, periods."offset", accounts from clock left join periods on true"""
UPDATE_OFFSET_SQL = """
    with left_behind as (
        update periods set "offset" = clock."offset" from clock
        where periods."offset" < clock."offset" and now() + clock."offset" between starts and ends
    )
    update clock set "offset" = $1"""
SAVE_PERIOD_SQL = """
    insert into periods (starts, ends, accounts) values ($1, $2, $3) on conflict (starts)
    do update set accounts = array(select distinct unnest(periods.accounts || $3))"""
UPDATE_PERIOD_OFFSET_SQL = """update periods set "offset" = $2 where $1 between starts and ends"""
UPDATE_LAST_READ_SQL = "update clock set last_read = now()"
SUBTRACT_DOWNTIME_SQL = """
    with downtime as (select now() - last_read - $1::interval as span from clock where now() - last_read > $1::interval),
        moved as (update periods set "offset" = "offset" - span from downtime)
    update clock set "offset" = "offset" - span, last_read = now() from downtime"""
# How often the time of the last read is saved, and how long the clock may have run after the last save.
HEARTBEAT_INTERVAL_SECONDS = 20.0
MAX_TIME_AFTER_HEARTBEAT = timedelta(minutes=1)

CURRENT_ACCOUNT: ContextVar[UUID | None] = ContextVar("current_account", default=None)
"""The account whose request is being served."""


@dataclass(frozen=True, slots=True)
class ClockPeriod:
    """The years in which one office of the demo works. It keeps its own time while the shared time is outside them.

    `offset` is None until the office has its cases. `accounts` are its people.
    """

    starts: datetime
    ends: datetime
    offset: timedelta | None
    accounts: Sequence[UUID]

    def __contains__(self, moment: datetime) -> bool:
        return self.starts <= moment < self.ends


class DemonstrationClock:
    """The clock that a demo installation uses for legal deadlines.

    Its shared time is the system time plus an offset, which is stored in a separate database. The demo's offices work
    years apart, so each has a `ClockPeriod`.

    Every call reads the offsets, so all processes see a change at once. The clock keeps running after it is set. It
    stops while the installation is off, so a user who returns weeks later finds every case unchanged.
    """

    def __init__(self, pool: DatabaseConnectionPool[asyncpg.Record]) -> None:
        self.pool = pool
        self._next_heartbeat_at = 0.0
        self._periods: list[ClockPeriod] = []
        self._offsets = ReadBatcher[None, list[asyncpg.Record]](lambda _: self.pool.fetch(SELECT_OFFSETS_SQL))

    async def initialize(self, start_time: datetime) -> None:
        """Create the clock at `start_time` if it does not exist. Otherwise resume it from where it stopped."""
        async with self.pool.acquire() as connection, connection.transaction():
            await connection.execute("select pg_advisory_xact_lock(hashtext('clock'))")
            await connection.execute(CREATE_TABLES_SQL)
            await connection.execute(INSERT_OFFSET_SQL, start_time - datetime.now(UTC))
            await connection.execute(SUBTRACT_DOWNTIME_SQL, MAX_TIME_AFTER_HEARTBEAT)

    async def now(self) -> datetime:
        """Return the time of the period to which the current account belongs, or else the shared time."""
        account = CURRENT_ACCOUNT.get()
        return self._choose_time(await self.read_shared_time(), lambda period: account in period.accounts)

    def get_time_for_event(self, now: datetime, data: str) -> datetime:
        """Return the time at which to react to an event with this JSON: that of its period. `now` is the latest reading."""
        happened_at = from_json(data).get("happened_at") if self._periods else None
        return (
            self._choose_time(now, lambda period: datetime.fromisoformat(happened_at) in period) if happened_at else now
        )

    def find_end_of_past_periods(self, now: datetime) -> datetime | None:
        """Return the time before which no deadline counts as missed, because its period keeps its own time."""
        return max((period.ends for period in self._periods if period.ends <= now), default=None)

    async def read_shared_time(self) -> datetime:
        if monotonic() > self._next_heartbeat_at:
            self._next_heartbeat_at = monotonic() + HEARTBEAT_INTERVAL_SECONDS
            await self.pool.execute(UPDATE_LAST_READ_SQL)
        offset = await self._read_offsets()
        return datetime.now(UTC) + offset

    async def set_time(self, moment: datetime) -> None:
        """Move the shared time forwards or backwards. The period that it leaves keeps the latest time that it reached.

        Raises ValueError if `moment` has no UTC offset.
        """
        if moment.tzinfo is None:
            raise ValueError(f"the time {moment.isoformat()} has no offset; add one")
        await self._write(UPDATE_OFFSET_SQL, moment - datetime.now(UTC))

    async def save_period(self, starts: datetime, ends: datetime, accounts: Sequence[UUID]) -> None:
        """Add a period, or add accounts to it. Periods must not overlap."""
        await self._write(SAVE_PERIOD_SQL, starts, ends, accounts)

    async def set_period_time(self, moment: datetime) -> None:
        """Set the own time of the period that contains this moment."""
        await self._write(UPDATE_PERIOD_OFFSET_SQL, moment, moment - datetime.now(UTC))

    async def find_period_time(self, starts: datetime) -> datetime | None:
        """Return the own time of the period with this start, or None if it has none."""
        await self._read_offsets()
        offset = next((period.offset for period in self._periods if period.starts == starts), None)
        return None if offset is None else datetime.now(UTC) + offset

    def _choose_time(self, shared: datetime, is_wanted: Callable[[ClockPeriod], bool]) -> datetime:
        for period in self._periods:
            if period.offset is not None and shared not in period and is_wanted(period):
                return datetime.now(UTC) + period.offset
        return shared

    async def _write(self, statement: str, *values: object) -> None:
        await self.pool.execute(statement, *values)
        await self._read_offsets()

    async def _read_offsets(self) -> timedelta:
        """Refresh the periods, and return the offset of the shared time."""
        rows = await self._offsets.read(None)
        self._periods = [ClockPeriod(*row[1:]) for row in rows if row["starts"]]
        offset: timedelta = rows[0][0]
        return offset
