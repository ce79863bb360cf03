"""The three supported languages, and language selection from the Accept-Language header."""

from typing import Literal, get_args

Language = Literal["kk", "ru", "en"]
LANGUAGES: tuple[Language, ...] = get_args(Language)
DEFAULT_LANGUAGE: Language = "kk"


def choose_locale(accept_language: str | None) -> Language:
    """Return the supported language that an Accept-Language header prefers.

    The default is Kazakh, the state language.
    """
    preferences = [_parse_language_preference(item) for item in (accept_language or "").split(",")]
    best: dict[Language, float] = {}
    for language in LANGUAGES:
        qualities = [quality for tag, quality in preferences if tag == language]
        if qualities and max(qualities) > 0:
            best[language] = max(qualities)
    order = [tag for tag, _ in preferences]
    return max(best, key=lambda language: (best[language], -order.index(language)), default=DEFAULT_LANGUAGE)


def choose_official_language(language: Language) -> Language:
    """Return the language for a text that enters an official record. That is Russian or Kazakh, and never English."""
    return "ru" if language == "ru" else "kk"


def _parse_language_preference(item: str) -> tuple[str, float]:
    """Parse a header item such as `ru-KZ;q=0.8` into ("ru", 0.8). An invalid quality counts as 0."""
    tag, *parameters = (part.strip().lower() for part in item.split(";"))
    quality = next((value[2:] for value in parameters if value.startswith("q=")), "1")
    try:
        weight = float(quality)
    except ValueError:
        weight = 0.0
    return tag.split("-")[0], weight if 0 <= weight <= 1 else 0.0
