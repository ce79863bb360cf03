"""Compare words that people spell in different ways, in Kazakh or Russian letters or with a typing error."""

import re
from unicodedata import normalize

from shared.texts.pasted import remove_invisible_characters

_RUSSIAN_LETTER_BY_VARIANT = str.maketrans("әғқңөұүһіəɵiabcehkmopxty", "агкноуухиаоиавсенкморхту", "ьъ")
"""Maps Kazakh letters, and Latin letters that look like Cyrillic ones, to Russian letters."""
_COMBINING_MARK_PATTERN = re.compile("[\u0300-\u036f]")
_SIMILAR_LETTER_REPLACEMENTS_FOR_SEARCH = str.maketrans("ыэх", "иек")
"""Maps similar letters to one letter, so that a search finds both the Kazakh and the Russian spelling of a name.

Examples are Ысқақ and Искак, or Бақыт and Бахыт.
"""
_REPEATED_LETTER_PATTERN = re.compile(r"([^\W\d_])\1+")
_WORD_PATTERN = re.compile(r"[^\W_]+")


def strip_diacritics(text: str) -> str:
    """Return the text in lower case without diacritics and invisible characters. «й» becomes «и», and «ё» «е»."""
    return _COMBINING_MARK_PATTERN.sub("", normalize("NFKD", remove_invisible_characters(text)).casefold())


def normalize_to_russian_letters(text: str) -> str:
    """Return the text in lower-case Russian letters without soft and hard signs, for comparison only."""
    return strip_diacritics(text).translate(_RUSSIAN_LETTER_BY_VARIANT)


def split_into_search_words(text: str) -> list[str]:
    """Return the words of a text in a form that is the same for the usual Kazakh and Russian spellings of a name.

    A doubled letter counts once, so Сейітов matches Сеитов. Read models store these words: after a change here,
    increase the `fold_version` of their projections.
    """
    folded = normalize_to_russian_letters(text.replace("№", " ")).translate(
        _SIMILAR_LETTER_REPLACEMENTS_FOR_SEARCH
    )  # NFKD turns № into "No"
    return _WORD_PATTERN.findall(_REPEATED_LETTER_PATTERN.sub(r"\1", folded))


def is_patronymic_ending(word: str) -> bool:
    """Return whether a word is «ұлы» (son of), «қызы» (daughter of) or the like, in any usual spelling."""
    return "".join(split_into_search_words(word)) in _PATRONYMIC_ENDINGS


def is_within_edit_distance(first: str, second: str, typos: int) -> bool:
    """Return whether at most this many added, dropped, replaced or swapped letters turn one text into the other."""
    if abs(len(first) - len(second)) > typos:
        return False
    start = next((index for index, (a, b) in enumerate(zip(first, second, strict=False)) if a != b), None)
    if start is None:
        return True
    first, second = first[start:], second[start:]
    rests = [(first[1:], second), (first, second[1:]), (first[1:], second[1:])]
    if first[:2] == second[1::-1]:
        rests.append((first[2:], second[2:]))
    return typos > 0 and any(is_within_edit_distance(*rest, typos - 1) for rest in rests)


_PATRONYMIC_ENDINGS = frozenset(split_into_search_words("ұлы қызы уулу оглы угли гызы uly uli kyzy qyzy kizi ogly"))
