"""Sends pending SMS, each at most once, and records whether the gateway accepted them."""

from datetime import UTC, datetime
from logging import WARNING
from uuid import UUID

from services.notification.cabinet.messages import find_applicant_message
from services.notification.cabinet.turns import find_turn_of_notice
from services.notification.mail.domain import MessageDelivery
from services.notification.mail.loop import PendingMessageSender
from services.notification.mail.metrics import CHANNEL_COUNTERS
from services.notification.mail.pending import PendingMessage
from services.notification.settings import SmsSettings
from services.notification.sms.api import build_report_url
from services.notification.sms.kannel import SmsSendFailed, send_sms
from services.notification.sms.projections import count_sms_of_last_day, fetch_pending_sms
from services.notification.sms.rules import SmsRules, load_sms_rules
from services.notification.sms.selection import find_mobile_number, is_still_current
from services.notification.sms.texts import compose_sms_text
from shared.case.case import Case
from shared.case.loading import load_case
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.node import ServiceNode
from shared.telemetry.log import log


async def send_pending_sms(
    node: ServiceNode, settings: SmsSettings, now: datetime, not_before: dict[UUID, datetime]
) -> int:
    """Attempt every due SMS, one at a time, and return the number of attempts.

    Each gets the time of its own attempt, because a slow gateway can make one pass last into the night.
    """
    attempts = 0
    started_at = datetime.now(UTC)
    for pending in await fetch_pending_sms(node.store, now):
        sender = PendingSmsSender(node, settings, now + (datetime.now(UTC) - started_at), not_before)
        if not sender.is_postponed(pending):
            attempts += await sender.try_sending_batch([pending])
    return attempts


class PendingSmsSender(PendingMessageSender[SmsSettings, PendingMessage]):
    channel = "sms"
    span_name = "sms"

    @property
    def rules(self) -> SmsRules:
        return load_sms_rules()

    def _create_delivery(self, pending: PendingMessage) -> MessageDelivery:
        return MessageDelivery(pending.message_id, UUID(pending.subject), None, self.now, channel="sms")

    async def _try_sending(self, work: UnitOfWork, pending: PendingMessage, delivery: MessageDelivery | None) -> bool:
        case = await load_case(work, pending.subject)
        text = await _compose_if_current(work, case, pending.message_id)
        phone = find_mobile_number(case, pending.message_id)
        sending_time = self.rules.find_sending_time(self.now)
        if text is None or (phone and sending_time > self.now):
            self._postpone(pending, sending_time)
            return False
        is_over_limit = await count_sms_of_last_day(self.node.store, self.now) >= self.settings.daily_limit
        if not await self._record_attempt(work, pending, delivery):
            return False
        if phone is None:
            self._queue_failure(pending, "no-mobile", permanent=True)
        elif is_over_limit:
            self._queue_refusal(pending, SmsSendFailed("daily-limit", "SMS_DAILY_LIMIT"))
        else:
            await self._send_sms(pending, phone, text)
        return True

    async def _send_sms(self, pending: PendingMessage, phone: str, text: str) -> None:
        report_url = build_report_url(self.settings.report_address, self.node.document_secret, pending.message_id)
        try:
            await send_sms(self.settings, phone, text, report_url, self.rules.compute_validity(self.now))
        except SmsSendFailed as failure:
            self._queue_refusal(pending, failure)
        else:
            CHANNEL_COUNTERS["sms", "accepted"].inc()
            self._queue_outcome(pending, MessageDelivery.mark_accepted)

    def _queue_refusal(self, pending: PendingMessage, failure: SmsSendFailed) -> None:
        log("sms-failed", level=WARNING, subject=pending.subject, reason=failure.reason, detail=failure.detail)
        CHANNEL_COUNTERS["sms", "refused"].inc()
        self._queue_failure(pending, failure.reason, permanent=not failure.can_retry)


async def _compose_if_current(work: UnitOfWork, case: Case, message_id: UUID) -> str | None:
    """Check the message again, because the read model may lag, and does not know whether a deadline has passed."""
    message = find_applicant_message(case, message_id)
    if message is None or not is_still_current(case, message):
        return None
    if (turn := find_turn_of_notice(case, message_id)) and turn.due and turn.due < work.now:
        return None
    return await compose_sms_text(work, case, message)
