"""Tests that members get invitations and reminders by e-mail, with a calendar entry, and can read them in the
portal.
"""

from collections.abc import AsyncIterator
from datetime import UTC, datetime, timedelta
from uuid import UUID, uuid4

import httpx
import pytest

from services.notification.mail.deliver import send_pending_mail
from services.notification.mail.domain import MessageDelivery
from services.notification.mail.projections import PENDING_MAIL_PROJECTION
from services.notification.main import MAIL_SOURCES, create_notification_app
from shared.contracts.commission import SittingCancelled
from shared.identity.roles import Role
from shared.kernel.projections.projection import Projector
from shared.kernel.projections.rebuild import rebuild_read_model
from shared.procedure.act import RegulationEdition
from shared.procedure.basics import TrilingualName
from shared.procedure.editions import to_published_edition
from shared.procedure.messages import MessageText
from tests.notification.fake_smtp import FakeSmtpServer
from tests.notification.harness import SECRET, SIGNING_KEY, NotificationHarness, make_token
from tests.notification.sitting import CONVENED_AT, STARTS_AT, SittingScenario
from tests.notification.story import CaseStory, utc
from tests.support.apis import build_with_borrowed_routes


@pytest.fixture
async def scenario(harness: NotificationHarness, story: CaseStory) -> AsyncIterator[SittingScenario]:
    async with FakeSmtpServer().open() as server:
        await story.register()
        yield SittingScenario(harness, story, server)


class TestSittingEmails:
    @pytest.fixture(autouse=True)
    async def scheduled_sitting(self, scenario: SittingScenario) -> None:
        await scenario.give_address(scenario.asel, "asel@example.kz")
        await scenario.schedule_sitting()

    async def test_member_with_an_address_gets_one_invitation_in_their_language(
        self, scenario: SittingScenario
    ) -> None:
        assert await scenario.run_mail_round(CONVENED_AT) == 2  # One of the two members has no address.
        [mail] = scenario.server.accepted
        assert (mail["To"], mail["Subject"]) == ("asel@example.kz", "Invitation to a sitting")
        text = mail.get_body(("plain",))
        assert text is not None
        # 5 December 2019, 05:00 UTC is 11:00 in Karaganda
        assert "Time of the sitting: 5 December 2019, 11:00. Place: каб. 12." in text.get_content()
        agenda = ["Agenda:", "1. KRG/2019/000001 · Grant for a new business idea · Пекарня"]
        assert text.get_content().splitlines()[-2:] == agenda

    async def test_invitation_links_to_the_sitting_page(
        self, scenario: SittingScenario, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setenv("ADDRESS", "https://grants.example.kz")
        await scenario.run_mail_round(CONVENED_AT)
        text = scenario.server.accepted[0].get_body(("plain",))
        assert text is not None
        assert text.get_content().splitlines()[-1] == f"https://grants.example.kz/sittings/{scenario.sitting}"

    async def test_invitation_has_an_icalendar_attachment(self, scenario: SittingScenario) -> None:
        await scenario.run_mail_round(CONVENED_AT)
        [file] = scenario.server.accepted[0].iter_attachments()
        assert (file.get_content_type(), file.get_filename()) == ("text/calendar", "sitting.ics")
        ics_text = file.get_payload(decode=True).decode()  # type: ignore[union-attr]
        assert ics_text.splitlines()[0] == "BEGIN:VCALENDAR"
        assert f"UID:{scenario.sitting}@reglament\r\nSEQUENCE:1\r\n" in ics_text
        assert "DTSTART:20191205T050000Z\r\n" in ics_text
        assert "SUMMARY:Competition commission\r\n" in ics_text
        assert "STATUS:CONFIRMED\r\n" in ics_text

    async def test_invitation_is_sent_once_and_its_delivery_is_published(self, scenario: SittingScenario) -> None:
        await scenario.run_mail_round(CONVENED_AT)
        assert await scenario.run_mail_round(CONVENED_AT) == 0
        assert await scenario.delivery_outcomes() == [("ConvocationDelivered", "asel")]

    async def test_member_is_reminded_a_day_before_the_sitting(self, scenario: SittingScenario) -> None:
        await scenario.run_mail_round(CONVENED_AT)
        assert await scenario.run_mail_round(utc(12, 4, 4, 59)) == 0
        await scenario.run_mail_round(utc(12, 4, 5))
        assert [m["Subject"] for m in scenario.server.accepted] == ["Invitation to a sitting", "Reminder of a sitting"]

    async def test_no_letter_is_sent_after_the_sitting_has_started(self, scenario: SittingScenario) -> None:
        assert await scenario.run_mail_round(STARTS_AT) == 0

    async def test_cancelling_a_sitting_cancels_its_calendar_entry(self, scenario: SittingScenario) -> None:
        await scenario.run_mail_round(CONVENED_AT)
        event = SittingCancelled(happened_at=utc(11, 28, 4), reason="Жылу жоқ.")
        await scenario.receive_event("commission", scenario.sitting, event)
        await scenario.run_mail_round(utc(11, 28, 4))
        mail = scenario.server.accepted[-1]
        assert mail["Subject"] == "The sitting will not be held as scheduled"
        [file] = mail.iter_attachments()
        ics_text = file.get_payload(decode=True).decode()  # type: ignore[union-attr]
        assert "SEQUENCE:2\r\n" in ics_text
        assert "STATUS:CANCELLED\r\n" in ics_text

    async def test_address_given_later_is_used_at_the_next_attempt(self, scenario: SittingScenario) -> None:
        await scenario.run_mail_round(CONVENED_AT)
        await scenario.give_address(scenario.dana, "dana@example.kz", "kk")
        assert await scenario.run_mail_round(CONVENED_AT, timedelta(minutes=16)) == 1
        assert scenario.server.accepted[-1]["To"] == "dana@example.kz"
        assert scenario.server.accepted[-1]["Subject"] == "Отырысқа шақыру"

    async def test_new_address_replaces_the_old_one(self, scenario: SittingScenario) -> None:
        await scenario.give_address(scenario.asel, "asel@another.kz")
        await scenario.run_mail_round(CONVENED_AT)
        assert [m["To"] for m in scenario.server.accepted] == ["asel@another.kz"]

    async def test_erased_member_gets_no_email(self, scenario: SittingScenario) -> None:
        await scenario.harness.vault.delete_key(scenario.asel)
        await scenario.run_mail_round(CONVENED_AT)
        assert scenario.server.accepted == []


class TestMailRound:
    async def test_one_mail_round_sends_to_applicants_and_members(self, scenario: SittingScenario) -> None:
        await scenario.give_address(scenario.asel, "asel@example.kz")
        await scenario.schedule_sitting()
        await scenario.harness.wait_until_idle()
        await rebuild_read_model(Projector(PENDING_MAIL_PROJECTION, scenario.harness.store, scenario.harness.vault))
        scenario.harness.clock.at = CONVENED_AT
        await send_pending_mail(scenario.harness.node, scenario.settings, MAIL_SOURCES, datetime.now(UTC))
        assert sorted(mail["To"] for mail in scenario.server.accepted) == ["aliya@example.kz", "asel@example.kz"]


class TestMissingApplication:
    async def test_letter_waits_for_the_application_that_supplies_its_text(self, scenario: SittingScenario) -> None:
        other = await scenario.harness.new_story()
        await scenario.give_address(scenario.asel, "asel@example.kz")
        await scenario.schedule_sitting(other.application)
        await scenario.run_mail_round(CONVENED_AT)
        assert scenario.server.accepted == []
        await other.register()
        await scenario.run_mail_round(CONVENED_AT)
        assert [mail["To"] for mail in scenario.server.accepted] == ["asel@example.kz"]


class TestCustomLetterText:
    async def test_invitation_uses_the_procedures_own_text(self, scenario: SittingScenario) -> None:
        custom_story, edition = await scenario.harness.new_story(), scenario.story.published.edition
        text = TrilingualName(
            kk="Күні: {starts_at:instant}", ru="Дата: {starts_at:instant}", en="Day: {starts_at:instant}"
        )
        message_text = MessageText(title=TrilingualName(kk="Келіңіз", ru="Приходите", en="Please come"), text=text)
        custom_story.published = to_published_edition(
            RegulationEdition(
                act=edition.act,
                procedure=edition.procedure.model_copy(update={"messages": {"convocation": message_text}}),
            )
        )
        await custom_story.publish_edition()
        await custom_story.register()
        await scenario.give_address(scenario.asel, "asel@example.kz")
        await scenario.schedule_sitting(custom_story.application)
        await scenario.run_mail_round(CONVENED_AT)
        [mail] = scenario.server.accepted
        assert mail["Subject"] == "Please come"


class TestLettersApi:
    @pytest.fixture(autouse=True)
    async def scheduled_sitting(self, scenario: SittingScenario) -> None:
        await scenario.schedule_sitting()
        await scenario.harness.wait_until_idle()

    async def get_letters(self, office: SittingScenario, member: UUID, *roles: Role, **params: str) -> httpx.Response:
        app = build_with_borrowed_routes(create_notification_app, office.harness.node, SIGNING_KEY.public_key(), SECRET)
        headers = {"Authorization": f"Bearer {make_token(member, *(roles or (Role.MEMBER,)))}", "Accept-Language": "ru"}
        async with httpx.AsyncClient(transport=httpx.ASGITransport(app), base_url="http://test") as client:
            return await client.get("/api/notification/v1/letters", headers=headers, params=params)

    async def test_letters_list_shows_the_invitation_and_later_the_reminder_first(
        self, scenario: SittingScenario
    ) -> None:
        scenario.harness.clock.at = CONVENED_AT
        assert [x["template"] for x in (await self.get_letters(scenario, scenario.dana)).json()["items"]] == [
            "convocation"
        ]
        scenario.harness.clock.at = utc(12, 4, 5)
        newest, first = (await self.get_letters(scenario, scenario.dana)).json()["items"]
        assert (newest["template"], newest["title"]) == ("convocation-reminder", "Напоминание о заседании")
        assert first["sitting"] == str(scenario.sitting)
        assert "Время заседания: 5 декабря 2019 г., 11:00" in first["text"].replace("\u202f", " ").replace("\xa0", " ")

    async def test_letters_list_is_paginated(self, scenario: SittingScenario) -> None:
        scenario.harness.clock.at = utc(12, 4, 5)
        first = (await self.get_letters(scenario, scenario.dana, limit="1")).json()
        second = (await self.get_letters(scenario, scenario.dana, limit="1", cursor=first["next"])).json()
        assert [x["template"] for x in (*first["items"], *second["items"])] == ["convocation-reminder", "convocation"]
        assert second["next"] is None

    async def test_member_sees_only_their_own_letters(self, scenario: SittingScenario) -> None:
        scenario.harness.clock.at = utc(12, 4, 5)
        assert (await self.get_letters(scenario, uuid4())).json()["items"] == []

    async def test_letters_list_is_forbidden_to_other_roles(self, scenario: SittingScenario) -> None:
        assert (await self.get_letters(scenario, scenario.dana, Role.CHANCELLERY)).status_code == 403


class TestDeliveryUpcast:
    def test_version_1_delivery_is_upcast_as_a_message_to_an_applicant(self) -> None:
        data: dict[str, object] = {
            "message": str(UUID(int=1)),
            "application": str(UUID(int=2)),
            "at": "2019-12-01T00:00:00Z",
        }
        MessageDelivery.Attempted.upcast_v1_v2(data)
        assert (data["subject"], data["member"], "application" in data) == (str(UUID(int=2)), None, False)
