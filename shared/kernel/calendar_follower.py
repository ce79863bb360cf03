"""Keeps a process's calendars, and the deadlines in its read models, in step with the operators' amendments."""

import asyncio
from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass

from shared.calendar.amendments import Amendment, adopt_amendments
from shared.contracts.intake import CalendarAmended
from shared.kernel.commands.cache import clear_cache
from shared.kernel.projections.projection import Projector
from shared.kernel.projections.rebuild import has_current_amendments, rebuild_read_model
from shared.kernel.store.event_store import EventRow, EventStore

SUBJECT_ID_OF_AMENDMENTS = "calendar-amendments"
MIN_SECONDS_BETWEEN_READS = 2.0
MAX_SECONDS_BETWEEN_READS = 30.0
"""The amendments are read after any new integration event, and this often in case a notification was lost."""


def parse_amendments(rows: Iterable[EventRow]) -> tuple[Amendment, ...]:
    events = (CalendarAmended.model_validate_json(row.data) for row in sorted(rows, key=lambda row: row.version))
    return tuple(Amendment(e.calendar, e.days_off, e.working_days, e.confirmed_year, e.source) for e in events)


@dataclass(eq=False)
class CalendarFollower:
    """`projectors` is empty in a process that only serves the API."""

    store: EventStore
    projectors: Sequence[Projector] = ()
    _count: int = 0
    _recalculated_count: int = 0
    _has_checked_tables: bool = False

    async def load(self) -> None:
        """Adopt the stored amendments. Call this before the process calculates its first deadline."""
        await self._read_amendments()
        self._recalculated_count = self._count

    async def run(self) -> None:
        self.store.integration_event_wakeups.add(wakeup := asyncio.Event())
        try:
            while True:
                wakeup.clear()
                await self.catch_up()
                await asyncio.sleep(MIN_SECONDS_BETWEEN_READS)
                with suppress(TimeoutError):
                    async with asyncio.timeout(MAX_SECONDS_BETWEEN_READS):
                        await wakeup.wait()
        finally:
            self.store.integration_event_wakeups.discard(wakeup)

    async def catch_up(self) -> None:
        """Adopt new amendments. Only the worker that writes the read models rebuilds them."""
        await self._read_amendments()
        count = self._count
        is_responsible = self.store.duties.has_main_duty
        if is_responsible and (outdated := await self._list_outdated()):
            await rebuild_read_model(*outdated)
        self._recalculated_count = count
        self._has_checked_tables = is_responsible

    async def _list_outdated(self) -> Sequence[Projector]:
        """After a new amendment that is every read model, because this worker may just have written old deadlines.

        After a start or a takeover, it is those whose recalculation was interrupted or never began.
        """
        if self._count != self._recalculated_count:
            return self.projectors
        if self._has_checked_tables or not self._count:
            return []
        return [projector for projector in self.projectors if not await has_current_amendments(projector)]

    def close(self) -> None:
        self._adopt(())

    async def _read_amendments(self) -> None:
        self._adopt(parse_amendments(await self.store.read_stream(f"intake:{SUBJECT_ID_OF_AMENDMENTS}")))

    def _adopt(self, amendments: Sequence[Amendment]) -> None:
        self._count = len(amendments)
        if adopt_amendments(self, amendments):
            clear_cache()  # A cached case holds its calculated deadlines.
