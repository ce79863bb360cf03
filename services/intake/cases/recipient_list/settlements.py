"""Unify the different spellings of a village's, town's or rural district's name in a list of benefit recipients."""

import re
from collections.abc import Mapping

from shared.texts.spelling import split_into_search_words

_ARABIC_OR_ROMAN_NUMBER_PATTERN = re.compile(r"(\d+|\b[IVXІ]+\b)", re.IGNORECASE)
_WORD_FOR_VILLAGE_OR_DISTRICT_PATTERN = re.compile(
    r"^([ас][./] ?о[. ]|с\.|село |аул )| ([ас][./] ?о\.?|ауылы|((ауылдық|сельский) )?округі?)$", re.IGNORECASE
)
"""Matches a Russian or Kazakh word for "village" or "rural district" before or after a place name.

The abbreviation for "town", «г.», is not matched.
"""
_KAZAKH_LETTERS = frozenset("әғқңөұүһі")


def choose_settlement_spellings(counts_by_spelling: Mapping[str, int]) -> dict[str, str]:
    """Map each spelling of a settlement's name in a list of recipients to the one spelling chosen for that settlement.

    Two spellings name the same place if they are equal after the normalisation used for search, ignoring spaces and
    punctuation. Other similar names are kept apart, because neighbouring villages often differ by one letter.
    """
    ranked = sorted(
        counts_by_spelling, key=lambda name: (*_rank_spelling_of_settlement_name(name), counts_by_spelling[name], name)
    )
    best_by_key = {_normalize_settlement_name(name): name for name in ranked}
    return {name: best_by_key[_normalize_settlement_name(name)] for name in ranked}


def _normalize_settlement_name(name: str) -> tuple[str, ...]:
    """Return the key by which spellings of a settlement's name are compared: its numbers and the letters between them.

    Each number is a separate part of the key, so «1-2» differs from «12», and «I» from «II».
    """
    parts = _ARABIC_OR_ROMAN_NUMBER_PATTERN.split(_WORD_FOR_VILLAGE_OR_DISTRICT_PATTERN.sub("", name).replace("№", " "))
    return tuple(
        part.upper().replace("І", "I") if index % 2 else "".join(split_into_search_words(re.sub(r"[\W_]", "", part)))
        for index, part in enumerate(parts)
    )


def _rank_spelling_of_settlement_name(name: str) -> tuple[bool, bool, int]:
    """Return a sort key for spellings. It prefers no Latin letters, then mixed case, then more Kazakh letters."""
    is_mixed_case = not (name.isupper() or name.islower())
    return not re.search("[A-Za-z]", name), is_mixed_case, sum(letter in _KAZAKH_LETTERS for letter in name.lower())
