"""Helpers that write rows to CSV and XLSX files, shared by the tests of all kinds of table."""

import csv
from collections.abc import Mapping, Sequence
from pathlib import Path

from openpyxl import Workbook

RowCells = Mapping[str, object]


def to_grid(rows: Sequence[RowCells]) -> list[list[object]]:
    """Return the rows as lists, with a header row of column codes first."""
    codes = list(dict.fromkeys(code for cells in rows for code in cells))
    return [list(codes), *([cells.get(code) for code in codes] for cells in rows)]


def write_csv(path: Path, rows: Sequence[RowCells], separator: str = ",", encoding: str = "utf-8") -> Path:
    with path.open("w", encoding=encoding, newline="") as stream:
        csv.writer(stream, delimiter=separator).writerows(to_grid(rows))
    return path


def write_xlsx(path: Path, rows: Sequence[RowCells], sheet: str = "Facts") -> Workbook:
    """Save the rows as a workbook with one sheet and return it. After changing it, save it to `path` again."""
    workbook = Workbook()
    workbook.worksheets[0].title = sheet
    for line in to_grid(rows):
        workbook.worksheets[0].append(line)
    workbook.save(path)
    return workbook
