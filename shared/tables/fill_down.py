"""Fill a spreadsheet cell with the value above it, if it holds a ditto mark or belongs to a vertically merged range.

Only columns marked `fills_down` are filled. In any other imported column, ditto marks and merged cells are errors.
"""

from collections import defaultdict
from collections.abc import Iterator

from openpyxl.utils.cell import range_boundaries

from shared.tables.cells import CellValue
from shared.tables.headings import SheetHeadings
from shared.tables.placeholders import means_same_as_above
from shared.tables.refusals import DittoMarkNotResolved
from shared.tables.sheets import MAX_REPORTED_TABLE_ERRORS, TableRow, UnreadableCell, is_blank


class DittoAndMergedCellFiller:
    """Fills a worksheet's merged cells and ditto marks ("same as above") with the values from the rows above.

    Pass it every row below the headings, in order.
    """

    def __init__(self, headings: SheetHeadings, merged: tuple[str, ...]) -> None:
        self._headings = headings
        self._positions = [position for position, column in headings.columns.items() if column.fills_down]
        self._above: dict[int, CellValue | UnreadableCell] = {}
        self._merged_until_row = dict.fromkeys(self._positions, 0)
        self._last_row_by_top_cell: dict[int, dict[int, int]] = defaultdict(dict)
        self.unfillable_merged_ranges = list(self._register_merged_ranges(merged))

    def fill_row(self, row: TableRow) -> TableRow:
        """Return the row with the values that its ditto marks and merged cells stand for."""
        if not self._positions:
            return row
        cells = [*row.cells, *[None] * (self._positions[-1] + 1 - len(row.cells))]
        for position in self._positions:
            cell, above = cells[position], self._above.get(position)
            if row.number <= self._merged_until_row[position]:
                cells[position] = above
                continue
            if isinstance(cell, str) and means_same_as_above(cell):
                cells[position] = UnreadableCell(DittoMarkNotResolved) if is_blank(above) else above
            self._above[position] = None if row.contains_only_column_numbers else cells[position]
        self._merged_until_row |= self._last_row_by_top_cell.get(row.number, {})
        return row if row.is_blank else row._replace(cells=tuple(cells))

    def _register_merged_ranges(self, merged: tuple[str, ...]) -> Iterator[str]:
        """Record which merged cell ranges can be filled with the value of their top cell.

        Yield each range that cannot be filled but covers imported cells, so that it is reported as an error.
        """
        header_row, read = self._headings.row.number, [p for p, c in self._headings.columns.items() if c.reads]
        for cell_range in merged:
            left, top, right, bottom = (bound or 0 for bound in range_boundaries(cell_range))
            if len(merged) == MAX_REPORTED_TABLE_ERRORS:  # further ranges were not read
                yield cell_range
            elif left == right and top > header_row and left - 1 in self._positions:
                self._last_row_by_top_cell[top][left - 1] = bottom
            elif bottom > header_row and any(left <= position + 1 <= right for position in read):
                yield cell_range
