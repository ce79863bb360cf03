"""Integration events about a complaint in a case.

Intake publishes them whichever service is responsible for the case, and after the case has ended. They complete no step
and move none of the case's own deadlines. `complaint` identifies the complaint in each of them.
"""

from typing import Literal
from uuid import UUID

from shared.contracts.common import Because, CaseFact, Digest, Instant
from shared.contracts.personal import Personal

ComplaintSubject = Literal["decision", "stop", "revocation", "silence", "reduction", "demand"]
"""The subject of a complaint: a refusal or too small a grant, a stop, a revocation, no decision in time, or a reduction."""
ComplaintOutcome = Literal["dismissed", "unconsidered", "cancelled"]
"""How a complaint ended. `cancelled` means that the complaint succeeded, whatever its subject was."""
ComplaintDecider = Literal["provider", "higher-body", "court", "applicant"]
"""The party that ended a complaint. If the applicant withdraws it, its outcome is `unconsidered`."""


class ComplaintRegistered(CaseFact):
    """The applicant complained. The time limits run from `received_at`.

    - `contested`: the id of the event that decided the case, or stopped, reduced or revoked the grant. It is null for silence.
    - `complain_by`: the end of the time to complain, if it is known. A `late` complaint came after it.
    - `pass_on_by`: by when the provider must satisfy the complaint or pass it to the higher body.
    - `answer_by`: by when the complaint must be answered.
    - `covers_chain`: false in the complaints of earlier releases, which concerned only this case's debt and the stop in force.
    """

    complaint: UUID
    number: str
    about: ComplaintSubject
    contested: UUID | None = None
    text: Personal | None = None
    scans: tuple[Digest, ...] = ()
    handed_in_through: Literal["cabinet", "chancellery"]
    received_at: Instant
    complain_by: Instant | None = None
    late: bool = False
    pass_on_by: Instant
    pass_on_because: tuple[Because, ...] = ()
    answer_by: Instant
    answer_because: tuple[Because, ...] = ()
    covers_chain: bool = False


class ComplaintPassedOn(CaseFact):
    """The provider sent the complaint and the case's file to the higher body. `to` is that body's name, if given."""

    complaint: UUID
    to: Personal | None = None


class ComplaintExtended(CaseFact):
    """The time to answer the complaint was extended until `answer_by`."""

    complaint: UUID
    reason: Personal
    answer_by: Instant
    answer_because: tuple[Because, ...] = ()


class ComplaintDecided(CaseFact):
    """The complaint has ended. A court may decide it again later, and then the newest of these events counts."""

    complaint: UUID
    about: ComplaintSubject
    outcome: ComplaintOutcome
    decided_by: ComplaintDecider
    reasons: Personal | None = None
    scans: tuple[Digest, ...] = ()


class ComplaintDecisionRetracted(CaseFact):
    """A decision on the complaint was recorded by mistake. The complaint stands as it did before that decision.

    `ordinal` counts the complaint's ComplaintDecided events from 1. A satisfied complaint is never retracted.
    """

    complaint: UUID
    ordinal: int
    reason: Personal
