"""Integration events of the notification service: notices to applicants, escalations and e-mail delivery."""

from typing import Literal
from uuid import UUID

from shared.contracts.common import CaseFact, ExplainsComplaint, Instant, PublicFact


class ApplicantNotified(CaseFact):
    """The applicant was formally notified. The text is rendered from `template` and the events of the case.

    `awaits_hand_over` says that a notice on `paper` was only signed so far. Its delivery is recorded separately.
    `states_next_step` says that the letter of an automatic notice tells a winner how and by when to sign.
    """

    notice: UUID
    template: str
    channel: Literal["cabinet", "paper"]
    explains_complaint: ExplainsComplaint = False
    awaits_hand_over: bool = False
    states_next_step: bool = False


class ActionEscalated(CaseFact):
    """An overdue action was escalated to the head of the service provider. Each overdue action is escalated once.

    `outcome` is set if the expired time limit applies to only one outcome, such as a refusal. If the action's
    turn has not come, `escalated_step` is the open step at which the case waits. `action` is `total` for the time limit
    of the whole service.

    For a deadline that belongs to no step, `action` is `carry_out` (the payment of a granted benefit), `pass_on_complaint`,
    `answer_complaint` or `resume_benefit`, and `escalated_step` is the last completed step. `complaint` says which
    complaint is meant.
    """

    action: str
    escalated_step: str
    due: Instant
    to: str
    outcome: str | None = None
    complaint: UUID | None = None


class EscalationWithdrawn(CaseFact):
    """An escalation was withdrawn because it turned out to be wrong.

    `why` is `done-in-time` if the action was done on time but its event arrived late. It is `term-moved` if the
    deadline turned out to be later.
    """

    action: str
    escalated_step: str
    due: Instant
    outcome: str | None = None
    why: Literal["done-in-time", "term-moved"] = "done-in-time"
    complaint: UUID | None = None


class ActionDueSoon(CaseFact):
    """The deadline of an open action is near. `to` is the role that receives the reminder.

    A deadline that belongs to no step is named as in `ActionEscalated`.
    """

    action: str
    open_step: str
    due: Instant
    to: str
    complaint: UUID | None = None


class BenefitEndAnnounced(CaseFact):
    """The recipient was reminded that their benefit ends soon, and continues only after a new application."""


class NoticeDelivered(CaseFact):
    """The mail server accepted the e-mail copy of a message on the applicant's personal account page.

    `message` is the id of the event that the message reports. `attempts` is the number of delivery attempts.
    """

    message: UUID
    attempts: int


class NoticeNotDelivered(CaseFact):
    """A message to the applicant could not be e-mailed and will not be retried.

    The message stays in the applicant's cabinet (personal account page). `reason` is an error code.
    """

    message: UUID
    attempts: int
    reason: str


class ConvocationDelivered(PublicFact):
    """The mail server accepted an e-mail to a commission or council member about a sitting.

    The e-mail is an invitation, a change of schedule, a reminder or a cancellation. The event's `subject` is the
    sitting's id.
    """

    letter: UUID
    member: UUID
    attempts: int


class ConvocationNotDelivered(PublicFact):
    """An e-mail to a commission or council member about a sitting could not be delivered and will not be retried.

    The letter stays in the member's messages. The event's `subject` is the sitting's id. `reason` is an error code.
    """

    letter: UUID
    member: UUID
    attempts: int
    reason: str


class NewWorkDelivered(PublicFact):
    """The mail server accepted an e-mail that tells an official about new tasks in their work queue.

    `written` is when the e-mail was composed, in system time. The event's subject is the official's account.
    """

    letter: UUID
    attempts: int
    written: Instant


class NewWorkNotDelivered(PublicFact):
    """An e-mail about an official's new tasks could not be delivered and will not be retried.

    The tasks stay in the official's work queue. The event's subject is the account. `reason` is an error code.
    """

    letter: UUID
    attempts: int
    reason: str
