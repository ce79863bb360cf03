"""Put the integration events of one case into causal order, whatever the order in which they arrived.

An event is "settled" once it has arrived and all earlier events of its stream and all its causal dependencies are
settled. Its position in the feed is the event store position of whichever of these events arrived last. So an event
that had to wait never appears at a position that an agency has already read past.
"""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple
from uuid import UUID

from shared.kernel.store.event_store import EventRow, EventStorePosition


class CausallyOrderedEvent(NamedTuple):
    row: EventRow
    place: EventStorePosition


class EventAwaitingDependencies(NamedTuple):
    """An event that the agencies' feed must defer until its dependencies (`awaits`) have arrived."""

    row: EventRow
    awaits: tuple[str, ...]


def order_events_causally(
    rows: Iterable[EventRow], dependencies: Mapping[UUID, Sequence[UUID]]
) -> tuple[list[CausallyOrderedEvent], list[EventAwaitingDependencies]]:
    """Return the events whose dependencies have all arrived, in causal order, and the events that still wait for one.

    `rows` must be in the order of arrival.
    """
    settled: dict[UUID, CausallyOrderedEvent] = {}
    versions = Counter[str]()
    unsettled: list[EventRow] = []

    def list_missing_dependencies(row: EventRow) -> tuple[str, ...]:
        gap = [f"{row.stream}@{versions[row.stream] + 1}"] if row.version > versions[row.stream] + 1 else []
        return (*gap, *(str(needed) for needed in dependencies.get(row.id, ()) if needed not in settled))

    for arrived in rows:
        unsettled.append(arrived)
        ready = None if list_missing_dependencies(arrived) else arrived
        while ready is not None:
            unsettled.remove(ready)
            settled[ready.id], versions[ready.stream] = (
                CausallyOrderedEvent(ready, arrived.global_position),
                ready.version,
            )
            ready = next((row for row in unsettled if not list_missing_dependencies(row)), None)
    return list(settled.values()), [EventAwaitingDependencies(row, list_missing_dependencies(row)) for row in unsettled]
