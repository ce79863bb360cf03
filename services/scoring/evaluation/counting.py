"""Compute an evaluation sheet from each organisation's pass or fail results in the read model.

Related queries run in one database snapshot (`open_read_snapshot`). Otherwise the counts and the digest of the reported
facts could describe different points in time.
"""

import json
from collections.abc import AsyncIterator, Callable, Iterator
from contextlib import asynccontextmanager
from dataclasses import dataclass
from typing import Any

from services.scoring.evaluation.domain import Evaluation
from services.scoring.evaluation.figures import ComputedEvaluationScores, SignedEvaluationSheetRow
from services.scoring.evaluation.refusals import RequiredScoringDataMissing
from services.scoring.organisation import projections, standings
from services.scoring.sheet.compute import build_evaluation_sheet
from services.scoring.sheet.edition import ScoredRowDefinition, ScoringRulesEdition
from services.scoring.sheet.result import ComputedSheetPart
from services.scoring.sheet.rules import decide_row_outcome, needs_last_year_data
from services.scoring.sheet.tally import (
    CriterionResult,
    MissingOrConflictingReportedFact,
    RowResultCounts,
    SheetRowOutcome,
)
from shared.kernel.postgres.connections import ALLOW_SEQSCAN_SQL
from shared.kernel.postgres.pool import DbConnection, DbPool, DbPoolOrConnection

MAX_LISTED_ORGANISATIONS = 100
"""How many organisations the API lists per row of an evaluation sheet. The full list has its own paginated route."""

OrganisationResultPredicate = Callable[[CriterionResult, CriterionResult | None], bool]


@dataclass(frozen=True)
class SheetWithOrganisationCounts:
    """A computed evaluation sheet of a state body, with the number of its organisations that were assessed.

    `missing_counts` gives, for each row that cannot be scored, how many organisations lack a required fact. The count
    is 1 if there are no organisations at all.
    """

    sheet: ComputedSheetPart
    organisations: int
    missing_counts: dict[str, int]

    def to_signable_scores(self, facts_digest: str) -> ComputedEvaluationScores:
        """Return the evaluation sheet's scores in the form that is stored and signed.

        Raises RequiredScoringDataMissing if a row cannot be scored because facts are missing. An incomplete evaluation
        must never get a total score.
        """
        if self.sheet.total is None:
            raise RequiredScoringDataMissing(rows=sorted(self.missing_counts), facts=sum(self.missing_counts.values()))
        rows = tuple(SignedEvaluationSheetRow.model_validate(row, from_attributes=True) for row in self.sheet.rows)
        return ComputedEvaluationScores(
            rows=rows, total=self.sheet.total, max=self.sheet.max, organisations=self.organisations, facts=facts_digest
        )


@asynccontextmanager
async def open_read_snapshot(pool: DbPool) -> AsyncIterator[DbConnection]:
    """Yield a read-only connection on which all queries see the same snapshot."""
    async with pool.acquire() as connection, connection.transaction(isolation="repeatable_read", readonly=True):
        await connection.execute(ALLOW_SEQSCAN_SQL)
        yield connection


async def compute_sheet_from_read_model(
    connection: DbPoolOrConnection,
    edition: ScoringRulesEdition,
    evaluation: Evaluation,
    max_listed: int = MAX_LISTED_ORGANISATIONS,
) -> SheetWithOrganisationCounts:
    """Compute a state body's evaluation sheet from the facts reported so far about its organisations.

    Each row lists the first few organisations that determined its score, or whose facts are missing.
    """
    rows = edition.get_scored_rows(evaluation.part)
    groups = await projections.count_organisations_by_result(connection, evaluation.evaluation, rows, max_listed)
    tallies = {number: standings.sum_organisation_counts_by_result(row_groups) for number, row_groups in groups.items()}
    listed_by_row: dict[str, list[Any]] = {}
    missing_counts: dict[str, int] = {}
    for row_index, row in enumerate(rows):
        row_outcome = decide_row_outcome(row, tallies[row.number])
        is_listed = _choose_filter_for_organisations_in_row(row_outcome, tallies[row.number])
        listed_groups = [
            group for group in groups[row.number] if is_listed(group.this_year_result, group.last_year_result)
        ]
        listed_by_row[row.number] = await projections.fetch_first_organisations_matching_results(
            connection, evaluation.evaluation, row_index, listed_groups, max_listed
        )
        if row_outcome is None:
            missing_counts[row.number] = max(1, sum(group.organisations for group in listed_groups))

    def list_organisations_causing_outcome(row: ScoredRowDefinition, _: SheetRowOutcome) -> Iterator[str]:
        return (r["bin"] for r in listed_by_row[row.number])

    sheet = build_evaluation_sheet(
        edition,
        evaluation.part,
        evaluation.period,
        tallies,
        list_organisations_causing_outcome,
        lambda row: _list_missing_reported_facts(row, listed_by_row[row.number]),
    )
    return SheetWithOrganisationCounts(sheet, next(iter(tallies.values())).organisations, missing_counts)


def _list_missing_reported_facts(
    row: ScoredRowDefinition, organisations: list[Any]
) -> Iterator[tuple[str, MissingOrConflictingReportedFact]]:
    """Yield each fact that these organisations lack for this sheet row, with the organisation's BIN."""
    gaps = ((organisation["bin"], gap) for organisation in organisations for gap in json.loads(organisation["lacks"]))
    return ((bin, MissingOrConflictingReportedFact(*gap)) for bin, (number, *gap) in gaps if number == row.number)


def _choose_filter_for_organisations_in_row(
    row_outcome: SheetRowOutcome | None, tally: RowResultCounts
) -> OrganisationResultPredicate:
    """Return the predicate that selects the organisations to list in a row of the evaluation sheet.

    A scored row lists the organisations that determined its score. An unscored row lists the organisations with missing
    facts.
    """
    if row_outcome:
        return row_outcome.is_caused_by_organisation_results
    last_year_too = needs_last_year_data(tally)
    return lambda now, before: now == "missing" or (last_year_too and before == "missing")
