"""Parses a registry table that lists people who died or moved away, with the dates."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from functools import cache, partial
from pathlib import Path

from services.commission.benefits.entitlement.payer import PayingProvider
from services.commission.benefits.entitlement.refusals import BenefitStopDateInFuture
from services.commission.benefits.stop.refusals import BenefitStopDateTooLongAgo, TableHeadingContradictsStopReason
from shared.procedure.basics import RegulationModel, TrilingualName
from shared.tables import cells, people
from shared.tables import check as tables
from shared.tables.columns import ColumnDefinition, TableDefinition, normalize_heading
from shared.tables.placeholders import is_placeholder_for_no_value
from shared.tables.rows import TableRowReader
from shared.tables.template import build_xlsx_template
from shared.texts.bundled_yaml import load_bundled_yaml
from shared.texts.languages import Language
from shared.web.commands import EARLIEST_ACCEPTED_DATE

MAX_PERSON_NAME_LENGTH = 200
_TEMPLATE_WORKSHEET_NAME = TrilingualName(kk="Мәліметтер", ru="Сведения", en="Registry")


class BenefitStopTableEntry(RegulationModel):
    iin: str
    since: date
    name: str = ""
    location: people.NameLocation = people.NameLocation()


class _StopTableColumnConfig(RegulationModel):
    day: ColumnDefinition
    for_good: tuple[str, ...]
    passing: tuple[str, ...]
    also: dict[str, tuple[str, ...]]


@cache
def _load_stop_table_column_config() -> _StopTableColumnConfig:
    return _StopTableColumnConfig.model_validate(load_bundled_yaml(Path(__file__).with_name("columns.yaml")))


@cache
def get_benefit_stop_table_format() -> TableDefinition:
    people_table, config = people.load_people_table_definition(), _load_stop_table_column_config()
    since = config.day.model_copy(update={"also": config.day.also + config.for_good + config.passing})
    iin, *others = (
        column.model_copy(update={"also": column.also + config.also.get(column.code, ())})
        for column in people_table.columns
    )
    unread = {"reads": "", "required": False, "offered": False, "fills_down": False, "hint": others[-1].hint}
    name = {"reads": "name", "required": False}
    columns = (
        iin,
        since,
        *(c.model_copy(update=name if c.code in people.NAME_COLUMN_CODES else unread) for c in others),
    )
    return replace(
        people_table, columns=columns, readers={"iin": people.iin, "day": cells.day, "name": _read_person_name_cell}
    )


def _read_person_name_cell(cell: cells.CellValue) -> str:
    """Read a person's name from a table cell without validating it, because it is only compared with known names."""
    name = cells.text(cell)[:MAX_PERSON_NAME_LENGTH]
    return "" if is_placeholder_for_no_value(name, may_be_name=True) else name


def get_date_headings_of_other_stop_reasons(payer: PayingProvider, ground: str) -> tuple[str, ...]:
    """Return the headings of date columns that belong to other reasons to stop benefits, to detect an upload of the wrong table.

    For example, if the chosen reason (`ground`) is moving away, the result includes "date of death". Headings only tell
    permanent reasons from temporary ones. So the result is empty if the provider's acts mark no reason as permanent.
    """
    if not payer.permanent_grounds:
        return ()
    return (
        _load_stop_table_column_config().passing
        if ground in payer.permanent_grounds
        else _load_stop_table_column_config().for_good
    )


def validate_benefit_stop_table(
    file: Path,
    today: date,
    conflicting_headings: Sequence[str],
    into: Path,
    progress: tables.ProgressCallback = tables.ignore_progress,
) -> tables.TableValidationResult:
    """Validate an uploaded table of people who died or moved away, and write its entries to `into`.

    The table is rejected if its date column has one of `conflicting_headings`. Those headings belong to a different
    reason to stop payments than the chosen one.
    """
    return tables.validate_table_file(
        file,
        get_benefit_stop_table_format(),
        partial(_parse_benefit_stop_table_row, today, [*map(normalize_heading, conflicting_headings)]),
        into,
        progress,
    )


def _parse_benefit_stop_table_row(
    today: date, conflicting_headings: Sequence[str], row: TableRowReader
) -> BenefitStopTableEntry | None:
    """Parse one row of a table of people who died or moved away.

    Raises TableHeadingContradictsStopReason if the date column's heading is about another reason to stop payments.
    """
    heading = normalize_heading(row.headings.get_heading_above_cell(row.get_cell_address("since")) or "")
    if any(wording in heading for wording in conflicting_headings):
        raise TableHeadingContradictsStopReason
    if not people.is_person_row(row):
        return None
    values = row.read_values([column for column in get_benefit_stop_table_format().columns if column.reads])
    if (since := values.get("since", today)) > today:
        row.add_error("since", BenefitStopDateInFuture())
    elif since < EARLIEST_ACCEPTED_DATE:
        row.add_error("since", BenefitStopDateTooLongAgo())
    if row.errors:
        return None
    name = " ".join(filter(None, map(values.get, people.NAME_COLUMN_CODES)))
    return BenefitStopTableEntry(iin=values["iin"], since=since, name=name, location=people.NameLocation.from_row(row))


@cache
def build_benefit_stop_table_template(language: Language) -> bytes:
    return build_xlsx_template(get_benefit_stop_table_format(), _TEMPLATE_WORKSHEET_NAME, language, {})
