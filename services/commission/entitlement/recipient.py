"""One person as a provider knows them: what they were given, and what is known that stops it."""

# ruff: noqa: ARG002 (an event says more than its aggregate has to remember)

from datetime import date, datetime
from typing import NamedTuple
from uuid import UUID

from eventsourcing.domain import event

from services.commission.entitlement.refusals import NotStopped
from shared.kernel.events import Aggregate


class Circumstance(NamedTuple):
    """`ground`: a code of the procedures' stops; `since`: the day on which it arose; `by`: who told of it."""

    ground: str
    since: date
    by: UUID


class OnList(NamedTuple):
    application: UUID
    part: int
    number: str
    procedure: str
    day: date


class Recipient(Aggregate):
    """Known by their `mark` alone. Whoever gives them something writes here, as does whoever tells of a circumstance: so neither
    passes the other by."""

    class Met(Aggregate.Created):
        provider: str
        mark: str

    class Entitled(Aggregate.Event):
        application: UUID

    class Included(Aggregate.Event):
        """In the household that somebody else's application got something for."""

        application: UUID

    class Listed(Aggregate.Event):
        on: OnList

    class Missed(Aggregate.Event):
        """A single sum didn't reach them."""

        entitlement: UUID

    class Told(Aggregate.Event):
        circumstance: Circumstance
        at: datetime

    class Lifted(Aggregate.Event):
        """It never was so, or isn't any more."""

        circumstance: Circumstance
        mistaken: bool
        by: UUID
        at: datetime

    @staticmethod
    def create_id(provider: str, mark: str) -> str:
        return f"recipient:{provider}:{mark}"

    @event(Met)
    def __init__(self, provider: str, mark: str) -> None:
        self.mark = mark
        self.applications: set[UUID] = set()
        self.households: set[UUID] = set()
        self.lists: list[OnList] = []
        self.circumstances: list[Circumstance] = []

    def list_for(self, procedure: str, day: date) -> OnList | None:
        """`procedure`: its code without the act's, since the act that follows gives for the same day."""
        return next((on for on in self.lists if (on.procedure.rpartition("/")[2], on.day) == (procedure, day)), None)

    def known(self, ground: str) -> list[Circumstance]:
        return [one for one in self.circumstances if one.ground == ground]

    def tell(self, circumstance: Circumstance, at: datetime) -> bool:
        """Whether it is news."""
        news = all(one.since != circumstance.since for one in self.known(circumstance.ground))
        if news:
            self._told(circumstance, at)
        return news

    def lift(self, ground: str, mistaken: bool, by: UUID, at: datetime) -> Circumstance:
        """A mistake is what was told last on this ground, which is returned; over is all of it. Raises NotStopped."""
        if not (known := self.known(ground)):
            raise NotStopped
        for one in known[-1:] if mistaken else known:
            self._lifted(one, mistaken, by, at)
        return known[-1]

    def take_back(self, ground: str, since: date, by: UUID, at: datetime) -> None:
        """As a mistake, if it was told."""
        for one in self.known(ground):
            if one.since == since:
                self._lifted(one, True, by, at)

    @event(Included)
    def include(self, application: UUID) -> None:
        self.households.add(application)

    @event(Entitled)
    def entitle(self, application: UUID) -> None:
        self.applications.add(application)

    @event(Listed)
    def list_in(self, on: OnList) -> None:
        self.lists.append(on)

    def miss(self, entitlement: UUID) -> None:
        """Only so that whoever tells of a circumstance at the same moment looks at it again."""
        self.trigger_event(self.Missed, entitlement=entitlement)

    @event(Told)
    def _told(self, circumstance: Circumstance, at: datetime) -> None:
        self.circumstances.append(circumstance)

    @event(Lifted)
    def _lifted(self, circumstance: Circumstance, mistaken: bool, by: UUID, at: datetime) -> None:
        self.circumstances.remove(circumstance)
