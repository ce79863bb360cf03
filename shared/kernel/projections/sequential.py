"""The tables and the checkpoint of a read model that is built in the order of the event store."""

import asyncio
import hashlib
from time import monotonic

from shared.kernel.projections.rebuild import (
    DELETE_HELD_BACK_EVENTS_SQL,
    SAVE_PROJECTION_FINGERPRINT_SQL,
    SELECT_PROJECTION_FINGERPRINT_SQL,
    SET_CHECKPOINT_SQL,
)
from shared.kernel.store.event_store import START_POSITION, EventStore, EventStorePosition
from shared.kernel.subscriptions.notify import wait_for_wakeup

READER_POLL_SECONDS = 0.05
STALL_TIMEOUT_SECONDS = 30.0
PAUSE_BETWEEN_BATCHES_SECONDS = 0.25
"""The pause makes batches larger, so that a case's consecutive commands are processed together."""


async def find_newest_position(store: EventStore) -> EventStorePosition:
    row = await store.pool.fetchrow("select tx, position from events order by tx desc, position desc limit 1")
    return row.global_position if row else START_POSITION


class SequentialTables:
    """`ddl` drops and creates the tables. They count as missing if another `ddl` or `version` built them."""

    def __init__(self, name: str, version: int, ddl: str) -> None:
        self.name, self.ddl = name, ddl
        self.fingerprint = hashlib.sha256(f"{version}\n{ddl}".encode()).hexdigest()
        self.select_checkpoint_sql = (
            "select tx, position from cursors join views using (name)"
            f" where name = '{name}' and form = '{self.fingerprint}'"
        )

    async def find_checkpoint(self, store: EventStore) -> EventStorePosition:
        """Return the position up to which the tables are built, or START_POSITION if they are missing."""
        row = await store.pool.fetchrow(self.select_checkpoint_sql)
        return row.global_position if row else START_POSITION

    async def exist(self, store: EventStore) -> bool:
        return bool(await store.pool.fetchval(SELECT_PROJECTION_FINGERPRINT_SQL, self.name) == self.fingerprint)

    async def recreate(self, store: EventStore) -> None:
        """Empty the tables and reset the checkpoint, whose row lock keeps other workers from writing meanwhile."""
        async with store.pool.acquire() as connection, connection.transaction():
            await connection.execute(SET_CHECKPOINT_SQL, self.name, *START_POSITION)
            await connection.execute(self.ddl)
            await connection.execute(DELETE_HELD_BACK_EVENTS_SQL, self.name)
            await connection.execute(SAVE_PROJECTION_FINGERPRINT_SQL, self.name, self.fingerprint)
        store.notify_commit()


class CheckpointWatcher:
    """Waits for a checkpoint. It notices this process's commits at once, and those of another process by polling."""

    def __init__(self, tables: SequentialTables, store: EventStore) -> None:
        self._tables, self._store, self._committed = tables, store, asyncio.Event()

    def announce_commit(self) -> None:
        committed, self._committed = self._committed, asyncio.Event()
        committed.set()

    async def wait_for(
        self, position: EventStorePosition, timeout_seconds: float, poll_seconds: float = READER_POLL_SECONDS
    ) -> bool:
        """Return whether the checkpoint reaches the position before the timeout."""
        deadline = monotonic() + timeout_seconds
        while True:
            committed = self._committed
            if await self._tables.find_checkpoint(self._store) >= position:
                return True
            if (remaining := deadline - monotonic()) <= 0:
                return False
            await wait_for_wakeup(committed, min(poll_seconds, remaining))

    async def wait_unless_stalled(self, position: EventStorePosition) -> bool:
        """Return whether the checkpoint reaches the position. Wait for as long as it keeps moving."""
        reached = None
        while not await self.wait_for(position, STALL_TIMEOUT_SECONDS):
            before, reached = reached, await self._tables.find_checkpoint(self._store)
            if reached == before:
                return False
        return True
