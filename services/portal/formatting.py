"""Formats dates, amounts and texts for the portal's templates, in the user's language."""

import re
from dataclasses import dataclass
from datetime import date, datetime
from decimal import Decimal
from functools import lru_cache
from uuid import uuid4
from zoneinfo import ZoneInfo

from babel import Locale
from babel.dates import format_date
from babel.numbers import format_decimal
from starlette.requests import Request

from services.portal.api_types import ProcedureDetailsResponse, ProcedureListItem, WorkQueueTaskResponse
from shared.calendar.reason import BABEL_LOCALES
from shared.texts.languages import Language
from shared.texts.paragraphs import format_paragraph_reference
from shared.texts.phones import format_phone
from shared.texts.texts import get_display_name_for_code

DEFAULT_TIME_ZONE = ZoneInfo("Asia/Almaty")
"""The time zone for displaying timestamps that are not already in the local time of a legal act."""
DATE_WITH_YEAR_FORMATS = {"kk": "y\u202f'ж.' d MMMM", "ru": "d MMMM y", "en": "d MMMM y"}
CLOSING_TIME = "18:30"
"""The end of the national calendar's working day. An office that closes earlier always sees its deadlines' times."""
MAX_CACHED_FORMATTED_VALUES = 2048
"""Babel formats slowly, and pages repeat the same few dates and numbers."""


def preferred_language(request: Request) -> str:
    """Return the first supported language in the browser's Accept-Language header, or Kazakh."""
    tags = [tag.strip()[:2].lower() for tag in request.headers.get("accept-language", "").split(",")]
    return next((tag for tag in tags if tag in BABEL_LOCALES), "kk")


@lru_cache(MAX_CACHED_FORMATTED_VALUES)
def _format_day(day: date, pattern: str, language: Language) -> str:
    return format_date(day, pattern, locale=BABEL_LOCALES[language])


@lru_cache(MAX_CACHED_FORMATTED_VALUES, typed=True)
def _format_number(value: float | str, language: Language) -> str:
    return format_decimal(value, "#,##0.##", locale=BABEL_LOCALES[language])


@lru_cache(MAX_CACHED_FORMATTED_VALUES)
def _choose_plural_form(number: str, language: Language) -> int:
    """Return the index of the number's grammatical form among a text's forms."""
    return {"one": 0, "few": 1}.get(Locale.parse(BABEL_LOCALES[language]).plural_form(Decimal(number)), -1)


def _convert_from_utc(text: str) -> str:
    """Move an instant in UTC to the default time zone. Any other is already in the local time of its act."""
    is_utc = text.endswith(("Z", "+00:00"))
    return datetime.fromisoformat(text).astimezone(DEFAULT_TIME_ZONE).isoformat() if is_utc else text


def group_digits(amount: str) -> str:
    """Write a sum for an input, such as 18 000 000. Any other text stays as it is."""
    match = re.fullmatch(r"([0-9]{1,18})(?:\.00|(\.[0-9]{1,2}))?", amount)
    return f"{int(match[1]):,}".replace(",", " ") + (match[2] or "") if match else amount


@dataclass(frozen=True)
class PageFormatter:
    """Formats values for one page. Templates access it through the variable `say`.

    `now` is the current time of the clock used for legal deadlines. If it is not set, dates are never shown as "today"
    or "tomorrow".
    """

    language: Language
    now: str | None
    words: dict[str, str]

    def translate(self, name: str, *values: object) -> str:
        """Return a portal text in the user's language, with its placeholders filled in.

        A text that depends on a number lists its grammatical forms with `|` between them: one, few and many in Russian,
        and one and other in English. The first value chooses the form, as in «2 документа» and «5 документов».
        """
        text = self.words[name]
        if "|" in text:
            text = text.split("|")[_choose_plural_form(str(values[0]), self.language)]
        return text.format(*values)

    def format_relative_date(self, text: str) -> str:
        """Return "today", "tomorrow", "yesterday" or the date."""
        at, today = datetime.fromisoformat(text), self._today(text)
        near = {-1: "yesterday", 0: "today", 1: "tomorrow"}.get((at.date() - today).days) if today else None
        return self.words[near] if near else self.format_date(text)

    def format_date(self, text: str) -> str:
        """Return the screen's one format of a date, such as «3 мая». It has the year only if that is not the current one."""
        at, today = datetime.fromisoformat(text), self._today(text)
        pattern = "d MMMM" if today and today.year == at.year else DATE_WITH_YEAR_FORMATS[self.language]
        return _format_day(at.date(), pattern, self.language)

    def format_full_date(self, text: str) -> str:
        """Format a date with its year, for the name of an act or for a printout."""
        return _format_day(datetime.fromisoformat(text).date(), "long", self.language)

    @staticmethod
    def format_numeric_date(text: str) -> str:
        """Format the date of an ISO 8601 text as 04.12.2015, for a printed table."""
        return ".".join(reversed(text[:10].split("-")))

    def is_not_yet_in_force(self, procedure: ProcedureListItem | ProcedureDetailsResponse) -> bool:
        """Return True if the procedure has not come into force yet."""
        return not procedure["in_force"] and self.now is not None and procedure["interval"]["since"] >= self.now[:10]

    def format_month(self, text: str) -> str:
        """Format a date as its month and year."""
        return _format_day(date.fromisoformat(text), "LLLL y", self.language)

    def format_month_in_sentence(self, text: str) -> str:
        """Format a month and year in the form that follows a preposition, such as «с декабря 2015»."""
        return _format_day(date.fromisoformat(text), "MMMM y", self.language)

    def format_day_and_time(self, text: str) -> str:
        text = _convert_from_utc(text)
        return f"{self.format_relative_date(text)}, {text[11:16]}"

    def format_deadline(self, text: str) -> str:
        text = _convert_from_utc(text)
        return self.format_relative_date(text) + self._format_deadline_time(text)

    def format_dated_deadline(self, text: str) -> str:
        """For a sentence in which "today" or "tomorrow" would not fit."""
        text = _convert_from_utc(text)
        return self.format_date(text) + self._format_deadline_time(text)

    def _format_deadline_time(self, text: str) -> str:
        """The time is shown only if the deadline is today, or falls before the office closes."""
        is_today, time = datetime.fromisoformat(text).date() == self._today(text), text[11:16]
        return f", {time}" if time and (is_today or time < CLOSING_TIME) else ""

    def format_office(self, names: object) -> str:
        return self.capitalise_first_letter(self.localise(names))

    def format_day_and_time_capitalised(self, text: str) -> str:
        """Format a date and time with a capital first letter, for use at the start of a line."""
        return self.capitalise_first_letter(self.format_day_and_time(text))

    def capitalise_first_letter(self, text: str) -> str:
        """Make the first letter upper case, for the start of a line."""
        return text[0].upper() + text[1:]

    def format_legal_paragraph(self, reference: str | None) -> str:
        return format_paragraph_reference(reference, self.language) if reference else ""

    def lowercase_first_letter(self, text: str) -> str:
        """Make the first letter lower case, for use inside a sentence."""
        return text[0].lower() + text[1:]

    def get_deadline_urgency(self, text: str | None) -> str:
        """Return "late" for a past deadline, "soon" for one later today, and "" otherwise."""
        if not text or not self.now:
            return ""
        due, now = datetime.fromisoformat(text), datetime.fromisoformat(self.now)
        if due < now:
            return "late"
        return "soon" if due.date() == now.astimezone(due.tzinfo).date() else ""

    @staticmethod
    def earliest_deadline(task: WorkQueueTaskResponse) -> str | None:
        """Return the earliest deadline of a task, or None if it has no deadline.

        Besides its main deadline, a task can have a separate deadline for one outcome, such as a refusal. All of them
        are compared.
        """
        due = [task["due"], *(o["due"] for o in task.get("by_outcome", ()))]
        return min(filter(None, due), key=datetime.fromisoformat, default=None)

    def format_tenge(self, text: str) -> str:
        whole, _, rest = text.partition(".")
        grouped = f"{int(whole):,}".replace(",", "\u00a0")
        return f"{grouped}{',' + rest if rest.strip('0') else ''}\u00a0₸"

    def format_signed_tenge(self, text: str) -> str:
        return f"−{self.format_tenge(text[1:])}" if text.startswith("-") else self.format_tenge(text)

    format_phone = staticmethod(format_phone)

    def format_number(self, value: float | str) -> str:
        """Format a number with at most two decimals."""
        return _format_number(value, self.language)

    def localise(self, names: object) -> str:
        """Given a name in three languages, return the version in the user's language.

        A plain string is returned unchanged.
        """
        return str(names.get(self.language) or names["ru"]) if isinstance(names, dict) else str(names)

    def role_name(self, code: str) -> str:
        return self.get_display_name_for_code("roles", code)

    def get_display_name_for_code(self, kind: str, code: str) -> str:
        return get_display_name_for_code(kind, code, self.language)

    def format_datetime(self, text: str) -> str:
        at = datetime.fromisoformat(text).astimezone(DEFAULT_TIME_ZONE)
        return f"{self.format_date(at.isoformat())}, {at:%H:%M}"

    def format_full_datetime(self, text: str) -> str:
        """Format the present instant, which tells the reader the current year."""
        at = datetime.fromisoformat(text).astimezone(DEFAULT_TIME_ZONE)
        return f"{_format_day(at.date(), 'long', self.language)}, {at:%H:%M}"

    def format_day_and_time_in_default_zone(self, text: str) -> str:
        return self.format_day_and_time(datetime.fromisoformat(text).astimezone(DEFAULT_TIME_ZONE).isoformat())

    def new_idempotency_key(self) -> str:
        return uuid4().hex

    def _today(self, text: str) -> date | None:
        """Return today's date, by the clock used for legal deadlines, in the time zone of the given timestamp."""
        zone = datetime.fromisoformat(text).tzinfo or DEFAULT_TIME_ZONE
        return datetime.fromisoformat(self.now).astimezone(zone).date() if self.now else None
