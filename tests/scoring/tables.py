"""Helpers that build and validate import tables of facts for tests."""

from pathlib import Path

from services.scoring.importing.check import read_validated_rows, validate_import_file
from services.scoring.sheet.facts import OrganisationWithReportedData
from shared.tables.check import TableValidationResult

# Check digits with weights 1 to 11: the weighted sums are 94, 105 and 79, which give 6, 6 and 2 modulo 11.
BIN = "990240002116"
OTHER_BIN = "990240002126"
BIN_WITH_LEADING_ZEROS = "000140000052"


def make_row(**cells: object) -> dict[str, object]:
    """Return a valid row that reports solvency.

    `cells` override or add columns, with `_` in place of `-` in the code.
    """
    good = {
        "bin": BIN, "name": "«Үлгі» КМК", "kind": "state enterprise", "region": "61", "date": "2022-12-31",
        "reporter": "Chief accountant", "source": "document: No. 5", "solvent": "yes",
    }  # fmt: skip
    return good | {name.replace("_", "-"): value for name, value in cells.items()}


class ImportResult:
    """Result of validating a file as facts of 2022."""

    def __init__(self, file: Path) -> None:
        self.rows_file = file.with_suffix(".kept")
        self.checked: TableValidationResult = validate_import_file(file, 2022, self.rows_file)

    @property
    def errors(self) -> list[tuple[str | None, str]]:
        """The (cell, code) of each problem."""
        return [(problem.cell, problem.code) for problem in self.checked.problems]

    @property
    def organisations(self) -> list[OrganisationWithReportedData]:
        assert self.checked.problems == ()
        return list(read_validated_rows(self.rows_file))
