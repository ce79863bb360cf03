"""Which of the cabinet's messages are e-mailed, and in which order."""

from uuid import uuid4

from services.notification import main
from services.notification.delivery.channels import list_channels_worth_waiting_for
from services.notification.mail.selection import PROGRESS_TEMPLATES
from services.notification.tracking.notices import KIND_BY_TEMPLATE, list_notices
from shared.identity.roles import Role
from shared.procedure.messages import load_built_in_messages
from tests.notification.api_clients import connect
from tests.notification.harness import SECRET
from tests.notification.mail_round import run_mail_round


def test_message_about_progress_starts_no_time_limit():
    assert load_built_in_messages().keys() >= PROGRESS_TEMPLATES
    assert not PROGRESS_TEMPLATES & KIND_BY_TEMPLATE.keys()


async def test_invitation_to_sign_follows_the_decision_once_for_all_drafts(harness, story, smtp):
    async def list_new_subjects():
        known = len(smtp.accepted)
        await run_mail_round(harness, smtp)
        return [mail["Subject"] for mail in smtp.accepted[known:]]

    harness.node.document_secret = SECRET
    await harness.advance_to_approval(story)
    await story.draw_contract()
    await story.draw_contract()
    prescribed = "Заявление допущено к рассмотрению"  # by paragraph 7.2 of the act
    assert await list_new_subjects() == ["Заявление зарегистрировано", prescribed]
    async with connect(main.create_notification_app, harness, uuid4(), Role.CHANCELLERY) as clerk:
        notices = f"/api/notification/v1/applications/{story.subject}/notices"
        (await clerk.post(notices, json={"channel": "paper"})).raise_for_status()
    assert await list_new_subjects() == ["Принято положительное решение"]
    assert await list_new_subjects() == ["Договор подготовлен"]
    await story.draw_contract()
    assert await list_new_subjects() == []
    *_, latest = list_notices(await story.load_case("notification"))
    assert (latest.kind, latest.delivery.way) == ("invitation-to-sign", "email")
    assert "email" not in list_channels_worth_waiting_for(await story.load_case("notification"), latest)
