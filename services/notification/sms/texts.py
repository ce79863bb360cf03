"""Writes the SMS about a cabinet message. Families share telephones, so it has no name, sum, reason or outcome."""

from datetime import date, datetime
from typing import Any
from uuid import UUID
from zoneinfo import ZoneInfo

from services.notification.cabinet.renderer import SENTENCE_BREAK_PATTERN
from services.notification.cabinet.turns import find_turn_of_notice
from services.notification.mail.contact import load_applicant_contact
from services.notification.sms.selection import find_corrections_cutoff, is_excluded_from_sms
from shared.case.case import Case
from shared.case.people.offices import load_office_details
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.messages import load_built_in_messages, parse_placeholders


def has_sms_text(template: str) -> bool:
    message = load_built_in_messages().get(template)
    return message is not None and message.sms is not None


async def compose_sms_text(work: UnitOfWork, case: Case, message: dict[str, Any]) -> str | None:
    """Return the SMS in the applicant's language, or None if the message has none. A past message keeps its text."""
    texts = load_built_in_messages()[message["template"]].sms
    if texts is None or is_excluded_from_sms(case, message):
        return None
    contact = await load_applicant_contact(work, case, find_corrections_cutoff(case, UUID(message["id"])))
    office = await load_office_details(work, case.registered.provider)
    text = texts.text_by_language[contact.language]
    since = date.fromisoformat(day) if (day := message["params"].get("since")) else None
    phone = office.telephone if office else None
    return fill_sms_text(text, case.registered.number, _find_due(case, message), since, phone)


def fill_sms_text(text: str, number: str, due: datetime | None, since: date | None, phone: str | None) -> str:
    """Fill in the placeholders, and leave out each sentence that lacks a value."""
    values = {
        "number": number,
        "due": due and f"{due:%d.%m.%Y %H:%M}",
        "since": since and f"{since:%d.%m.%Y}",
        "phone": phone,
    }
    sentences = SENTENCE_BREAK_PATTERN.split(text)
    complete = (sentence for sentence in sentences if all(values[name] for name in parse_placeholders(sentence)))
    return " ".join(complete).format_map(values)


def _find_due(case: Case, message: dict[str, Any]) -> datetime | None:
    """Return the local deadline of the applicant's turn or, once that is over, the one that the message states."""
    if turn := find_turn_of_notice(case, UUID(message["id"])):
        return turn.due and turn.due.astimezone(ZoneInfo(case.edition.act.zone))
    stated = message["params"].get("until") or message["params"].get("due")
    return datetime.fromisoformat(stated) if stated else None
