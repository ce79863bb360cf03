"""E-mails that tell a state body's users that they may object to an evaluation sheet. They hold no points."""

from collections.abc import AsyncIterator
from datetime import datetime
from email.message import EmailMessage
from functools import partial

from services.notification.evaluation_sheets.projections import fetch_unsent_sheet_mail, is_sheet_recipients_event
from services.notification.mail.contact import load_account_contact
from services.notification.mail.pending import PendingMail
from services.notification.mail.projections import FIRST_PAGE_KEY
from services.notification.mail.rules import load_mail_retry_settings
from services.notification.mail.smtp import compose_email
from services.notification.settings import MailSettings
from shared.address import get_public_base_url
from shared.calendar.today import date_in_default_zone
from shared.contracts.scoring import SheetRecipientsNamed
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.node import ServiceNode
from shared.kernel.store.event_store import EventRow
from shared.texts.texts import format_value_in_language, get_display_name_for_code, load_display_names


async def iter_pending_mail(node: ServiceNode, now: datetime) -> AsyncIterator[PendingMail]:
    """Yield the unsent e-mails about sheets, except those that are too old to send (by system time)."""
    last, since = FIRST_PAGE_KEY, now - load_mail_retry_settings().max_message_age
    while rows := await fetch_unsent_sheet_mail(node.store, since, last):
        for row in rows:
            compose = partial(compose_email_about_sheet, pending=row)
            yield PendingMail(row["message"], row["subject"], compose, row["account"], row["sending"])
        last = rows[-1]["recorded_at"], rows[-1]["message"]


async def compose_email_about_sheet(work: UnitOfWork, settings: MailSettings, pending: EventRow) -> EmailMessage | None:
    """Compose the e-mail to one of the body's users, or return None if that user has no address."""
    contact = await load_account_contact(work, pending["account"])
    if contact is None or not contact.email.text:
        return None
    rows = filter(is_sheet_recipients_event, await work.load_events(pending["subject"]))
    sendings = (work.parse_event(SheetRecipientsNamed, row) for row in rows)
    sheet = next(named for named in sendings if named.sending == pending["sending"])
    language, texts, base_url = contact.language, load_display_names("sheet-mail"), get_public_base_url()
    values = {
        "body": getattr(sheet.body_name, language),
        "year": str(sheet.period),
        "part": get_display_name_for_code("sheet-in-short", sheet.part, language),
        "due": format_value_in_language(date_in_default_zone(sheet.due), language),
    }
    link = [f"{base_url}/evaluations/{pending['subject']}"] if base_url else []
    text = "\n\n".join([texts["text"].render(language, values), *link]) + "\n"
    title = texts["title"].render(language, values)
    return compose_email(settings, pending["message"], contact.email.text, title, text, language)
