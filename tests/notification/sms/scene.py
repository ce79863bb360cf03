"""An application whose SMS a test sends round by round, at a chosen time of day."""

import json
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta

from fastapi import FastAPI

from services.notification.main import create_notification_app
from services.notification.settings import SmsSettings
from services.notification.sms.deliver import send_pending_sms
from services.notification.sms.projections import SMS_PROJECTION
from shared.calendar.today import DEFAULT_TIME_ZONE
from shared.contracts.payment_details import PaymentDetails, PaymentDetailsChanged
from shared.kernel.projections.projection import Projector
from shared.kernel.projections.rebuild import rebuild_read_model
from tests.notification.harness import ERLAN, SECRET, SIGNING_KEY, NotificationHarness
from tests.notification.story import CaseStory, utc

ENVIRONMENT = {"SMS_SENDER": "Akimat", "SMS_PASSWORD": "CHANGE-ME", "ADDRESS": "http://127.0.0.1:8000"}


def load_sms_settings(url: str, **variables: str) -> SmsSettings:
    settings = SmsSettings.from_environment({**ENVIRONMENT, "SMS_URL": url, **variables})
    assert settings
    return settings


def find_past_noon() -> datetime:
    """Rounds run in the past, so that a message that is recorded now is never too old, whenever the test runs."""
    return (datetime.now(UTC) - timedelta(days=2)).astimezone(DEFAULT_TIME_ZONE).replace(hour=12, minute=0, second=0)


@dataclass
class SmsScene:
    harness: NotificationHarness
    story: CaseStory
    settings: SmsSettings
    noon: datetime = field(default_factory=find_past_noon)

    def create_app(self) -> FastAPI:
        return create_notification_app(self.harness.node, SIGNING_KEY.public_key(), SECRET)

    async def refuse(self, **corrections: str) -> None:
        """Register an application, correct the applicant's details, and refuse it, which calls for one SMS."""
        await self.story.register()
        for name, value in corrections.items():
            await self.story.correct_registration(f"applicant.{name}", value)
        await self.story.refuse()

    async def change_account(self) -> None:
        changed = PaymentDetailsChanged(happened_at=utc(11, 26, 9), payment=PaymentDetails(cash=True), by=ERLAN)
        await self.story.add_event("commission", changed)

    async def project(self) -> None:
        await self.harness.wait_until_idle()
        await rebuild_read_model(Projector(SMS_PROJECTION, self.harness.store, self.harness.vault))

    async def send(self, **after_noon: float) -> int:
        """Run one round on the read model as it is, and return the number of attempts."""
        self.harness.node.document_secret = SECRET
        return await send_pending_sms(self.harness.node, self.settings, self.noon + timedelta(**after_noon), {})

    async def run_round(self, **after_noon: float) -> int:
        await self.project()
        return await self.send(**after_noon)

    async def list_outcomes(self) -> list[str]:
        """Return the published SMS events: a failure by its reason, the others by name."""
        rows = [row for row in await self.harness.published_events(self.story) if row.type.startswith("Sms")]
        return [json.loads(row.data).get("reason", row.type) for row in rows]
