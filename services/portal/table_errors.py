"""Groups the errors in an uploaded spreadsheet by column and message, each with its cells, so that they are easy to
fix.
"""

import re
from typing import NamedTuple

from services.portal.api_types import Problem

ROW_NUMBER_PATTERN = re.compile(r"[0-9]+")
CELL_PATTERN = re.compile(r"[A-Z]{1,3}[0-9]+(:[A-Z]{1,3}[0-9]+)?")


class SpreadsheetCellsError(NamedTuple):
    """One error message about an uploaded spreadsheet, with the cells that it applies to.

    - `sheet`: the worksheet's name. Empty if the error is about the whole file.
    - `column`: the column's heading, if it has one.
    - `what`: what is wrong.
    - `how`: how to fix it.
    - `cells`: the wrong cells. Empty if the error is about the whole worksheet or file.
    """

    sheet: str
    column: str | None
    what: str
    how: str
    cells: list[str]


def group_spreadsheet_errors(problem: Problem) -> list[SpreadsheetCellsError]:
    """Group the spreadsheet errors of an API problem, in order of first occurrence."""
    groups: dict[tuple[str, str | None, str, str], SpreadsheetCellsError] = {}
    for error in problem.get("errors") or ():
        _, field, *location = error["pointer"].split("/")
        if field != "file":
            continue
        *sheet, cell = [part.replace("~1", "/").replace("~0", "~") for part in location] or [""]
        if not CELL_PATTERN.fullmatch(cell):
            sheet, cell = [cell] if cell else [], ""
        key = (sheet[0] if sheet else "", error.get("title"), error["what"], error["how"])
        groups.setdefault(key, SpreadsheetCellsError(*key, [])).cells.extend([cell] if cell else [])
    return [group._replace(cells=_collapse_cells_into_ranges(group.cells)) for group in groups.values()]


def _collapse_cells_into_ranges(cells: list[str]) -> list[str]:
    """Collapse three or more consecutive cells of a column into a range such as H2:H901. Often a whole column is
    wrong.
    """
    runs: list[list[str]] = []
    for cell in cells:
        if runs and runs[-1][-1] == ROW_NUMBER_PATTERN.sub(lambda row: str(int(row[0]) - 1), cell) and ":" not in cell:
            runs[-1].append(cell)
        else:
            runs.append([cell])
    return [label for run in runs for label in (run if len(run) < 3 else [f"{run[0]}:{run[-1]}"])]
