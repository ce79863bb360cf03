"""Writes and checks tables of recipients."""

from collections.abc import Sequence
from decimal import Decimal
from pathlib import Path

from openpyxl import Workbook

from services.intake.cases.recipient_list.check import read_validated_people, validate_recipient_spreadsheet
from services.intake.cases.recipient_list.rows import ImportedPersonRow

ACT_SUM = Decimal("10605.00")
"""5 MCI of 2016: 5 × 2 121."""
SERIK_IIN = "900101300017"
UMIT_IIN = "010203500008"
ALIYA_IIN = "600101400000"
EXAMPLE_IBAN = "KZ86125KZT5004100100"
"""The example for Kazakhstan in the IBAN registry."""


class CheckedFile:
    """The result of validating one file of people."""

    def __init__(self, file: Path) -> None:
        self.output_path = file.with_suffix(".kept")
        self.checked = validate_recipient_spreadsheet(file, ACT_SUM, self.output_path, act_mci=Decimal(5))

    @property
    def errors(self) -> list[tuple[str | None, str]]:
        """The cell and error code of each problem."""
        return [(problem.cell, problem.code) for problem in self.checked.problems]

    @property
    def people(self) -> list[ImportedPersonRow]:
        assert self.checked.problems == ()
        return list(read_validated_people(self.output_path))


def write_workbook(file: Path, **sheets: Sequence[Sequence[object]]) -> Path:
    xlsx = Workbook()
    xlsx.remove(xlsx.worksheets[0])
    for name, lines in sheets.items():
        sheet = xlsx.create_sheet(name)
        for line in lines:
            sheet.append(line)
    xlsx.save(file.with_suffix(".xlsx"))
    return file.with_suffix(".xlsx")
