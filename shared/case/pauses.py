"""Finds the pauses and time limit extensions of a case in its events.

See docs/decisions/0017-every-pause-has-an-end.md for the reasons.
"""

from collections.abc import Iterable
from uuid import UUID

from shared.calendar.deadline import Pause
from shared.case.events import CaseEvent, legal_time_key
from shared.contracts.common import ExtendsTerm, StartsClock, StopsClock


def find_pauses(events: Iterable[CaseEvent]) -> tuple[Pause, ...]:
    """Return the periods in which no time limit ran.

    A pause lasts until its stated end, or until an earlier event restarts the clock.
    """
    events = list(events)
    restarts: dict[UUID, list[CaseEvent]] = {}
    for event in events:
        if isinstance(event.body, StartsClock):
            restarts.setdefault(event.body.stopped_by, []).append(event)
    periods = []
    for event in events:
        if isinstance(event.body, StopsClock):
            end = min([event.body.until, *(s.at for s in restarts.get(event.id, ()))])
            periods += [Pause(start=event.at, end=end)] if end > event.at else []
    return tuple(sorted(periods, key=lambda pause: (pause.start, pause.end)))


def find_extensions(events: Iterable[CaseEvent]) -> dict[str, ExtendsTerm]:
    """Return the latest time limit extension of each action, by action code."""
    extension_events = sorted((f for f in events if isinstance(f.body, ExtendsTerm)), key=legal_time_key)
    return {f.body.action: f.body for f in extension_events if isinstance(f.body, ExtendsTerm)}
