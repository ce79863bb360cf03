"""Translates the reasons of a decision if Reglament wrote them itself. They are stored in one language only."""

import re
from functools import cache

from shared.texts.languages import LANGUAGES, Language
from shared.texts.texts import load_display_names

ESCAPED_PLACEHOLDER_PATTERN = re.compile(r"\\\{(\w+)\\\}")


def translate_standard_reasons(reasons: str | None) -> dict[str, str] | None:
    """Return the reasons in every language, or None if a person typed them."""
    for pattern, templates in _compile_standard_reasons():
        if match := pattern.fullmatch(reasons or ""):
            return {
                language: text.format_map(_localise_numbers(match, language)) for language, text in templates.items()
            }
    return None


@cache
def _compile_standard_reasons() -> list[tuple[re.Pattern[str], dict[Language, str]]]:
    """Return a pattern for each wording in each language, with that wording's templates in all languages."""
    ranking = load_display_names("ranking-reasons")
    wordings = [
        [load_display_names("sitting-record")["unanimous"]],
        *([ranking["result"], end] for end in ranking.values() if end is not ranking["result"]),
    ]
    translations = [
        {language: " ".join(getattr(sentence, language) for sentence in sentences) for language in LANGUAGES}
        for sentences in wordings
    ]
    return [
        (re.compile(ESCAPED_PLACEHOLDER_PATTERN.sub(r"(?P<\1>[0-9.,]+)", re.escape(template))), templates)
        for templates in translations
        for template in templates.values()
    ]


def _localise_numbers(match: re.Match[str], language: str) -> dict[str, str]:
    return {
        name: re.sub("[.,]", "." if language == "en" else ",", number) for name, number in match.groupdict().items()
    }
