"""Parse an organisation entered in a web form as a row of the import table, with cells keyed by column code."""

from collections.abc import Mapping

from services.scoring.sheet.facts import OrganisationWithReportedData
from services.scoring.table.rows import get_table_spec, parse_organisation_row
from shared.tables.check import TableErrorWithLocation, TableHasInvalidRows, TableValidationResult
from shared.tables.columns import ColumnDefinition
from shared.tables.headings import SheetHeadings, match_headings_to_columns
from shared.tables.refusals import UnknownHeading
from shared.tables.rows import TableRowReader
from shared.tables.sheets import TableRow


class _FormRow(TableRowReader):
    def __init__(self, cells: Mapping[str, str]) -> None:
        headings, values = TableRow(1, tuple(cells)), TableRow(2, tuple(cells.values()))
        super().__init__(
            None,
            values,
            SheetHeadings(get_table_spec(), headings, match_headings_to_columns(headings, get_table_spec())),
        )

    def has_column(self, column: ColumnDefinition) -> bool:
        """Return True if the import table defines this column, even if the submitted form does not contain it.

        A web form omits its empty fields, so an absent field means an empty cell and not a missing column.
        """
        return get_table_spec().find_column(column.code) is not None

    def get_cell_address(self, code: str) -> str:
        return code


def parse_organisation_form(cells: Mapping[str, str], period: int) -> OrganisationWithReportedData:
    """Parse form values into an organisation. Raises TableHasInvalidRows, with column codes in place of cell addresses."""
    row = _FormRow(cells)
    for code in cells:
        if get_table_spec().find_column(code) is None:
            row.add_error(code, UnknownHeading())
    organisation = parse_organisation_row(row, period)
    if organisation is None:
        raise TableHasInvalidRows(
            TableValidationResult(1, tuple(TableErrorWithLocation(None, *error) for error in row.errors))
        )
    return organisation
