"""Something that is to be mailed, whoever it goes to."""

from collections.abc import AsyncIterator, Awaitable, Callable
from dataclasses import dataclass
from datetime import datetime
from email.message import EmailMessage
from uuid import UUID

from services.notification.settings import MailSettings
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.node import Node


@dataclass(frozen=True, slots=True)
class PendingMail:
    """`message`: what the mail is named by; `subject`: what its outcome is told about; `write`: reads what it says, None
    without an address; `member`: to whom, where that isn't an applicant."""

    message_id: UUID
    subject: str
    compose: Callable[[UnitOfWork, MailSettings], Awaitable[EmailMessage | None]]
    member: UUID | None = None


MailSource = Callable[[Node, datetime], AsyncIterator[PendingMail]]
"""What is to be mailed at this system time."""
