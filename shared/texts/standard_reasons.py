"""Translates the reasons of a decision if Reglament wrote them itself. They are stored in one language only."""

import re
from collections.abc import Mapping
from functools import cache

from shared.texts.languages import LANGUAGES, Language
from shared.texts.texts import TrilingualText, load_display_names

ESCAPED_PLACEHOLDER_PATTERN = re.compile(r"\\\{(\w+)\\\}")


def translate_standard_reasons(reasons: str | None) -> dict[str, str] | None:
    """Return the reasons in every language, or None if a person typed them."""
    for pattern, templates in _compile_standard_reasons():
        if match := pattern.fullmatch(reasons or ""):
            return {
                language: text.format_map(_localise_numbers(match, language)) for language, text in templates.items()
            }
    return None


def format_reasons_for_document(reasons: str | None) -> str | None:
    """Return standard reasons in Kazakh and Russian, and typed ones as they are."""
    standard = translate_standard_reasons(reasons)
    return f"{standard['kk']}\n{standard['ru']}" if standard else reasons


@cache
def _compile_standard_reasons() -> list[tuple[re.Pattern[str], dict[Language, str]]]:
    """Return a pattern for each wording in each language, with today's templates of that wording in all languages."""
    ranking = load_display_names("ranking-reasons")
    current, former = _list_wordings(ranking), _list_wordings(ranking | load_display_names("former-ranking-reasons"))
    return [
        (re.compile(ESCAPED_PLACEHOLDER_PATTERN.sub(r"(?P<\1>[0-9.,]+)", re.escape(template))), templates)
        for templates, former_templates in zip(current, former, strict=True)
        for template in dict.fromkeys([*templates.values(), *former_templates.values()])
    ]


def _list_wordings(ranking: Mapping[str, TrilingualText]) -> list[dict[Language, str]]:
    wordings = [
        [load_display_names("sitting-record")["unanimous"]],
        *([ranking["result"], end] for code, end in ranking.items() if code != "result"),
    ]
    return [
        {language: " ".join(getattr(sentence, language) for sentence in sentences) for language in LANGUAGES}
        for sentences in wordings
    ]


def _localise_numbers(match: re.Match[str], language: str) -> dict[str, str]:
    return {
        name: re.sub("[.,]", "." if language == "en" else ",", number) for name, number in match.groupdict().items()
    }
