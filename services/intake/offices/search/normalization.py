"""Normalise search words and numbers, so that an application is found however they were typed."""

import re
from collections.abc import Iterable
from itertools import pairwise

from shared.texts.pasted import remove_separators_from_pasted_number
from shared.texts.pasted_numbers import APPLICATION_SERIAL_DIGIT_COUNT, find_unbroken_iins
from shared.texts.spelling import is_patronymic_ending, split_into_search_words

MAX_SEARCH_WORD_LENGTH = 60
"""Longer words are truncated to this many characters."""
IIN_PATTERN = re.compile(r"\D*([0-9]{12})\D*")
_SERIAL_PATTERN = re.compile(r"№\s*([0-9]{1,6})(?![0-9]|[-/.][0-9])")
_OLD_NUMBER_PATTERN = re.compile(r"[№#\s]*[0-9]+(?: ?[-/] ?[0-9]+)+\s*")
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
    texts = list(texts)
    words = _split_texts_into_search_words(texts)
    words |= _split_texts_into_search_words(
        name + ending for text in texts for name, ending in _find_parted_patronymics(text or "")
    )
    words |= {_INITIAL_D_BEFORE_ZH_PATTERN.sub("", word) for word in words}
    words |= {_FEMININE_ENDING_PATTERN.sub("а", word) for word in words}
    return sorted(
        {*words, *(_IYA_OR_YA_SPELLING_PATTERN.sub(spelling, word) for word in words for spelling in ("я", "ия"))}
    )


def _split_texts_into_search_words(texts: Iterable[str | None]) -> set[str]:
    return {word[:MAX_SEARCH_WORD_LENGTH] for text in texts if text for word in split_into_search_words(text)}


def _find_parted_patronymics(text: str) -> list[tuple[str, str]]:
    """Return the two words of each patronymic that is written apart, such as «Серік қызы»."""
    return [(name, ending) for name, ending in pairwise(split_into_search_words(text)) if is_patronymic_ending(ending)]


def join_old_number(number: str) -> str:
    """Return a number from an office's old books as one word, whatever separates its parts."""
    return "0x" + "x".join(split_into_search_words(number))


def build_tsquery(search_text: str) -> str:
    """Return a PostgreSQL tsquery that requires every word as a prefix, or an empty string if there are no words.

    A serial number also matches without its leading zeros, and the two words of a patronymic also match as one. A serial
    after `№` is enough on its own, whatever words surround it. The parts of a number such as `5/2026` match only whole.
    """
    if _OLD_NUMBER_PATTERN.fullmatch(search_text):
        return " & ".join(f"'{word}'" for word in extract_search_words([search_text]))
    terms = {
        word: f"('{word}':* | '{word.zfill(APPLICATION_SERIAL_DIGIT_COUNT)}')" if word.isdecimal() else f"'{word}':*"
        for word in extract_search_words([search_text])
    }
    for name, ending in _find_parted_patronymics(search_text):
        [joined] = extract_search_words([name + ending])
        terms |= {word: f"({terms[word]} | '{joined}':*)" for word in extract_search_words([name, ending])}
    serials = [serial.zfill(APPLICATION_SERIAL_DIGIT_COUNT) for serial in _SERIAL_PATTERN.findall(search_text)]
    return " | ".join([" & ".join(terms.values()), *(f"'{serial}'" for serial in serials)])


def extract_iin_or_bin(search_text: str) -> str | None:
    """Return the IIN or BIN in a search text, ignoring any words or dates around it, or None."""
    if match := IIN_PATTERN.fullmatch(remove_separators_from_pasted_number(search_text)):
        return match[1]
    return next(iter(find_unbroken_iins(search_text)), None)
