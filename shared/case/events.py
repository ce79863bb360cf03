"""A public fact about one application, as `progress` reads it."""

from collections.abc import Iterable
from datetime import UTC, datetime
from functools import cached_property
from uuid import UUID

from shared.contracts.common import CaseFact


class CaseEvent:
    """One public fact: where it stands (source, version), the common part of what it says, and `at`, the legal time of what
    happened. A fold asks each some hundreds of times: all of it is worked out once, and each is equal to itself alone."""

    __slots__ = ("at", "body", "id", "name", "position", "source", "step", "version")

    def __init__(self, id: UUID, source: str, version: int, name: str, body: CaseFact) -> None:
        self.id, self.source, self.version, self.name, self.body = id, source, version, name, body
        self.position, self.step = (source, version), body.step
        # Python's own zone: instants with pydantic's ask it for its offset at each comparison.
        self.at = (self.step or body).happened_at.astimezone(UTC)


def legal_time_key(event: CaseEvent) -> tuple[datetime, tuple[str, int]]:
    """Sorts by legal time, then as written."""
    return event.at, event.position


class CaseEventSet:
    """The set of public facts about one application: no order, no doubles. What is asked of it is worked out once."""

    def __init__(self, events: Iterable[CaseEvent]) -> None:
        self.by_id = {event.id: event for event in events}
        self.ordered = sorted(self.by_id.values(), key=lambda event: event.position)
        self._events_by_step: dict[str, list[CaseEvent]] = {}
        self._dependency_cache: dict[UUID, frozenset[CaseEvent]] = {}
        for event in self.ordered:
            if event.step:
                self._events_by_step.setdefault(event.step.step, []).append(event)

    def get_for_step(self, step: str) -> list[CaseEvent]:
        return self._events_by_step.get(step, [])

    def get_direct_dependencies(self, event: CaseEvent) -> list[CaseEvent]:
        """The facts that have come of those that it rests on."""
        return [self.by_id[i] for i in event.body.grounds if i in self.by_id]

    @cached_property
    def missing_dependencies(self) -> dict[UUID, tuple[UUID, ...]]:
        """Each fact that rests on facts which haven't come, with the ids of those."""
        received_ids = self.by_id.keys()
        incomplete = ((f, f.body.grounds) for f in self.ordered if not received_ids >= set(f.body.grounds))
        return {f.id: tuple(i for i in ids if i not in received_ids) for f, ids in incomplete}

    def get_dependency_closure(self, event: CaseEvent) -> frozenset[CaseEvent]:
        """It, and every fact that it rests on through any number of facts, as far as they have come."""
        if event.id not in self._dependency_cache:
            closure, todo = {event}, [event]
            while todo:
                dependencies = [b for b in self.get_direct_dependencies(todo.pop()) if b not in closure]
                closure.update(dependencies)
                todo += dependencies
            self._dependency_cache[event.id] = frozenset(closure)
        return self._dependency_cache[event.id]

    def depends_on(self, event: CaseEvent, other: CaseEvent) -> bool:
        """Whether `fact` rests on `other`, through any number of facts."""
        return event is not other and other in self.get_dependency_closure(event)

    def has_all_dependencies(self, event: CaseEvent) -> bool:
        """Whether all that it rests on, through any number of facts, has come."""
        return not self.missing_dependencies or not any(
            dependency.id in self.missing_dependencies for dependency in self.get_dependency_closure(event)
        )
