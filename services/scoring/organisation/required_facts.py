"""The facts that must be reported about each organisation for a part of the evaluation sheet.

Each has a title and names who can supply it.
"""

from collections.abc import Container, Iterable
from typing import NamedTuple

from services.scoring.sheet.edition import ScoringRulesEdition
from services.scoring.sheet.questions import list_reported_fact_keys
from services.scoring.sheet.tally import MissingOrConflictingReportedFact
from services.scoring.table.columns import ReportedFactColumns, get_columns_by_reported_fact_key
from shared.procedure.basics import TrilingualName


class RequiredReportedFact(NamedTuple):
    """A fact that must be reported about each organisation.

    `rows` lists the evaluation sheet rows that are scored from this fact. The list is empty for a fact about last year,
    because such a fact is only compared with this year's, and for a fact that decides whether the organisation counts.
    """

    columns: ReportedFactColumns
    supplier: TrilingualName
    rows: tuple[str, ...]


def list_facts_required_for_scoring(
    edition: ScoringRulesEdition, part: str, period: int
) -> dict[str, RequiredReportedFact]:
    """Return the facts that a part of the evaluation sheet requires, by fact key, in the order of the import table."""
    rows: dict[str, tuple[str, ...]] = {}
    for row in edition.get_scored_rows(part):
        answer, *compared = list_reported_fact_keys(row, period)
        rows[answer] = (*rows.get(answer, ()), row.number)
        rows |= {key: rows.get(key, ()) for key in compared}
    scale = edition.evaluation.scale
    matching = (
        (key, fact_columns) for key, fact_columns in get_columns_by_reported_fact_key(period).items() if key in rows
    )
    scope = {
        key: RequiredReportedFact(get_columns_by_reported_fact_key(period)[key], question.whom, ())
        for key, question in scale.get_scope_questions(edition.get_sheet_part(part).kind).items()
    }
    return scope | {
        key: RequiredReportedFact(fact_columns, scale.facts[fact_columns.fact].whom, rows[key])
        for key, fact_columns in matching
    }


def summarise_missing_reported_data(
    gaps: Iterable[tuple[str, MissingOrConflictingReportedFact]], compared_rows: Container[str]
) -> dict[str, str]:
    """Return, by fact key, why each required fact cannot be used: it is not reported, or its reports conflict.

    `gaps` pairs each unusable fact with the number of its evaluation sheet row. Last year's facts are required only for
    the rows in `compared_rows`.
    """
    return {gap.fact: gap.why for row, gap in gaps if not gap.before or row in compared_rows}
