"""The `Recipient` aggregate: one person's benefits from a provider, and the circumstances that stop them."""

# ruff: noqa: ARG002 (an event carries more fields than its aggregate needs to keep)

from datetime import date, datetime
from typing import NamedTuple
from uuid import UUID

from eventsourcing.domain import event

from services.commission.entitlement.refusals import NotStopped
from shared.kernel.commands.aggregate import Aggregate


class Circumstance(NamedTuple):
    """A reason to stop a person's benefits: the stop ground's code, the day it arose, and the official who recorded
    it.
    """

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
    """A person who receives benefits from a provider, identified only by a pseudonymous `mark`.

    Grants and circumstances are both written to this stream, so a concurrent grant and stop cannot miss each other.
    """

    class Registered(Aggregate.Created):
        provider: str
        mark: str

    class Entitled(Aggregate.Event):
        application: UUID

    class IncludedInHousehold(Aggregate.Event):
        """The person belongs to a household that received a benefit through another person's application."""

        application: UUID

    class Listed(Aggregate.Event):
        on: ListMembership

    class PaymentMissed(Aggregate.Event):
        """A one-time payment did not reach the person."""

        entitlement: UUID

    class CircumstanceRecorded(Aggregate.Event):
        circumstance: Circumstance
        at: datetime

    class CircumstanceLifted(Aggregate.Event):
        """A circumstance was lifted because it was a mistake or no longer applies."""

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
        """Return the person's membership of a list for this procedure and day, if any.

        `procedure` is the code without the act's prefix, because a successor act grants for the same day.
        """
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
        """Record a circumstance unless it is already known. Return whether it was new."""
        is_new = all(recorded.since != circumstance.since for recorded in self.list_circumstances(circumstance.ground))
        if is_new:
            self._circumstance_recorded(circumstance, at)
        return is_new

    def lift_circumstance(self, ground: str, mistaken: bool, by: UUID, at: datetime) -> Circumstance:
        """Lift the person's circumstances on this ground and return the latest one.

        If `mistaken`, only the latest is lifted; otherwise all are. Raises NotStopped.
        """
        if not (on_ground := self.list_circumstances(ground)):
            raise NotStopped
        for recorded in on_ground[-1:] if mistaken else on_ground:
            self._circumstance_lifted(recorded, mistaken, by, at)
        return on_ground[-1]

    def retract_circumstance(self, ground: str, since: date, by: UUID, at: datetime) -> None:
        """Lift the circumstance with this ground and day as a mistake, if it was recorded."""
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
        """Append an event only to force a version conflict, so that a concurrently recorded circumstance is
        re-evaluated.
        """
        self.trigger_event(self.PaymentMissed, entitlement=entitlement)

    @event(CircumstanceRecorded)
    def _circumstance_recorded(self, circumstance: Circumstance, at: datetime) -> None:
        self.circumstances.append(circumstance)

    @event(CircumstanceLifted)
    def _circumstance_lifted(self, circumstance: Circumstance, mistaken: bool, by: UUID, at: datetime) -> None:
        self.circumstances.remove(circumstance)
