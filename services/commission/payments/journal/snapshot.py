"""One consistent view of the events and the journal, so that a check is exact while commands run."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import NamedTuple

from services.commission.payments.journal.projections import JOURNAL_NAME, JOURNAL_TABLES, LOCK_TABLES_SQL
from services.commission.payments.journal.sources import find_touched_subjects
from shared.kernel.postgres.pool import DbConnection
from shared.kernel.store.event_store import START_POSITION, EventStore
from shared.kernel.store.read_sql import SELECT_EVENTS_SQL

MAX_UNREAD_EVENTS = 5000
UNREAD_EVENTS_SQL = f"{SELECT_EVENTS_SQL} where (tx, position) > ($1, $2) order by tx, position limit $3"
HELD_SUBJECTS_SQL = f"select subject from held where reader = '{JOURNAL_NAME}'"


class JournalLagsBehind(Exception):
    """Too many events are unread to tell which entries are outdated."""


class Snapshot(NamedTuple):
    """The entries of `outdated` subjects may lack events that `connection` sees."""

    connection: DbConnection
    outdated: set[str]


@asynccontextmanager
async def open_snapshot(store: EventStore) -> AsyncIterator[Snapshot]:
    """Raises JournalLagsBehind. The lock keeps a rebuild from replacing the tables under the snapshot."""
    async with store.pool.acquire() as connection, connection.transaction(isolation="repeatable_read", readonly=True):
        await connection.execute(LOCK_TABLES_SQL)
        row = await connection.fetchrow(JOURNAL_TABLES.select_checkpoint_sql)
        checkpoint = row.global_position if row else START_POSITION
        if (
            len(unread := await connection.fetch(UNREAD_EVENTS_SQL, *checkpoint, MAX_UNREAD_EVENTS))
            == MAX_UNREAD_EVENTS
        ):
            raise JournalLagsBehind
        held = {row["subject"] for row in await connection.fetch(HELD_SUBJECTS_SQL)}
        yield Snapshot(connection, held | await find_touched_subjects(connection, unread))
