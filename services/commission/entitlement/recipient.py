"""One person as a provider knows them: what they were given, and what is known that stops it."""

# ruff: noqa: ARG002 (an event says more than its aggregate has to remember)

from datetime import date, datetime
from typing import NamedTuple
from uuid import UUID

from eventsourcing.domain import event

from services.commission.entitlement.refusals import NotStopped
from shared.kernel.commands.aggregate import Aggregate


class Circumstance(NamedTuple):
    """`ground`: a code of the procedures' stops; `since`: the day on which it arose; `by`: who told of it."""

    ground: str
    since: date
    by: UUID


class ListMembership(NamedTuple):
    application: UUID
    part: int
    number: str
    procedure: str
    day: date


class Recipient(Aggregate):
    """Known by their `mark` alone. Whoever gives them something writes here, as does whoever tells of a circumstance: so neither
    passes the other by."""

    class Registered(Aggregate.Created):
        provider: str
        mark: str

    class Entitled(Aggregate.Event):
        application: UUID

    class IncludedInHousehold(Aggregate.Event):
        """In the household that somebody else's application got something for."""

        application: UUID

    class Listed(Aggregate.Event):
        on: ListMembership

    class PaymentMissed(Aggregate.Event):
        """A single sum didn't reach them."""

        entitlement: UUID

    class CircumstanceRecorded(Aggregate.Event):
        circumstance: Circumstance
        at: datetime

    class CircumstanceLifted(Aggregate.Event):
        """It never was so, or isn't any more."""

        circumstance: Circumstance
        mistaken: bool
        by: UUID
        at: datetime

    @staticmethod
    def create_id(provider: str, mark: str) -> str:
        return f"recipient:{provider}:{mark}"

    @event(Registered)
    def __init__(self, provider: str, mark: str) -> None:
        self.mark = mark
        self.applications: set[UUID] = set()
        self.households: set[UUID] = set()
        self.lists: list[ListMembership] = []
        self.circumstances: list[Circumstance] = []

    def find_list_membership(self, procedure: str, day: date) -> ListMembership | None:
        """`procedure`: its code without the act's, since the act that follows gives for the same day."""
        return next(
            (
                membership
                for membership in self.lists
                if (membership.procedure.rpartition("/")[2], membership.day) == (procedure, day)
            ),
            None,
        )

    def list_circumstances(self, ground: str) -> list[Circumstance]:
        return [recorded for recorded in self.circumstances if recorded.ground == ground]

    def record_circumstance(self, circumstance: Circumstance, at: datetime) -> bool:
        """Whether it is news."""
        is_new = all(recorded.since != circumstance.since for recorded in self.list_circumstances(circumstance.ground))
        if is_new:
            self._circumstance_recorded(circumstance, at)
        return is_new

    def lift_circumstance(self, ground: str, mistaken: bool, by: UUID, at: datetime) -> Circumstance:
        """A mistake is what was told last on this ground, which is returned; over is all of it. Raises NotStopped."""
        if not (on_ground := self.list_circumstances(ground)):
            raise NotStopped
        for recorded in on_ground[-1:] if mistaken else on_ground:
            self._circumstance_lifted(recorded, mistaken, by, at)
        return on_ground[-1]

    def retract_circumstance(self, ground: str, since: date, by: UUID, at: datetime) -> None:
        """As a mistake, if it was told."""
        for recorded in self.list_circumstances(ground):
            if recorded.since == since:
                self._circumstance_lifted(recorded, True, by, at)

    @event(IncludedInHousehold)
    def include_in_household(self, application: UUID) -> None:
        self.households.add(application)

    @event(Entitled)
    def entitle(self, application: UUID) -> None:
        self.applications.add(application)

    @event(Listed)
    def add_to_list(self, on: ListMembership) -> None:
        self.lists.append(on)

    def record_missed_payment(self, entitlement: UUID) -> None:
        """Only so that whoever tells of a circumstance at the same moment looks at it again."""
        self.trigger_event(self.PaymentMissed, entitlement=entitlement)

    @event(CircumstanceRecorded)
    def _circumstance_recorded(self, circumstance: Circumstance, at: datetime) -> None:
        self.circumstances.append(circumstance)

    @event(CircumstanceLifted)
    def _circumstance_lifted(self, circumstance: Circumstance, mistaken: bool, by: UUID, at: datetime) -> None:
        self.circumstances.remove(circumstance)
