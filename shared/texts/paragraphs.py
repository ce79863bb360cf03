"""A paragraph of an act, `annex 1 §7.1` in the data, as it is written in each language."""

import re

from shared.texts.languages import Language

_ANNEX_TEMPLATES: dict[Language, str] = {"kk": "{}-қосымша, §{}", "ru": "приложение {}, §{}", "en": "annex {} §{}"}


def paragraph_text(paragraph: str, language: Language) -> str:
    """In words of the language; one that isn't of an annex is the same everywhere."""
    match = re.fullmatch(r"annex (\d+) §(.+)", paragraph)
    return _ANNEX_TEMPLATES[language].format(*match.groups()) if match else paragraph
