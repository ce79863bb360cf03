"""Tests for validating a table of facts in a subprocess."""

from functools import partial
from pathlib import Path

from services.scoring.importing.check import read_validated_rows, validate_import_file
from services.scoring.importing.row_checks import AllowedOrganisations
from shared.tables.check_process import validate_table_in_subprocess
from tests.scoring.tables import BIN, BIN_WITH_LEADING_ZEROS, OTHER_BIN, make_row
from tests.tables.files import write_csv


async def test_subprocess_validation_returns_the_tables_rows_and_counts(tmp_path: Path) -> None:
    file = write_csv(tmp_path / "facts.csv", [make_row(net_result="5"), make_row(bin=OTHER_BIN)])
    checked = await validate_table_in_subprocess(partial(validate_import_file, file, 2022, tmp_path / "rows"))
    assert (checked.rows, checked.problems, checked.counts) == (2, (), {"organisations": 2, "facts": 3})
    assert [organisation.bin for organisation in read_validated_rows(tmp_path / "rows")] == [BIN, OTHER_BIN]


async def test_subprocess_validation_rejects_organisations_that_are_not_allowed(tmp_path: Path) -> None:
    file = write_csv(
        tmp_path / "facts.csv", [make_row(), make_row(bin=OTHER_BIN), make_row(bin=BIN_WITH_LEADING_ZEROS, kind="llp")]
    )
    allowed = AllowedOrganisations("state-enterprise", (BIN, BIN_WITH_LEADING_ZEROS))
    checked = await validate_table_in_subprocess(
        partial(validate_import_file, file, 2022, tmp_path / "rows", allowed=allowed)
    )
    errors = [(p.cell, p.code) for p in checked.problems]
    assert errors == [("A3", "not-your-organisation"), ("C4", "other-kind-of-organisation")]
