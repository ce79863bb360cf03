"""The columns of an office's old tables, and the words by which they are recognised."""

from functools import cache
from pathlib import Path
from typing import Literal

from shared.procedure.basics import RegulationModel, TrilingualName
from shared.tables.columns import ColumnDefinition
from shared.texts.bundled_yaml import load_bundled_yaml

ChoiceField = Literal["kind", "service", "benefit", "step", "settlement"]
"""The columns whose values are matched to codes."""
CHOICE_FIELDS: tuple[ChoiceField, ...] = ("kind", "service", "benefit", "step", "settlement")


class KindOfRow(RegulationModel):
    title: TrilingualName
    also: tuple[str, ...]
    columns: tuple[str, ...]


class TakeoverVocabulary(RegulationModel):
    people: dict[str, dict[str, object]]
    columns: tuple[ColumnDefinition, ...]
    kinds: dict[str, KindOfRow]
    months: tuple[str, ...]
    ordinals: tuple[str, ...]
    filler_words: tuple[str, ...]


@cache
def load_vocabulary() -> TakeoverVocabulary:
    return TakeoverVocabulary.model_validate(load_bundled_yaml(Path(__file__).with_name("columns.yaml")))
