"""Normalise search words and numbers, so that an application is found however they were typed."""

import re
import unicodedata
from collections.abc import Iterable

from services.intake.numbers import normalize_application_number
from shared.texts.pasted import remove_separators_from_pasted_number
from shared.texts.spelling import split_into_search_words

MAX_SEARCH_WORD_LENGTH = 60
"""Longer words are truncated to this many characters."""
APPLICATION_SERIAL_DIGIT_COUNT = 6
"""The number of digits at the end of an application number."""
IIN_PATTERN = re.compile(r"\D*([0-9]{12})\D*")
APPLICATION_NUMBER_PATTERN = re.compile(r"#?(.+)[-/\\]([0-9]{4})[-/\\]([0-9]+)\.?")
_IYA_OR_YA_SPELLING_PATTERN = re.compile("(?<=[^аеиоуюя])и?я")
"""Matches the Cyrillic «ия» (iya) or «я» (ya) after a consonant, so that search finds both spellings of a name.

For example, Ілияс and Ильяс are one name, and so are Наталия and Наталья.
"""
_INITIAL_D_BEFORE_ZH_PATTERN = re.compile(r"^д(?=ж)")
"""Matches the «д» of an initial «дж», which only some spellings of a name have, as in Джумабаев for Жұмабаев."""
_FEMININE_ENDING_PATTERN = re.compile(r"(?<=н[ау]р)$")
"""Matches where Russian spelling adds «а» to a woman's name, as in Гульнара for Гүлнар."""


def extract_search_words(texts: Iterable[str | None]) -> list[str]:
    """Split texts into words, normalise the words for searching, and return them without duplicates."""
    return sorted({_INITIAL_D_BEFORE_ZH_PATTERN.sub("", word) for word in _split_texts_into_search_words(texts)})


def extract_words_for_search_index(texts: Iterable[str | None]) -> list[str]:
    """Return the words to store in the search index for these texts, including the alternative spellings of names."""
    words = _split_texts_into_search_words(texts)
    words |= {_INITIAL_D_BEFORE_ZH_PATTERN.sub("", word) for word in words}
    words |= {_FEMININE_ENDING_PATTERN.sub("а", word) for word in words}
    return sorted(
        {*words, *(_IYA_OR_YA_SPELLING_PATTERN.sub(spelling, word) for word in words for spelling in ("я", "ия"))}
    )


def _split_texts_into_search_words(texts: Iterable[str | None]) -> set[str]:
    return {word[:MAX_SEARCH_WORD_LENGTH] for text in texts if text for word in split_into_search_words(text)}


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
    match = IIN_PATTERN.fullmatch(remove_separators_from_pasted_number(search_text))
    return match[1] if match else None


def extract_application_number(search_text: str) -> str | None:
    """Return the application number in a search text, formatted as on the receipt, or None."""
    plain = unicodedata.normalize("NFKC", search_text.replace("№", ""))  # NFKC would turn № into the word "No"
    match = APPLICATION_NUMBER_PATTERN.fullmatch(normalize_application_number(plain))
    return f"{match[1]}/{match[2]}/{match[3].lstrip('0').zfill(APPLICATION_SERIAL_DIGIT_COUNT)}" if match else None
