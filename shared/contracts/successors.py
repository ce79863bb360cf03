"""Integration events about a cancelled decision, and about the successor: the new case in which it is made again.

An ended case never reopens. Its successor is an ordinary application whose registration has `anew_of`.
"""

from datetime import date
from typing import Annotated
from uuid import UUID

from shared.contracts.common import CaseFact, Contract
from shared.contracts.money import BenefitEvent
from shared.contracts.personal import Personal
from shared.contracts.sensitive import Sensitive


class Predecessor(Contract):
    """An earlier case of the same application, whose decision was cancelled."""

    application: UUID
    number: str


class HeldGrant(Contract):
    """The grant that an applicant already had before their complaint. The new case (successor) cannot grant less.

    - `sum`: the whole sum in tenge. It is null if no money was granted.
    - `contracted`: the part of it that contracts already cover. The successor's contract is for the rest.
    - `last`: the last valid day of a right without money.
    - `is_in_force`: false if no contract was ever signed, so that the applicant keeps nothing without the successor.
    - `year`: the year for which a benefit counts, under limits such as "once a year". Earlier releases left it null.
    """

    sum: str | None = None
    contracted: str | None = None
    last: date | None = None
    is_in_force: bool = True
    year: int | None = None


class DecisionCancelled(CaseFact):
    """The case's decision was cancelled, and the application was registered again as the case `successor`.

    The case stays ended, and what it granted goes on until the successor is decided. `number` is the successor's.
    `complaint` identifies the applicant's complaint, and is null if the head cancelled a refusal unasked.
    `is_call_limited` is true if the money of the case's call was limited at that time.
    """

    successor: UUID
    number: str
    complaint: UUID | None = None
    reason: Personal | None = None
    is_call_limited: bool = False


class GrantReplaced(BenefitEvent):
    """A benefit granted in a later case (`successor`) replaced this case's benefit. This case pays nothing more.

    `number` is the successor's. The successor's sum includes what was paid in this case.
    """

    successor: UUID
    number: str


class GrantReinstated(BenefitEvent):
    """This case's benefit is valid again, because the later decision that replaced it was taken back.

    That happened before the applicant was notified of the later decision.
    """


class DebtDisputeChanged(CaseFact):
    """A complaint in another case of the application began or ceased to suspend the debt in this case.

    A debt lies in the case that paid, but a stop or a revocation is contested in only one case.
    """

    is_disputed: bool


class RevocationEffectChanged(CaseFact):
    """This case's revocation began or ceased to stop money in some case of the application.

    It ceases when all is restored, or when a later case is revoked. Until the first such event, the case's own money tells.
    """

    stops_money: bool


class EarlierPaymentsCounted(BenefitEvent):
    """Payments made under the application's cancelled decisions were deducted from the payments due in this case.

    `sums` maps each month to the tenge treated as already paid. When these amounts change, such as when the bank
    returns a payment, a new event replaces the previous one.
    """

    sums: Annotated[dict[date, str], Sensitive({})]
