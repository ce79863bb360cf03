"""Composes the e-mail that brings an applicant the files of the result."""

import asyncio
from contextlib import suppress
from email.message import EmailMessage

import pytest

from services.notification.mail.notices import compose_email_to_applicant
from services.notification.settings import MailSettings
from shared.contracts.result_mail import ResultCopyOrdered
from shared.kernel.subscriptions.subscription import EventDependencyMissing
from tests.journeys.filing import NOTIFICATION
from tests.journeys.installation import Installation
from tests.support.waiting import eventually

MAIL_SETTINGS = MailSettings(host="127.0.0.1", sender="cabinet@reglament.example")


@pytest.fixture
def mail_server(installation: Installation, monkeypatch: pytest.MonkeyPatch) -> None:
    """Make the shared installation believe that it has a mail server. The tests compose the e-mails themselves."""
    monkeypatch.setitem(installation.system.nodes["notification"].loops, "mail", asyncio.Event().wait)


def build_result_mail_path(application: str) -> str:
    return f"{NOTIFICATION}/applications/{application}/result-by-email"


async def compose_result_email(installation: Installation, application: str) -> EmailMessage:
    """Return the e-mail for the latest order, once the issuer's files have arrived."""
    node, mails = installation.system.nodes["notification"], list[EmailMessage | None]()

    async def compose() -> bool:
        case = await installation.load_case("notification", application)
        for order in [e for e in case.events.values() if isinstance(e.body, ResultCopyOrdered)][-1:]:
            with suppress(EventDependencyMissing):
                mails.append(
                    await compose_email_to_applicant(
                        await node.begin_unit_of_work(), MAIL_SETTINGS, application, order.id
                    )
                )
        return bool(mails)

    await eventually(compose)
    assert mails[0]
    return mails[0]


def list_attachments(mail: EmailMessage) -> dict[str, bytes]:
    return {(file.get_filename() or "").partition("-KRG")[0]: file.get_content() for file in mail.iter_attachments()}
