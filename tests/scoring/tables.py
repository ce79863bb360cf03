"""Tables of facts to import, made for one test each."""

from pathlib import Path

from services.scoring.importing.check import read_validated_rows, validate_fact_file
from services.scoring.sheet.facts import Organisation
from shared.tables.check import CheckedTable

# Weights 1 to 11: 9+18+8+20+18+10+11 = 94, 94 mod 11 = 6; with 22 for 11, 105, again 6; 4+20+55 = 79, 79 mod 11 = 2.
BIN = "990240002116"
OTHER_BIN = "990240002126"
BIN_WITH_LEADING_ZEROS = "000140000052"


def make_row(**cells: object) -> dict[str, object]:
    """A good row that reports that the organisation is solvent; `cells` change or add, by the column's code with _ for -."""
    good = {
        "bin": BIN, "name": "«Үлгі» КМК", "kind": "state enterprise", "region": "61", "date": "2022-12-31",
        "reporter": "Chief accountant", "source": "document: No. 5", "solvent": "yes",
    }  # fmt: skip
    return good | {name.replace("_", "-"): value for name, value in cells.items()}


class ImportResult:
    """What came of importing a file as facts of 2022."""

    def __init__(self, file: Path) -> None:
        self.rows_file = file.with_suffix(".kept")
        self.checked: CheckedTable = validate_fact_file(file, 2022, self.rows_file)

    @property
    def errors(self) -> list[tuple[str | None, str]]:
        """(cell, code) of each problem."""
        return [(problem.cell, problem.code) for problem in self.checked.problems]

    @property
    def organisations(self) -> list[Organisation]:
        assert self.checked.problems == ()
        return list(read_validated_rows(self.rows_file))
