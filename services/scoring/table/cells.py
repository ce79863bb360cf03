"""Functions that parse cells of the import table, in addition to the shared ones. columns.yaml selects them by name.

An unreadable cell is rejected, never guessed.
"""

import re
from collections.abc import Callable
from decimal import Decimal
from functools import lru_cache
from typing import Any, get_args

from services.scoring.sheet.facts import OrganisationKind
from services.scoring.table import refusals
from services.scoring.table.columns import get_accepted_spellings, load_table_format
from shared.identity.number import Bin, parse_bin
from shared.tables import cells
from shared.tables.cells import CellValue, count, day, parse_date_text, parse_decimal, tenge, text
from shared.tables.columns import normalize_heading
from shared.tables.refusals import CellIsNotMoneyAmount

PARSED_CELL_CACHE_SIZE = 4096
MAX_CACHED_CELL_LENGTH = 100

_BIN_WITHOUT_LEADING_ZEROS_PATTERN = re.compile(r"([1-9]?(0[1-9]|1[0-2])|[1-9])[4-6][0-9]{7}")
"""Matches a business id (BIN) issued in 2000-2009 after a spreadsheet has dropped its leading zeros.

Its parts are the year, month, entity type and seven more digits.
"""
_NUMBER_PATTERN = re.compile(r"[-\u2212]?[0-9][0-9\s.,]*")
ORGANISATION_KINDS: tuple[str, ...] = get_args(OrganisationKind)


def number(cell: CellValue) -> Bin:
    """Read a business id (BIN) from a cell, restoring leading zeros that a spreadsheet dropped.

    The check digit confirms that they were restored correctly.
    """
    return parse_bin(cells.read_iin_or_bin_digits(cell, _BIN_WITHOUT_LEADING_ZEROS_PATTERN))


def kind(cell: CellValue) -> str:
    """Read the organisation's kind (legal form), written in any language."""
    return parse_keyword(cell, ORGANISATION_KINDS)


def region(cell: CellValue) -> str:
    return cells.drop_zero_decimals(text(cell))


def yes_or_no(cell: CellValue) -> bool:
    return cell if isinstance(cell, bool) else parse_keyword(cell, ("yes", "no")) == "yes"


def tenge_or_none(cell: CellValue) -> Decimal | None:
    return None if is_none_keyword(cell) else tenge(cell)


def tenge_due(cell: CellValue) -> Decimal:
    """Read an amount in tenge that must not be negative."""
    amount_due = tenge(cell)
    if amount_due < 0:
        raise CellIsNotMoneyAmount
    return amount_due


def source(cell: CellValue) -> dict[str, str]:
    """Read a source written as `kind: reference`, such as `document: No. 5 of 2022-12-31`."""
    name, colon, reference = text(cell).partition(":")
    if not colon or not reference.strip():
        raise refusals.InvalidDataSourceFormat
    return {"kind": parse_keyword(name, ("document", "register", "audit")), "reference": reference.strip()}


def payments(cell: CellValue) -> list[dict[str, Any]]:
    """Read payments written as `2022-04-10: 1500000; 2022-04-14: 250000.50`, or `none`."""
    return [{"on": parse_date_text(on), "amount": tenge_due(amount)} for on, amount in _split_cell_into_pairs(cell)]


def audits(cell: CellValue) -> list[dict[str, Any]]:
    """Read audits written as date and number of violations, such as `2022-10-03: 0`, or `none`."""
    return [
        {"on": parse_date_text(on), "violations": count(violations)} for on, violations in _split_cell_into_pairs(cell)
    ]


def submissions(cell: CellValue) -> list[dict[str, Any]]:
    """Read submissions written as deadline and submission date, such as `2022-05-01: 2022-04-28`, or `none`.

    `2022-05-01: none` means that it was never submitted.
    """
    return [
        {"due_by": parse_date_text(due), "given_on": None if is_none_keyword(submitted) else parse_date_text(submitted)}
        for due, submitted in _split_cell_into_pairs(cell)
    ]


def indicators(cell: CellValue) -> list[dict[str, Any]]:
    """Read indicators written as `Patients: 100: 104: more is better; Waiting days: 9: 8: less is better`, or `none`.

    Each has a name, a planned value, a reached value, and whether more or less is better. The last is required and
    never guessed.
    """
    return [_parse_indicator(parts) for parts in _split_cell_into_items(cell)]


def parse_keyword(cell: CellValue, codes: tuple[str, ...]) -> str:
    """Return which of the `codes` the cell holds, as the code itself or as a word in any language.

    Raises UnknownKeywordInCell.
    """
    normalised = normalize_heading(cells.drop_zero_decimals(text(cell)))
    for code in codes:
        if normalised in get_accepted_spellings(code):
            return code
    expected = "; ".join(" / ".join(load_table_format().get_preferred_spellings(code).values()) for code in codes)
    raise refusals.UnknownKeywordInCell(expected=expected)


def is_none_keyword(cell: CellValue) -> bool:
    """Return True if the cell holds the word "none" in any language."""
    return isinstance(cell, str) and normalize_heading(cell) in get_accepted_spellings("none")


def _add_cache_to_cell_reader(read: Callable[[CellValue], Any]) -> Callable[[CellValue], Any]:
    """Cache a cell reader's results for short values, since most columns repeat a few of them."""
    cached = lru_cache(maxsize=PARSED_CELL_CACHE_SIZE, typed=True)(read)
    return lambda cell: (read if isinstance(cell, str) and len(cell) > MAX_CACHED_CELL_LENGTH else cached)(cell)


CELL_READERS: dict[str, Callable[[CellValue], Any]] = {
    read.__name__: _add_cache_to_cell_reader(read)
    for read in (
        text, number, kind, region, yes_or_no, day, tenge, tenge_or_none, tenge_due, count, source,
        payments, audits, submissions, indicators,
    )
}  # fmt: skip


def _split_cell_into_items(cell: CellValue) -> list[list[str]]:
    if is_none_keyword(cell):
        return []
    if not isinstance(cell, str):
        raise refusals.ListItemMissingRequiredParts
    items = [item for item in re.split(r"[;\r\n]", cell) if item.strip()]
    return [[part.strip() for part in item.split(":")] for item in items]


def _split_cell_into_pairs(cell: CellValue) -> list[list[str]]:
    items = _split_cell_into_items(cell)
    if any(len(item) != 2 for item in items):
        raise refusals.ListItemMissingRequiredParts
    return items


def _parse_indicator(parts: list[str]) -> dict[str, Any]:
    if len(parts) < 3:
        raise refusals.ListItemMissingRequiredParts
    better = parse_keyword(parts[-1], ("more", "less"))
    *name, planned, reached = parts[:-1]
    if not any(name):
        raise refusals.ListItemMissingRequiredParts
    # With values such as 8:1 or 2:30, it is unclear which numbers belong together.
    if any(_NUMBER_PATTERN.fullmatch(part) for part in name[1:]):
        raise refusals.IndicatorValueNotANumber
    return {
        "name": ": ".join(name),
        "planned": parse_decimal(planned, 6, refusals.IndicatorValueNotANumber),
        "reached": parse_decimal(reached, 6, refusals.IndicatorValueNotANumber),
        "better": better,
    }
