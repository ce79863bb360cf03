"""A test helper that schedules a sitting for one application and runs the mail loop for its letters."""

from datetime import UTC, datetime, timedelta
from uuid import UUID, uuid4

from services.notification.convocation import mails
from services.notification.mail.deliver import PendingEmailSender
from services.notification.settings import MailSettings
from shared.contracts.commission import SittingScheduled
from shared.contracts.common import PublicFact
from shared.contracts.intake import ContactGiven
from shared.contracts.personal import Personal
from shared.texts.languages import Language
from tests.notification.fake_smtp import FakeSmtpServer
from tests.notification.harness import NotificationHarness
from tests.notification.story import BODY, CaseStory, utc

CONVENED_AT = utc(11, 27, 4)
STARTS_AT = utc(12, 5, 5)


class SittingScenario:
    """A sitting with two members, Asel and Dana, and a fake mail server."""

    def __init__(self, harness: NotificationHarness, story: CaseStory, server: FakeSmtpServer) -> None:
        self.harness, self.story, self.server = harness, story, server
        self.sitting, self.asel, self.dana = uuid4(), uuid4(), uuid4()
        self.settings = MailSettings(host="127.0.0.1", port=server.port, sender="cabinet@reglament.example")
        self.versions: dict[UUID, int] = {}

    async def receive_event(self, source: str, subject: UUID, event: PublicFact) -> None:
        self.versions[subject] = self.versions.get(subject, 0) + 1
        keys = await self.harness.vault.load_keys([subject])
        await self.story.deliver(self.story._build_row(source, str(subject), self.versions[subject], event, keys))

    async def schedule_sitting(self, application: UUID | None = None) -> None:
        event = SittingScheduled(
            happened_at=CONVENED_AT,
            body=BODY,
            starts_at=STARTS_AT,
            place="каб. 12",
            agenda=(application or self.story.application,),
            members=(self.asel, self.dana),
            announces_agenda=True,
        )
        await self.receive_event("commission", self.sitting, event)

    async def give_address(self, member: UUID, email: str, language: Language = "en") -> None:
        await self.harness.vault.create_key(member)
        contact_given = ContactGiven(
            happened_at=CONVENED_AT, email=Personal(person=member, text=email), language=language
        )
        await self.receive_event("intake", member, contact_given)

    async def run_mail_round(self, legal_time: datetime, after: timedelta = timedelta()) -> int:
        """Run one mail round at this legal time, `after` from now in system time. Return the number of attempts."""
        await self.harness.wait_until_idle()
        self.harness.clock.at = legal_time
        round_ = PendingEmailSender(self.harness.node, self.settings, datetime.now(UTC) + after, {})
        return await round_.try_sending_batch(
            [parcel async for parcel in mails.iter_pending_mail(self.harness.node, round_.now)]
        )

    async def delivery_outcomes(self) -> list[tuple[str, str]]:
        rows = await self.harness.store.read_stream(f"notification:{self.sitting}")
        return [(row.type, "asel" if str(self.asel) in row.data else "dana") for row in rows]
