"""Integration events of the hearing: the applicant learns of an intended refusal, and may object before it is made.

A hearing is not a step. Its events complete nothing, pass the case to no other service and move no deadline.
"""

from typing import Annotated, Literal
from uuid import UUID

from pydantic import Field

from shared.contracts.calculation import Calculation, Departure
from shared.contracts.common import CaseFact, Contract, Decision, Digest, Instant
from shared.contracts.personal import PaperCodes, Personal
from shared.contracts.sensitive import Sensitive, SensitiveModel, SensitiveText

HearingChannel = Literal["cabinet", "chancellery"]


class RefusalIntended(Decision, SensitiveModel):
    """The service responsible for the case announced that the application is going to be refused.

    A later announcement replaces this one, and starts the periods again.

    - `refusing_step`: the code of the step that would refuse.
    - `ground`: the code of the legal ground. The refusal must name the same one.
    - `told_at`: when the announcement reached the applicant. The periods are counted from this day.
    - `object_until`: the end of the applicant's time to object.
    - `refuse_from`: the first instant at which the refusal is possible without a waiver.
    - `sitting`: the sitting whose vote is the preliminary decision, if a body has the last word.
    - `calculation`: what the procedure's rules advised, if it has any.
    - `departure`: why the head intends to refuse on a ground that the calculation rules out.
    """

    refusing_step: str
    ground: SensitiveText
    reasons: Personal
    told_at: Instant
    object_until: Instant
    refuse_from: Instant
    sitting: UUID | None = None
    codes: PaperCodes = Field(default_factory=dict)
    calculation: Annotated[Calculation | None, Sensitive(None)] = None
    departure: Departure | None = None


class AnnouncementDelivered(Decision):
    """An official recorded when the paper notice of an intended refusal reached the applicant.

    `announcement` is the id of the RefusalIntended event. The instants replace that event's, and are never earlier.
    """

    announcement: UUID
    told_at: Instant
    object_until: Instant
    refuse_from: Instant


class ApplicantObjected(CaseFact):
    """The applicant objected to an intended refusal. Intake publishes it whichever service is responsible for the case.

    `announcement` is the id of the RefusalIntended event. `scans` holds the digests of the attached files. `text` is
    null if the objection is only in those files.
    """

    announcement: UUID
    text: Personal | None = None
    scans: tuple[Digest, ...] = ()
    handed_in_through: HearingChannel


class HearingWaived(CaseFact):
    """The applicant waived the hearing on an intended refusal, and asked the office to decide without waiting.

    The waiver covers only the RefusalIntended event whose id is `announcement`.

    Intake publishes it whichever service is responsible for the case.
    """

    announcement: UUID
    scans: tuple[Digest, ...] = ()
    handed_in_through: HearingChannel


class ObjectionAnswer(Contract):
    """The official's answer to an applicant's objection, given as part of a refusal.

    `objection` is the id of the ApplicantObjected event.

    `text` is null only in events of release 1.3 and earlier, in which an official could refuse without an answer.
    """

    objection: UUID
    text: Personal | None = None


class AnswersObjections(CaseFact):
    """Base class of events that can refuse an application and that carry the answers to the applicant's objections.

    `answers` lists every objection that the refusing service knew of. An objection is missing if it reached that
    service only after the refusal.
    """

    answers: tuple[ObjectionAnswer, ...] = ()
