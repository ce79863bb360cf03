"""Compare the scoring rules with a reference implementation: one SQL query written from the order (see README.md)."""

import asyncio
import json
from collections.abc import AsyncIterator
from itertools import islice
from pathlib import Path
from typing import Any, NamedTuple

import asyncpg
import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from services.scoring.sheet.compute import score_sheet_part
from services.scoring.sheet.edition import ScoringRulesEdition, find_scoring_rules_for_period
from services.scoring.sheet.fact_validation import validate_reported_facts
from services.scoring.sheet.facts import StateBodyReportedData
from services.scoring.sheet.result import ComputedSheetPart, SheetRow
from tests.scoring.builders import PERIOD
from tests.scoring.reference.random_bodies import generate_bodies
from tests.support.stores import create_scratch_database
from tests.support.variations import exhaustive_case

REFERENCE_SQL = (Path(__file__).parent / "sheets.sql").read_text()
SEED = 47
BODY_COUNTS = [600, exhaustive_case(10_000)]
BATCH_SIZE = 500
POSSIBLE_POINTS = {
    "state-institutions": "1:210 2.1:210 2.2:210 2.3:210 3:20",
    "state-enterprises": "1:210 2:20 3.1:210 3.2:210 3.3:210 4:20 5.1:10 5.2:10 6:20 7.1:20 7.2:20",
    "joint-stock-companies": "1:210 2:20 3.1:210 3.2:210 4.1:10 4.2:10 5:20 6.1:20 6.2:20",
    "llp-interests": "1:210 2:20 3.1:210 3.2:210 4.1:10 4.2:10 5:20 6.1:20 6.2:20",
}
"""The points that annex 1 allows for each row of annex 2, as `row:digits`."""
ALL_POSSIBLE_RESULTS = {
    (part, row.partition(":")[0], points)
    for part, rows in POSSIBLE_POINTS.items()
    for row in rows.split()
    for points in (*map(int, row.partition(":")[2]), None)
}
BodyRowKey = tuple[int, str]
"""A body's number and a row's number."""
Batch = list[tuple[int, str, str]]
"""A batch of bodies, each as (number, part, facts as JSON)."""


class RowResult(NamedTuple):
    """Result of one row: its points, the BINs that lack facts, and the BINs that decided the outcome."""

    points: int | None
    missing: tuple[str, ...]
    deciding: tuple[str, ...]


@pytest.fixture
async def connection(postgres: EmbeddedPostgres) -> AsyncIterator[Any]:
    place = await create_scratch_database(postgres)
    connection = await asyncpg.connect(place.owner_dsn)
    await connection.execute("create temp table bodies(body int, part text, facts jsonb)")
    yield connection
    await connection.close()


def score_with_rules(edition: ScoringRulesEdition, batch: Batch) -> dict[BodyRowKey, RowResult]:
    return {
        (body, row.number): to_row_result(sheet, row)
        for body, part, text in batch
        for sheet in [score_sheet_part(edition, part, parse_valid_facts(text))]
        for row in sheet.rows
    }


def parse_valid_facts(text: str) -> StateBodyReportedData:
    """Parse facts and assert that they pass the validation that precedes scoring."""
    facts = StateBodyReportedData.model_validate_json(text)
    assert list(validate_reported_facts(facts)) == []
    return facts


def to_row_result(sheet: ComputedSheetPart, row: SheetRow) -> RowResult:
    missing_bins = {m.organisation for m in sheet.missing if m.row == row.number and m.organisation}
    return RowResult(row.points, tuple(sorted(missing_bins)), row.named)


async def score_with_reference(connection: Any, batch: Batch) -> dict[BodyRowKey, RowResult]:
    await connection.execute("truncate bodies")
    await connection.copy_records_to_table("bodies", records=batch)
    rows = await connection.fetch(REFERENCE_SQL)
    return {(r["body"], r["number"]): RowResult(r["points"], tuple(r["missing"]), tuple(r["deciding"])) for r in rows}


@pytest.mark.parametrize("body_count", BODY_COUNTS)
async def test_rules_and_reference_agree_on_random_bodies(connection: Any, body_count: int) -> None:
    edition, seen_results = find_scoring_rules_for_period(PERIOD), set[tuple[str, str, int | None]]()
    generated = ((n, part, json.dumps(facts)) for n, (part, facts) in enumerate(generate_bodies(SEED, body_count)))
    while batch := list(islice(generated, BATCH_SIZE)):
        # The rules use one core while the database uses the other.
        rules = asyncio.to_thread(score_with_rules, edition, batch)
        expected, actual = await asyncio.gather(score_with_reference(connection, batch), rules)
        inputs = {body: (part, text) for body, part, text in batch}
        assert [
            (key, inputs[key[0]], row, actual.get(key)) for key, row in expected.items() if actual.get(key) != row
        ] == []
        assert actual.keys() == expected.keys()
        seen_results |= {(inputs[body][0], number, row.points) for (body, number), row in expected.items()}
    assert seen_results == ALL_POSSIBLE_RESULTS
