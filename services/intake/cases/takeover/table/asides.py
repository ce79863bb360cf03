"""Notices a remark inside a cell that is read as free text, such as a name or an address, mostly by its shape."""

import re
from collections.abc import Iterator

from services.intake.cases.takeover.table.cells import mentions_end
from shared.tables.cells import MAX_CELL_LENGTH
from shared.tables.placeholders import is_placeholder_for_no_value
from shared.tables.rows import TableRowReader

_WORD = r"[^\W\d_]{4}"
_ASIDE_PATTERNS = {
    code: re.compile(pattern)
    for codes, pattern in {
        ("name",): r"[,(]|\s[-–—]|^(\S+\s+){3}",
        ("surname", "given-name", "patronymic", "language"): rf"\W{_WORD}",
        ("phone", "old-number", "decision-number"): _WORD,
        ("address",): rf"[(*!]|[0-9]\.[0-9]|{_WORD}\D*$",
        ("title", "household"): r"[(*!]",
    }.items()
    for code in codes
}
_PATRONYMIC_PATTERN = re.compile(
    r"(ич|[вч]на|[ұу]лы|о[гғ]л[ыиу]|[қк][ыи]з[ыи]|ich|vna|uly|[qk]yzy)\b|\b\w\.", re.IGNORECASE
)


def iter_columns_with_asides(row: TableRowReader) -> Iterator[str]:
    for code in row.cells.keys() & _ASIDE_PATTERNS.keys():
        cell = row.cells[code]
        if isinstance(cell, str) and _has_aside(code, cell[:MAX_CELL_LENGTH].strip()):
            yield code


def _has_aside(code: str, written: str) -> bool:
    has_common_word = code == "name" and any(map(str.islower, written.split()))
    is_unusual = (
        has_common_word
        or _has_word_in_place_of_patronymic(code, written)
        or _ASIDE_PATTERNS[code].search(written)
        or mentions_end(written)
    )
    return bool(is_unusual) and not is_placeholder_for_no_value(written)


def _has_word_in_place_of_patronymic(code: str, written: str) -> bool:
    """A company's name has quotation marks."""
    has_place = code == "patronymic" or (code == "name" and len(written.split()) == 3)
    return has_place and not (
        _PATRONYMIC_PATTERN.search(written.partition(" ")[2] or written) or written.endswith(("»", '"'))
    )
