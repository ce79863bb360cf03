"""Integration events about a revocation: the head cancels a grant that was obtained with knowingly false documents.

Intake publishes them whichever service is responsible for the case, and after the case has ended. A revocation covers the
application's earlier cases too. The applicant replies with `ApplicantObjected` or `HearingWaived`.
"""

from typing import Annotated
from uuid import UUID

from pydantic import Field

from shared.contracts.common import CaseFact, Instant
from shared.contracts.hearing import AnswersObjections
from shared.contracts.personal import PaperCodes, Personal
from shared.contracts.sensitive import Sensitive, SensitiveModel, SensitiveText


class RevocationIntended(CaseFact, SensitiveModel):
    """The head announced that the grant is going to be revoked.

    - `ground`: the code of the legal ground.
    - `told_at`: when the announcement reached the applicant. The periods are counted from this day.
    - `object_until`: the end of the applicant's time to object.
    - `revoke_from`: the first instant at which the revocation is possible without a waiver.
    - `debt`: the most that would then be owed, going by what was sent so far. Null if that is nothing, and in earlier
      releases.
    """

    ground: SensitiveText
    reasons: Personal
    told_at: Instant
    object_until: Instant
    revoke_from: Instant
    debt: Annotated[str | None, Sensitive(None)] = None


class RevocationNoticeDelivered(CaseFact):
    """An official recorded when the paper notice of an intended revocation reached the applicant.

    `announcement` is the id of the RevocationIntended or ReductionIntended event. The instants replace that event's, and
    are never earlier.
    """

    announcement: UUID
    told_at: Instant
    object_until: Instant
    revoke_from: Instant


class RevocationDropped(CaseFact):
    """The head ended the hearing and left the grant in force.

    `announcement` is the id of the RevocationIntended or ReductionIntended event.
    """

    announcement: UUID


class GrantRevoked(AnswersObjections):
    """The head revoked the grant. What was paid is owed, and nothing more is sent.

    `announcement` is the id of the RevocationIntended event. A satisfied complaint about `revocation` undoes this event.
    """

    announcement: UUID
    reasons: Personal
    codes: PaperCodes = Field(default_factory=dict)
