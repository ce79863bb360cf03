"""As a case moves between officials, only the official who has the next step gets an email."""

import asyncio
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from reglament.demo.people import EXPERT_USERNAMES
from services.notification import main
from services.notification.mail.deliver import send_pending_mail
from services.notification.new_work import mails
from services.notification.new_work.rules import load_new_tasks_email_settings
from services.notification.settings import MailSettings
from tests.journeys.other_procedures import INNOVATION_ACTS, INNOVATION_PROCEDURE, prepare_case
from tests.notification.fake_smtp import FakeSmtpServer
from tests.support.whole_system import run_installation

pytestmark = pytest.mark.server

LANGUAGES = {"head": "kk", "executor": "ru", "institute-head": "en", "expert-1": "kk", "expert-2": "ru", "agency": "en"}
EMAIL_SUBJECTS = {
    "kk": "Сізді жаңа жұмыс күтіп тұр: 1",
    "ru": "Вас ждёт новая работа: 1",
    "en": "New tasks are waiting for you: 1",
}


@pytest.fixture(autouse=True)
def send_mail_only_on_demand(monkeypatch: pytest.MonkeyPatch) -> None:
    async def always_caught_up(*_: object) -> bool:
        return True

    monkeypatch.setenv("SMTP_HOST", "127.0.0.1")
    monkeypatch.setattr(main, "run_mail_loop", lambda *_: asyncio.Event().wait())
    monkeypatch.setattr(mails, "have_other_services_events_arrived", always_caught_up)
    monkeypatch.setattr(mails, "EVENT_PROPAGATION_DELAY", timedelta())
    monkeypatch.setattr(
        mails,
        "load_new_tasks_email_settings",
        lambda: load_new_tasks_email_settings().model_copy(update={"day_hours": 24}),
    )


@pytest.mark.exhaustive
async def test_each_official_is_emailed_in_turn_and_in_their_language(tmp_path: Path) -> None:
    async with FakeSmtpServer().open() as office, run_installation("embedded", None, tmp_path) as installation:
        case = await prepare_case(installation, INNOVATION_PROCEDURE, INNOVATION_ACTS)
        accounts, server = case.stage.accounts, MailSettings(host="127.0.0.1", port=office.port)
        for handle, language in LANGUAGES.items():
            contact = {"email": f"{handle}@example.kz", "language": language}
            await installation.operator.command(f"/api/intake/v1/accounts/{accounts[handle]}/contact", contact)

        async def send_and_list_recipients() -> set[str]:
            await installation.wait_until_consistent(case.application)
            office.accepted.clear()
            await send_pending_mail(
                installation.system.nodes["notification"], server, (mails.iter_pending_mail,), datetime.now(UTC)
            )
            subjects = {mail["To"].partition("@")[0]: mail["Subject"] for mail in office.accepted}
            assert subjects == {handle: EMAIL_SUBJECTS[LANGUAGES[handle]] for handle in subjects}
            return set(subjects)

        for act, handle in (("register", "head"), ("assign", "executor"), ("send", "institute-head")):
            await case.play_until(act)
            assert await send_and_list_recipients() == {handle}
        experts = [accounts[handle] for handle in EXPERT_USERNAMES]
        naming = f"/api/expertise/v1/expertises/{case.application}/experts"
        await installation.send_ok(
            await case.stage.get_client("institute-head"), naming, {"experts": experts, "lead": experts[0]}
        )
        assert await send_and_list_recipients() == set(EXPERT_USERNAMES)
        await case.play_until("notify")
        assert "agency" in await send_and_list_recipients()
