"""Files of rows as programs write them; the tests of every kind of table have theirs from here."""

import csv
from collections.abc import Mapping, Sequence
from pathlib import Path

from openpyxl import Workbook

RowCells = Mapping[str, object]


def to_grid(rows: Sequence[RowCells]) -> list[list[object]]:
    """Headings, by code, and rows below them."""
    codes = list(dict.fromkeys(code for cells in rows for code in cells))
    return [list(codes), *([cells.get(code) for code in codes] for cells in rows)]


def write_csv(path: Path, rows: Sequence[RowCells], separator: str = ",", encoding: str = "utf-8") -> Path:
    with path.open("w", encoding=encoding, newline="") as stream:
        csv.writer(stream, delimiter=separator).writerows(to_grid(rows))
    return path


def write_xlsx(path: Path, rows: Sequence[RowCells], sheet: str = "Facts") -> Workbook:
    """A workbook with these rows on its only sheet; the caller saves it to `path` again once it is changed."""
    workbook = Workbook()
    workbook.worksheets[0].title = sheet
    for line in to_grid(rows):
        workbook.worksheets[0].append(line)
    workbook.save(path)
    return workbook
