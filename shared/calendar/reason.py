"""Reasons that explain a deadline.

Each is stored as a code with plain values and can be rendered in three languages.
"""

from collections.abc import Callable
from datetime import date, datetime
from functools import cache, lru_cache
from pathlib import Path
from string import Formatter
from typing import Any, Literal
from zoneinfo import ZoneInfo

from babel import Locale as Territory
from babel.dates import format_date
from pydantic import BaseModel, ConfigDict

from shared.calendar import zones  # noqa: F401  # sets up the time zone data before any zone is loaded
from shared.texts.bundled_yaml import load_bundled_yaml
from shared.texts.paragraphs import format_paragraph_reference

Locale = Literal["kk", "ru", "en"]
DeadlineReasonCode = Literal[
    "counted-from",
    "before-hours",
    "in-break",
    "after-hours",
    "on-day-off",
    "term-minutes",
    "term-hours",
    "term-working-days",
    "term-days",
    "term-months",
    "until-day",
    "working-time-only",
    "first-day-not-counted",
    "month-too-short",
    "weekend",
    "holiday",
    "holiday-moved",
    "day-off-transferred",
    "worked-instead",
    "corrected-day-off",
    "corrected-working-day",
    "paused",
    "extended",
    "due",
    "provider-hours",
    "provider-hours-stated",
    "calendar-confirmed",
    "calendar",
    "calendar-hours-stated",
    "provisional",
    "recomputed",
    "days-off",
    "days-off-and-holidays",
    "by-paragraph",
]
BABEL_LOCALES = {"kk": "kk_KZ", "ru": "ru_KZ", "en": "en_GB"}


class DeadlineReason(BaseModel):
    """One reason in the explanation of a deadline.

    Parameter values are strings: instants in RFC 3339 UTC, days in ISO 8601, and ranges of days as `first/last`.
    """

    model_config = ConfigDict(frozen=True, extra="forbid")

    code: DeadlineReasonCode
    params: dict[str, str] = {}

    def render(self, locale: Locale, zone: ZoneInfo) -> str:
        """Render this line of a deadline's explanation as a sentence, with instants in the local time of `zone`.

        Raise KeyError if a parameter is missing.
        """
        return _render_deadline_reason(self.code, tuple(self.params.items()), locale, zone)


@lru_cache(20_000)
def _render_deadline_reason(
    code: DeadlineReasonCode, params: tuple[tuple[str, str], ...], locale: Locale, zone: ZoneInfo
) -> str:
    """Render one line of a deadline's explanation.

    The result is cached, because a case shows the same line in several places and after every change.
    """
    return _DeadlineExplanationFormatter(locale, zone).format(
        load_deadline_explanation_texts()["sentences"][code][locale], **dict(params)
    )


@lru_cache(10_000)
def format_day(value: date, locale: Locale) -> str:
    """Format a date in the long form of this language."""
    return format_date(value, "long", locale=BABEL_LOCALES[locale])


@cache
def load_deadline_explanation_texts() -> dict[str, Any]:
    """Load the translations for deadline explanations: sentences, units and holiday names."""
    loaded: dict[str, Any] = load_bundled_yaml(Path(__file__).with_name("reasons.yaml"))
    return loaded


@lru_cache(10_000)
def format_quantity(value: str, unit: str, locale: Locale) -> str:
    """Format a number with its unit, using the plural form that the number requires."""
    forms: dict[str, str] = load_deadline_explanation_texts()["units"][unit][locale]
    form = Territory.parse(BABEL_LOCALES[locale]).plural_form(int(value))
    return forms.get(form, forms["other"]).format(n=value)


class _DeadlineExplanationFormatter(Formatter):
    """Fills in the placeholders in a deadline's explanation.

    In `{moment:instant}`, the text after the colon selects the format.
    """

    def __init__(self, locale: Locale, zone: ZoneInfo) -> None:
        self.locale, self.zone = locale, zone

    def format_field(self, value: str, format_spec: str) -> str:
        if format_spec in load_deadline_explanation_texts()["units"]:
            return format_quantity(value, format_spec, self.locale)
        formatters: dict[str, Callable[[str], str]] = {
            "": str,
            "instant": self.format_instant,
            "days": self.format_days,
            "hours": self.format_hours,
            "holiday": self.format_holiday,
            "holidays": self.format_holidays,
            "paragraph": lambda reference: format_paragraph_reference(reference, self.locale),
        }
        return formatters[format_spec](value)

    def format_instant(self, value: str) -> str:
        local = datetime.fromisoformat(value).astimezone(self.zone)
        clock = "%H:%M:%S" if local.second else "%H:%M"
        return f"{format_day(local.date(), self.locale)}, {local:{clock}}"

    def format_days(self, value: str) -> str:
        first, _, last = value.partition("/")
        ends = [first] if last in ("", first) else [first, last]
        return " – ".join(format_day(date.fromisoformat(end), self.locale) for end in ends)

    def format_hours(self, value: str) -> str:
        return value.replace("/", "–") or str(load_deadline_explanation_texts()["none"][self.locale])

    def format_holiday(self, value: str) -> str:
        name: str = load_deadline_explanation_texts()["holidays"][value][self.locale]
        return name

    def format_holidays(self, value: str) -> str:
        return ", ".join(map(self.format_holiday, value.split("/")))
