"""Sends pending e-mails and records each outcome."""

import asyncio
from collections.abc import AsyncIterator, Sequence
from datetime import UTC, datetime
from email.message import EmailMessage
from functools import partial
from uuid import UUID

from services.notification.mail.domain import EmailDelivery
from services.notification.mail.loop import POLL_SECONDS, PendingMessageSender, run_delivery_loop
from services.notification.mail.metrics import CHANNEL_COUNTERS, MAIL_COUNTERS_BY_OUTCOME
from services.notification.mail.pending import PendingMail, PendingMailIteratorFactory
from services.notification.mail.rules import MailRetrySettings, load_mail_retry_settings
from services.notification.mail.smtp import EmailSendFailed, SmtpConnection
from services.notification.settings import MailSettings
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.node import ServiceNode

MAX_CONCURRENT_SENDS = 8
NO_ADDRESS_FAILURE_REASON = "no-address"


async def run_mail_loop(
    node: ServiceNode,
    settings: MailSettings,
    sources: Sequence[PendingMailIteratorFactory],
    period: float = POLL_SECONDS,
) -> None:
    await run_delivery_loop(partial(send_pending_mail, node, settings, sources), period)


async def send_pending_mail(
    node: ServiceNode,
    settings: MailSettings,
    sources: Sequence[PendingMailIteratorFactory],
    now: datetime,
    not_before: dict[UUID, datetime] | None = None,
) -> int:
    """Attempt every due e-mail, a few at a time, and return the number of attempts.

    Raise MailServerUnavailable if the server cannot be reached; no attempt is recorded then.
    """
    sender = PendingEmailSender(node, settings, now, {} if not_before is None else not_before)
    return sum([await sender.try_sending_all(source(node, now)) for source in sources])


class PendingEmailSender(PendingMessageSender[MailSettings, PendingMail]):
    channel = "email"
    span_name = "mail"

    @property
    def rules(self) -> MailRetrySettings:
        return load_mail_retry_settings()

    async def try_sending_all(self, messages: AsyncIterator[PendingMail]) -> int:
        """Attempt every due e-mail, and return the number of attempts. A failed message does not block others."""
        attempts = 0
        batch: list[PendingMail] = []
        async for pending in messages:
            if not self.is_postponed(pending):
                batch.append(pending)
            if len(batch) == MAX_CONCURRENT_SENDS:
                attempts += await self.try_sending_batch(batch)
                batch = []
        return attempts + await self.try_sending_batch(batch)

    async def try_sending_batch(self, batch: list[PendingMail]) -> int:
        """Try to send these e-mails concurrently and return the number of attempts. Raise MailServerUnavailable."""
        outcomes = await asyncio.gather(*map(self.try_sending_if_due, batch), return_exceptions=True)
        for outcome in outcomes:
            if isinstance(outcome, BaseException):
                raise outcome
        return sum(outcome is True for outcome in outcomes)

    def _create_delivery(self, pending: PendingMail) -> EmailDelivery:
        return EmailDelivery(pending.message_id, UUID(pending.subject), pending.member, self.now, pending.sending)

    async def _try_sending(self, work: UnitOfWork, pending: PendingMail, delivery: EmailDelivery | None) -> bool:
        mail = await pending.compose(work, self.settings)
        server = await SmtpConnection.connect(self.settings) if mail else None
        try:
            should_send = await self._record_attempt(work, pending, delivery)
            outcome = await self._send_email(pending, mail, server) if should_send else "given-up"
            MAIL_COUNTERS_BY_OUTCOME[outcome].inc()
            return should_send
        finally:
            if server:
                await server.close()

    async def _send_email(self, pending: PendingMail, mail: EmailMessage | None, server: SmtpConnection | None) -> str:
        """Send the e-mail, and record and return the outcome.

        A missing address is a permanent failure for an applicant, because it means that the applicant's data was
        erased. For a commission member the e-mail is retried, because the member may still provide an address.
        """
        if mail is None or server is None:
            return await self._record_failure(pending, NO_ADDRESS_FAILURE_REASON, permanent=pending.member is None)
        try:
            await server.send_email(mail)
        except EmailSendFailed as failure:
            CHANNEL_COUNTERS["email", "refused"].inc()
            return await self._record_failure(pending, failure.reason, permanent=failure.permanent)
        CHANNEL_COUNTERS["email", "delivered"].inc()
        return await self._record_outcome(pending, lambda delivery: delivery.mark_delivered(datetime.now(UTC)))
