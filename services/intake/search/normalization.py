"""Normalise search words and numbers, so that an application is found however they were typed."""

import re
import unicodedata
from collections.abc import Iterable

from services.intake.numbers import normalize_application_number

MAX_WORD_LENGTH = 60
"""Longer words are truncated to this many characters."""
APPLICATION_SERIAL_DIGIT_COUNT = 6
"""The number of digits at the end of an application number."""
WORD_PATTERN = re.compile(r"[^\W_]+")
IIN_PATTERN = re.compile(r"\D*([0-9]{12})\D*")
APPLICATION_NUMBER_PATTERN = re.compile(r"#?(.+)[-/\\–]([0-9]{4})[-/\\–]([0-9]+)\.?")
LOOKALIKE_LETTERS = str.maketrans("әғқңөұүһіёй", "агкноуухиеи") | str.maketrans("əɵiabcehkmopxty", "аоиавсенкморхту")
"""Maps Kazakh letters, which many keyboards lack, and similar-looking Latin letters to Russian letters."""
INVISIBLE_UNICODE_CATEGORIES = ("Cf", "Mn")
"""Unicode categories of characters that come with pasted text: soft hyphens, direction marks and stress marks."""


def extract_search_words(texts: Iterable[str | None]) -> list[str]:
    """Split texts into words, normalise the words for searching, and return them without duplicates.

    Normalising ignores case and replaces Kazakh letters with similar Russian ones. The Kazakh pair «йі» becomes the
    single letter «и», so the surname Сейітов matches its Russian spelling Сеитов.
    """
    plain = (
        re.sub("и+", "и", _strip_invisible_characters(text).casefold().translate(LOOKALIKE_LETTERS))
        for text in texts
        if text
    )
    return sorted({word[:MAX_WORD_LENGTH] for text in plain for word in WORD_PATTERN.findall(text)})


def build_tsquery(search_text: str) -> str:
    """Return a PostgreSQL tsquery that requires every word as a prefix, or an empty string if there are no words.

    A serial number also matches without its leading zeros.
    """
    return " & ".join(
        f"('{word}':* | '{word.zfill(APPLICATION_SERIAL_DIGIT_COUNT)}')" if word.isdecimal() else f"'{word}':*"
        for word in extract_search_words([search_text])
    )


def extract_iin_or_bin(search_text: str) -> str | None:
    """Return the IIN or BIN in a search text, ignoring any words around it, or None."""
    match = IIN_PATTERN.fullmatch("".join(_strip_invisible_characters(search_text).replace("-", "").split()))
    return match[1] if match else None


def extract_application_number(search_text: str) -> str | None:
    """Return the application number in a search text, formatted as on the receipt, or None."""
    match = APPLICATION_NUMBER_PATTERN.fullmatch(normalize_application_number(_strip_invisible_characters(search_text)))
    return f"{match[1]}/{match[2]}/{match[3].lstrip('0').zfill(APPLICATION_SERIAL_DIGIT_COUNT)}" if match else None


def _strip_invisible_characters(text: str) -> str:
    normalized = unicodedata.normalize("NFKC", text.replace("№", " "))  # NFKC would turn № into the word "No"
    return "".join(char for char in normalized if unicodedata.category(char) not in INVISIBLE_UNICODE_CATEGORIES)
