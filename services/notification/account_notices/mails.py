"""E-mails that tell an account's holder that a one-time code was issued, or that the password, name or address changed.

A clerk may have typed an address, so it may belong to somebody else. Each address therefore gets a separate e-mail, and
the text names no office or case.
"""

from collections.abc import AsyncIterator
from datetime import datetime
from email.message import EmailMessage
from functools import partial

from services.notification.account_notices.projections import fetch_unsent_account_mail
from services.notification.mail.pending import PendingMail
from services.notification.mail.projections import FIRST_PAGE_KEY
from services.notification.mail.rules import load_mail_retry_settings
from services.notification.mail.smtp import compose_email
from services.notification.settings import MailSettings
from shared.address import get_public_base_url
from shared.calendar.today import DEFAULT_TIME_ZONE
from shared.contracts.intake import AccountChanged
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.node import ServiceNode
from shared.kernel.store.event_store import EventRow
from shared.texts.texts import format_value_in_language, get_display_name_for_code, load_display_names


async def iter_pending_mail(node: ServiceNode, now: datetime) -> AsyncIterator[PendingMail]:
    """Yield the unsent e-mails about account changes, except those that are too old to send (by system time)."""
    last, since = FIRST_PAGE_KEY, now - load_mail_retry_settings().max_message_age
    while rows := await fetch_unsent_account_mail(node.store, since, last):
        for row in rows:
            yield PendingMail(
                row["message"], str(row["message"]), partial(compose_email_about_account_change, pending=row)
            )
        last = rows[-1]["recorded_at"], rows[-1]["message"]


async def compose_email_about_account_change(
    work: UnitOfWork, settings: MailSettings, pending: EventRow
) -> EmailMessage | None:
    """Compose the e-mail about one change to an account. Return None if the account holder's data was erased."""
    row = next(row for row in await work.load_events(pending["subject"]) if row.id == pending["notice"])
    notice = work.parse_event(AccountChanged, row)
    if (address := notice.emails[pending["address"]].text) is None:
        return None
    language, texts, base_url = notice.language, load_display_names("account-mail"), get_public_base_url()
    lines = [
        get_display_name_for_code("account-changes", notice.change, language),
        format_value_in_language(notice.happened_at.astimezone(DEFAULT_TIME_ZONE).replace(second=0), language),
        *([texts["official"].render(language, {"name": notice.official.text})] if notice.official else []),
        "",
        texts["if-not-you"].render(language, {}),
        *([f"{base_url}/account"] if base_url else []),
    ]
    title = texts["title"].render(language, {})
    return compose_email(settings, pending["message"], address, title, "\n".join(lines) + "\n", language)
