"""Aggregates for granting and paying an approved list of benefit recipients.

A list may have 50,000 people, so it is granted in parts (batches).
"""

# ruff: noqa: ARG002 (an event carries more fields than its aggregate needs to keep)

from datetime import date, datetime
from uuid import UUID

from eventsourcing.domain import event

from shared.case.case import Case
from shared.case.money.list_benefits import get_decided_benefit_of_list
from shared.contracts.commission import Giving
from shared.contracts.people import ListedPerson, UnbankedPeopleRule
from shared.kernel.commands.aggregate import Aggregate, DomainEvent


class GrantedRecipientBatch(Aggregate):
    """One batch of an approved list of benefit recipients. It is granted only once, even if the event handler runs
    again.

    `doubled` maps each person who already has the benefit from another list to the number of that list.
    """

    class RecipientBatchGranted(Aggregate.Created):
        application: UUID
        part: int
        number: str
        day: date
        gives: Giving
        granted: tuple[UUID, ...]
        doubled: dict[UUID, str]
        so_far: int
        at: datetime

    @staticmethod
    def create_id(application: UUID, part: int) -> str:
        return f"granted:{application}:{part}"

    @event(RecipientBatchGranted)
    def __init__(
        self,
        application: UUID,
        part: int,
        number: str,
        day: date,
        gives: Giving,
        granted: tuple[UUID, ...],
        doubled: dict[UUID, str],
        so_far: int,
        at: datetime,
    ) -> None:
        self.application, self.part, self.granted, self.so_far = application, part, granted, so_far


class RecipientListPayment(Aggregate):
    """The payment of an approved list of benefit recipients.

    People excluded from the payment are recorded in the same stream. Excluding a person and paying at the same time
    therefore causes a version conflict.
    """

    class RecipientListAwaitsPayment(Aggregate.Created):
        application: UUID

    class PersonExcludedFromPayment(Aggregate.Event):
        person: UUID

    class RecipientListRecalculated(Aggregate.Event):
        """`added` is what the list's own payment gains or loses. It is zero once that has been made."""

        gives: Giving
        added: str
        by: UUID
        at: datetime

    class RecipientListPaid(Aggregate.Event):
        """The list of recipients was sent for payment. `held` is the number of people who were left out and are still
        owed.

        People are left out for two reasons. Some have no bank account; `held_parts` holds the numbers of their batches.
        For the people in `returned`, the bank had returned another payment from the same account.

        `can_be_taken`: a treasury that reads the order takes it. That is not so for the lists of earlier releases.
        """

        people: int
        sum: str
        by: UUID
        at: datetime
        unbanked: UnbankedPeopleRule | None = None
        held: int = 0
        held_parts: tuple[int, ...] = ()
        returned: tuple[UUID, ...] = ()
        can_be_taken: bool = False

    @staticmethod
    def create_id(application: UUID) -> str:
        return f"paid-list:{application}"

    @event(RecipientListAwaitsPayment)
    def __init__(self, application: UUID) -> None:
        self.application = application
        self.withheld: set[UUID] = set()
        self.paid_at: datetime | None = None
        self.unbanked: UnbankedPeopleRule | None = None
        self.held_parts: tuple[int, ...] = ()
        self.can_be_taken = False
        self.recalculated: Giving | None = None
        self.is_recalculated_after_payment = False

    def get_benefit(self, case: Case) -> Giving:
        """Return the benefit that this payment sends. A recalculation after the payment does not change it."""
        return self.recalculated or get_decided_benefit_of_list(case)

    @property
    def pays_cash(self) -> bool:
        """If the list was paid without any accounts, a later difference cannot go to a bank either."""
        return self.unbanked == "cash" or (self.unbanked is None and self.is_recalculated_after_payment)

    def is_held(self, person: ListedPerson) -> bool:
        """Return whether this person was left out of the list's payment because they have no bank account."""
        return self.unbanked == "stay-due" and person.account is None

    @event(PersonExcludedFromPayment)
    def exclude_person_from_payment(self, person: UUID) -> None:
        self.withheld.add(person)

    @event(RecipientListRecalculated)
    def recalculate(self, gives: Giving, added: str, by: UUID, at: datetime) -> None:
        if self.paid_at is None:
            self.recalculated = gives
        else:
            self.is_recalculated_after_payment = True

    @event(RecipientListPaid)
    def pay_recipient_list(
        self,
        people: int,
        sum: str,
        by: UUID,
        at: datetime,
        unbanked: UnbankedPeopleRule | None,
        held: int,
        held_parts: tuple[int, ...],
        returned: tuple[UUID, ...],
        can_be_taken: bool,
    ) -> None:
        self.can_be_taken = can_be_taken
        self.withheld.update(returned)
        self.paid_at, self.unbanked, self.held_parts = at, unbanked, held_parts


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {
    "people.granted": GrantedRecipientBatch.RecipientBatchGranted,
    "people.awaited": RecipientListPayment.RecipientListAwaitsPayment,
    "people.withheld": RecipientListPayment.PersonExcludedFromPayment,
    "people.recalculated": RecipientListPayment.RecipientListRecalculated,
    "people.paid": RecipientListPayment.RecipientListPaid,
}
