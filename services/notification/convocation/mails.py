"""Sends letters about sittings by e-mail, to the address in each commission member's account, with an iCalendar
attachment.
"""

from collections.abc import AsyncIterator
from datetime import UTC, datetime
from email.message import EmailMessage
from functools import partial
from uuid import UUID

from services.notification.convocation.letter_text import render_letter_about_sitting
from services.notification.convocation.letters import is_cancellation_template
from services.notification.convocation.projections import FIRST_PAGE_KEY, fetch_agenda_lines, fetch_unsent_letters
from services.notification.mail import contact
from services.notification.mail.pending import PendingMail
from services.notification.mail.smtp import compose_email
from services.notification.settings import MailSettings
from shared.address import get_public_base_url
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.node import ServiceNode
from shared.kernel.store.event_store import EventRow
from shared.texts.ical import CalendarMeeting, render_ical


async def iter_pending_mail(node: ServiceNode, _now: datetime) -> AsyncIterator[PendingMail]:
    """Yield the letters to commission members that are due to be e-mailed, according to the clock used for legal
    deadlines.
    """
    now, last = await node.clock.now(), FIRST_PAGE_KEY
    while rows := await fetch_unsent_letters(node.store, now, last):
        for row in rows:
            yield PendingMail(
                row["id"], row.subject or "", partial(compose_letter_email, letter=row), member=row["member"]
            )
        last = rows[-1]["goes_at"], rows[-1]["id"]


async def compose_letter_email(work: UnitOfWork, settings: MailSettings, letter: EventRow) -> EmailMessage | None:
    """Compose the e-mail for a letter about a sitting.

    Return None if the commission member has not given an address yet.
    """
    member_contact = await contact.load_account_contact(work, letter["member"])
    if member_contact is None or not member_contact.email.text:
        return None
    lines = await fetch_agenda_lines(work.store, [letter])
    texts = render_letter_about_sitting(letter, lines, member_contact.language)
    text = "\n\n".join(
        [texts["text"], *([f"{base_url}/sittings/{letter.subject}"] if (base_url := get_public_base_url()) else [])]
    )
    mail = compose_email(
        settings, letter["id"], member_contact.email.text, texts["title"], f"{text}\n", member_contact.language
    )
    meeting = CalendarMeeting(
        UUID(letter.subject),
        letter["sequence"],
        letter["starts_at"],
        letter["place"],
        texts["body"],
        cancelled=is_cancellation_template(letter["template"]),
    )
    mail.add_attachment(
        render_ical(meeting, datetime.now(UTC)).encode(),
        maintype="text",
        subtype="calendar",
        filename="sitting.ics",
        params={"charset": "utf-8", "method": meeting.ical_method},
    )
    return mail
