"""The notice of a body's decision: the channels that the clerk is offered, and its copy by e-mail."""

from uuid import uuid4

import pytest

from services.notification import main
from shared.contracts.intake import CabinetAccessChanged
from shared.identity.roles import Role
from tests.notification.api_clients import connect
from tests.notification.harness import SECRET
from tests.notification.mail_round import run_mail_round
from tests.notification.story import utc


@pytest.fixture
async def clerk(harness):
    async with connect(main.create_notification_app, harness, uuid4(), Role.CHANCELLERY) as http:
        yield http


async def test_cabinet_is_offered_only_after_the_applicant_has_opened_it(harness, story, clerk):
    async def list_offered_channels():
        [command] = (await clerk.get(f"/api/notification/v1/applications/{story.subject}/commands")).json()
        return [option["const"] for option in command["form"]["properties"]["channel"]["oneOf"]]

    await harness.advance_to_approval(story)
    assert await list_offered_channels() == ["paper"]
    access = CabinetAccessChanged(happened_at=utc(12, 9, 6))
    await story.deliver(story._build_row("intake", str(story.account), 1, access, await story.keys()))
    assert await list_offered_channels() == ["cabinet", "paper"]


async def test_refusal_of_a_body_is_its_notice_also_when_asked_afterwards(harness, story, clerk, smtp, monkeypatch):
    monkeypatch.setitem(harness.node.loops, "mail", None)
    harness.node.document_secret = SECRET
    await harness.advance_to_approval(story, "refused")
    path = f"/api/notification/v1/applications/{story.subject}"
    (await clerk.post(f"{path}/notices", json={"channel": "paper"})).raise_for_status()
    async with connect(main.create_notification_app, harness, story.account, Role.APPLICANT) as applicant:
        (await applicant.post(f"{path}/result-by-email", json={})).raise_for_status()
    async with connect(main.create_applicant_account_api_app, harness, story.account, Role.APPLICANT) as cabinet:
        notices = (await cabinet.get(f"/api/cabinet/v1/applications/{story.subject}/papers")).json()
        notice = (await cabinet.get(notices[-1]["href"])).raise_for_status().content
    while await run_mail_round(harness, smtp):  # Two e-mails of one case can conflict, and one then waits a round.
        pass
    [file] = [file for mail in smtp.accepted for file in mail.iter_attachments()]
    assert (file.get_filename().partition("-KRG")[0], file.get_content()) == ("notice", notice)
