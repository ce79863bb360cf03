"""The facts that a part of the sheet asks of an organisation: what people call them, and from whom they are to be had."""

from collections.abc import Container, Iterable
from typing import NamedTuple

from services.scoring.sheet.edition import ScaleEdition
from services.scoring.sheet.questions import list_fact_keys
from services.scoring.sheet.tally import FactGap
from services.scoring.table.columns import FactColumns, get_columns_by_fact_key
from shared.procedure.basics import Names


class RequiredFact(NamedTuple):
    """`rows`: the numbers of those that it answers; none for last year's, which is only compared with."""

    columns: FactColumns
    supplier: Names
    rows: tuple[str, ...]


def list_required_facts(edition: ScaleEdition, part: str, period: int) -> dict[str, RequiredFact]:
    """By their keys, in the order of the table."""
    rows: dict[str, tuple[str, ...]] = {}
    for row in edition.rows(part):
        answer, *compared = list_fact_keys(row, period)
        rows[answer] = (*rows.get(answer, ()), row.number)
        rows |= {key: rows.get(key, ()) for key in compared}
    scale = edition.evaluation.scale
    matching = ((key, fact_columns) for key, fact_columns in get_columns_by_fact_key(period).items() if key in rows)
    return {
        key: RequiredFact(fact_columns, scale.facts[fact_columns.fact].whom, rows[key])
        for key, fact_columns in matching
    }


def summarise_missing_facts(lacks: Iterable[tuple[str, FactGap]], compared_rows: Container[str]) -> dict[str, str]:
    """Why facts can't be used, by their keys; `lacks`: each with the row that asks. Last year's are needed for the rows alone
    that are `compared` with it."""
    return {lack.fact: lack.why for row, lack in lacks if not lack.before or row in compared_rows}
