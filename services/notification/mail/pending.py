"""The common form of a message that is waiting to be sent, for any kind of recipient."""

from collections.abc import AsyncIterator, Awaitable, Callable
from dataclasses import dataclass
from datetime import datetime
from email.message import EmailMessage
from uuid import UUID

from services.notification.settings import MailSettings
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.node import ServiceNode


@dataclass(frozen=True, slots=True)
class PendingMessage:
    message_id: UUID
    subject: str


@dataclass(frozen=True, slots=True)
class PendingMail(PendingMessage):
    """An e-mail that is waiting to be sent.

    - `message_id`: identifies the e-mail.
    - `subject`: not the subject line, but the id of the application, sitting, account or evaluation that the e-mail is
      about. The delivery outcome is published under this id.
    - `compose`: builds the e-mail, or returns None if there is no address.
    - `member`: the recipient's account; None if the recipient is the applicant.
    - `sending`: for an e-mail about an evaluation sheet, the number of the sheet's sending.
    """

    compose: Callable[[UnitOfWork, MailSettings], Awaitable[EmailMessage | None]]
    member: UUID | None = None
    sending: int | None = None


PendingMailIteratorFactory = Callable[[ServiceNode, datetime], AsyncIterator[PendingMail]]
"""A function that yields the e-mails to be sent at a given system time."""
