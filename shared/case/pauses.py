"""When the clock of a case stood still, and which actions were given more time: what the facts say of its terms.

Why: docs/decisions/0017-every-pause-has-an-end.md
"""

from collections.abc import Iterable
from uuid import UUID

from shared.calendar.deadline import Pause
from shared.case.events import CaseEvent, legal_time_key
from shared.contracts.common import ExtendsTerm, StartsClock, StopsClock


def find_pauses(events: Iterable[CaseEvent]) -> tuple[Pause, ...]:
    """Each stretch in which no term ran: until the instant stated, or the first fact before it that starts the clock."""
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
    """By action, the latest fact that gave it more time."""
    extension_events = sorted((f for f in events if isinstance(f.body, ExtendsTerm)), key=legal_time_key)
    return {f.body.action: f.body for f in extension_events if isinstance(f.body, ExtendsTerm)}
