"""Runs the mail loop one round at a time."""

from datetime import UTC, datetime, timedelta
from uuid import UUID

from services.notification.mail.deliver import send_pending_mail
from services.notification.mail.projections import PENDING_MAIL_PROJECTION
from services.notification.main import MAIL_SOURCES
from services.notification.settings import MailSettings
from shared.kernel.projections.projection import Projector
from shared.kernel.projections.rebuild import rebuild_read_model
from tests.notification.fake_smtp import FakeSmtpServer
from tests.notification.harness import NotificationHarness


async def run_mail_round(
    harness: NotificationHarness,
    smtp: FakeSmtpServer,
    after: timedelta = timedelta(),
    not_before: dict[UUID, datetime] | None = None,
) -> int:
    """Run one round of the mail loop, `after` from now, and return the number of attempts."""
    await harness.wait_until_idle()
    await rebuild_read_model(Projector(PENDING_MAIL_PROJECTION, harness.store, harness.vault))
    settings = MailSettings(host="127.0.0.1", port=smtp.port, sender="cabinet@reglament.example")
    return await send_pending_mail(harness.node, settings, MAIL_SOURCES, datetime.now(UTC) + after, not_before)
