"""The delivery loop of e-mail and SMS: attempts to send each pending message that is due. It runs on system time."""

import asyncio
from abc import ABC, abstractmethod
from collections.abc import Awaitable, Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from typing import ClassVar, NamedTuple
from uuid import UUID

from opentelemetry.trace import get_current_span

from services.notification.mail.domain import DeliveryChannel, MessageDelivery
from services.notification.mail.metrics import CHANNEL_COUNTERS
from services.notification.mail.pending import PendingMessage
from services.notification.mail.rules import MailRetrySettings
from services.notification.mail.smtp import MailServerUnavailable
from shared.case.refusals import UnknownApplication
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR, UnitOfWork
from shared.kernel.node import ServiceNode
from shared.kernel.store.event_store import Conflict
from shared.kernel.subscriptions.notify import sleep_after_round
from shared.kernel.subscriptions.subscription import TRANSIENT_ERRORS, EventDependencyMissing
from shared.telemetry.log import log_failure
from shared.telemetry.spans import mark_span_failed, start_span
from shared.telemetry.tracing import continue_trace, current_traceparent

POLL_SECONDS = 1.0
IDLE_POLL_SECONDS = 5.0
"""The pause while the service commits nothing. A demo keeps the short one, because its clock may jump."""
MAX_BACKOFF_SECONDS = 60.0
MAX_OUTCOME_DELAY_SECONDS = 1.0
"""How long an outcome waits for the other attempts of its batch."""
RECHECK_DELAY = timedelta(minutes=1)
"""How long to skip a message that the read model lists as pending, although it is finished or not yet due."""
TRACEPARENT_SQL = """select coalesce((select meta from events where id = $2),
  (select meta from events where subject = $1 order by position desc limit 1))::json ->> 'traceparent'"""
"""Selects the trace of the event that a message tells of, or else of the subject's latest event."""


async def run_delivery_loop(
    node: ServiceNode,
    send_pending: Callable[[datetime, dict[UUID, datetime]], Awaitable[int]],
    period: float = POLL_SECONDS,
) -> None:
    """Send pending messages forever, backing off while the mail server is unavailable."""
    pause = period
    not_before: dict[UUID, datetime] = {}
    while True:
        try:
            async with sleep_after_round(node.store, period, 0 if node.is_demonstration else IDLE_POLL_SECONDS):
                now = datetime.now(UTC)
                not_before = {message: until for message, until in not_before.items() if until > now}
                await send_pending(now, not_before)
            pause = period
        except MailServerUnavailable as error:
            log_failure("mail-server-away", error, reason=str(error), pause=pause)
            CHANNEL_COUNTERS["email", "server-away"].inc()
            pause = min(2 * pause, MAX_BACKOFF_SECONDS)
            await asyncio.sleep(pause)


class AttemptOutcome(NamedTuple):
    """`record` writes it to the message's delivery. `traceparent` names the attempt's span."""

    pending: PendingMessage
    record: Callable[[MessageDelivery, datetime], None]
    at: datetime
    traceparent: str | None


@dataclass(frozen=True)
class PendingMessageSender[SettingsT, PendingT: PendingMessage](ABC):
    """Sends a channel's messages that are due at `now`. `not_before` remembers until when each can be skipped."""

    channel: ClassVar[DeliveryChannel]
    span_name: ClassVar[str]

    node: ServiceNode
    settings: SettingsT
    now: datetime
    not_before: dict[UUID, datetime]
    _outcomes: list[AttemptOutcome] = field(default_factory=list)

    @property
    @abstractmethod
    def rules(self) -> MailRetrySettings: ...

    @abstractmethod
    def _create_delivery(self, pending: PendingT) -> MessageDelivery: ...

    @abstractmethod
    async def _try_sending(self, work: UnitOfWork, pending: PendingT, delivery: MessageDelivery | None) -> bool:
        """Record an attempt, send the message and queue the outcome. Return True if an attempt was made."""

    def is_postponed(self, pending: PendingT) -> bool:
        return self.not_before.get(pending.message_id, self.now) > self.now

    async def try_sending_batch(self, batch: Sequence[PendingT]) -> int:
        """Attempt these messages concurrently, and return the number of attempts. Raise MailServerUnavailable.

        Their outcomes are committed together, because each commit wakes the readers of every service.
        """
        attempts = asyncio.gather(*map(self._try_sending_if_due, batch), return_exceptions=True)
        try:
            while not attempts.done() or self._outcomes:
                await asyncio.wait([attempts], timeout=MAX_OUTCOME_DELAY_SECONDS)
                await self._commit_queued_outcomes()
        finally:
            attempts.cancel()
        for result in attempts.result():
            if isinstance(result, BaseException):
                raise result
        return sum(result is True for result in attempts.result())

    async def _commit_queued_outcomes(self) -> None:
        if outcomes := self._outcomes.copy():
            self._outcomes.clear()
            with self._postpone_on_error(*(outcome.pending for outcome in outcomes)):
                await self._commit_outcomes(outcomes)

    async def _try_sending_if_due(self, pending: PendingT) -> bool:
        work = await self.node.begin_unit_of_work()
        with self._postpone_on_error(pending):
            delivery = await work.find_aggregate(MessageDelivery, self._get_delivery_id(pending))
            if delivery and not delivery.is_next_attempt_due(self.now, self.rules):
                self._postpone(pending, delivery.next_attempt_at(self.rules))
                return False
            self.not_before.pop(pending.message_id, None)
            traceparent = await work.store.pool.fetchval(TRACEPARENT_SQL, pending.subject, pending.message_id)
            with continue_trace(traceparent), start_span(self.span_name, subjects=[pending.subject]):
                if delivery:  # It may be given up now, which is published.
                    await work.load_stream_heads([pending.subject])
                return await self._try_sending(work, pending, delivery)
        return False

    @contextmanager
    def _postpone_on_error(self, *messages: PendingMessage) -> Iterator[None]:
        try:
            yield
        except MailServerUnavailable:
            raise
        except (*TRANSIENT_ERRORS, Conflict, EventDependencyMissing, UnknownApplication):
            pass  # A concurrent worker, a transient error or a missing event: try again in the next round.
        except Exception as error:
            for pending in messages:
                log_failure("mailing-failed", error, subject=pending.subject, channel=self.channel)
                self._postpone(pending, self.now)

    def _get_delivery_id(self, pending: PendingMessage) -> str:
        return MessageDelivery.create_id(pending.message_id, self.channel)

    def _postpone(self, pending: PendingMessage, until: datetime) -> None:
        self.not_before[pending.message_id] = max(until, self.now + RECHECK_DELAY)

    async def _record_attempt(self, work: UnitOfWork, pending: PendingT, delivery: MessageDelivery | None) -> bool:
        """Commit an attempt before it is made. Return False if the delivery was given up instead."""
        should_send = delivery.start_delivery_attempt(self.now, self.rules) if delivery else True
        work.save_aggregate(delivery or self._create_delivery(pending))
        await work.commit()
        return should_send

    def _queue_failure(self, pending: PendingT, reason: str, *, permanent: bool) -> None:
        mark_span_failed(get_current_span(), "DeliveryFailed")
        self._queue_outcome(
            pending, lambda delivery, at: delivery.record_failed_attempt(reason, at, self.rules, permanent=permanent)
        )

    def _queue_outcome(self, pending: PendingT, record: Callable[[MessageDelivery, datetime], None]) -> None:
        self._outcomes.append(AttemptOutcome(pending, record, datetime.now(UTC), current_traceparent()))

    async def _commit_outcomes(self, outcomes: Sequence[AttemptOutcome]) -> list[MessageDelivery]:
        streams = [self._get_delivery_id(outcome.pending) for outcome in outcomes]
        deliveries: list[MessageDelivery] = []

        async def save_delivery_outcome(work: UnitOfWork) -> str:
            await work.load_stream_heads(outcome.pending.subject for outcome in outcomes)
            await work.prefetch_events((), streams)
            deliveries[:] = [await work.load_aggregate(MessageDelivery, stream) for stream in streams]
            for outcome, delivery in zip(outcomes, deliveries, strict=True):
                outcome.record(delivery, outcome.at)
                with continue_trace(outcome.traceparent):
                    work.save_aggregate(delivery)
            return ""

        with continue_trace(outcomes[0].traceparent if len(outcomes) == 1 else None):
            await self.node.execute_command(save_delivery_outcome, SYSTEM_ACTOR)
        return deliveries
