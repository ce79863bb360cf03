"""What became of a notice's e-mail and SMS, and how long a clerk waits for them."""

from datetime import datetime
from typing import Literal
from uuid import UUID

from services.notification.deadline.rules import load_reminder_rules
from services.notification.mail.deliver import NO_ADDRESS_FAILURE_REASON
from services.notification.mail.domain import DeliveryChannel
from services.notification.mail.selection import is_emailed
from services.notification.sms.selection import is_excluded_from_sms
from services.notification.sms.texts import has_sms_text
from services.notification.tracking.notices import Notice
from shared.calendar.deadline import compute_deadline
from shared.case.case import Case
from shared.case.delivery.record import is_text_only_in_cabinet
from shared.contracts.delivery import SmsAccepted, SmsDelivered, SmsNotDelivered
from shared.contracts.notification import NoticeDelivered, NoticeNotDelivered

ChannelOutcome = Literal["accepted", "delivered", "no-address", "failed"]
LOOP_BY_CHANNEL: dict[DeliveryChannel, str] = {"email": "mail", "sms": "sms"}


def find_channel_outcomes(case: Case, notice: UUID) -> dict[DeliveryChannel, ChannelOutcome]:
    """A channel that has not been tried, or is still being retried, is left out."""
    outcomes: dict[DeliveryChannel, ChannelOutcome] = {}
    about_notice = (event for event in case.events.values() if vars(event.body).get("message") == notice)
    for event in sorted(about_notice, key=lambda event: event.version):
        match event.body:
            case NoticeDelivered():
                outcomes["email"] = "delivered"
            case NoticeNotDelivered(reason=reason):
                outcomes["email"] = "no-address" if reason == NO_ADDRESS_FAILURE_REASON else "failed"
            case SmsAccepted():
                outcomes.setdefault("sms", "accepted")
            case SmsDelivered():
                outcomes["sms"] = "delivered"
            case SmsNotDelivered(reason=reason):
                outcomes["sms"] = "no-address" if reason == "no-mobile" else "failed"
    return outcomes


def list_channels_worth_waiting_for(case: Case, notice: Notice) -> list[DeliveryChannel]:
    """Return the channels that may still deliver the notice, if the installation has them."""
    if is_text_only_in_cabinet(case, notice.id):
        return []
    outcomes = find_channel_outcomes(case, notice.id)
    has_sms = has_sms_text(notice.message["template"]) and not is_excluded_from_sms(case, notice.message)
    is_used: dict[DeliveryChannel, bool] = {"email": is_emailed(case, notice.message), "sms": has_sms}
    return [channel for channel in is_used if is_used[channel] and outcomes.get(channel, "accepted") == "accepted"]


def calculate_end_of_wait(case: Case, notice: Notice) -> datetime:
    return compute_deadline(notice.trigger.at, load_reminder_rules().hand_over_after, case.calendar).at
