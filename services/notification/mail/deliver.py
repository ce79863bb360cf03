"""The mail loop: attempts to send pending e-mails and records each outcome. It runs on system time."""

import asyncio
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from email.message import EmailMessage
from uuid import UUID

from services.notification.cabinet.projections import SERVICE
from services.notification.mail.domain import DELIVERY_OUTCOMES, Delivery
from services.notification.mail.pending import MailSource, PendingMail
from services.notification.mail.rules import load_mail_rules
from services.notification.mail.smtp import MailServerUnavailable, SendFailed, SmtpConnection
from services.notification.settings import MailSettings
from shared.case.refusals import UnknownApplication
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR, UnitOfWork
from shared.kernel.node import Node
from shared.kernel.store.event_store import Conflict
from shared.kernel.subscriptions.subscription import TRANSIENT_ERRORS, DependencyMissing
from shared.telemetry.log import log_failure
from shared.telemetry.metrics import MAIL_ATTEMPTS
from shared.telemetry.spans import start_span

POLL_SECONDS = 1.0
MAX_BACKOFF_SECONDS = 60.0
RECHECK_DELAY = timedelta(minutes=1)
"""How long to skip a message that is still listed as pending although it is finished or not yet due."""
MAX_CONCURRENT_SENDS = 8
NO_ADDRESS = "no-address"
OUTCOME_COUNTERS = {outcome: MAIL_ATTEMPTS.labels(SERVICE, outcome) for outcome in DELIVERY_OUTCOMES}


async def run_mail_loop(
    node: Node, settings: MailSettings, sources: Sequence[MailSource], period: float = POLL_SECONDS
) -> None:
    """Send pending e-mails forever, backing off while the mail server is unavailable."""
    pause, not_before = period, dict[UUID, datetime]()
    while True:
        try:
            await send_pending_mail(node, settings, sources, datetime.now(UTC), not_before)
            pause = period
        except MailServerUnavailable as error:
            log_failure("mail-server-away", error, pause=pause)
            pause = min(2 * pause, MAX_BACKOFF_SECONDS)
        await asyncio.sleep(pause)


async def send_pending_mail(
    node: Node,
    settings: MailSettings,
    sources: Sequence[MailSource],
    now: datetime,
    not_before: dict[UUID, datetime] | None = None,
) -> int:
    """Attempt every due e-mail, a few at a time, and return the number of attempts.

    A failed message does not block others. `not_before` remembers until when each message can be skipped. Raise
    MailServerUnavailable if the server cannot be reached; no attempt is recorded then.
    """
    attempts, mail_round = 0, MailRound(node, settings, now, {} if not_before is None else not_before)
    for source in sources:
        group: list[PendingMail] = []
        async for pending in source(node, now):
            if not mail_round.is_postponed(pending):
                group.append(pending)
            if len(group) == MAX_CONCURRENT_SENDS:
                attempts += await mail_round.attempt_batch(group)
                group = []
        attempts += await mail_round.attempt_batch(group)
    return attempts


@dataclass(frozen=True, slots=True)
class MailRound:
    """One pass over all pending e-mails."""

    node: Node
    settings: MailSettings
    now: datetime
    not_before: dict[UUID, datetime]

    def is_postponed(self, pending: PendingMail) -> bool:
        return self.not_before.get(pending.message_id, self.now) > self.now

    async def attempt_batch(self, batch: list[PendingMail]) -> int:
        """Attempt these e-mails concurrently and return how many were attempted. Raise MailServerUnavailable."""
        outcomes = await asyncio.gather(*(self._attempt_if_due(pending) for pending in batch), return_exceptions=True)
        for outcome in outcomes:
            if isinstance(outcome, BaseException):
                raise outcome
        return sum(outcome is True for outcome in outcomes)

    async def _attempt_if_due(self, pending: PendingMail) -> bool:
        """Attempt one e-mail if it is due. Return True if an attempt was made."""
        work = await self.node.begin_work()
        try:
            delivery = await work.find(Delivery, Delivery.create_id(pending.message_id))
            if delivery and not delivery.is_due(self.now, load_mail_rules()):
                self.not_before[pending.message_id] = max(
                    delivery.next_attempt_at(load_mail_rules()), self.now + RECHECK_DELAY
                )
                return False
            self.not_before.pop(pending.message_id, None)
            with start_span("mail"):
                return await self._attempt(work, pending, delivery)
        except MailServerUnavailable:
            raise
        except (*TRANSIENT_ERRORS, Conflict, DependencyMissing, UnknownApplication):
            return False  # A concurrent worker, a transient error or a missing event: try again in the next round.
        except Exception as error:
            log_failure("mailing-failed", error, subject=pending.subject)
            return False

    async def _attempt(self, work: UnitOfWork, pending: PendingMail, delivery: Delivery | None) -> bool:
        """Connect to the server, record the attempt, send the e-mail and record the outcome.

        Raise MailServerUnavailable.
        """
        await work.prepare_to_record(pending.subject)
        mail = await pending.compose(work, self.settings)
        server = await SmtpConnection.connect(self.settings) if mail else None
        try:
            should_send = delivery.attempt(self.now, load_mail_rules()) if delivery else True
            delivery = delivery or Delivery(pending.message_id, UUID(pending.subject), pending.member, self.now)
            work.save(delivery)
            await work.commit()
            if should_send:
                await self._send(pending, mail, server)
            else:
                OUTCOME_COUNTERS[delivery.outcome].inc()
            return should_send
        finally:
            if server:
                await server.close()

    async def _send(self, pending: PendingMail, mail: EmailMessage | None, server: SmtpConnection | None) -> None:
        """Send the e-mail and record the outcome.

        A missing address is permanent for an applicant, who must have been erased. A member may still provide one.
        """
        try:
            if mail is None or server is None:
                raise SendFailed(NO_ADDRESS, permanent=pending.member is None)
            await server.send(mail)
        except SendFailed as failure:
            reason, permanent = failure.reason, failure.permanent
            await self._record_outcome(
                pending, lambda d: d.fail(reason, datetime.now(UTC), load_mail_rules(), permanent=permanent)
            )
        else:
            await self._record_outcome(pending, lambda d: d.deliver(datetime.now(UTC)))

    async def _record_outcome(self, pending: PendingMail, apply_outcome: Callable[[Delivery], None]) -> None:
        async def record(work: UnitOfWork) -> str:
            await work.prepare_to_record(pending.subject)
            delivery = await work.load(Delivery, Delivery.create_id(pending.message_id))
            apply_outcome(delivery)
            work.save(delivery)
            return delivery.outcome

        performed = await self.node.execute(record, SYSTEM_ACTOR)
        OUTCOME_COUNTERS[performed.result].inc()
