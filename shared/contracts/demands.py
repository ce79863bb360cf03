"""Integration events about a demand: the head claims a part of a grant back, or stops a benefit for a breach.

A demand is made in the application's newest case. Its id is that of its `RepaymentDemanded` event.
"""

from datetime import date
from typing import Annotated
from uuid import UUID

from pydantic import Field

from shared.contracts.calculation import ExplainedSum
from shared.contracts.common import CaseFact, Contract, Instant
from shared.contracts.hearing import AnswersObjections
from shared.contracts.personal import PaperCodes, Personal
from shared.contracts.revocations import RevocationIntended
from shared.contracts.sensitive import Sensitive, SensitiveModel, SensitiveText


class DemandBasis(Contract):
    """What a demand's sum rests on.

    - `kept`: what was paid and is neither back, owed nor written off.
    - `finding`: the id of the `ObligationReviewed` event that recorded the breach.
    - `missed_due`: the deadline of a report that was not handed in.
    - `calculated`: the total that the act's formula asks back. `covered` of it was returned or demanded before.
    - `paid_months`: the months that are to be stopped and were paid.
    """

    kept: str
    finding: UUID | None = None
    missed_due: Instant | None = None
    calculated: ExplainedSum | None = None
    covered: str = "0.00"
    paid_months: tuple[date, ...] = ()


class DemandIntended(RevocationIntended):
    """The head announced a demand. Its hearing is that of a revocation, and the rest of the grant stays in force.

    - `debt`: the most that will be demanded. Null if the benefit is only to be stopped.
    - `ground` and `stop_since`: why and from when the benefit is to be stopped, if it is.
    - `obligation` and `review`: the review that is breached or overdue, if the demand follows from one.
    - `given_back`: what the recipient had returned voluntarily by then. A later return lowers the demand.
    - `basis`: what the sum rests on. It is null in events of earlier releases.
    """

    stop_since: Annotated[date | None, Sensitive(None)] = None
    obligation: SensitiveText = ""
    review: int | None = None
    given_back: SensitiveText = ""
    basis: Annotated[DemandBasis | None, Sensitive(None)] = None


class RepaymentDemanded(AnswersObjections, SensitiveModel):
    """The head decided, after the hearing, that `sum` is to be returned by `repay_by`. It is zero for a mere stop.

    `announcement` is the id of the DemandIntended event. A satisfied complaint about `demand` undoes this event.
    """

    announcement: UUID
    sum: SensitiveText
    repay_by: Instant
    reasons: Personal
    codes: PaperCodes = Field(default_factory=dict)


class DemandWithdrawn(CaseFact):
    """The head took a mistaken demand back without a complaint."""

    demand: UUID
    reason: Personal


class DemandApplied(CaseFact, SensitiveModel):
    """The grant's balance now counts `sum` for the demand or, if `is_lifted`, no longer does.

    It is less than was demanded if money came back in the meantime.
    """

    demand: UUID
    sum: SensitiveText
    is_lifted: bool = False
