"""The format of the table, read from columns.yaml: which columns there are, what they are called, which facts they make."""

from collections.abc import Mapping
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple, cast

import yaml
from pydantic import Field

from services.scoring.sheet.scale import FactKind
from shared.procedure.basics import Names, RegulationModel
from shared.tables import columns as tables
from shared.tables.columns import normalize_heading
from shared.texts.languages import LANGUAGES, Language

_COLUMNS_FILE = Path(__file__).with_name("columns.yaml")


class Column(tables.Column):
    """One column. `makes`: what is fixed of the fact that it belongs to; `field`: what it fills in there; `optional`: the
    fact may lack this field; `year`: 0 the reporting year, -1 the one before."""

    makes: dict[str, str] = Field(default_factory=dict)
    year: int | None = None
    optional: bool = False


class ColumnGroup(RegulationModel):
    """Columns whose facts have one source."""

    title: Names
    columns: tuple[Column, ...]


class TableFormat(RegulationModel):
    """All of it: the words that stand for values, and the columns in the order of the template."""

    words: dict[str, dict[Language, tuple[str, ...]]]
    organisation: tuple[Column, ...]
    report: tuple[Column, ...]
    groups: tuple[ColumnGroup, ...]

    @property
    def common_source(self) -> Column:
        """The column for the source of all facts of a row that have none of their own."""
        return next(column for column in self.report if column.reads == "source")

    def build_source_column(self, group: ColumnGroup) -> Column:
        """The column for the source of a group's facts, called after the group."""
        common = self.common_source
        headings = {
            language: f"{getattr(group.title, language)}: {_lowercase_heading(common, language)}"
            for language in LANGUAGES
        }
        code = f"{group.columns[0].code}-source"
        return common.model_copy(update={"code": code, "field": "source", "heading": Names(**headings)})

    def get_preferred_words(self, code: str) -> Mapping[Language, str]:
        """The word for a value that the template shows, by language."""
        return {language: words[0] for language, words in self.words[code].items()}


class FactColumns(NamedTuple):
    """The columns that make one fact, and the one for its source; what people call it."""

    columns: tuple[Column, ...]
    source: Column
    title: Names

    @property
    def fact(self) -> FactKind:
        """The kind of fact."""
        return cast("FactKind", self.columns[0].makes["fact"])

    def key(self, period: int) -> str:
        """Of the fact that they make for this period, as the fact itself has it."""
        first = self.columns[0]
        return ":".join([*first.makes.values(), *([str(period + first.year)] if first.year is not None else [])])


@cache
def load_table_format() -> TableFormat:
    """The format as columns.yaml has it."""
    return TableFormat.model_validate(yaml.safe_load(_COLUMNS_FILE.read_text(encoding="utf-8")))


@cache
def list_columns() -> tuple[Column, ...]:
    """All columns in the order of the template."""
    table_format = load_table_format()
    grouped = (
        column for group in table_format.groups for column in (*group.columns, table_format.build_source_column(group))
    )
    return (*table_format.organisation, *table_format.report, *grouped)


@cache
def list_fact_columns() -> tuple[FactColumns, ...]:
    """Every fact that a row can make."""
    facts: dict[tuple[Any, ...], FactColumns] = {}
    for group in load_table_format().groups:
        source = load_table_format().build_source_column(group)
        for column in group.columns:
            fact_identity = (*column.makes.items(), column.year)
            several = fact_identity in facts
            before = facts[fact_identity].columns if several else ()
            facts[fact_identity] = FactColumns((*before, column), source, group.title if several else column.heading)
    return tuple(facts.values())


@cache
def get_columns_by_fact_key(period: int) -> Mapping[str, FactColumns]:
    """The columns by the key of the fact that they make for this period, in the order of the table."""
    return {fact_columns.key(period): fact_columns for fact_columns in list_fact_columns()}


@cache
def get_accepted_spellings(code: str) -> frozenset[str]:
    """Every way to write a word, as `plain` gives it."""
    return frozenset(
        normalize_heading(w)
        for w in (code, *(w for spellings in load_table_format().words[code].values() for w in spellings))
    )


def _lowercase_heading(column: Column, language: Language) -> str:
    heading: str = getattr(column.heading, language)
    return heading[:1].lower() + heading[1:]
