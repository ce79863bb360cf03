"""Every text that the interface says, in Kazakh, Russian and English, read from the YAML files beside this module."""

import re
from collections.abc import Iterable, Mapping, Sized
from dataclasses import dataclass
from datetime import date, datetime
from functools import cache
from pathlib import Path
from typing import Annotated, NamedTuple, cast

import yaml
from babel.dates import format_date
from pydantic import BaseModel, ConfigDict, StringConstraints, TypeAdapter

from shared.texts.amounts import format_money
from shared.texts.languages import Language

_TEXTS_DIR = Path(__file__).parent
TIMESTAMP_PATTERN = re.compile(r"\d{4}-\d\d-\d\dT\d\d:\d\d(:\d\d(\.\d+)?)?(Z|[+-]\d\d:\d\d)")
_BABEL_LOCALES = {"kk": "kk_KZ", "ru": "ru_KZ", "en": "en_GB"}

NonEmptyText = Annotated[str, StringConstraints(min_length=1, strip_whitespace=True)]


class _StrictModel(BaseModel):
    model_config = ConfigDict(frozen=True, extra="forbid")


class Text(_StrictModel):
    """One text in the three languages."""

    kk: NonEmptyText
    ru: NonEmptyText
    en: NonEmptyText

    def render(self, language: Language, params: Mapping[str, object]) -> str:
        """The text in one language with its placeholders filled; KeyError for a parameter that isn't given."""
        template: str = getattr(self, language)
        text = template.format_map({name: _LocalisedValue(value, language) for name, value in params.items()})
        return text.replace("г..", "г.")  # a Russian date at the end of a sentence has its point already


class ProblemText(_StrictModel):
    """What a problem is called, what happened in this case, and what to do about it."""

    title: Text
    detail: Text | None = None
    fix: Text


class FieldErrorText(_StrictModel):
    """What is wrong with a field and how to mend it, for the error types of pydantic that it lists."""

    types: tuple[str, ...]
    what: Text
    how: Text


class RenderedProblem(NamedTuple):
    """A problem in the caller's language."""

    title: str
    detail: str | None
    fix: str


def problem_text(code: str, language: Language, params: Mapping[str, object]) -> RenderedProblem:
    """The texts of a problem code; KeyError for an unknown code or a missing parameter (tests exclude both)."""
    text = load_problem_texts()[code]
    detail = None if text.detail is None else text.detail.render(language, params)
    return RenderedProblem(text.title.render(language, params), detail, text.fix.render(language, params))


def field_error_text(error_type: str, language: Language, params: Mapping[str, object]) -> tuple[str, str]:
    """(what, how) for a pydantic error type; one that has no text of its own is told in general words."""
    text = next(
        (text for text in load_field_error_texts().values() if error_type in text.types),
        load_field_error_texts()["other"],
    )
    return text.what.render(language, params), text.how.render(language, params)


def display_name(kind: str, code: str, language: Language) -> str:
    """What a code of a kind (`roles`, `number-warnings` …) is called; KeyError for an unknown one."""
    return load_display_names(kind)[code].render(language, {})


@cache
def load_problem_texts() -> dict[str, ProblemText]:
    """All problem texts by code, of every area; ValueError when two areas define one code."""
    merged: dict[str, ProblemText] = {}
    for file in sorted((_TEXTS_DIR / "problems").glob("*.yaml")):
        area = TypeAdapter(dict[str, ProblemText]).validate_python(_read_yaml(file))
        if duplicates := merged.keys() & area.keys():
            raise ValueError(f"{file.name} defines again: {sorted(duplicates)}")
        merged |= area
    return merged


@cache
def load_field_error_texts() -> dict[str, FieldErrorText]:
    """The texts for wrong fields, by a name of ours."""
    return TypeAdapter(dict[str, FieldErrorText]).validate_python(_read_yaml(_TEXTS_DIR / "fields.yaml"))


@cache
def load_display_names(kind: str) -> dict[str, Text]:
    """The names of all codes of a kind, each kind a file of `names/`."""
    return TypeAdapter(dict[str, Text]).validate_python(_read_yaml(_TEXTS_DIR / "names" / f"{kind}.yaml"))


def _read_yaml(file: Path) -> object:
    return yaml.safe_load(file.read_text(encoding="utf-8"))


@dataclass(frozen=True)
class _LocalisedValue:
    """A parameter in a sentence. `{outcome:statuses}` names what its code is one of, `{experts:count}` asks how many,
    `{away:days}` tells a stretch of days, `first/last`."""

    value: object
    language: Language

    def __format__(self, kind: str) -> str:
        if kind == "count":
            return str(len(cast("Sized", self.value)))
        return format_value(self.value, self.language, kind)


def format_value(value: object, language: Language, kind: str = "") -> str:
    """A parameter as a reader of this language expects it; an instant in the civil time that it came with. `kind`: of the names
    that it is a code of; a code without a name is told as it is."""
    if hasattr(value, "kk"):
        return str(getattr(value, language))
    if isinstance(value, datetime):
        return _format_instant(value, language)
    if isinstance(value, date):
        return format_date(value, "long", locale=_BABEL_LOCALES[language])
    if isinstance(value, Iterable) and not isinstance(value, str):
        return ", ".join(format_value(item, language, kind) for item in value) or "–"
    if kind == "money":
        return format_money(str(value))
    if kind == "days":
        return " – ".join(
            format_value(date.fromisoformat(day), language) if day else "…" for day in str(value).split("/")
        )
    if kind and str(value) in load_display_names(kind):
        return display_name(kind, str(value), language)
    text = str(value)
    return _format_instant(datetime.fromisoformat(text), language) if TIMESTAMP_PATTERN.fullmatch(text) else text


def _format_instant(at: datetime, language: Language) -> str:
    """By the clock of the place that it came from; who reads one in UTC is told so."""
    clock = f"{at:%H:%M:%S}" if at.second else f"{at:%H:%M}"
    text = f"{format_date(at, 'long', locale=_BABEL_LOCALES[language])}, {clock}"
    return text if at.utcoffset() else f"{text} UTC"
