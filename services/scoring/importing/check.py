"""Validate a whole uploaded file of facts about organisations before any of it is imported."""

from collections.abc import Iterator
from pathlib import Path

from services.scoring.importing.row_checks import AllowedOrganisations, DuplicateRowChecker
from services.scoring.sheet.facts import OrganisationWithReportedData
from services.scoring.table.rows import get_table_spec, parse_organisation_row
from shared.tables import check as tables
from shared.tables.check import ProgressCallback, TableValidationResult, ignore_progress
from shared.tables.rows import TableRowReader


def validate_import_file(
    file: Path,
    period: int,
    into: Path,
    progress: ProgressCallback = ignore_progress,
    allowed: AllowedOrganisations | None = None,
) -> TableValidationResult:
    """Validate an XLSX or CSV file of facts for one year.

    Valid rows are written to `into` for `read_validated_rows`.
    """
    rows = _RowValidator(period, allowed)
    checked = tables.validate_table_file(file, get_table_spec(), rows.parse_row, into, progress)
    return checked._replace(counts={"organisations": len(rows.earlier), "facts": rows.fact_count})


def read_validated_rows(rows_file: Path) -> Iterator[OrganisationWithReportedData]:
    """Yield the organisations that `validate_import_file` saved, one per row.

    An organisation may appear several times.
    """
    return tables.read_validated_rows(rows_file, OrganisationWithReportedData)


class _RowValidator:
    """Parses each row of a file and checks it against the earlier rows and the allowed organisations."""

    def __init__(self, period: int, allowed: AllowedOrganisations | None) -> None:
        self.period, self.allowed = period, allowed
        self.earlier, self.fact_count = DuplicateRowChecker(), 0

    def parse_row(self, row: TableRowReader) -> OrganisationWithReportedData | None:
        organisation = parse_organisation_row(row, self.period)
        if organisation:
            self.earlier.check_row(organisation, row)
            if self.allowed:
                self.allowed.check_row(organisation, row)
            self.fact_count += len(organisation.facts)
        return organisation
