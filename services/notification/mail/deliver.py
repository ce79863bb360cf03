"""Sends pending e-mails and records each outcome."""

from collections.abc import AsyncIterator, Sequence
from datetime import datetime
from email.message import EmailMessage
from functools import partial
from uuid import UUID

from services.notification.mail.domain import MessageDelivery
from services.notification.mail.loop import POLL_SECONDS, AttemptOutcome, PendingMessageSender, run_delivery_loop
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
    await run_delivery_loop(node, partial(send_pending_mail, node, settings, sources), period)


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
        """Attempt every due e-mail, and return the number of attempts. A failed message does not block others.

        A batch has one e-mail for each recipient and subject, so that those about one case are first attempted in order.
        """
        attempts = 0
        batch: dict[tuple[str, UUID | None], PendingMail] = {}
        async for pending in messages:
            if self.is_postponed(pending):
                continue
            if len(batch) == MAX_CONCURRENT_SENDS or (pending.subject, pending.member) in batch:
                attempts += await self.try_sending_batch(list(batch.values()))
                batch = {}
            batch[pending.subject, pending.member] = pending
        return attempts + await self.try_sending_batch(list(batch.values()))

    def _create_delivery(self, pending: PendingMail) -> MessageDelivery:
        return MessageDelivery(pending.message_id, UUID(pending.subject), pending.member, self.now, pending.sending)

    async def _try_sending(self, work: UnitOfWork, pending: PendingMail, delivery: MessageDelivery | None) -> bool:
        mail = await pending.compose(work, self.settings)
        server = await SmtpConnection.connect(self.settings) if mail else None
        try:
            if should_send := await self._record_attempt(work, pending, delivery):
                await self._send_email(pending, mail, server)
            else:
                MAIL_COUNTERS_BY_OUTCOME["given-up"].inc()
            return should_send
        finally:
            if server:
                await server.close()

    async def _send_email(self, pending: PendingMail, mail: EmailMessage | None, server: SmtpConnection | None) -> None:
        """A missing address is a permanent failure for an applicant, because it means that their data was erased.

        For a commission member the e-mail is retried, because the member may still provide an address.
        """
        if mail is None or server is None:
            self._queue_failure(pending, NO_ADDRESS_FAILURE_REASON, permanent=pending.member is None)
            return
        try:
            await server.send_email(mail)
        except EmailSendFailed as failure:
            CHANNEL_COUNTERS["email", "refused"].inc()
            self._queue_failure(pending, failure.reason, permanent=failure.permanent)
        else:
            CHANNEL_COUNTERS["email", "delivered"].inc()
            self._queue_outcome(pending, MessageDelivery.mark_delivered)

    async def _commit_outcomes(self, outcomes: Sequence[AttemptOutcome]) -> list[MessageDelivery]:
        deliveries = await super()._commit_outcomes(outcomes)
        for delivery in deliveries:
            MAIL_COUNTERS_BY_OUTCOME[delivery.outcome].inc()
        return deliveries
