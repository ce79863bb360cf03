"""Tests that cabinet messages are e-mailed, using a fake SMTP server on a local socket."""

import asyncio
import json
from datetime import UTC, datetime, timedelta
from itertools import count
from pathlib import Path
from uuid import UUID, uuid4

import pytest

from services.notification.mail.domain import MessageDelivery
from services.notification.mail.rules import load_mail_retry_settings
from services.notification.mail.smtp import MailServerUnavailable, SmtpConnection
from services.notification.settings import MailSettings
from shared.contracts.conversation import MessagePosted
from shared.contracts.intake import ContactGiven
from shared.contracts.result_mail import ResultCopyOrdered, ResultFileCopied
from shared.environment import ConfigurationError
from shared.telemetry.metrics import METRICS_REGISTRY
from shared.telemetry.recording import record_spans
from shared.telemetry.service import use_service_name
from shared.telemetry.spans import open_span_buffer
from shared.texts.languages import Language
from tests.notification.fake_smtp import FakeSmtpServer
from tests.notification.harness import NotificationHarness
from tests.notification.mail_round import run_mail_round
from tests.notification.story import CaseStory, utc
from tests.support.waiting import eventually

FIRST_ATTEMPT_AT = datetime(2030, 1, 7, 4, tzinfo=UTC)


async def delivery_events(harness: NotificationHarness, story: CaseStory) -> list[str]:
    """Return the names of the published delivery events."""
    names = [row.type for row in await harness.published_events(story)]
    return [name for name in names if name in ("NoticeDelivered", "NoticeNotDelivered")]


async def give_contact(
    story: CaseStory, email: str, language: Language = "kk", hour: int = 6, by: UUID | None = None
) -> None:
    """Set the contact details in the applicant's account. `by` is the actor, if it is someone else."""
    contact_given = ContactGiven(happened_at=utc(11, 25, hour, 30), email=story.personal(email), language=language)
    row = story._build_row("intake", str(story.account), 1, contact_given, await story.keys())
    await story.deliver(row._replace(meta=json.dumps({"account": str(by or story.account)})))


class TestApplicantEmail:
    @pytest.fixture(autouse=True)
    async def registered_application(self, story: CaseStory) -> None:
        await story.register()

    async def test_message_of_the_office_is_announced_without_its_text(
        self, harness: NotificationHarness, story: CaseStory, smtp: FakeSmtpServer
    ) -> None:
        await run_mail_round(harness, smtp)
        for minute, sender in enumerate(("applicant", "office")):
            message = MessagePosted(happened_at=utc(11, 25, 7, minute), sender=sender, text=story.personal("Диагноз"))
            await story.add_event("intake", message)
        assert await run_mail_round(harness, smtp) == 1
        assert smtp.accepted[-1]["Subject"] == "Новое сообщение по заявлению"
        assert "Диагноз" not in smtp.accepted[-1].get_content()

    async def test_registration_sends_one_email_with_the_application_number(
        self, harness: NotificationHarness, story: CaseStory, smtp: FakeSmtpServer
    ) -> None:
        assert await run_mail_round(harness, smtp) == 1
        [mail] = smtp.accepted
        *_, provider, service, kind, number = mail.get_content().strip().splitlines()
        assert provider.startswith("Местный исполнительный орган")
        assert service.endswith("«Дорожная карта бизнеса-2020»")
        assert (kind, number) == ("Грант на новую бизнес-идею", "KRG/2019/000001")
        assert mail["Message-ID"].endswith("@reglament.example>")
        assert await delivery_events(harness, story) == ["NoticeDelivered"]

    async def test_email_links_to_the_application(
        self, harness: NotificationHarness, story: CaseStory, smtp: FakeSmtpServer, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setenv("ADDRESS", "https://grants.example.kz")
        await run_mail_round(harness, smtp)
        assert smtp.accepted[0].get_content().endswith(f"\nhttps://grants.example.kz/cases/{story.application}\n")

    async def test_email_links_to_the_applicants_documents(
        self, harness: NotificationHarness, story: CaseStory, smtp: FakeSmtpServer, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setenv("ADDRESS", "https://grants.example.kz")
        await story.refuse()
        await run_mail_round(harness, smtp)
        receipt, refusal = (mail.get_content() for mail in smtp.accepted)
        assert "\nмотивированный отказ: https://grants.example.kz/papers#7K3Q-DM0X-RT9AB\n" in refusal
        assert "/papers#" not in receipt

    async def test_delivered_email_is_not_sent_again(
        self, harness: NotificationHarness, story: CaseStory, smtp: FakeSmtpServer
    ) -> None:
        await run_mail_round(harness, smtp)
        assert await run_mail_round(harness, smtp, timedelta(days=1)) == 0
        assert len(smtp.accepted) == 1

    async def test_busy_server_is_retried_after_a_delay(
        self, harness: NotificationHarness, story: CaseStory, smtp: FakeSmtpServer
    ) -> None:
        smtp.recipient_replies = ["451 busy"]
        assert await run_mail_round(harness, smtp) == 1
        assert await run_mail_round(harness, smtp) == 0  # not before a quarter of an hour
        assert await run_mail_round(harness, smtp, timedelta(minutes=16)) == 1
        assert len(smtp.accepted) == 1
        assert await delivery_events(harness, story) == ["NoticeDelivered"]

    async def test_retry_has_the_same_message_id(
        self, harness: NotificationHarness, story: CaseStory, smtp: FakeSmtpServer
    ) -> None:
        smtp.data_replies = ["451 busy"]
        await run_mail_round(harness, smtp)
        await run_mail_round(harness, smtp, timedelta(minutes=16))
        [first], [second] = smtp.rejected, smtp.accepted
        assert first["Message-ID"]
        assert first["Message-ID"] == second["Message-ID"]

    @pytest.mark.parametrize(
        "reply", ["550 nobody of that name", "550 5.1.1 <a@b.kz>: User unknown in relay recipient table"]
    )
    async def test_unknown_recipient_is_given_up_at_once(
        self, harness: NotificationHarness, story: CaseStory, smtp: FakeSmtpServer, reply: str
    ) -> None:
        smtp.recipient_replies = [reply]
        await run_mail_round(harness, smtp)
        assert await run_mail_round(harness, smtp, timedelta(days=1)) == 0
        assert await delivery_events(harness, story) == ["NoticeNotDelivered"]

    async def test_refusal_fails_a_span(self, harness: NotificationHarness, smtp: FakeSmtpServer) -> None:
        smtp.recipient_replies = ["550 nobody of that name"]
        with record_spans(""), use_service_name("notification"):
            buffer = open_span_buffer("notification")
            await run_mail_round(harness, smtp)
        assert [span.error for span in buffer.take_all() if span.name == "mail"] == ["DeliveryFailed"]

    async def test_permanent_refusal_is_counted_for_the_alert(
        self, harness: NotificationHarness, smtp: FakeSmtpServer
    ) -> None:
        labels = {"service": "notification", "channel": "email", "outcome": "refused"}
        before = METRICS_REGISTRY.get_sample_value("reglament_channel_answers_total", labels) or 0
        smtp.recipient_replies = ["550 nobody of that name"]
        await run_mail_round(harness, smtp)
        assert METRICS_REGISTRY.get_sample_value("reglament_channel_answers_total", labels) == before + 1

    @pytest.mark.parametrize("reply", ["554 5.7.1 relay access denied", "550 relay not permitted"])
    async def test_relay_denied_is_retried_despite_a_permanent_code(
        self, harness: NotificationHarness, story: CaseStory, smtp: FakeSmtpServer, reply: str
    ) -> None:
        smtp.recipient_replies = [reply]
        await run_mail_round(harness, smtp)
        assert await run_mail_round(harness, smtp, timedelta(minutes=16)) == 1
        assert await delivery_events(harness, story) == ["NoticeDelivered"]

    async def test_unsupported_non_ascii_address_is_given_up_at_once(
        self, harness: NotificationHarness, story: CaseStory, smtp: FakeSmtpServer
    ) -> None:
        await give_contact(story, "әсел@example.kz")
        await run_mail_round(harness, smtp)
        assert await delivery_events(harness, story) == ["NoticeNotDelivered"]

    async def test_email_uses_the_address_and_language_from_the_applicants_account(
        self, harness: NotificationHarness, story: CaseStory, smtp: FakeSmtpServer
    ) -> None:
        await give_contact(story, "new@example.kz", "en")
        await run_mail_round(harness, smtp)
        [mail] = smtp.accepted
        assert (mail["To"], mail["Content-Language"]) == ("new@example.kz", "en")

    async def test_applicant_email_ignores_an_address_set_by_the_operator(
        self, harness: NotificationHarness, story: CaseStory, smtp: FakeSmtpServer
    ) -> None:
        await give_contact(story, "office@example.kz", by=uuid4())
        await run_mail_round(harness, smtp)
        assert "office@example.kz" not in {mail["To"] for mail in smtp.accepted}

    async def test_later_correction_at_the_counter_does_not_override_the_account_address(
        self, harness: NotificationHarness, story: CaseStory, smtp: FakeSmtpServer
    ) -> None:
        await give_contact(story, "new@example.kz", "en", hour=4)
        await story.correct_registration("applicant.email", "newer@example.kz")
        await run_mail_round(harness, smtp)
        assert {(mail["To"], mail["Content-Language"]) for mail in smtp.accepted} == {("new@example.kz", "en")}

    async def test_rejected_sender_is_retried_despite_a_permanent_code(
        self, harness: NotificationHarness, story: CaseStory, smtp: FakeSmtpServer
    ) -> None:
        smtp.sender_replies = ["530 log in first"]
        await run_mail_round(harness, smtp)
        assert await run_mail_round(harness, smtp, timedelta(minutes=16)) == 1
        assert len(smtp.accepted) == 1
        assert await delivery_events(harness, story) == ["NoticeDelivered"]

    async def test_accepted_email_is_not_resent_if_quit_fails(
        self, harness: NotificationHarness, story: CaseStory, smtp: FakeSmtpServer
    ) -> None:
        smtp.quit_reply = "421 closing"
        assert await run_mail_round(harness, smtp) == 1
        assert await run_mail_round(harness, smtp, timedelta(days=1)) == 0
        assert await delivery_events(harness, story) == ["NoticeDelivered"]

    async def test_unreachable_server_does_not_use_up_attempts(
        self, harness: NotificationHarness, story: CaseStory, smtp: FakeSmtpServer
    ) -> None:
        """The limit is six attempts, but ten rounds without a server count as none."""
        unreachable = FakeSmtpServer(port=1)
        for hours in range(10):
            with pytest.raises(MailServerUnavailable):
                await run_mail_round(harness, unreachable, timedelta(hours=12 * hours))
        assert await run_mail_round(harness, smtp, timedelta(hours=121)) == 1
        assert await delivery_events(harness, story) == ["NoticeDelivered"]

    async def test_failed_email_is_skipped_until_its_retry_is_due(
        self, harness: NotificationHarness, story: CaseStory, smtp: FakeSmtpServer
    ) -> None:
        smtp.recipient_replies = ["451 busy"]
        not_before: dict[UUID, datetime] = {}
        await run_mail_round(harness, smtp, not_before=not_before)
        assert await run_mail_round(harness, smtp, not_before=not_before) == 0
        [retry_at] = not_before.values()
        assert timedelta(minutes=14) < retry_at - datetime.now(UTC) <= timedelta(minutes=15)
        assert await run_mail_round(harness, smtp, timedelta(minutes=16), not_before=not_before) == 1
        assert not not_before

    async def test_concurrent_rounds_send_an_email_once(
        self, harness: NotificationHarness, story: CaseStory, smtp: FakeSmtpServer
    ) -> None:
        await run_mail_round(
            harness, FakeSmtpServer(port=smtp.port, recipient_replies=[]), timedelta(days=-8)
        )  # Builds the read model.
        await asyncio.gather(run_mail_round(harness, smtp), run_mail_round(harness, smtp))
        assert len(smtp.accepted) == 1

    async def test_stalled_or_failed_email_does_not_hold_up_the_outcomes_of_its_batch(
        self, harness: NotificationHarness, story: CaseStory, smtp: FakeSmtpServer, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        others = [await harness.new_story() for _ in range(2)]
        for other in others:
            await other.register()
        connect, calls, may_fail = SmtpConnection.connect, count(), asyncio.Event()

        async def stall_first_connection(settings: MailSettings) -> SmtpConnection:
            if next(calls):
                return await connect(settings)
            await may_fail.wait()
            raise MailServerUnavailable

        async def are_other_outcomes_stored() -> bool:
            outcomes = [await delivery_events(harness, one) for one in (story, *others)]
            return sorted(outcomes) == [[], ["NoticeDelivered"], ["NoticeNotDelivered"]]

        monkeypatch.setattr(SmtpConnection, "connect", stall_first_connection)
        monkeypatch.setattr("services.notification.mail.loop.MAX_OUTCOME_DELAY_SECONDS", 0.05)
        smtp.recipient_replies = ["550 nobody of that name"]
        sending = asyncio.create_task(run_mail_round(harness, smtp))
        await eventually(are_other_outcomes_stored)
        may_fail.set()
        with pytest.raises(MailServerUnavailable):
            await sending

    async def test_message_older_than_a_week_is_not_emailed(
        self, harness: NotificationHarness, story: CaseStory, smtp: FakeSmtpServer
    ) -> None:
        assert await run_mail_round(harness, smtp, timedelta(days=8)) == 0


class TestDeliveryAggregate:
    """The retry delays are 15, 30, 60, 240 and 720 minutes."""

    def new_delivery(self) -> MessageDelivery:
        return MessageDelivery(UUID(int=1), UUID(int=2), None, FIRST_ATTEMPT_AT)

    def test_attempt_without_an_outcome_is_counted_and_retried(self) -> None:
        delivery = self.new_delivery()
        assert not delivery.start_delivery_attempt(
            FIRST_ATTEMPT_AT + timedelta(minutes=14, seconds=59), load_mail_retry_settings()
        )
        assert delivery.start_delivery_attempt(FIRST_ATTEMPT_AT + timedelta(minutes=15), load_mail_retry_settings())
        assert delivery.attempts == 2

    def test_delivery_is_given_up_after_the_sixth_attempt(self) -> None:
        delivery, at = self.new_delivery(), FIRST_ATTEMPT_AT
        for minutes in (15, 30, 60, 240, 720):
            delivery.record_failed_attempt("refused-451", at, load_mail_retry_settings(), permanent=False)
            assert not delivery.over
            at += timedelta(minutes=minutes)
            assert delivery.start_delivery_attempt(at, load_mail_retry_settings())
        delivery.record_failed_attempt("refused-451", at, load_mail_retry_settings(), permanent=False)
        assert delivery.over
        assert delivery.reason == "refused-451"

    def test_last_attempt_without_an_outcome_is_given_up_after_one_more_delay(self) -> None:
        delivery, at = self.new_delivery(), FIRST_ATTEMPT_AT
        for minutes in (15, 30, 60, 240, 720):
            at += timedelta(minutes=minutes)
            assert delivery.start_delivery_attempt(at, load_mail_retry_settings())
        assert not delivery.start_delivery_attempt(at + timedelta(minutes=719), load_mail_retry_settings())
        assert not delivery.over
        assert not delivery.start_delivery_attempt(at + timedelta(minutes=720), load_mail_retry_settings())
        assert (delivery.outcome, delivery.reason, delivery.attempts) == ("given-up", "no-outcome", 6)

    def test_delivered_email_ignores_a_later_failure(self) -> None:
        delivery = self.new_delivery()
        delivery.mark_delivered(FIRST_ATTEMPT_AT)
        delivery.record_failed_attempt("late", FIRST_ATTEMPT_AT, load_mail_retry_settings(), permanent=True)
        assert delivery.reason is None


class TestSettings:
    def test_invalid_port_error_names_the_variable(self) -> None:
        with pytest.raises(ConfigurationError, match="SMTP_PORT: "):
            MailSettings.from_environment({"SMTP_HOST": "mail", "SMTP_PORT": "abc"})

    async def test_password_never_goes_to_a_server_without_tls(self) -> None:
        async with FakeSmtpServer().open() as server:
            with pytest.raises(MailServerUnavailable, match="SMTPNotSupportedError"):
                await SmtpConnection.connect(
                    MailSettings(host="127.0.0.1", port=server.port, user="cabinet", password="sesame")
                )

    def test_empty_smtp_host_disables_email(self) -> None:
        assert MailSettings.from_environment({"SMTP_HOST": "", "SMTP_PORT": "25"}) is None

    def test_smtp_password_can_come_from_the_secrets_folder(self, tmp_path: Path) -> None:
        (tmp_path / "smtp-password").write_text("open sesame\n")
        settings = MailSettings.from_environment({"SMTP_HOST": "mail", "SECRETS": str(tmp_path)})
        assert settings == MailSettings(host="mail", password="open sesame")

    def test_missing_password_file_is_not_an_error(self, tmp_path: Path) -> None:
        settings = MailSettings.from_environment({"SMTP_HOST": "mail", "SECRETS": str(tmp_path)})
        assert settings == MailSettings(host="mail")


class TestResultByEmail:
    @pytest.fixture
    async def files(self, harness: NotificationHarness, story: CaseStory, smtp: FakeSmtpServer) -> UUID:
        """Order a copy and deliver the first of its two parts. Return the subject of the parts."""
        await story.register()
        await run_mail_round(harness, smtp)
        order = ResultCopyOrdered(happened_at=utc(11, 26, 7), choice=uuid4(), issuer="intake", files=uuid4())
        work = await harness.node.begin_unit_of_work()
        await work.load_stream_version_before_append(story.subject)
        work.record_integration_event(story.subject, order)
        await work.commit()
        await self.deliver_part(story, order.files, 1, "JVBE")
        return order.files

    async def deliver_part(self, story: CaseStory, files: UUID, version: int, text: str) -> None:
        part = ResultFileCopied(happened_at=utc(11, 26, 7), document="refusal", content=story.personal(text), parts=2)
        await story.deliver(story._build_row("intake", str(files), version, part, await story.keys()))

    async def test_email_waits_for_all_parts_and_is_retried_with_its_file(
        self, harness: NotificationHarness, story: CaseStory, smtp: FakeSmtpServer, files: UUID
    ) -> None:
        assert await run_mail_round(harness, smtp) == 0
        await self.deliver_part(story, files, 2, "Ri0x")
        smtp.recipient_replies = ["451 busy"]
        assert [await run_mail_round(harness, smtp, timedelta(minutes=m)) for m in (0, 16, 60)] == [1, 1, 0]
        [file] = smtp.accepted[-1].iter_attachments()
        assert (file.get_filename(), file.get_content()) == ("refusal-KRG-2019-000001.pdf", b"%PDF-1")

    async def test_nothing_is_sent_after_an_erasure(
        self, harness: NotificationHarness, story: CaseStory, smtp: FakeSmtpServer, files: UUID
    ) -> None:
        await self.deliver_part(story, files, 2, "Ri0x")
        await harness.vault.delete_key(story.personal("").person)
        await run_mail_round(harness, smtp)
        assert len(smtp.accepted) == 1
        assert await delivery_events(harness, story) == ["NoticeDelivered", "NoticeNotDelivered"]
