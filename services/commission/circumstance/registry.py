"""Parses a registry table that lists people who died or moved away, with the dates."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from functools import cache, partial
from pathlib import Path

import yaml

from services.commission.circumstance.refusals import OfAnotherGround, TooLongAgo
from services.commission.entitlement.payer import Payer
from services.commission.entitlement.refusals import NotArisenYet
from shared.procedure.basics import Names, RegulationModel
from shared.tables import cells, people
from shared.tables import check as tables
from shared.tables.columns import Column, Table, normalize_heading
from shared.tables.rows import Row
from shared.tables.template import build_template
from shared.texts.languages import Language
from shared.web.commands import EARLIEST_DATE

_SHEET_NAME = Names(kk="Мәліметтер", ru="Сведения", en="Registry")


class RegistryEntry(RegulationModel):
    iin: str
    since: date


class _DateColumnConfig(RegulationModel):
    day: Column
    for_good: tuple[str, ...]
    passing: tuple[str, ...]


@cache
def _load_date_column_config() -> _DateColumnConfig:
    return _DateColumnConfig.model_validate(yaml.safe_load(Path(__file__).with_name("columns.yaml").read_text("utf-8")))


@cache
def get_registry_table() -> Table:
    people_table, config = people.people_table(), _load_date_column_config()
    since = config.day.model_copy(update={"also": config.day.also + config.for_good + config.passing})
    iin, *others = people_table.columns
    ignored_column_fields = {"reads": "", "required": False, "offered": False, "hint": others[-1].hint}
    columns = (iin, since, *(column.model_copy(update=ignored_column_fields) for column in others))
    return replace(people_table, columns=columns, readers={"iin": people.iin, "day": cells.day})


def get_conflicting_headings(payer: Payer, ground: str) -> tuple[str, ...]:
    """Return the date column headings that show that a table is about a different ground.

    The result is empty if the provider's acts do not distinguish permanent from temporary grounds.
    """
    if not payer.permanent_grounds:
        return ()
    return (
        _load_date_column_config().passing if ground in payer.permanent_grounds else _load_date_column_config().for_good
    )


def check_registry_table(
    file: Path,
    today: date,
    conflicting_headings: Sequence[str],
    into: Path,
    progress: tables.ProgressCallback = tables.ignore_progress,
) -> tables.CheckedTable:
    """Validate a registry table and write its entries to `into`.

    A table with one of `conflicting_headings` is rejected.
    """
    return tables.check_table(
        file,
        get_registry_table(),
        partial(_parse_entry, today, [*map(normalize_heading, conflicting_headings)]),
        into,
        progress,
    )


def _parse_entry(today: date, conflicting_headings: Sequence[str], row: Row) -> RegistryEntry | None:
    """Parse one row of a registry table.

    Raises OfAnotherGround if the date column's heading is about another ground.
    """
    heading = normalize_heading(row.headings.heading_above(row.address("since")) or "")
    if any(wording in heading for wording in conflicting_headings):
        raise OfAnotherGround
    if not people.is_person_row(row):
        return None
    values = row.read_values([column for column in get_registry_table().columns if column.reads])
    if (since := values.get("since", today)) > today:
        row.add_error("since", NotArisenYet())
    elif since < EARLIEST_DATE:
        row.add_error("since", TooLongAgo())
    return None if row.errors else RegistryEntry(**values)


@cache
def build_empty_template(language: Language) -> bytes:
    return build_template(get_registry_table(), _SHEET_NAME, language, {})
