"""Track whether the disk of a service's database is full.

PostgreSQL does not report its free space. The disk counts as full from a refused write until a test write succeeds.
"""

import asyncio
from contextlib import suppress
from uuid import uuid4

from shared.kernel.store.event_store import DISK_FULL_NOTIFY_PAYLOAD, EventStore
from shared.kernel.subscriptions.subscription import TRANSIENT_ERRORS
from shared.telemetry.log import alert_operator
from shared.telemetry.metrics import DISK_FULL_GAUGE

RECHECK_INTERVAL_SECONDS = 2.5
"""The time between test writes. It exceeds a subscription's retry delay, so that a write that still fails is noticed."""
WRITE_ONE_MEGABYTE_SQL = "create table views_next.{name} as select repeat('x', 1000) from generate_series(1, 1000)"


class DatabaseDiskMonitor:
    """Watches for writes that the database refused for lack of space, and tells the service's other processes."""

    def __init__(self, store: EventStore) -> None:
        self._store, self._is_full_here = store, False

    @property
    def is_full(self) -> bool:
        """True if a process of the service found the database's disk full, and no test write has succeeded since."""
        store = self._store
        if self._is_full_here or store.pool.disk_full_signal.is_set():
            return True
        return asyncio.get_running_loop().time() < store.disk_full_notified_at + 2 * RECHECK_INTERVAL_SECONDS

    async def run(self) -> None:
        service, gauge = self._store.service, DISK_FULL_GAUGE.labels(f"{self._store.service}-database")
        while True:
            if not self._is_full_here:  # it still is if this loop was restarted after an unexpected error
                await self._store.pool.disk_full_signal.wait()
                self._is_full_here = True
                gauge.set(1)
                sentence = f"PostgreSQL refuses writes of {service}: its disk is full."
                alert_operator("disk-full", sentence, disk="database")
            await self._wait_for_free_space()
            self._is_full_here = False
            gauge.set(0)
            alert_operator("disk-has-room", f"PostgreSQL accepts writes of {service} again.", disk="database")

    async def _wait_for_free_space(self) -> None:
        """Return when a test write has succeeded and no other write was refused since the previous check."""
        store = self._store
        while True:
            store.pool.disk_full_signal.clear()
            store.pending_notifications.add(DISK_FULL_NOTIFY_PAYLOAD)
            store.commit_signal.set()
            await asyncio.sleep(RECHECK_INTERVAL_SECONDS)
            with suppress(*TRANSIENT_ERRORS):
                await self._try_test_write_to_database()
                if not store.pool.disk_full_signal.is_set():
                    return

    async def _try_test_write_to_database(self) -> None:
        """Test for free space by creating a table and rolling it back.

        Writing to an existing table might only reuse free pages.
        """
        create_table = WRITE_ONE_MEGABYTE_SQL.format(name=f"disk_test_{uuid4().hex}")
        async with self._store.pool.acquire() as connection:
            await (transaction := connection.transaction()).start()
            try:
                await connection.execute(create_table)
            finally:
                await transaction.rollback()
