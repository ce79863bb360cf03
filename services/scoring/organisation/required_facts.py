"""The facts that a part of the sheet requires of each organisation, with their titles and who can supply them."""

from collections.abc import Container, Iterable
from typing import NamedTuple

from services.scoring.sheet.edition import ScoringRulesEdition
from services.scoring.sheet.questions import list_fact_keys
from services.scoring.sheet.tally import UnusableFact
from services.scoring.table.columns import FactColumns, get_columns_by_fact_key
from shared.procedure.basics import Names


class RequiredFact(NamedTuple):
    """A required fact. `rows` are the sheet rows that it decides; last year's fact is only compared and has none."""

    columns: FactColumns
    supplier: Names
    rows: tuple[str, ...]


def list_required_facts(edition: ScoringRulesEdition, part: str, period: int) -> dict[str, RequiredFact]:
    """Return the facts that a part of the sheet requires, by fact key, in the order of the import table."""
    rows: dict[str, tuple[str, ...]] = {}
    for row in edition.get_scored_rows(part):
        answer, *compared = list_fact_keys(row, period)
        rows[answer] = (*rows.get(answer, ()), row.number)
        rows |= {key: rows.get(key, ()) for key in compared}
    scale = edition.evaluation.scale
    matching = ((key, fact_columns) for key, fact_columns in get_columns_by_fact_key(period).items() if key in rows)
    return {
        key: RequiredFact(fact_columns, scale.facts[fact_columns.fact].whom, rows[key])
        for key, fact_columns in matching
    }


def summarise_missing_facts(gaps: Iterable[tuple[str, UnusableFact]], compared_rows: Container[str]) -> dict[str, str]:
    """Return the reason why each needed fact is unusable, by fact key. `gaps` pairs each gap with its row number.

    Last year's facts are needed only for the rows in `compared_rows`.
    """
    return {gap.fact: gap.why for row, gap in gaps if not gap.before or row in compared_rows}
