"""The words by which offices name roles, posts and settlements in a table of staff."""

import re
from functools import cache
from pathlib import Path

from shared.identity.roles import Role
from shared.procedure.basics import RegulationModel
from shared.tables.columns import ColumnDefinition
from shared.texts.bundled_yaml import load_bundled_yaml
from shared.texts.spelling import normalize_to_russian_letters

_ADJECTIVE_ENDING_PATTERN = re.compile(r"(?<=ск)(ии|ого|ом)$")
"""Matches the endings in which «Шуский» and «Шуского» differ, after normalisation."""


class SettlementPost(RegulationModel):
    """A post whose title implies both a role and a kind of office, such as the akim of a village.

    `offices` holds the codes of those kinds, and `office_titles` what else people call them.
    """

    role: Role
    offices: tuple[str, ...]
    titles: tuple[str, ...]
    office_titles: tuple[str, ...]


class StaffVocabulary(RegulationModel):
    columns: tuple[ColumnDefinition, ...]
    also: dict[str, tuple[str, ...]]
    roles: dict[Role, tuple[str, ...]]
    posts: tuple[SettlementPost, ...]
    kinds_of_settlement: tuple[str, ...]


@cache
def load_staff_vocabulary() -> StaffVocabulary:
    return StaffVocabulary.model_validate(load_bundled_yaml(Path(__file__).with_name("columns.yaml")))


def normalize_role_or_office_title(text: str) -> str:
    """Normalise a role's or office's title for comparison, ignoring case, punctuation and the special Kazakh letters."""
    return " ".join(re.findall(r"[^\W_]+", normalize_to_russian_letters(re.sub("['’]", "", text))))


def extract_distinctive_words(title: str) -> frozenset[str]:
    """Return a title's normalised words, without those that only say "village" or "rural district"."""
    words = set(normalize_role_or_office_title(title).split()) - _load_words_for_kinds_of_settlement()
    return frozenset(_ADJECTIVE_ENDING_PATTERN.sub("", word) for word in words)


@cache
def _load_words_for_kinds_of_settlement() -> frozenset[str]:
    return frozenset(normalize_role_or_office_title(" ".join(load_staff_vocabulary().kinds_of_settlement)).split())
