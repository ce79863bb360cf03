"""Integration events about a demand: the head claims a part of a grant back, or stops a benefit for a breach.

A demand is made in the application's newest case. Its id is that of its `RepaymentDemanded` event.
"""

from datetime import date
from typing import Annotated
from uuid import UUID

from pydantic import Field

from shared.contracts.common import CaseFact, Instant
from shared.contracts.hearing import AnswersObjections
from shared.contracts.personal import PaperCodes, Personal
from shared.contracts.revocations import RevocationIntended
from shared.contracts.sensitive import Sensitive, SensitiveModel, SensitiveText


class DemandIntended(RevocationIntended):
    """The head announced a demand. Its hearing is that of a revocation, and the rest of the grant stays in force.

    - `debt`: the most that will be demanded. Null if the benefit is only to be stopped.
    - `ground` and `stop_since`: why and from when the benefit is to be stopped, if it is.
    - `obligation` and `review`: the review that is breached or overdue, if the demand follows from one.
    - `given_back`: what the recipient had returned voluntarily by then. A later return lowers the demand.
    """

    stop_since: Annotated[date | None, Sensitive(None)] = None
    obligation: SensitiveText = ""
    review: int | None = None
    given_back: SensitiveText = ""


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
