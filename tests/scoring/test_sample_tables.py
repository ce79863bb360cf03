"""Tests that the sample tables produce the sheets that were calculated for them by hand."""

from pathlib import Path
from typing import Any

import pytest
import yaml

from services.scoring.importing.check import read_validated_rows, validate_import_file
from services.scoring.sheet.compute import score_sheet_part
from services.scoring.sheet.edition import find_scoring_rules_for_period
from services.scoring.sheet.facts import StateBodyReportedData

EXAMPLES = Path(__file__).parents[2] / "shared/regulations/evaluation-2022/examples"
TABLES = sorted(path for path in EXAMPLES.iterdir() if path.suffix in (".csv", ".xlsx"))


def load_expected_sheet(table: Path) -> Any:
    return yaml.safe_load(table.with_suffix(".yaml").read_text())


def test_every_part_has_a_sample_table() -> None:
    assert {table.stem for table in TABLES} == {
        part.code for part in find_scoring_rules_for_period(2022).evaluation.parts
    }


@pytest.mark.parametrize("table", TABLES, ids=lambda table: table.name)
class TestSampleTable:
    def test_sample_table_is_valid(self, table: Path, tmp_path: Path) -> None:
        assert validate_import_file(table, load_expected_sheet(table)["period"], tmp_path / "kept").problems == ()

    def test_sample_table_produces_the_hand_calculated_sheet(self, table: Path, tmp_path: Path) -> None:
        expected = load_expected_sheet(table)
        validate_import_file(table, expected["period"], tmp_path / "kept")
        facts = StateBodyReportedData(
            period=expected["period"], organisations=tuple(read_validated_rows(tmp_path / "kept"))
        )
        sheet = score_sheet_part(find_scoring_rules_for_period(facts.period), table.stem, facts)
        assert {row.number: {"outcome": row.outcome, "points": row.points} for row in sheet.rows} == expected["rows"]
        assert (sheet.total, sheet.max) == (expected["total"], expected["max"])
