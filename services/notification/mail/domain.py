"""Tracks one e-mail or SMS. Every attempt is recorded before it is made. Timestamps are system time.

If the process crashes before recording the outcome, the attempt still counts and is repeated with the same Message-ID.
After the last attempt, delivery is given up. An SMS has no such id, so it is repeated only after a recorded failure.

See docs/decisions/0016-send-e-mail-at-least-once.md.
"""

# ruff: noqa: ARG002 (events carry more data than the aggregate keeps)

from datetime import datetime
from typing import Any, ClassVar, Literal
from uuid import UUID

from eventsourcing.domain import event

from services.notification.mail.rules import MailRetrySettings
from shared.kernel.commands.aggregate import Aggregate, DomainEvent

UNKNOWN_OUTCOME_FAILURE_REASON = "no-outcome"
DELIVERY_OUTCOMES = ("delivered", "failed", "given-up")
SMS_STREAM_PREFIX = "delivery:sms-"

DeliveryChannel = Literal["email", "sms"]


class MessageDelivery(Aggregate):
    """The delivery of one e-mail or SMS, with all its attempts.

    `subject` is not the e-mail's subject line. It is the id of what the e-mail is about:

    - the application, for a message to an applicant;
    - the sitting, for a letter to a commission member;
    - the official's account, for a summary of new tasks;
    - the evaluation, for an e-mail about its sheet. Only this kind has a `sending`;
    - the e-mail itself, for a notice about an account. Its outcome is not published.
    """

    class Attempted(Aggregate.Created):
        class_version: ClassVar[int] = 2

        message: UUID
        subject: UUID
        member: UUID | None
        at: datetime
        sending: int | None = None
        channel: DeliveryChannel = "email"

        @staticmethod
        def upcast_v1_v2(data: dict[str, Any]) -> None:
            """Upgrade a stored event from version 1, which was used only for e-mails to applicants."""
            data |= {"subject": data.pop("application"), "member": None}

    class AttemptedAgain(Aggregate.Event):
        at: datetime

    class Failed(Aggregate.Event):
        reason: str
        at: datetime

    class Accepted(Aggregate.Event):
        at: datetime

    class Delivered(Aggregate.Event):
        at: datetime

    class GivenUp(Aggregate.Event):
        reason: str
        at: datetime

    @staticmethod
    def create_id(message: UUID, channel: DeliveryChannel = "email") -> str:
        return f"{SMS_STREAM_PREFIX}{message}" if channel == "sms" else f"delivery:{message}"

    @event(Attempted)
    def __init__(
        self,
        message: UUID,
        subject: UUID,
        member: UUID | None,
        at: datetime,
        sending: int | None = None,
        channel: DeliveryChannel = "email",
    ) -> None:
        self.message, self.subject, self.member, self.sending = message, subject, member, sending
        self.attempts, self.tried_at = 1, at
        self.channel = channel
        self.has_last_attempt_failed = False
        self.is_accepted = False
        self.over = False
        self.reason: str | None = None

    @property
    def outcome(self) -> str:
        """The outcome of the last attempt. An attempt with an unknown outcome counts as failed."""
        return "failed" if not self.over else "given-up" if self.reason else "delivered"

    # -- rules

    def next_attempt_at(self, rules: MailRetrySettings) -> datetime:
        return self.tried_at + rules.get_retry_delay(self.attempts)

    def is_next_attempt_due(self, at: datetime, rules: MailRetrySettings) -> bool:
        return not (self.over or self.is_accepted) and at >= self.next_attempt_at(rules)

    def start_delivery_attempt(self, at: datetime, rules: MailRetrySettings) -> bool:
        """Start another attempt to send the e-mail if one is due, and return True if it started.

        Give up if no attempts are left, or if an SMS may already have been sent.
        """
        if not self.is_next_attempt_due(at, rules):
            return False
        may_repeat = self.channel == "email" or self.has_last_attempt_failed
        if not may_repeat or rules.are_attempts_exhausted(self.attempts):
            self._apply_delivery_abandoned(UNKNOWN_OUTCOME_FAILURE_REASON, at)
            return False
        self._apply_repeated_attempt(at)
        return True

    def mark_delivered(self, at: datetime) -> None:
        if not self.over:
            self._apply_delivered(at)

    def mark_accepted(self, at: datetime) -> None:
        if not (self.over or self.is_accepted):
            self._apply_sms_accepted(at)

    def record_report(self, failure: str | None, at: datetime) -> None:
        """Record the gateway's report about an SMS. It may be repeated, or overtake the gateway's acceptance.

        A delivery is final, and counts even after the SMS was given up.
        """
        self.mark_accepted(at)
        if failure is None and self.outcome != "delivered":
            self._apply_delivered(at)
        elif failure and not self.over:
            self._apply_delivery_abandoned(failure, at)

    def record_failed_attempt(self, reason: str, at: datetime, rules: MailRetrySettings, *, permanent: bool) -> None:
        """Record a failed attempt. Give up if the failure is permanent or this was the last attempt."""
        if self.over:
            return
        if permanent or rules.are_attempts_exhausted(self.attempts):
            self._apply_delivery_abandoned(reason, at)
        else:
            self._apply_attempt_failed(reason, at)

    # -- state

    @event(AttemptedAgain)
    def _apply_repeated_attempt(self, at: datetime) -> None:
        self.attempts, self.tried_at = self.attempts + 1, at
        self.has_last_attempt_failed = False

    @event(Failed)
    def _apply_attempt_failed(self, reason: str, at: datetime) -> None:
        self.reason = reason
        self.has_last_attempt_failed = True

    @event(Accepted)
    def _apply_sms_accepted(self, at: datetime) -> None:
        self.is_accepted = True

    @event(Delivered)
    def _apply_delivered(self, at: datetime) -> None:
        self.over, self.reason = True, None

    @event(GivenUp)
    def _apply_delivery_abandoned(self, reason: str, at: datetime) -> None:
        self.over, self.reason = True, reason


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {
    "delivery.attempted": MessageDelivery.Attempted,
    "delivery.attempted-again": MessageDelivery.AttemptedAgain,
    "delivery.failed": MessageDelivery.Failed,
    "delivery.accepted": MessageDelivery.Accepted,
    "delivery.delivered": MessageDelivery.Delivered,
    "delivery.given-up": MessageDelivery.GivenUp,
}
