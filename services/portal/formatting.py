"""Dates, sums and sentences, as people say them."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date, datetime
from typing import Any
from uuid import uuid4
from zoneinfo import ZoneInfo

from babel.dates import format_date
from babel.numbers import format_decimal
from starlette.requests import Request

from shared.calendar.reason import BABEL_LOCALES
from shared.texts.languages import Language
from shared.texts.paragraphs import paragraph_text
from shared.texts.texts import display_name

DEFAULT_ZONE = ZoneInfo("Asia/Almaty")
"""Where an instant is told that came without an act's zone."""
DATE_WITH_YEAR_FORMATS = {"kk": "y 'ж.' d MMMM", "ru": "d MMMM y 'г.'", "en": "d MMMM y"}


def preferred_language(request: Request) -> str:
    """The language that the browser asks for first, of ours; Kazakh else."""
    tags = [tag.strip()[:2].lower() for tag in request.headers.get("accept-language", "").split(",")]
    return next((tag for tag in tags if tag in BABEL_LOCALES), "kk")


@dataclass(frozen=True)
class PageFormatter:
    """`now`: legal time; without it, days are told by their dates alone."""

    language: Language
    now: str | None
    words: dict[str, str]

    def word(self, name: str, *values: object) -> str:
        return self.words[name].format(*values)

    def format_day(self, text: str) -> str:
        """Today, tomorrow, yesterday, or its date; with its year where that isn't the present one."""
        at, today = datetime.fromisoformat(text), self._today(text)
        near = {-1: "yesterday", 0: "today", 1: "tomorrow"}.get((at.date() - today).days) if today else None
        if near:
            return self.words[near]
        pattern = "d MMMM" if today and today.year == at.year else DATE_WITH_YEAR_FORMATS[self.language]
        return format_date(at, pattern, locale=BABEL_LOCALES[self.language])

    def format_full_date(self, text: str) -> str:
        """With its year, whatever year it is."""
        return format_date(datetime.fromisoformat(text), "long", locale=BABEL_LOCALES[self.language])

    def is_upcoming(self, procedure: Mapping[str, Any]) -> bool:
        """Whether its first day in force is still to come."""
        return not procedure["in_force"] and self.now is not None and procedure["interval"]["since"] >= self.now[:10]

    def format_month(self, text: str) -> str:
        """Its name and year."""
        return format_date(date.fromisoformat(text), "LLLL y", locale=BABEL_LOCALES[self.language])

    def format_moment(self, text: str) -> str:
        return f"{self.format_day(text)}, {text[11:16]}"

    def format_moment_capitalised(self, text: str) -> str:
        """A moment that a line begins with."""
        return self.upper_first(self.format_moment(text))

    def upper_first(self, text: str) -> str:
        """A text that a line begins with."""
        return text[0].upper() + text[1:]

    def format_paragraph(self, reference: str | None) -> str:
        return paragraph_text(reference, self.language) if reference else ""

    def lower_first(self, text: str) -> str:
        """A text that goes on in a line."""
        return text[0].lower() + text[1:]

    def day_and_month(self, text: str) -> tuple[str, str]:
        """Day and month, as on a calendar's leaf."""
        at = datetime.fromisoformat(text)
        return str(at.day), format_date(at, "MMM", locale=BABEL_LOCALES[self.language]).rstrip(".")

    def urgency(self, text: str | None) -> str:
        """late, soon (today), or nothing."""
        if not text or not self.now:
            return ""
        if datetime.fromisoformat(text) < datetime.fromisoformat(self.now):
            return "late"
        return "soon" if datetime.fromisoformat(text).date() == self._today(text) else ""

    @staticmethod
    def earliest_deadline(task: Mapping[str, Any]) -> str | None:
        """When something is due, or that outcome of it which is due first."""
        due = [task["due"], *(o["due"] for o in task.get("by_outcome", ()))]
        return min(filter(None, due), key=datetime.fromisoformat, default=None)

    def format_tenge(self, text: str) -> str:
        whole, _, rest = text.partition(".")
        grouped = f"{int(whole):,}".replace(",", "\u00a0")
        return f"{grouped}{',' + rest if rest.strip('0') else ''}\u00a0₸"

    def format_number(self, value: float) -> str:
        """To a hundredth at most."""
        return format_decimal(value, "#,##0.##", locale=BABEL_LOCALES[self.language])

    def localise(self, names: Any) -> str:
        """Of names in three languages the one that is read here."""
        return str(names[self.language]) if isinstance(names, dict) else str(names)

    def role_name(self, code: str) -> str:
        return self.code_name("roles", code)

    def code_name(self, kind: str, code: str) -> str:
        return display_name(kind, code, self.language)

    def format_full_datetime(self, text: str) -> str:
        """An instant's whole date with the time."""
        at = datetime.fromisoformat(text).astimezone(DEFAULT_ZONE)
        return f"{format_date(at, 'long', locale=BABEL_LOCALES[self.language])}, {at:%H:%M}"

    def format_local_moment(self, text: str) -> str:
        return self.format_moment(datetime.fromisoformat(text).astimezone(DEFAULT_ZONE).isoformat())

    def new_idempotency_key(self) -> str:
        return uuid4().hex

    def _today(self, text: str) -> date | None:
        """The legal day where that instant is told."""
        zone = datetime.fromisoformat(text).tzinfo
        return datetime.fromisoformat(self.now).astimezone(zone).date() if self.now else None
