"""As a case goes from desk to desk, whoever it comes to is written to, and nobody else."""

import asyncio
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from reglament.demo.people import EXPERTS
from services.notification import main
from services.notification.mail.deliver import mail_once
from services.notification.new_work import mails
from services.notification.new_work.rules import rules
from services.notification.settings import MailSettings
from tests.journeys.conftest import installed
from tests.journeys.other_ways import CONTRACT_SIGNED, INNOVATION, way
from tests.notification.post_office import PostOffice

pytestmark = pytest.mark.both_modes

LANGUAGES = {"head": "kk", "executor": "ru", "institute-head": "en", "expert-1": "kk", "expert-2": "ru", "agency": "en"}
TITLES = {
    "kk": "Сізді жаңа жұмыс күтіп тұр: 1",
    "ru": "Вас ждёт новая работа: 1",
    "en": "New tasks are waiting for you: 1",
}


@pytest.fixture(autouse=True)
def the_test_mails_whenever_it_likes(monkeypatch: pytest.MonkeyPatch) -> None:
    async def has_come(*_: object) -> bool:
        return True

    monkeypatch.setenv("SMTP_HOST", "127.0.0.1")
    monkeypatch.setattr(main, "mailing", lambda *_: asyncio.Event().wait())
    monkeypatch.setattr(mails, "caught_up", has_come)
    monkeypatch.setattr(mails, "SETTLED", timedelta())
    monkeypatch.setattr(mails, "rules", lambda: rules().model_copy(update={"day_hours": 24}))


async def test_head_executor_institute_experts_and_agency_each_in_their_turn_and_language(tmp_path: Path) -> None:
    async with PostOffice().open() as office, installed("embedded", None, tmp_path) as town:
        case = await way(town, INNOVATION, CONTRACT_SIGNED)
        accounts, server = case.stage.accounts, MailSettings(host="127.0.0.1", port=office.port)
        for who, language in LANGUAGES.items():
            contact = {"email": f"{who}@example.kz", "language": language}
            await town.operator.command(f"/api/intake/v1/accounts/{accounts[who]}/contact", contact)

        async def written_to() -> set[str]:
            await town.settled(case.application)
            office.taken.clear()
            await mail_once(town.system.nodes["notification"], server, (mails.parcels,), datetime.now(UTC))
            told = {mail["To"].partition("@")[0]: mail["Subject"] for mail in office.taken}
            assert told == {who: TITLES[LANGUAGES[who]] for who in told}
            return set(told)

        for act, who in (("register", "head"), ("assign", "executor"), ("send", "institute-head")):
            await case.until(act)
            assert await written_to() == {who}
        experts = [accounts[who] for who in EXPERTS]
        naming = f"/api/expertise/v1/expertises/{case.application}/experts"
        await town.do(await case.stage.as_("institute-head"), naming, {"experts": experts, "lead": experts[0]})
        assert await written_to() == set(EXPERTS)
        await case.until("notify")
        assert "agency" in await written_to()
