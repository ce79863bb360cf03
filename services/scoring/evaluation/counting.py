"""Compute an evaluation's sheet from the organisations' standings in the read model.

Related queries run in one snapshot (`read_snapshot`). Otherwise the counts and the digest of the facts could describe
different moments.
"""

import json
from collections.abc import AsyncIterator, Callable, Iterator
from contextlib import asynccontextmanager
from dataclasses import dataclass
from typing import Any

from services.scoring.evaluation.domain import Evaluation
from services.scoring.evaluation.figures import Figures, SignedRow
from services.scoring.evaluation.refusals import FactsMissing
from services.scoring.organisation import projections, standings
from services.scoring.sheet.compute import build_sheet
from services.scoring.sheet.edition import PartRow, ScaleEdition
from services.scoring.sheet.result import Sheet
from services.scoring.sheet.rules import decide_outcome, needs_last_year
from services.scoring.sheet.tally import FactGap, Outcome, Standing, Tally
from shared.kernel.postgres.connections import ALLOW_SEQSCAN_SQL
from shared.kernel.postgres.pool import DbConnection, DbPool, Queryable

MAX_LISTED_ORGANISATIONS = 100
"""How many organisations a sheet response lists per row. The full list has its own paginated route."""

StandingPredicate = Callable[[Standing, Standing | None], bool]


@dataclass(frozen=True)
class CountedSheet:
    """A computed sheet with its number of organisations.

    `missing_counts` gives, for each row that cannot be scored, how many organisations lack a fact (1 if there are no
    organisations at all).
    """

    sheet: Sheet
    organisations: int
    missing_counts: dict[str, int]

    def to_figures(self, facts_digest: str) -> Figures:
        """Return the figures to store and sign. Raises FactsMissing, because a gap must never be scored silently."""
        if self.sheet.total is None:
            raise FactsMissing(rows=sorted(self.missing_counts), facts=sum(self.missing_counts.values()))
        rows = tuple(SignedRow.model_validate(row, from_attributes=True) for row in self.sheet.rows)
        return Figures(
            rows=rows, total=self.sheet.total, max=self.sheet.max, organisations=self.organisations, facts=facts_digest
        )


@asynccontextmanager
async def read_snapshot(pool: DbPool) -> AsyncIterator[DbConnection]:
    """Yield a read-only connection on which all queries see the same snapshot."""
    async with pool.acquire() as connection, connection.transaction(isolation="repeatable_read", readonly=True):
        await connection.execute(ALLOW_SEQSCAN_SQL)
        yield connection


async def count_sheet(
    connection: Queryable, edition: ScaleEdition, evaluation: Evaluation, max_listed: int = MAX_LISTED_ORGANISATIONS
) -> CountedSheet:
    """Compute the current sheet. Each row lists the first organisations that decided it or whose facts are missing."""
    rows = edition.rows(evaluation.part)
    groups = await projections.count_standing_groups(connection, evaluation.evaluation, rows, max_listed)
    tallies = {number: standings.tally_groups(row_groups) for number, row_groups in groups.items()}
    listed_by_row: dict[str, list[Any]] = {}
    missing_counts: dict[str, int] = {}
    for row_index, row in enumerate(rows):
        row_outcome = decide_outcome(row, tallies[row.number])
        is_listed = _choose_listing_predicate(row_outcome, tallies[row.number])
        listed_groups = [group for group in groups[row.number] if is_listed(group.now, group.before)]
        listed_by_row[row.number] = await projections.fetch_first_in_groups(
            connection, evaluation.evaluation, row_index, listed_groups, max_listed
        )
        if row_outcome is None:
            missing_counts[row.number] = max(1, sum(group.organisations for group in listed_groups))

    def list_deciding_bins(row: PartRow, _: Outcome) -> Iterator[str]:
        return (r["bin"] for r in listed_by_row[row.number])

    def list_missing_facts(row: PartRow) -> Iterator[tuple[str, FactGap]]:
        gaps = ((r["bin"], gap) for r in listed_by_row[row.number] for gap in json.loads(r["lacks"]))
        return ((bin, FactGap(*gap)) for bin, (number, *gap) in gaps if number == row.number)

    sheet = build_sheet(edition, evaluation.part, evaluation.period, tallies, list_deciding_bins, list_missing_facts)
    return CountedSheet(sheet, next(iter(tallies.values())).organisations, missing_counts)


def _choose_listing_predicate(row_outcome: Outcome | None, tally: Tally) -> StandingPredicate:
    """Return the test for which organisations a row lists: those that decided it or, if unscored, those lacking a
    fact.
    """
    if row_outcome:
        return row_outcome.is_decided_by
    last_year_too = needs_last_year(tally)
    return lambda now, before: now == "missing" or (last_year_too and before == "missing")
