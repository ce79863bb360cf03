"""Finds the events of single commands that queue behind bulk work, so that the read models can show them first.

A fold reads all stored events of its subject, so it may run early. The subscription still handles every event in order.

Why: docs/decisions/0051-let-people-go-before-bulk-work.md
"""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, field

from pydantic_core import from_json

from shared.kernel.runtime.priority import MIN_BULK_ITEMS
from shared.kernel.store.event_store import START_POSITION, EventRow, EventStore, EventStorePosition
from shared.kernel.subscriptions.subscription import SubscriptionBatch

MAX_EVENTS_READ_AHEAD = 2_000
MAX_OVERTAKING_EVENTS = 50
"""After an outage, most waiting events are those of single commands. Folding them all twice would prolong it."""


@dataclass(slots=True)
class Lookahead:
    """Reads each waiting event once. A command and the reactions to it share a correlation id.

    `subjects_ahead` has each early event's position until its turn. No shortcut may append older events to such rows.
    """

    store: EventStore
    event_filter: str
    subjects_ahead: dict[str | None, EventStorePosition] = field(default_factory=dict)
    _read_to: EventStorePosition = START_POSITION

    async def find_overtaking_events(self, handled: SubscriptionBatch, bulk: set[str]) -> list[EventRow]:
        """Return the single commands' events that wait after the batch `handled`.

        `bulk` names the bulk commands of that batch. Without one, the queue is not held up, and nothing overtakes.
        """
        self.subjects_ahead = {subject: last for subject, last in self.subjects_ahead.items() if last > handled.last}
        if not bulk:
            return []
        after = max(self._read_to, handled.last)
        ahead, _, _ = await self.store.poll_events(after, self.event_filter, MAX_EVENTS_READ_AHEAD)
        self._read_to = ahead[-1].global_position if ahead else after
        left_in_line = {"", *bulk, *find_bulk_commands(ahead)}
        single = [row for row in ahead if _get_correlation_id(row) not in left_in_line]
        overtaking = single[-MAX_OVERTAKING_EVENTS:]
        self.subjects_ahead |= {row.subject: row.global_position for row in overtaking}
        return overtaking


def find_bulk_commands(rows: Sequence[EventRow]) -> set[str]:
    """Return the correlation ids of the commands that changed many cases."""
    if len(rows) < MIN_BULK_ITEMS:
        return set()
    subjects_by_command = defaultdict[str, set[str]](set)
    for row in rows:
        subjects_by_command[_get_correlation_id(row)].add(row.subject or row.stream)
    return {command for command, subjects in subjects_by_command.items() if len(subjects) >= MIN_BULK_ITEMS}


def _get_correlation_id(row: EventRow) -> str:
    """The id is empty if no request caused the event, as when a deadline passes."""
    return str(from_json(row.meta).get("correlation", ""))
