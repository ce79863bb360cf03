"""StateBody aggregate: a government body whose management of state property is evaluated."""

# ruff: noqa: ARG002 (events carry more fields than the aggregate stores)

from datetime import datetime
from enum import StrEnum
from uuid import UUID, uuid5

from eventsourcing.domain import event

from shared.contracts.schema_names import published_as
from shared.kernel.commands.aggregate import Aggregate, DomainEvent
from shared.procedure.basics import TrilingualName

STATE_BODY_ID_NAMESPACE = UUID("6f0b1c58-2a64-5d3e-9d0c-47b1f2022047")
"""UUID namespace for deterministic ids, so that the same state body or evaluation always gets the same id."""


@published_as("BodyKind")
class StateBodyKind(StrEnum):
    """Kinds of evaluated state body, as named in the heading of the evaluation sheet (order 47, annex 2)."""

    SECTOR_BODY = "sector-body"
    LOCAL_EXECUTIVE_BODY = "local-executive-body"
    AKIM_APPARATUS = "akim-apparatus"


class StateBody(Aggregate):
    """A state body that is evaluated: the authority for a sector, a local executive body, or a governor's (akim's)
    office.
    """

    class StateBodyRegistered(Aggregate.Created):
        body: UUID
        bin: str
        name: TrilingualName
        kind: StateBodyKind
        at: datetime

    class StateBodyRenamed(Aggregate.Event):
        name: TrilingualName
        kind: StateBodyKind
        at: datetime

    @staticmethod
    def derive_id(bin: str) -> UUID:
        return uuid5(STATE_BODY_ID_NAMESPACE, bin)

    @staticmethod
    def create_id(body: UUID) -> str:
        return f"state-body:{body}"

    @event(StateBodyRegistered)
    def __init__(self, body: UUID, bin: str, name: TrilingualName, kind: StateBodyKind, at: datetime) -> None:
        self.body, self.bin, self.name, self.kind = body, bin, name, kind

    def rename(self, name: TrilingualName, kind: StateBodyKind, at: datetime) -> None:
        """Change the state body's name and kind. Record no event if they are unchanged."""
        if (name, kind) != (self.name, self.kind):
            self._apply_renamed(name, kind, at)

    @event(StateBodyRenamed)
    def _apply_renamed(self, name: TrilingualName, kind: StateBodyKind, at: datetime) -> None:
        self.name, self.kind = name, kind


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {
    "state-body.registered": StateBody.StateBodyRegistered,
    "state-body.renamed": StateBody.StateBodyRenamed,
}
