"""Tells the records of a sheet from its totals, notes, signatures and repeated headings."""

import re
from datetime import date
from decimal import Decimal

from services.intake.cases.takeover.table import refusals
from services.intake.cases.takeover.table.headings import (
    MIN_HEADINGS,
    SUM_COLUMNS,
    get_cell_text,
    has_id_number,
)
from shared.refusal import Refused
from shared.tables import people
from shared.tables.rows import TableRowReader
from shared.tables.sheets import UnreadableCell

_TOTAL_PATTERN = re.compile(
    r"\W*(итог|всего|подытог|общий итог|(sub|grand )?total)|.*\b(барлығы|жиыны)\b", re.IGNORECASE
)


def is_record(row: TableRowReader, sum_so_far: Decimal) -> bool:
    """Return whether the row is to be imported. A row that may be either gets an error.

    A row without an IIN, a date, a sum, an account or a person's name has nothing that could be imported.
    """
    if has_id_number(row.row) or re.fullmatch(r"[0-9\s'.,eE+-]{9,}", str(row.cells.get("iin", ""))):
        return people.is_person_row(row)
    texts = [get_cell_text(row.row, position) for position in range(len(row.row.cells))]
    if row.row.contains_only_column_numbers or _repeats_headings(row, texts):
        return False
    if any(map(_TOTAL_PATTERN.match, texts)):
        if _has_day_or_month(row):
            row.add_error("sum", refusals.TotalOrRecord())
        return False
    if row.row.has_saved_results and row.cells.keys() <= {*SUM_COLUMNS, "position"}:
        return False
    if row.cells.keys() <= set(SUM_COLUMNS) and _is_total(row, sum_so_far):
        return False
    has_values = any(re.search("[0-9]", str(row.cells.get(code, ""))) for code in (*SUM_COLUMNS, "account", "iin"))
    has_values |= any(isinstance(row.cells.get(code), UnreadableCell) for code in (*SUM_COLUMNS, "iin"))
    return people.is_person_row(row) if has_values or has_date(row) or _names_person(row) else False


def is_remark(row: TableRowReader) -> bool:
    """Return whether a row that is no record has words of its own, unlike a total or repeated headings."""
    texts = {at: get_cell_text(row.row, at) for at in range(len(row.row.cells))}
    own = [text for at, text in texts.items() if text != get_cell_text(row.headings.row, at)]
    return any(map(str.isalpha, "".join(own))) and not any(map(_TOTAL_PATTERN.match, own))


def list_words_beside_total(row: TableRowReader) -> list[str]:
    """Return what a total says beyond a label of one word, or repeated headings say beyond the first ones."""
    cells = (cell for at, cell in enumerate(row.row.cells) if cell not in row.headings.row.cells[at : at + 1])
    texts = [cell for cell in cells if isinstance(cell, str) and any(map(str.isalpha, cell))]
    return texts if len(" ".join(texts).split()) > 1 else []


def has_date(row: TableRowReader) -> bool:
    columns = (column for column in row.headings.columns.values() if column.reads == "day")
    return any(isinstance(parse_quietly(row, column.code), date) for column in columns)


def _has_day_or_month(row: TableRowReader) -> bool:
    """A total's own label, such as «Итого за 2026 год», may stand in that cell."""
    days = (str(row.cells.get(one.code, "")) for one in row.headings.columns.values() if one.reads == "day")
    return has_date(row) or any(re.search("20[0-9]{2}", day) and not _TOTAL_PATTERN.match(day) for day in days)


def parse_quietly(row: TableRowReader, code: str) -> object:
    """Return the cell's value, or None if it is empty or wrong. No error is recorded."""
    cell = row.cells.get(code)
    if cell is None or isinstance(cell, UnreadableCell):
        return None
    try:
        return row.headings.table.readers[row.headings.columns[row.headings.get_column_position(code)].reads](cell)
    except Refused:
        return None


def _repeats_headings(row: TableRowReader, texts: list[str]) -> bool:
    table, columns = row.headings.table, row.headings.columns
    known = {at: column for at, heading in enumerate(texts) if (column := table.find_column(heading))}
    if len(known) < MIN_HEADINGS or has_date(row):
        return False
    changed = {at for at, heading in enumerate(texts) if heading and heading != get_cell_text(row.headings.row, at)}
    if changed & {*known, *columns}:  # Unread columns may differ, such as the months of each quarter.
        row.add_error_at(next((at for at in known if known[at] != columns.get(at)), 0), refusals.SecondTableOnSheet())
    return True


def _is_total(row: TableRowReader, sum_so_far: Decimal) -> bool:
    return isinstance(row.cells.get("sum"), UnreadableCell) or parse_quietly(row, "sum") == sum_so_far


def _names_person(row: TableRowReader) -> bool:
    """A signature also has a name, but a post stands before it."""
    words = " ".join(str(row.cells.get(code, "")) for code in people.NAME_COLUMN_CODES).split()
    is_numbered = str(row.cells.get("position", "1")).strip()[0].isdigit()
    return len(words) >= 2 and all(word[0].isupper() for word in words) and is_numbered and not words[0].endswith(":")
