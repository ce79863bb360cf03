"""Finds the header row of a sheet whose headings are the office's own, and guesses what its columns mean."""

import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from functools import cache, cached_property

from openpyxl.utils import get_column_letter

from services.intake.cases.takeover.table import cells, decisions, periods, refusals
from services.intake.cases.takeover.table.vocabulary import load_vocabulary
from shared.tables import people
from shared.tables.cells import CellValue, text
from shared.tables.columns import ColumnDefinition, TableDefinition, normalize_heading
from shared.tables.headings import (
    MAX_QUOTED_HEADING_LENGTH,
    MAX_ROWS_TO_SEARCH_FOR_HEADER,
    SheetHeadings,
    format_cell_address,
    is_template_help_row,
    match_headings_to_columns,
)
from shared.tables.refusals import BothCombinedAndSplitColumnsPresent, TableImportError
from shared.tables.sheets import TableRow, UnreadableCell, is_blank
from shared.texts.pasted_numbers import find_unbroken_iins

MIN_HEADINGS = 2
SUM_COLUMNS = ("sum", "paid", "further-paid", "unpaid-rest")
MONTH_COLUMNS = ("paid-through", "period", "first-month", "last-month")
COLUMNS_THAT_DECIDE_MONEY = (*SUM_COLUMNS, *MONTH_COLUMNS, "paid-on")
THOUSANDS_PATTERN = re.compile(
    r"\b(тыс|млн|мың|thousands?)\w*\.? ?(of )?(т[еге]|₸|kzt|tenge)|\bв тысячах", re.IGNORECASE
)
_OTHER_UNIT_PATTERN = re.compile(r"\b(тыс|млн|мың|thousand|мрп|аек|mci)", re.IGNORECASE)


@cache
def load_table_definition() -> TableDefinition:
    """No column is required, because that depends on the kind of each row."""
    table, own = people.load_people_table_definition(), load_vocabulary()
    borrowed = []
    for column in (column for column in table.columns if column.code in own.people):
        changed = ColumnDefinition.model_validate(dict(column) | own.people[column.code] | {"required": False})
        borrowed.append(changed.model_copy(update={"also": (*column.accepted_headings, *changed.also)}))
    parsers = (cells.day, cells.month, periods.period, cells.destination, cells.phone, cells.household, cells.language)
    readers = {**table.readers, **{parser.__name__: parser for parser in parsers}, "cell": lambda cell: cell}
    return TableDefinition((*borrowed, *own.columns), readers, refusals.SheetHasNoHeadings, refusals.TableHasNoRecords)


class MatchedHeadings(SheetHeadings):
    """An unknown heading is no error here, because the preview shows it and the user can match it."""

    @cached_property
    def repeated_codes(self) -> set[str]:
        counts = Counter(column.code for column in self.columns.values() if column.reads)
        return {code for code, count in counts.items() if count > 1 and code != "further-paid"}

    def iter_errors(self) -> Iterator[tuple[str, TableImportError]]:
        unreported = set(self.repeated_codes)
        first_cells: dict[str, str] = {}
        parts = {column.part_of: format_cell_address(at, self.row) for at, column in self.columns.items()}
        for position, column in self.columns.items():
            cell = format_cell_address(position, self.row)
            if column.code in unreported and first_cells.setdefault(column.code, cell) != cell:
                unreported.remove(column.code)
                yield cell, refusals.ColumnMatchedTwice(other=first_cells[column.code])
            if column.code in parts:
                yield cell, BothCombinedAndSplitColumnsPresent(other=parts[column.code])
            if column.code in SUM_COLUMNS and _OTHER_UNIT_PATTERN.search(get_cell_text(self.row, position)):
                yield cell, refusals.SumsNotInTenge()


def get_cell_text(row: TableRow, position: int) -> str:
    cell = row.cells[position] if position < len(row.cells) else None
    return "" if is_blank(cell) or isinstance(cell, UnreadableCell) else text(cell)[:MAX_QUOTED_HEADING_LENGTH]


def guess_columns(row: TableRow) -> dict[int, ColumnDefinition]:
    """A listed heading beats one that only fits a pattern, except for a sum: there the user must choose."""
    table, headings = load_table_definition(), {at: get_cell_text(row, at) for at in range(len(row.cells))}
    listed = {at: column for at, heading in headings.items() if (column := table.find_column(heading))}
    guessed = {}
    for at, heading in headings.items():
        column = next((one for one in table.columns if one.matches_heading_pattern(heading)), None)
        if column and (column not in listed.values() or column.code in SUM_COLUMNS):
            guessed[at] = column
    return dict(sorted((guessed | listed).items()))


def match_columns(
    row: TableRow, below: Sequence[TableRow], chosen: Mapping[str, str], width: int
) -> dict[int, ColumnDefinition]:
    """Apply the user's choices, which are keyed by letter or heading, to the guesses."""
    by_code = {column.code: column for column in load_table_definition().columns}
    own = {at: code for key, code in chosen.items() for at in find_positions(row, key, width)}
    kept = {at: one for at, one in guess_columns(row).items() if at not in own}
    for at in _find_days_among_sums(row, below, kept):
        if kept.pop(at).code == "paid" and by_code["paid-on"] not in kept.values():
            kept[at] = by_code["paid-on"]
    monthly = [at for at in find_monthly_columns(row) if at in kept and kept[at].code in SUM_COLUMNS]
    if len(monthly) > 1:  # None of them is the row's sum, or all that was paid.
        kept = {at: one for at, one in kept.items() if at not in monthly}
    kept = {at: one for at, one in kept.items() if one.code not in own.values()}
    return dict(sorted((kept | {at: by_code[code] for at, code in own.items() if code in by_code}).items()))


def _find_days_among_sums(
    row: TableRow, below: Sequence[TableRow], guessed: Mapping[int, ColumnDefinition]
) -> list[int]:
    """Return the columns whose heading only resembles that of a sum, and whose first cells are mostly days."""
    found = []
    for at in (at for at, column in guessed.items() if column.code in SUM_COLUMNS):
        filled = [one.cells[at] for one in below if re.search("[0-9]", get_cell_text(one, at))]
        is_listed = load_table_definition().find_column(get_cell_text(row, at))
        if not is_listed and 2 * sum(map(decisions.is_day, filled)) > len(filled):
            found.append(at)
    return found


def find_monthly_columns(row: TableRow) -> list[int]:
    """Return the columns whose headings name months, if they name several."""
    months = {at: one for at in range(len(row.cells)) if (one := cells.find_month_in_heading(get_cell_text(row, at)))}
    return list(months) if len(set(months.values())) > 1 else []


def find_positions(row: TableRow, letter_or_heading: str, width: int) -> list[int]:
    wanted = normalize_heading(letter_or_heading)
    by_letter = [at for at in range(width) if get_column_letter(at + 1) == letter_or_heading]
    return by_letter or [at for at in range(width) if normalize_heading(get_cell_text(row, at)) == wanted]


def find_header_row(top: Sequence[TableRow]) -> TableRow | None:
    """Return the row with the most known headings or, failing that, with the most words."""
    table = load_table_definition()
    rows = (row for row in top[:MAX_ROWS_TO_SEARCH_FOR_HEADER] if not is_template_help_row(row, table))
    candidates = [
        (len(guess_columns(row)), sum(map(_is_words, row.cells)), -row.number, row)
        for row in rows
        if match_headings_to_columns(row, table) or _has_only_words(row) or _has_known_headings(row)
    ]
    return max(candidates, key=lambda candidate: candidate[:3])[-1] if candidates else None


def join_subheadings(header: TableRow, below: TableRow) -> TableRow | None:
    """Join headings of two levels, such as «Решение» above «дата» and «номер». Return None if `below` is no such row."""
    width = max(len(header.cells), len(below.cells))
    pairs = [(get_cell_text(header, at), get_cell_text(below, at)) for at in range(width)]
    if not _has_only_words(below) or not any(own and not upper for upper, own in pairs):
        return None
    joined, group = list[CellValue](), ""
    for upper, own in pairs:
        group = upper or (group if own else "")
        is_complete = (column := load_table_definition().find_column(own)) and column.part_of
        joined.append(own if is_complete else f"{group} {own}".strip())
    return below._replace(cells=tuple(joined))


def has_id_number(row: TableRow) -> bool:
    return any(find_unbroken_iins(str(cell)) for cell in row.cells if isinstance(cell, str | int | float))


def _has_known_headings(row: TableRow) -> bool:
    return len(guess_columns(row)) >= MIN_HEADINGS and not has_id_number(row)


def _is_words(cell: CellValue | UnreadableCell) -> bool:
    return isinstance(cell, str) and bool(re.match(r"\W*([^\W\d]|№)", cell))


def _has_only_words(row: TableRow) -> bool:
    filled = [cell for cell in row.cells if not is_blank(cell)]
    return len(filled) >= MIN_HEADINGS and all(map(_is_words, filled)) and not has_id_number(row)
