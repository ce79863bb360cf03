"""When and to which numbers an SMS is sent, and why it can fail. Times are system time."""

import re
from datetime import datetime, time, timedelta
from functools import cache
from pathlib import Path
from typing import Literal

from services.notification.mail.rules import MailRetrySettings
from shared.calendar.today import DEFAULT_TIME_ZONE
from shared.texts.bundled_yaml import load_bundled_yaml

KAZAKH_MOBILE_PATTERN = re.compile(r"\+7(70[0-9]|747|77[0-9])[0-9]{7}")
MIN_VALIDITY = timedelta(minutes=30)

SmsFailureReason = Literal[
    "no-mobile", "daily-limit", "gateway-away", "gateway-refused", "no-outcome", "rejected", "undeliverable"
]
"""The reasons of `SmsNotDelivered`, which docs/operations/sms.md explains."""


class SmsRules(MailRetrySettings):
    from_hour: int
    until_hour: int

    def find_sending_time(self, now: datetime) -> datetime:
        """Return `now` by day, and the next morning at night."""
        opening = _at_local_hour(now, self.from_hour)
        return max(now, opening) if now < _at_local_hour(now, self.until_hour) else opening + timedelta(days=1)

    def compute_validity(self, now: datetime) -> timedelta:
        """Return how long the provider may try to deliver an SMS, so that a delayed one does not come at night."""
        return max(_at_local_hour(now, self.until_hour) - now, MIN_VALIDITY)


def _at_local_hour(now: datetime, hour: int) -> datetime:
    return datetime.combine(now.astimezone(DEFAULT_TIME_ZONE).date(), time(hour), DEFAULT_TIME_ZONE)


@cache
def load_sms_rules() -> SmsRules:
    return SmsRules.model_validate(load_bundled_yaml(Path(__file__).parents[1] / "sms.yaml"))
