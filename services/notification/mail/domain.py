"""The Delivery aggregate tracks one e-mail. Every attempt is recorded before it is made. Timestamps are system time.

If the process crashes before recording the outcome, the attempt still counts and is repeated with the same Message-ID.
After the last attempt, delivery is given up.

See docs/decisions/0016-send-e-mail-at-least-once.md.
"""

# ruff: noqa: ARG002 (events carry more data than the aggregate keeps)

from datetime import datetime
from typing import Any, ClassVar
from uuid import UUID

from eventsourcing.domain import event

from services.notification.mail.rules import MailRules
from shared.kernel.commands.aggregate import Aggregate, DomainEvent

NO_OUTCOME = "no-outcome"
DELIVERY_OUTCOMES = ("delivered", "failed", "given-up")


class Delivery(Aggregate):
    """The delivery of one e-mail.

    `subject` is the application for a message to an applicant, the sitting for a letter to a member, and the official's
    account for a summary of new work.
    """

    class Attempted(Aggregate.Created):
        class_version: ClassVar[int] = 2

        message: UUID
        subject: UUID
        member: UUID | None
        at: datetime

        @staticmethod
        def upcast_v1_v2(data: dict[str, Any]) -> None:
            """Version 1 was used only for messages to applicants."""
            data |= {"subject": data.pop("application"), "member": None}

    class AttemptedAgain(Aggregate.Event):
        at: datetime

    class Failed(Aggregate.Event):
        reason: str
        at: datetime

    class Delivered(Aggregate.Event):
        at: datetime

    class GivenUp(Aggregate.Event):
        reason: str
        at: datetime

    @staticmethod
    def create_id(message: UUID) -> str:
        return f"delivery:{message}"

    @event(Attempted)
    def __init__(self, message: UUID, subject: UUID, member: UUID | None, at: datetime) -> None:
        self.message, self.subject, self.member = message, subject, member
        self.attempts, self.tried_at = 1, at
        self.over = False
        self.reason: str | None = None

    @property
    def outcome(self) -> str:
        """The outcome of the last attempt. An attempt with an unknown outcome counts as failed."""
        return "failed" if not self.over else "given-up" if self.reason else "delivered"

    # -- rules

    def next_attempt_at(self, rules: MailRules) -> datetime:
        return self.tried_at + rules.retry_delay(self.attempts)

    def is_due(self, at: datetime, rules: MailRules) -> bool:
        return not self.over and at >= self.next_attempt_at(rules)

    def attempt(self, at: datetime, rules: MailRules) -> bool:
        """Start another attempt if one is due, and return True if it started. Give up if no attempts are left."""
        if not self.is_due(at, rules):
            return False
        if rules.is_exhausted(self.attempts):
            self._given_up(NO_OUTCOME, at)
            return False
        self._attempted_again(at)
        return True

    def deliver(self, at: datetime) -> None:
        if not self.over:
            self._delivered(at)

    def fail(self, reason: str, at: datetime, rules: MailRules, *, permanent: bool) -> None:
        """Record a failed attempt. Give up if the failure is permanent or this was the last attempt."""
        if self.over:
            return
        if permanent or rules.is_exhausted(self.attempts):
            self._given_up(reason, at)
        else:
            self._failed(reason, at)

    # -- state

    @event(AttemptedAgain)
    def _attempted_again(self, at: datetime) -> None:
        self.attempts, self.tried_at = self.attempts + 1, at

    @event(Failed)
    def _failed(self, reason: str, at: datetime) -> None:
        self.reason = reason

    @event(Delivered)
    def _delivered(self, at: datetime) -> None:
        self.over, self.reason = True, None

    @event(GivenUp)
    def _given_up(self, reason: str, at: datetime) -> None:
        self.over, self.reason = True, reason


STORED: dict[str, type[DomainEvent]] = {
    "delivery.attempted": Delivery.Attempted,
    "delivery.attempted-again": Delivery.AttemptedAgain,
    "delivery.failed": Delivery.Failed,
    "delivery.delivered": Delivery.Delivered,
    "delivery.given-up": Delivery.GivenUp,
}
