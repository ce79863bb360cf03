"""The saved progress of the job that fills a demo office with sample cases, so that the job can resume after a restart."""

from dataclasses import astuple, dataclass, field
from datetime import datetime
from uuid import UUID, uuid4

import asyncpg

from shared.kernel.postgres.pool import DatabaseConnectionPool

CREATE_FILLING_TABLE_SQL = """
    create table if not exists filling (
        cases int not null,
        id uuid not null,
        done_until timestamptz,
        registered int not null,
        abandoned int[] not null,
        office_time timestamptz,
        only_row boolean primary key default true check (only_row)
    );
    alter table filling add column if not exists example_office_time timestamptz"""
SELECT_CHECKPOINT_SQL = (
    "select cases, id, done_until, registered, abandoned, office_time, example_office_time from filling"
)
SAVE_CHECKPOINT_SQL = """
    insert into filling (cases, id, done_until, registered, abandoned, office_time, example_office_time)
    values ($1, $2, $3, $4, $5, $6, $7) on conflict (only_row)
    do update set done_until = $3, registered = $4, abandoned = $5, office_time = $6, example_office_time = $7"""


@dataclass
class FillingCheckpoint:
    """How far the job that creates the demo's sample cases has got.

    - `done_until`: the simulated time up to which all planned actions have been sent.
    - `abandoned`: the indexes of the planned cases that the job gave up, because a user changed them meanwhile.
    - `office_time`: the legal time at which the job has left the main office. It is None until the job ends.
    - `example_office_time`: the same for the example office, if an earlier release has filled it.
    """

    cases: int
    id: UUID = field(default_factory=uuid4)
    done_until: datetime | None = None
    registered: int = 0
    abandoned: list[int] = field(default_factory=list)
    office_time: datetime | None = None
    example_office_time: datetime | None = None


async def load_filling_checkpoint(pool: DatabaseConnectionPool[asyncpg.Record]) -> FillingCheckpoint | None:
    row = await pool.fetchrow(SELECT_CHECKPOINT_SQL)
    return FillingCheckpoint(*row) if row else None


async def save_filling_checkpoint(pool: DatabaseConnectionPool[asyncpg.Record], checkpoint: FillingCheckpoint) -> None:
    await pool.execute(SAVE_CHECKPOINT_SQL, *astuple(checkpoint))
