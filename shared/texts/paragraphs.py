"""Formats a reference to a paragraph of an act, such as `annex 1 §7.1`, in each language."""

import re

from shared.texts.languages import Language

_ANNEX_REFERENCE_TEMPLATES: dict[Language, str] = {
    "kk": "{}-қосымша, §{}",
    "ru": "приложение {}, §{}",
    "en": "annex {} §{}",
}


def format_paragraph_reference(paragraph: str, language: Language) -> str:
    """Translate a paragraph reference. A reference without an annex is the same in every language."""
    match = re.fullmatch(r"annex (\d+) §(.+)", paragraph)
    return _ANNEX_REFERENCE_TEMPLATES[language].format(*match.groups()) if match else paragraph
