"""Matches a cell's words to a kind of row, a service, a benefit, a step or a settlement."""

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from datetime import date
from functools import cache
from typing import NamedTuple

from services.intake.cases.takeover.table.matching import (
    LEAVE_OUT,
    MAX_MATCHED_TEXT_LENGTH,
    MatchedValue,
    TableMatching,
)
from services.intake.cases.takeover.table.vocabulary import ChoiceField, load_vocabulary
from shared.procedure.basics import TrilingualName
from shared.texts.spelling import normalize_to_russian_letters

MIN_STEM_LETTERS = MAX_ENDING_LETTERS = 4
Words = tuple[str, ...]


class Choice(NamedTuple):
    """`service` is the procedure that has it. `is_recurring` marks a benefit that is paid more than once."""

    code: str
    title: TrilingualName
    service: str = ""
    also: tuple[str, ...] = ()
    is_recurring: bool = False


class Service(NamedTuple):
    code: str
    is_in_force: bool
    has_contracts: bool
    is_for_lists: bool
    needs_settlement: bool


class Catalogue(NamedTuple):
    """What one provider's rows can name."""

    today: date
    services: Sequence[Service]
    choices: dict[ChoiceField, list[Choice]]


@dataclass
class ValueMatcher:
    """Matches each text once. The user's matching comes first, then a whole title, and then a part of only one title."""

    catalogue: Catalogue
    matching: TableMatching
    seen: dict[tuple[ChoiceField, Words], MatchedValue] = field(default_factory=dict)

    def __post_init__(self) -> None:
        self._chosen = {
            (name, split_into_words(text)): code
            for name, codes in self.matching.values.items()
            for text, code in codes.items()
        }

    def match(self, name: ChoiceField, text: str) -> str | None:
        """Return the code, or None. Count the row for the preview."""
        text = text[:MAX_MATCHED_TEXT_LENGTH]
        key = name, split_into_words(text)
        if key not in self.seen:
            code, is_guess = (self._chosen[key], False) if key in self._chosen else self._guess(*key)
            self.seen[key] = MatchedValue(field=name, text=text, code=code, is_guess=is_guess)
        self.seen[key].rows += 1
        return self.seen[key].code

    def find_code(self, name: ChoiceField, text: str) -> str | None:
        """Like `match`, but the preview does not list the text."""
        key = name, split_into_words(text[:MAX_MATCHED_TEXT_LENGTH])
        return self._chosen[key] if key in self._chosen else self._guess(*key)[0]

    def is_chosen(self, name: ChoiceField, text: str) -> bool:
        return (name, split_into_words(text[:MAX_MATCHED_TEXT_LENGTH])) in self._chosen

    def find_choices(self, name: ChoiceField, code: str) -> list[Choice]:
        return [choice for choice in self.catalogue.choices[name] if choice.code == code]

    def find_unknown_code(self) -> tuple[ChoiceField, str] | None:
        """Return the first code of the matching that is none of the choices, with its field."""
        named = [(name, code) for (name, _), code in self._chosen.items()]
        named += (pair for sheet in self.matching.sheets.values() for pair in sheet.defaults.items())
        unknown = (pair for pair in named if pair[1] not in ("", LEAVE_OUT) and not self.find_choices(*pair))
        return next(unknown, None)

    def list_unused_matches(self) -> list[tuple[ChoiceField, str]]:
        named = ((name, text) for name, codes in self.matching.values.items() for text in codes)
        return [(name, text) for name, text in named if (name, split_into_words(text)) not in self.seen]

    def _guess(self, name: ChoiceField, words: Words) -> tuple[str | None, bool]:
        """Only whole words count for settlements, which often begin alike, and for steps, which share their words."""
        tests: list[Callable[[Words, Words], bool]] = [tuple.__eq__, _has_same_distinctive_words]
        tests += [_is_part_of_title] if name in ("service", "benefit") else []
        for test in tests:
            fitting = [one for one in self.catalogue.choices[name] if any(test(words, t) for t in _list_titles(one))]
            in_force = {service.code for service in self.catalogue.services if service.is_in_force}
            codes = {one.code for one in fitting if one.service in in_force} or {one.code for one in fitting}
            if len(codes) == 1:
                return codes.pop(), test not in tests[:2]
        return None, False


def split_into_words(text: str) -> Words:
    return tuple(re.findall(r"[^\W_]+", normalize_to_russian_letters(text)))


def _list_titles(choice: Choice) -> list[Words]:
    return [_split_title(title) for title in (choice.code, *choice.title.text_by_language.values(), *choice.also)]


_split_title = cache(split_into_words)


def _drop_fillers(words: Words) -> Words:
    fillers = _split_title(" ".join(load_vocabulary().filler_words))
    return tuple(word for word in words if word not in fillers)


def _has_same_distinctive_words(words: Words, title: Words) -> bool:
    return set(_drop_fillers(words)) == set(_drop_fillers(title)) != set()


def _is_part_of_title(words: Words, title: Words) -> bool:
    own = _drop_fillers(words)
    return bool(own) and all(any(_have_same_stem(word, other) for other in title) for word in own)


def _have_same_stem(first: str, second: str) -> bool:
    needed = max(MIN_STEM_LETTERS, min(len(first), len(second)) - MAX_ENDING_LETTERS)
    return first == second or (first.isalpha() and len(first) >= needed and first[:needed] == second[:needed])
