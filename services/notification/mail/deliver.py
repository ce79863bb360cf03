"""The mail loop: attempts to send pending e-mails and records each outcome. It runs on system time."""

import asyncio
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from email.message import EmailMessage
from uuid import UUID

from services.notification.cabinet.projections import SERVICE_NAME
from services.notification.mail.domain import DELIVERY_OUTCOMES, EmailDelivery
from services.notification.mail.pending import PendingMail, PendingMailIteratorFactory
from services.notification.mail.rules import load_mail_retry_settings
from services.notification.mail.smtp import EmailSendFailed, MailServerUnavailable, SmtpConnection
from services.notification.settings import MailSettings
from shared.case.refusals import UnknownApplication
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR, UnitOfWork
from shared.kernel.node import ServiceNode
from shared.kernel.store.event_store import Conflict
from shared.kernel.subscriptions.subscription import TRANSIENT_ERRORS, EventDependencyMissing
from shared.telemetry.log import log_failure
from shared.telemetry.metrics import MAIL_ATTEMPTS
from shared.telemetry.spans import start_span

POLL_SECONDS = 1.0
MAX_BACKOFF_SECONDS = 60.0
PENDING_MAIL_RECHECK_DELAY = timedelta(minutes=1)
"""How long to skip an e-mail that the read model lists as pending, although its delivery is finished or not yet due."""
MAX_CONCURRENT_SENDS = 8
NO_ADDRESS_FAILURE_REASON = "no-address"
MAIL_COUNTERS_BY_OUTCOME = {outcome: MAIL_ATTEMPTS.labels(SERVICE_NAME, outcome) for outcome in DELIVERY_OUTCOMES}


async def run_mail_loop(
    node: ServiceNode,
    settings: MailSettings,
    sources: Sequence[PendingMailIteratorFactory],
    period: float = POLL_SECONDS,
) -> None:
    """Send pending e-mails forever, backing off while the mail server is unavailable."""
    pause, not_before = period, dict[UUID, datetime]()
    while True:
        try:
            await send_pending_mail(node, settings, sources, datetime.now(UTC), not_before)
            pause = period
        except MailServerUnavailable as error:
            log_failure("mail-server-away", error, reason=str(error), pause=pause)
            pause = min(2 * pause, MAX_BACKOFF_SECONDS)
        await asyncio.sleep(pause)


async def send_pending_mail(
    node: ServiceNode,
    settings: MailSettings,
    sources: Sequence[PendingMailIteratorFactory],
    now: datetime,
    not_before: dict[UUID, datetime] | None = None,
) -> int:
    """Attempt every due e-mail, a few at a time, and return the number of attempts.

    A failed message does not block others. `not_before` remembers until when each message can be skipped. Raise
    MailServerUnavailable if the server cannot be reached; no attempt is recorded then.
    """
    attempts, mail_round = 0, PendingEmailSender(node, settings, now, {} if not_before is None else not_before)
    for source in sources:
        group: list[PendingMail] = []
        async for pending in source(node, now):
            if not mail_round.is_email_postponed(pending):
                group.append(pending)
            if len(group) == MAX_CONCURRENT_SENDS:
                attempts += await mail_round.try_sending_batch(group)
                group = []
        attempts += await mail_round.try_sending_batch(group)
    return attempts


@dataclass(frozen=True, slots=True)
class PendingEmailSender:
    """One pass over all pending e-mails."""

    node: ServiceNode
    settings: MailSettings
    now: datetime
    not_before: dict[UUID, datetime]

    def is_email_postponed(self, pending: PendingMail) -> bool:
        return self.not_before.get(pending.message_id, self.now) > self.now

    async def try_sending_batch(self, batch: list[PendingMail]) -> int:
        """Try to send these e-mails concurrently and return the number of attempts. Raise MailServerUnavailable."""
        outcomes = await asyncio.gather(
            *(self._try_sending_email_if_due(pending) for pending in batch), return_exceptions=True
        )
        for outcome in outcomes:
            if isinstance(outcome, BaseException):
                raise outcome
        return sum(outcome is True for outcome in outcomes)

    async def _try_sending_email_if_due(self, pending: PendingMail) -> bool:
        """Try to send one e-mail if it is due. Return True if an attempt was made."""
        work = await self.node.begin_unit_of_work()
        try:
            delivery = await work.find_aggregate(EmailDelivery, EmailDelivery.create_id(pending.message_id))
            if delivery and not delivery.is_next_attempt_due(self.now, load_mail_retry_settings()):
                self.not_before[pending.message_id] = max(
                    delivery.next_attempt_at(load_mail_retry_settings()), self.now + PENDING_MAIL_RECHECK_DELAY
                )
                return False
            self.not_before.pop(pending.message_id, None)
            with start_span("mail", subjects=[pending.subject]):
                return await self._try_sending_email(work, pending, delivery)
        except MailServerUnavailable:
            raise
        except (*TRANSIENT_ERRORS, Conflict, EventDependencyMissing, UnknownApplication):
            return False  # A concurrent worker, a transient error or a missing event: try again in the next round.
        except Exception as error:
            log_failure("mailing-failed", error, subject=pending.subject)
            return False

    async def _try_sending_email(self, work: UnitOfWork, pending: PendingMail, delivery: EmailDelivery | None) -> bool:
        """Connect to the server, record the attempt, send the e-mail and record the outcome.

        Raise MailServerUnavailable.
        """
        await work.load_stream_version_before_append(pending.subject)
        mail = await pending.compose(work, self.settings)
        server = await SmtpConnection.connect(self.settings) if mail else None
        try:
            should_send = delivery.start_delivery_attempt(self.now, load_mail_retry_settings()) if delivery else True
            delivery = delivery or EmailDelivery(
                pending.message_id, UUID(pending.subject), pending.member, self.now, pending.sending
            )
            work.save_aggregate(delivery)
            await work.commit()
            if should_send:
                await self._send_email_and_record_outcome(pending, mail, server)
            else:
                MAIL_COUNTERS_BY_OUTCOME[delivery.outcome].inc()
            return should_send
        finally:
            if server:
                await server.close()

    async def _send_email_and_record_outcome(
        self, pending: PendingMail, mail: EmailMessage | None, server: SmtpConnection | None
    ) -> None:
        """Send the e-mail and record whether it was delivered.

        A missing address is a permanent failure for an applicant, because it means that the applicant's data was
        erased. For a commission member the e-mail is retried, because the member may still provide an address.
        """
        try:
            if mail is None or server is None:
                raise EmailSendFailed(NO_ADDRESS_FAILURE_REASON, permanent=pending.member is None)
            await server.send_email(mail)
        except EmailSendFailed as failure:
            reason, permanent = failure.reason, failure.permanent
            await self._record_delivery_outcome(
                pending,
                lambda d: d.record_failed_attempt(
                    reason, datetime.now(UTC), load_mail_retry_settings(), permanent=permanent
                ),
            )
        else:
            await self._record_delivery_outcome(pending, lambda d: d.mark_delivered(datetime.now(UTC)))

    async def _record_delivery_outcome(
        self, pending: PendingMail, apply_outcome: Callable[[EmailDelivery], None]
    ) -> None:
        async def save_delivery_outcome(work: UnitOfWork) -> str:
            await work.load_stream_version_before_append(pending.subject)
            delivery = await work.load_aggregate(EmailDelivery, EmailDelivery.create_id(pending.message_id))
            apply_outcome(delivery)
            work.save_aggregate(delivery)
            return delivery.outcome

        performed = await self.node.execute_command(save_delivery_outcome, SYSTEM_ACTOR)
        MAIL_COUNTERS_BY_OUTCOME[performed.result].inc()
