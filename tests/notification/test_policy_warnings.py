"""Tests of the e-mail that tells the head and the auditors that a policy was switched off."""

from datetime import UTC, datetime

from services.notification.mail.deliver import send_pending_mail
from services.notification.policy_warnings import mails
from services.notification.settings import MailSettings
from shared.case.policies import SUBJECT_ID_OF_POLICY_EVENTS
from shared.contracts.intake import PolicySet
from tests.notification.harness import DANA, ERLAN, GULNAR
from tests.notification.story import PROVIDER, utc


async def test_each_named_official_with_an_address_is_told_once(harness, story, add_official, smtp):
    await add_official(ERLAN, "head", language="en")
    await add_official(DANA, "auditor", email=False)
    await add_official(GULNAR, "executor")
    event = PolicySet(happened_at=utc(11, 25, 4), provider=PROVIDER, policy="four-eyes", on=False, notify=(ERLAN, DANA))
    await story.deliver(story._build_row("intake", SUBJECT_ID_OF_POLICY_EVENTS, 1, event, None))
    for _ in range(2):
        settings = MailSettings(host="127.0.0.1", port=smtp.port)
        await send_pending_mail(harness.node, settings, (mails.iter_pending_mail,), datetime.now(UTC))
    (mail,) = smtp.accepted
    assert mail["To"] == "head@example.kz"
    assert mail["Subject"] == "A policy was switched off: A second official confirms payments"
