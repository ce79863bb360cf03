"""Integration events about the people on a list of benefit recipients that an organisation submits.

A list is published in batches, called parts. The `subject` of each event identifies the application, or one batch of
its list (see `part_of`).
"""

from datetime import date
from typing import Literal
from uuid import UUID

from shared.contracts.commission import Giving
from shared.contracts.common import CaseFact, Contract, PublicFact
from shared.contracts.personal import Personal
from shared.contracts.sensitive import DataOwner, SensitiveModel, SensitiveText

UnbankedPeopleRule = Literal["stay-due", "cash"]
"""What happens to the people without a bank account when their list is paid."""


def part_of(application: UUID, part: int) -> str:
    """Return the event subject (grouping key) for one batch of an application's list of benefit recipients.

    Batches are numbered from 1.
    """
    return f"{application}:{part}"


class PeopleProposed(CaseFact):
    """The application comes with a list of benefit recipients.

    `people` is the number of recipients. `parts` is the number of PeopleListed events in which the list is published.
    """

    people: int
    parts: int


class PersonStruck(CaseFact, SensitiveModel):
    """A person was removed from the list of benefit recipients and receives nothing.

    `ground` is the code of the legal reason, as defined in the procedure.
    """

    person: UUID
    ground: SensitiveText

    def get_data_owner(self) -> DataOwner:
        return DataOwner(self.person)


class ListedPerson(Contract):
    """One person on a beneficiary list.

    Each person's data is encrypted with their own key, so one person can be erased without affecting the others. `mark`
    is a pseudonym that is the same for this person in every list. `account` is their bank account.
    """

    person: UUID
    mark: str
    number: Personal
    name: Personal
    address: Personal | None = None
    account: Personal | None = None


class PeopleListed(PublicFact):
    """One batch of the people on a list of benefit recipients, in the order of the uploaded table."""

    application: UUID
    part: int
    people: tuple[ListedPerson, ...]


class PeopleGranted(PublicFact):
    """The approved benefit was granted to one batch of the people on a list of benefit recipients.

    - `doubled`: the people who already have this benefit from another list, each with that list's application number.
    - `so_far`: the number of people granted the benefit so far, including this batch.
    """

    application: UUID
    part: int
    number: str
    day: date
    gives: Giving
    granted: tuple[UUID, ...]
    doubled: dict[UUID, str]
    so_far: int


class ListPaid(CaseFact):
    """The benefit was paid to the people on a beneficiary list.

    The payment covers everyone who was granted it, except people whose benefit is tracked separately (see
    ShareChanged).

    `unbanked` says what happened to people without a bank account. If it is null, they are in the table of payees, and
    nobody said how they get the money. `held` is the number of those who stay due.
    """

    people: int
    sum: str
    unbanked: UnbankedPeopleRule | None = None
    held: int = 0


class PeopleHeld(PublicFact):
    """In one batch of a paid list, each person who stays due for lack of an account now has a separate benefit."""

    application: UUID
    part: int


class ListRecalculated(CaseFact):
    """A list's benefit was brought to a corrected MCI. `gives` replaces that of the decision and of each batch.

    If it `follows_payment`, each person is paid the difference separately (see ShareChanged).
    """

    gives: Giving
    follows_payment: bool


class PeopleRecalculated(PublicFact):
    """In one batch of a paid list, each person now has a separate benefit that follows the list's recalculation.

    `ordinal` counts the list's recalculations from 1.
    """

    application: UUID
    part: int
    ordinal: int
