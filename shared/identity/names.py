"""Decide whether two written names can belong to the same person.

This detects an identification number that was entered with the wrong name.
"""

import re

from shared.identity.digests import compute_keyed_digest
from shared.texts.spelling import (
    is_patronymic_ending,
    is_within_edit_distance,
    normalize_to_russian_letters,
    strip_diacritics,
)

_CYRILLIC_BY_LATIN_LETTER_GROUP = {
    "shch": "ш",
    "sch": "ш",
    "zh": "ж",
    "kh": "х",
    "sh": "ш",
    "ch": "ч",
    "ts": "ц",
    "x": "кс",
}
_LATIN_LETTER_GROUP_PATTERN = re.compile("|".join(_CYRILLIC_BY_LATIN_LETTER_GROUP))
_CYRILLIC_BY_LATIN_LETTER = str.maketrans("abcdefghiıjklmnopqrstuvwyz", "абкдефгхиижклмнопкрстувуиз")
_LETTER_BY_SIMILAR_SOUND = str.maketrans("ыэюяхщ", "иеуакш")
_PHONETICALLY_OPTIONAL_LETTER_PATTERN = re.compile(r"д(?=ж)|и(?=[аеу])|(.)(?=\1)|(?<=...)(?<![ое]в)(?<!ин)а$")
"""Matches letters that only some spellings have: Джумабаев, Алия and Aliya, Мухаммед, Гульнара."""
_NAME_PARTICLES_IGNORED_IN_COMPARISON = (
    "ұлы",
    "қызы",
    "тегі",
    "немересі",
    "келіні",
    "оглы",
    "огли",
    "улы",
    "уулу",
    "гызы",
    "ван",
    "фон",
    "ип",
)
"""Name particles, such as "son of" or "von". Comparisons ignore them, because unrelated people share them."""
_WORD_DIGEST_LENGTH = 12


def can_be_same_person(first: str, second: str) -> bool:
    """Return whether two written names can belong to one person, ignoring letter case, word order and alphabet.

    They can if they have a word in common. Otherwise every word of the shorter name must match a word of the other as
    an initial or with one typo. So «Омаров А.» fits «Омарова Айгүл», but «Омаров Серік» does not. An empty name fits
    any name.
    """
    shorter, longer = sorted((_extract_name_words(first), _extract_name_words(second)), key=len)
    if any(len(word) > 1 and word in longer for word in shorter):
        return True
    return all(any(_is_initial_or_typo_of(word, other) for other in longer) for word in shorter)


def split_written_name(name: str) -> list[str]:
    """Return a name's words and initials. A patronymic is one word, even if it is written apart, as in «Серік қызы»."""
    words: list[str] = []
    for word in re.findall(r"[^\s.,–-]+", name):
        if words and is_patronymic_ending(word):
            words[-1] += word
        else:
            words.append(word)
    return words


def measure_name_fullness(name: str) -> tuple[int, int]:
    """Return a sort key by which a name with more words written out is greater than one with initials or fewer words."""
    words = split_written_name(name)
    return sum(len(word) > 1 for word in words), len(words)


def is_same_name_or_shortened(first: str, second: str) -> bool:
    """Return whether two names differ only in case, in initials for words, or in a patronymic that one leaves out."""
    first_words, second_words = (split_written_name(name.casefold()) for name in (first, second))
    if min(len(first_words), len(second_words)) < 2:
        return first_words == second_words
    return all(
        one in (other, other[0]) or one[0] == other for one, other in zip(first_words, second_words, strict=False)
    )


def hash_name_words_for_same_person_check(secret: bytes, mark: str, name: str) -> tuple[str, ...]:
    """Return a keyed hash of each word of a name except initials, to compare it later without keeping the name.

    The hashes depend on the person's pseudonym, `mark`, so they do not show who else has the same name. They are stored in
    events: a change of `_to_phonetic_key` makes earlier hashes of the affected words differ.
    """
    words = {word for word in _extract_name_words(name) if len(word) > 1}
    return tuple(sorted(compute_keyed_digest(secret, "name-word", mark, word)[:_WORD_DIGEST_LENGTH] for word in words))


def _is_initial_or_typo_of(word: str, other: str) -> bool:
    if min(len(word), len(other)) == 1:
        return word[0] == other[0]
    return min(len(word), len(other)) >= 4 and is_within_edit_distance(word, other, 1)


def _extract_name_words(name: str) -> list[str]:
    words = re.findall(r"[^\W\d_]+", re.sub("['’‘`ʼ?]", "", strip_diacritics(name)))
    return [word for word in map(_to_phonetic_key, words) if word and word not in _PHONETIC_KEYS_OF_NAME_PARTICLES]


def _to_phonetic_key(word: str) -> str:
    """Return a key that the Kazakh, Russian and Latin spellings of a name share."""
    if not re.search("[\u0400-\u04ff]", word):
        word = _LATIN_LETTER_GROUP_PATTERN.sub(lambda match: _CYRILLIC_BY_LATIN_LETTER_GROUP[match[0]], word)
        word = word.translate(_CYRILLIC_BY_LATIN_LETTER)
    return _PHONETICALLY_OPTIONAL_LETTER_PATTERN.sub(
        "", normalize_to_russian_letters(word).translate(_LETTER_BY_SIMILAR_SOUND)
    )


_PHONETIC_KEYS_OF_NAME_PARTICLES = frozenset(map(_to_phonetic_key, _NAME_PARTICLES_IGNORED_IN_COMPARISON))
