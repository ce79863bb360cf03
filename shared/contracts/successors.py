"""Integration events about a cancelled decision, and about the successor: the new case in which it is made again.

An ended case never reopens. Its successor is an ordinary application whose registration has `anew_of`.
"""

from datetime import date
from typing import Annotated
from uuid import UUID

from shared.contracts.common import CaseFact, Contract
from shared.contracts.personal import Personal
from shared.contracts.sensitive import Sensitive, SensitiveModel


class Predecessor(Contract):
    """An earlier case of the same application, whose decision was cancelled."""

    application: UUID
    number: str


class HeldGrant(Contract):
    """What the applicant had been granted before they complained. The successor cannot give less.

    - `sum`: the whole sum in tenge. It is null if no money was granted.
    - `contracted`: the part of it that contracts already cover. The successor's contract is for the rest.
    - `last`: the last valid day of a right without money.
    - `is_in_force`: false if no contract was ever signed, so that the applicant keeps nothing without the successor.
    """

    sum: str | None = None
    contracted: str | None = None
    last: date | None = None
    is_in_force: bool = True


class DecisionCancelled(CaseFact):
    """The case's decision was cancelled, and the application was registered again as the case `successor`.

    The case stays ended, and what it granted goes on until the successor is decided. `number` is the successor's.
    `complaint` identifies the applicant's complaint, and is null if the head cancelled a refusal unasked.
    """

    successor: UUID
    number: str
    complaint: UUID | None = None
    reason: Personal | None = None


class GrantReplaced(CaseFact):
    """The benefit of the case `successor` replaces this case's, under which nothing more is paid.

    `number` is the successor's. The successor's sum includes what was paid in this case.
    """

    successor: UUID
    number: str


class GrantReinstated(CaseFact):
    """The successor's decision was taken back before its notice, so this case's benefit goes on."""


class EarlierPaymentsCounted(CaseFact, SensitiveModel):
    """What the applicant received under the cancelled decisions counts towards this case's payments.

    `sums` gives the tenge that count towards each month. The event is published again when they change, such as when
    the bank returns one of those payments. Only the newest counts.
    """

    sums: Annotated[dict[date, str], Sensitive({})]
