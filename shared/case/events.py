"""The integration events of one application, in the form that the progress calculation reads."""

from collections.abc import Iterable
from datetime import UTC, datetime
from functools import cached_property
from uuid import UUID

from pydantic_core import from_json

from shared.contracts.common import CaseFact
from shared.contracts.intake import AnyRegistered
from shared.contracts.takeover import Takeover


class CaseEvent:
    """One parsed integration event of an application.

    `position` is the pair of `source` (the publishing service) and `version`. `step` describes the step that the event
    completed or undid, if any. `at` is the time at which the event took legal effect.

    A projection reads these attributes hundreds of times, so they are computed once. Instances compare by identity.
    """

    __slots__ = ("at", "body", "id", "meta", "name", "position", "source", "step", "version")

    def __init__(self, id: UUID, source: str, version: int, name: str, body: CaseFact, meta: str = "{}") -> None:
        self.id, self.source, self.version, self.name, self.body = id, source, version, name, body
        self.position, self.step, self.meta = (source, version), body.step, meta
        # Use Python's own UTC: pydantic's time zone object is asked for its offset at every comparison.
        self.at = (self.step or body).happened_at.astimezone(UTC)

    @property
    def author(self) -> UUID | None:
        """The account that caused the event, or None if the system did."""
        account = from_json(self.meta).get("account")
        return UUID(account) if account else None

    @property
    def author_role(self) -> str | None:
        role: str | None = from_json(self.meta).get("role")
        return role


def get_event_time_sort_key(event: CaseEvent) -> tuple[datetime, tuple[str, int]]:
    """Return a sort key that orders events by their time of legal effect, then by their position in the event store."""
    return event.at, event.position


def combine_step_outcomes(events: Iterable[CaseEvent]) -> str:
    """Return the overall outcome of a step that several participants complete, such as the signers of a contract.

    If all events have the same outcome, return that outcome. Otherwise return `done`.
    """
    outcomes = {e.step.outcome for e in events if e.step}
    return outcomes.pop() if len(outcomes) == 1 else "done"


class CaseEventSet:
    """The integration events of one application, without duplicates and independent of arrival order.

    Lookups by step and by dependency are cached.
    """

    def __init__(self, events: Iterable[CaseEvent]) -> None:
        self.by_id = {event.id: event for event in events}
        self.ordered = sorted(self.by_id.values(), key=lambda event: event.position)
        self._events_by_step: dict[str, list[CaseEvent]] = {}
        self._dependency_cache: dict[UUID, frozenset[CaseEvent]] = {}
        for event in self.ordered:
            if event.step:
                self._events_by_step.setdefault(event.step.step, []).append(event)

    @cached_property
    def takeover(self) -> tuple[CaseEvent, Takeover] | None:
        """The registration and its takeover, if the case began outside Reglament. A draft registration does not count."""
        for event in self.ordered:
            if event.step and isinstance(event.body, AnyRegistered):
                return (event, event.body.takeover) if event.body.takeover else None
        return None

    @cached_property
    def skipped_steps(self) -> tuple[str, ...]:
        """The steps whose `when` was false at the registration."""
        return next((e.body.skipped_steps for e in self.ordered if isinstance(e.body, AnyRegistered)), ())

    def get_events_for_step(self, step: str) -> list[CaseEvent]:
        return self._events_by_step.get(step, [])

    def get_direct_dependencies(self, event: CaseEvent) -> list[CaseEvent]:
        """Return the events that this event directly depends on, leaving out those that have not arrived yet."""
        return [self.by_id[i] for i in event.body.grounds if i in self.by_id]

    @cached_property
    def missing_dependencies(self) -> dict[UUID, tuple[UUID, ...]]:
        """The ids of the dependencies that have not arrived yet, by the id of the event that waits for them."""
        received_ids = self.by_id.keys()
        incomplete = ((e, e.body.grounds) for e in self.ordered if not received_ids >= set(e.body.grounds))
        return {e.id: tuple(i for i in ids if i not in received_ids) for e, ids in incomplete}

    def get_transitive_event_dependencies(self, event: CaseEvent) -> frozenset[CaseEvent]:
        """Return the event together with all received events that it depends on, directly or indirectly."""
        if event.id not in self._dependency_cache:
            closure, todo = {event}, [event]
            while todo:
                dependencies = [b for b in self.get_direct_dependencies(todo.pop()) if b not in closure]
                closure.update(dependencies)
                todo += dependencies
            self._dependency_cache[event.id] = frozenset(closure)
        return self._dependency_cache[event.id]

    def depends_on(self, event: CaseEvent, other: CaseEvent) -> bool:
        """Return whether the first event depends on `other`, directly or indirectly."""
        return event is not other and other in self.get_transitive_event_dependencies(event)

    def has_all_dependencies(self, event: CaseEvent) -> bool:
        """Return whether all direct and indirect dependencies of the event have arrived."""
        return not self.missing_dependencies or not any(
            dependency.id in self.missing_dependencies for dependency in self.get_transitive_event_dependencies(event)
        )
