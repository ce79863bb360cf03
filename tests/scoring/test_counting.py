"""Tests for which organisations a sheet lists per row, using records inserted directly into the read model."""

from collections.abc import AsyncIterator
from uuid import UUID

import pytest_asyncio

from services.scoring.evaluation.counting import (
    SheetWithOrganisationCounts,
    compute_sheet_from_read_model,
    open_read_snapshot,
)
from services.scoring.evaluation.domain import Evaluation
from services.scoring.sheet.edition import find_scoring_rules_for_period
from tests.scoring.harness import APRIL_2023, ScoringHarness, start_scoring
from tests.support.warm_stores import WarmStores

EDITION = find_scoring_rules_for_period(2022)
PART = "state-institutions"
ALL_PASSED_STANDINGS = "++." + "+.." * 4
"""Standings for five rows: no loss in either year, three norms met, no assets awaiting a passport."""
NORM_VIOLATED_STANDINGS = "++." + "-.." + "+.." * 3
INSERT_STANDINGS_SQL = """insert into views.organisations
  (subject, evaluation, bin, name, region, version, facts, digest, standings, lacks)
  select $1 || bin, $1::uuid, bin, 'Organisation', 'KZ-10', 1, 6, repeat('0', 64), standings, lacks::jsonb
  from unnest($2::text[], $3::text[], $4::text[]) as said(bin, standings, lacks)"""


@pytest_asyncio.fixture(loop_scope="session")
async def scoring(warm_stores: WarmStores) -> AsyncIterator[ScoringHarness]:
    async with start_scoring(warm_stores) as resource:
        await resource.open_evaluation()
        yield resource


def make_bin(n: int) -> str:
    return f"{n:012d}"


async def insert_standings(scoring: ScoringHarness, *standings: str, lacks: dict[int, str] | None = None) -> None:
    """Insert organisations 0, 1, 2 and so on with these standings. `lacks` gives the missing facts of some."""
    lacks_json = [(lacks or {}).get(n) for n in range(len(standings))]
    bins = [make_bin(n) for n in range(len(standings))]
    await scoring.node.store.pool.execute(INSERT_STANDINGS_SQL, scoring.evaluation, bins, list(standings), lacks_json)


async def count_test_sheet(scoring: ScoringHarness, max_listed: int) -> SheetWithOrganisationCounts:
    evaluation, body = UUID(scoring.evaluation), UUID(scoring.body)
    aggregate = Evaluation(
        evaluation, body, "990140000384", 2022, PART, "state-institution", EDITION.digest, APRIL_2023
    )
    async with open_read_snapshot(scoring.node.store.pool) as resource:
        return await compute_sheet_from_read_model(resource, EDITION, aggregate, max_listed)


class TestDecidingOrganisations:
    async def test_deciding_organisations_are_listed_in_bin_order(self, scoring: ScoringHarness) -> None:
        await insert_standings(scoring, *[ALL_PASSED_STANDINGS] * 297, *[NORM_VIOLATED_STANDINGS] * 3)
        result = await count_test_sheet(scoring, max_listed=2)
        rows = {row.number: row for row in result.sheet.rows}
        # The last 3 of 300 violated the norm of row 2.1; all 300 met the norm of row 2.2.
        assert (rows["2.1"].outcome, rows["2.1"].named) == ("violated", (make_bin(297), make_bin(298)))
        assert (rows["2.2"].outcome, rows["2.2"].named) == ("none", (make_bin(0), make_bin(1)))
        assert (rows["2.1"].organisations, rows["2.2"].organisations, result.organisations) == (3, 300, 300)


class TestMissingFacts:
    async def test_sheet_lists_only_the_missing_facts_that_block_a_row(self, scoring: ScoringHarness) -> None:
        """Organisation 0 lacks only last year's result, which is not needed. Organisation 2 lacks the objects fact."""
        lacks = {0: '[["1", "net-result:2021", "not-reported", true]]', 2: '[["3", "objects", "not-reported", false]]'}
        await insert_standings(
            scoring, "+?." + "+.." * 4, ALL_PASSED_STANDINGS, ALL_PASSED_STANDINGS[:-3] + "?..", lacks=lacks
        )
        result = await count_test_sheet(scoring, max_listed=1)
        assert [(m.row, m.organisation, m.fact) for m in result.sheet.missing] == [("3", make_bin(2), "objects")]
        [row] = [row for row in result.sheet.rows if row.number == "3"]
        assert (result.sheet.total, result.missing_counts, row.organisations) == (None, {"3": 1}, 0)
