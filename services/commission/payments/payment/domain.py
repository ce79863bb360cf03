"""Aggregates for pay lists (lists of payees for the bank).

A payment counts as sent as soon as the pay list that holds it is committed. A pay list never changes.
"""

# ruff: noqa: ARG002 (an event carries more fields than its aggregate needs to keep)

from datetime import datetime
from typing import NamedTuple
from uuid import UUID

from eventsourcing.domain import event
from pydantic import ConfigDict

from shared.contracts.personal import Personal, derive_provider_encryption_key_id
from shared.contracts.sensitive import DataOwner, SensitiveModel, SensitiveText
from shared.kernel.commands.aggregate import Aggregate, ApplicantLookup, DomainEvent


class PayListLine(SensitiveModel):
    """One payee's line. `payment` is its ordinal in the entitlement, and `part` is a listed person's batch.

    Earlier releases stored neither.
    """

    model_config = ConfigDict(frozen=True)

    application: UUID
    number: Personal
    name: Personal
    account: Personal
    address: Personal
    sum: SensitiveText
    cash: bool = False
    payment: int | None = None
    part: int | None = None

    def get_data_owner(self) -> DataOwner:
        return DataOwner(self.number.person)


class IssuedPayList(Aggregate):
    """One numbered pay list of a provider, with a line for each payee.

    `can_be_taken`: a treasury that reads the order takes it. That is not so for the lists of earlier releases.
    """

    class PayListIssued(Aggregate.Created):
        provider: str
        number: int
        lines: tuple[PayListLine, ...]
        can_be_taken: bool = False

    @staticmethod
    def create_id(provider: str, number: int) -> str:
        return f"pay-list:{provider}:{number}"

    @event(PayListIssued)
    def __init__(self, provider: str, number: int, lines: tuple[PayListLine, ...], can_be_taken: bool) -> None:
        self.lines, self.can_be_taken = lines, can_be_taken


class PayListSummary(NamedTuple):
    number: int
    people: int
    sum: str
    at: datetime


class PayListRegister(Aggregate):
    """The numbered register of a provider's pay lists.

    It holds only totals. The provider's key (`key_id`) encrypts them, because a list may pay a single person.
    """

    class PayListRegisterOpened(Aggregate.Created):
        provider: str

    class PayListAddedToRegister(Aggregate.Event, SensitiveModel):
        people: int
        sum: SensitiveText
        by: UUID
        at: datetime

    @staticmethod
    def create_id(provider: str) -> str:
        return f"pay-book:{provider}"

    @event(PayListRegisterOpened)
    def __init__(self, provider: str) -> None:
        self.lists: list[PayListSummary] = []
        self.key_id = derive_provider_encryption_key_id(provider)

    def get_data_owner(self, event: DomainEvent, get_applicant: ApplicantLookup) -> DataOwner:
        return DataOwner(self.key_id)

    @event(PayListAddedToRegister)
    def add_pay_list_to_register(self, people: int, sum: str, by: UUID, at: datetime) -> None:
        self.lists.append(PayListSummary(len(self.lists) + 1, people, sum, at))


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {
    "pay-list.drawn": IssuedPayList.PayListIssued,
    "pay-book.opened": PayListRegister.PayListRegisterOpened,
    "pay-book.entered": PayListRegister.PayListAddedToRegister,
}
