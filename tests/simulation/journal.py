"""Checks that the journal only grows, although it computes all entries of a chain again after each event."""

from dataclasses import dataclass, field

from tests.simulation.violations import require
from tests.simulation.world import World

ENTRIES_SQL = "select position, id, day::text, year, kind, sum, benefit, application, payment from views.journal"


@dataclass
class JournalWatcher:
    seen: set[tuple] = field(default_factory=set)
    position: int = 0

    async def check(self, world: World) -> None:
        pool = world.office.system.nodes["commission"].store.pool
        entries = set(map(tuple, await pool.fetch(ENTRIES_SQL)))
        changed = sorted(str(entry[2:]) for entry in self.seen ^ entries if entry[0] <= self.position)
        self.seen = entries
        self.position = await pool.fetchval("select max(position) from events")
        require(not changed, "journal-rewritten", f"these entries of earlier events came or went: {changed}")
