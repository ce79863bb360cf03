"""Loads and formats the API's user-facing texts in Kazakh, Russian and English from the YAML files in this folder."""

import re
from collections.abc import Iterable, Mapping, Sequence, Sized
from dataclasses import dataclass
from datetime import date, datetime
from functools import cache
from hashlib import sha256
from itertools import groupby
from pathlib import Path
from typing import Annotated, NamedTuple, cast

from babel.dates import format_date
from pydantic import BaseModel, ConfigDict, StringConstraints, TypeAdapter

from shared.texts.amounts import format_money
from shared.texts.bundled_yaml import load_bundled_yaml
from shared.texts.features import load_feature_texts
from shared.texts.languages import Language

_TEXTS_DIR = Path(__file__).parent
TIMESTAMP_PATTERN = re.compile(r"\d{4}-\d\d-\d\dT\d\d:\d\d(:\d\d(\.\d+)?)?(Z|[+-]\d\d:\d\d)")
_BABEL_LOCALES = {"kk": "kk_KZ", "ru": "ru_KZ", "en": "en_GB"}

NonEmptyText = Annotated[str, StringConstraints(min_length=1, strip_whitespace=True)]


class _StrictModel(BaseModel):
    model_config = ConfigDict(frozen=True, extra="forbid")


class TrilingualText(_StrictModel):
    """One text in the three languages."""

    kk: NonEmptyText
    ru: NonEmptyText
    en: NonEmptyText

    def render(self, language: Language, params: Mapping[str, object]) -> str:
        """Return the text in one language with its placeholders filled. Raise KeyError if a parameter is missing."""
        template: str = getattr(self, language)
        text = template.format_map({name: _LocalisedValue(value, language) for name, value in params.items()})
        return text.replace("г..", "г.")  # A Russian date at the end of a sentence already ends in a full stop.


class ProblemText(_StrictModel):
    """The texts of an API error response: its title, the details of this occurrence, and how to fix it."""

    title: TrilingualText
    detail: TrilingualText | None = None
    fix: TrilingualText


class FieldErrorText(_StrictModel):
    """The texts that say what is wrong with a field and how to fix it, for the pydantic error types in `types`."""

    types: tuple[str, ...]
    what: TrilingualText
    how: TrilingualText


class RenderedProblem(NamedTuple):
    """The texts of an API error response, rendered in the caller's language."""

    title: str
    detail: str | None
    fix: str


def render_problem_text(code: str, language: Language, params: Mapping[str, object]) -> RenderedProblem:
    """Render the texts of an API error response for this error code.

    Raise KeyError for an unknown code or a missing parameter; tests prevent both.
    """
    text = load_problem_texts()[code]
    detail = None if text.detail is None else text.detail.render(language, params)
    return RenderedProblem(text.title.render(language, params), detail, text.fix.render(language, params))


def render_field_error_text(error_type: str, language: Language, params: Mapping[str, object]) -> tuple[str, str]:
    """Return (what is wrong, how to fix it) for a pydantic error type. An unlisted type gets a general text."""
    text = next(
        (text for text in load_field_error_texts().values() if error_type in text.types),
        load_field_error_texts()["other"],
    )
    return text.what.render(language, params), text.how.render(language, params)


def get_display_name_for_code(kind: str, code: str, language: Language) -> str:
    """Return the display name of a code in the category `kind`, such as `roles`. Raise KeyError for an unknown code."""
    return load_display_names(kind)[code].render(language, {})


@cache
def load_problem_texts() -> dict[str, ProblemText]:
    """Load the texts of API error responses, by error code."""
    return TypeAdapter(dict[str, ProblemText]).validate_python(load_feature_texts()["problems"])


@cache
def load_field_error_texts() -> dict[str, FieldErrorText]:
    """Load the texts for invalid fields from `fields.yaml`."""
    return TypeAdapter(dict[str, FieldErrorText]).validate_python(load_bundled_yaml(_TEXTS_DIR / "fields.yaml"))


@cache
def load_display_names(kind: str) -> dict[str, TrilingualText]:
    """Load the display names of all codes in one category, such as `roles`, from `names/<kind>.yaml`."""
    names = load_bundled_yaml(_TEXTS_DIR / "names" / f"{kind}.yaml")
    return TypeAdapter(dict[str, TrilingualText]).validate_python(names)


@cache
def compute_built_in_names_digest() -> str:
    """Return a digest of all files in `names`."""
    return sha256(b"".join(file.read_bytes() for file in sorted(_TEXTS_DIR.glob("names/*.yaml")))).hexdigest()


@dataclass(frozen=True)
class _LocalisedValue:
    """Wraps a placeholder's value so that it is formatted in the reader's language.

    `{outcome:statuses}` gives the display name of a code, `{experts:count}` the number of items, and `{away:days}` a
    range of days written as `first/last`.
    """

    value: object
    language: Language

    def __format__(self, kind: str) -> str:
        if kind == "count":
            return str(len(cast("Sized", self.value)))
        return format_value_in_language(self.value, self.language, kind)


def format_value_in_language(value: object, language: Language, kind: str = "") -> str:
    """Format a value for a reader of this language. A timestamp keeps its own UTC offset.

    `kind` is `money`, `days`, or the kind of display names in which to look the value up. A code without a display name
    is returned unchanged.
    """
    if hasattr(value, "kk"):
        return str(getattr(value, language))
    if isinstance(value, datetime):
        return _format_instant(value, language)
    if isinstance(value, date):
        return format_date(value, "long", locale=_BABEL_LOCALES[language])
    if isinstance(value, Iterable) and not isinstance(value, str):
        return ", ".join(format_value_in_language(item, language, kind) for item in value) or "–"
    if kind == "money":
        return format_money(str(value))
    if kind == "days":
        return " – ".join(
            format_value_in_language(date.fromisoformat(day), language) if day else "…" for day in str(value).split("/")
        )
    if kind and str(value) in load_display_names(kind):
        return get_display_name_for_code(kind, str(value), language)
    text = str(value)
    return _format_instant(datetime.fromisoformat(text), language) if TIMESTAMP_PATTERN.fullmatch(text) else text


def format_month(day: date, language: Language) -> str:
    return format_date(day, "LLLL y", locale=_BABEL_LOCALES[language])


def split_into_month_runs(months: Iterable[date], step: int = 1) -> list[list[date]]:
    """Split ascending months wherever one does not follow the last after `step` months."""
    runs = groupby(enumerate(months), key=lambda pair: pair[1].year * 12 + pair[1].month - pair[0] * step)
    return [[month for _, month in run] for _, run in runs]


def format_month_run(months: Sequence[date], language: Language) -> str:
    """Name the first and the last of these consecutive months."""
    return " – ".join(format_month(month, language) for month in dict.fromkeys((months[0], months[-1])))


def format_months(months: Iterable[date], language: Language) -> str:
    """Name ascending months, with each run of them as a range."""
    return ", ".join(format_month_run(run, language) for run in split_into_month_runs(months))


def _format_instant(at: datetime, language: Language) -> str:
    """Format a timestamp in its own UTC offset. Append "UTC" if the offset is zero."""
    clock = f"{at:%H:%M:%S}" if at.second else f"{at:%H:%M}"
    text = f"{format_date(at, 'long', locale=_BABEL_LOCALES[language])}, {clock}"
    return text if at.utcoffset() else f"{text} UTC"
