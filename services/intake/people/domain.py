"""The list of an application that is for many people: which file it came in, who stands in each part, who was struck."""

# ruff: noqa: ARG002 (an event says more than its aggregate has to remember)

from collections.abc import Mapping
from datetime import datetime
from uuid import UUID

from eventsourcing.domain import event
from pydantic import BaseModel, ConfigDict

from services.intake.people.refusals import AnotherList, StruckAlready
from shared.contracts.personal import Personal
from shared.kernel.commands.aggregate import Aggregate, DomainEvent

PEOPLE_PER_PART = 100
"""People in a fact: with every column filled they take about half of what one may."""


class ListEntry(BaseModel):
    """Somebody on the list, sealed under their own key; `mark` as in registrations."""

    model_config = ConfigDict(frozen=True)

    person: UUID
    mark: str
    number: Personal
    name: Personal
    address: Personal | None = None
    account: Personal | None = None
    unit: Personal | None = None


class PeopleList(Aggregate):
    """One for each application; its parts are streams of their own, so that none grows large."""

    class Proposed(Aggregate.Created):
        """`file`: the digest of the table; `parts`: into how many the people are divided; `units`: how many of them live
        in each, in their order, where the table says; `repeated`: the places of those whose further rows were struck."""

        application: UUID
        file: str
        people: int
        parts: int
        units: tuple[int, ...]
        repeated: tuple[int, ...]
        by: UUID
        at: datetime

    class Struck(Aggregate.Event):
        """`ground`: of the procedure's data."""

        person: UUID
        part: int
        ground: str
        by: UUID
        at: datetime

    @staticmethod
    def create_id(application: UUID) -> str:
        return f"people:{application}"

    @event(Proposed)
    def __init__(
        self,
        application: UUID,
        file: str,
        people: int,
        parts: int,
        units: tuple[int, ...],
        repeated: tuple[int, ...],
        by: UUID,
        at: datetime,
    ) -> None:
        self.application, self.file, self.people, self.parts = application, file, people, parts
        self.units, self.repeated = units, repeated
        self.struck: dict[UUID, tuple[int, str]] = {}

    def require_same_file(self, file: str) -> None:
        """The same file goes on with what broke off. Raises AnotherList."""
        if file != self.file:
            raise AnotherList

    @property
    def remaining_count(self) -> int:
        return self.people - len(self.struck)

    def strike(self, person: UUID, part: int, ground: str, by: UUID, at: datetime) -> None:
        """Raises StruckAlready."""
        if person in self.struck:
            raise StruckAlready
        self._struck(person, part, ground, by, at)

    @event(Struck)
    def _struck(self, person: UUID, part: int, ground: str, by: UUID, at: datetime) -> None:
        self.struck[person] = part, ground


class ListPart(Aggregate):
    """So many people of a list, as they stand in the table."""

    class Imported(Aggregate.Created):
        application: UUID
        part: int
        people: tuple[ListEntry, ...]
        at: datetime

    @staticmethod
    def create_id(application: UUID, part: int) -> str:
        return f"people:{application}:{part}"

    @event(Imported)
    def __init__(self, application: UUID, part: int, people: tuple[ListEntry, ...], at: datetime) -> None:
        self.application, self.part, self.people = application, part, people


STORED: Mapping[str, type[DomainEvent]] = {
    "people.proposed": PeopleList.Proposed,
    "people.struck": PeopleList.Struck,
    "people.part-taken": ListPart.Imported,
}
