"""Integration events that say how a message reached the applicant. `message` is its id in the cabinet.

E-mail has `NoticeDelivered` and `NoticeNotDelivered`. None of these events completes a step.
"""

from typing import Literal
from uuid import UUID

from shared.contracts.common import CaseFact, Instant
from shared.contracts.personal import Personal

HandOverWay = Literal["in-person", "post", "telephone", "refused", "not-found", "retracted"]


class NoticeShown(CaseFact):
    """A notice about an application that was filed on paper can be read in a cabinet, since `happened_at`."""

    message: UUID


class NoticeHandedOver(CaseFact):
    """An official recorded how a notice was delivered at `told_at`. It replaces their earlier record of that notice.

    `refused`: the person would not take it. `not-found`: the person could not be reached. `retracted`: it was not
    delivered after all. These three have a `note`.
    """

    message: UUID
    way: HandOverWay
    told_at: Instant
    note: Personal | None = None


class EarlyDecisionKept(CaseFact):
    """The head recorded why a decision stands, although the `NoticeHandedOver` event `record` shows that it came too early."""

    record: UUID
    reason: Personal


class SmsAccepted(CaseFact):
    """The gateway accepted the SMS about a message. That is not yet a delivery."""

    message: UUID


class SmsDelivered(CaseFact):
    """The gateway reported that the SMS about a message reached the telephone."""

    message: UUID


class SmsNotDelivered(CaseFact):
    """The SMS about a message could not be delivered and will not be retried. `reason` is an error code."""

    message: UUID
    reason: str
