"""The counters of e-mails and SMS. Each exists from the start, so that Prometheus sees its first increase."""

from services.notification.cabinet.projections import SERVICE_NAME
from services.notification.mail.domain import DELIVERY_OUTCOMES
from shared.telemetry.metrics import CHANNEL_ANSWERS, MAIL_ATTEMPTS

ANSWERS_BY_CHANNEL = {"email": ("delivered", "refused", "server-away"), "sms": ("accepted", "delivered", "refused")}

MAIL_COUNTERS_BY_OUTCOME = {outcome: MAIL_ATTEMPTS.labels(SERVICE_NAME, outcome) for outcome in DELIVERY_OUTCOMES}
CHANNEL_COUNTERS = {
    (channel, answer): CHANNEL_ANSWERS.labels(SERVICE_NAME, channel, answer)
    for channel, answers in ANSWERS_BY_CHANNEL.items()
    for answer in answers
}
"""These leave out people without an address or a mobile number, who say nothing about the channel's health."""
