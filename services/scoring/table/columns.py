"""Format of the import table, loaded from columns.yaml: its columns, their headings and the facts they produce."""

from collections.abc import Mapping
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple, cast

from pydantic import Field

from services.scoring.sheet.scale import ReportedFactKind
from shared.procedure.basics import RegulationModel, TrilingualName
from shared.tables import columns as tables
from shared.tables.columns import normalize_heading
from shared.texts.bundled_yaml import load_bundled_yaml
from shared.texts.languages import LANGUAGES, Language

_COLUMNS_FILE = Path(__file__).with_name("columns.yaml")


class ImportTableColumn(tables.ColumnDefinition):
    """One column of the table for importing facts about organisations.

    - `field`: the field of a fact that receives the cell's value.
    - `makes`: fixed values for other fields of that fact.
    - `optional`: whether the cell may be empty.
    - `year`: 0 if the column is about the reporting year, or -1 for the year before.
    """

    makes: dict[str, str] = Field(default_factory=dict)
    year: int | None = None
    optional: bool = False


class ImportTableColumnGroup(RegulationModel):
    """A group of import table columns that share one column for the source (such as a document) of their data."""

    title: TrilingualName
    columns: tuple[ImportTableColumn, ...]


class ImportTableFormat(RegulationModel):
    """The import table's format: the words accepted for each value, and the columns in template order."""

    words: dict[str, dict[Language, tuple[str, ...]]]
    organisation: tuple[ImportTableColumn, ...]
    report: tuple[ImportTableColumn, ...]
    groups: tuple[ImportTableColumnGroup, ...]

    @property
    def default_source_column(self) -> ImportTableColumn:
        """The import table's general "source" column, which names the document or register behind a row's facts.

        Each group of columns also has its own source column. The general one is used when that cell is empty.
        """
        return next(column for column in self.report if column.reads == "source")

    def build_source_column(self, group: ImportTableColumnGroup) -> ImportTableColumn:
        """Return the column that names the source (such as a document) for a group of columns.

        Its heading is derived from the group's title.
        """
        common = self.default_source_column
        headings = {
            language: f"{getattr(group.title, language)}: {_lowercase_heading(common, language)}"
            for language in LANGUAGES
        }
        code = f"{group.columns[0].code}-source"
        return common.model_copy(update={"code": code, "field": "source", "heading": TrilingualName(**headings)})

    def get_preferred_spellings(self, code: str) -> Mapping[Language, str]:
        """Return, by language, the word that the import template shows for a coded value, such as a kind of organisation."""
        return {language: words[0] for language, words in self.words[code].items()}


class ReportedFactColumns(NamedTuple):
    """The import table columns that together describe one fact, with the fact's title and the column for its source."""

    columns: tuple[ImportTableColumn, ...]
    source: ImportTableColumn
    title: TrilingualName

    @property
    def fact(self) -> ReportedFactKind:
        """The kind of reported fact that these columns describe, such as `solvency`."""
        return cast("ReportedFactKind", self.columns[0].makes["fact"])

    def key(self, period: int) -> str:
        """Return the key, such as `net-result:2022`, of the fact that these columns describe for the given year.

        It equals the `key` property of that fact.
        """
        first = self.columns[0]
        return ":".join([*first.makes.values(), *([str(period + first.year)] if first.year is not None else [])])


@cache
def load_table_format() -> ImportTableFormat:
    """Load the import table's format from columns.yaml."""
    return ImportTableFormat.model_validate(load_bundled_yaml(_COLUMNS_FILE))


@cache
def list_columns() -> tuple[ImportTableColumn, ...]:
    """Return all columns in template order."""
    table_format = load_table_format()
    grouped = (
        column for group in table_format.groups for column in (*group.columns, table_format.build_source_column(group))
    )
    return (*table_format.organisation, *table_format.report, *grouped)


@cache
def list_reported_fact_columns() -> tuple[ReportedFactColumns, ...]:
    """Return the columns of every fact that a table row can hold."""
    facts: dict[tuple[Any, ...], ReportedFactColumns] = {}
    for group in load_table_format().groups:
        source = load_table_format().build_source_column(group)
        for column in group.columns:
            fact_identity = (*column.makes.items(), column.year)
            several = fact_identity in facts
            before = facts[fact_identity].columns if several else ()
            facts[fact_identity] = ReportedFactColumns(
                (*before, column), source, group.title if several else column.heading
            )
    return tuple(facts.values())


@cache
def get_columns_by_reported_fact_key(period: int) -> Mapping[str, ReportedFactColumns]:
    """Return the import table columns of each fact for this year, keyed by fact key, in table order."""
    return {fact_columns.key(period): fact_columns for fact_columns in list_reported_fact_columns()}


@cache
def get_accepted_spellings(code: str) -> frozenset[str]:
    """Return every spelling of a coded value that the import table accepts, normalised for comparison."""
    return frozenset(
        normalize_heading(w)
        for w in (code, *(w for spellings in load_table_format().words[code].values() for w in spellings))
    )


def _lowercase_heading(column: ImportTableColumn, language: Language) -> str:
    heading: str = getattr(column.heading, language)
    return heading[:1].lower() + heading[1:]
