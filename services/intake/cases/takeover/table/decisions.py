"""Finds the day and the number in a cell that names a decision."""

import re
from contextlib import suppress
from datetime import date
from typing import NamedTuple

from services.intake.cases.takeover.table import cells
from shared.refusal import Refused
from shared.tables.cells import text

_DAY_IN_TEXT_PATTERN = re.compile(
    r"(?P<from>\bот ?)?(?<![0-9])(?P<day>(?:"
    r"[0-9]{1,2}(?P<mark>[./-]) ?[0-9]{1,2}(?P=mark) ?(?:20)?[0-9]{2}|20[0-9]{2}[./-][0-9]{1,2}[./-][0-9]{1,2}"
    r"|20[0-9]{2} ?(?:жыл\w*|ж\.?) ?«?[0-9]{1,2}»? [^\W\d]+|«?[0-9]{1,2}»? (?!от )[^\W\d]+\.? 20[0-9]{2}|(?<=от )[0-9]{5}"
    r")(?![0-9])(?: ?(?:года?|жыл\w*|[гж])\b\.?)?(?:[ t][0-9]{1,2}:[0-9]{2}(?::[0-9]{2})?)?)",
    re.IGNORECASE,
)
_REST_AFTER_FROM_PATTERN = re.compile(r"\bот (?P<day>[^№#]+)$", re.IGNORECASE)


class DecisionCell(NamedTuple):
    """The parts of a cell that names a decision. `words` are all that is neither its number nor its day."""

    number: str | None
    day: str
    words: str


def split_decision(cell: str) -> DecisionCell | None:
    """Split a cell such as «№3, 14.01.2026» or «2026 ж. 14 қаңтардағы №3 шешім». Return None for a day alone."""
    written = " ".join(text(cell).split())
    found = _find_day(written) if len(written) <= cells.MAX_DATED_TEXT_LENGTH else None
    if not found or found["day"] == written:
        return None
    before, after = written[: found.start()], written[found.end() :]
    parts = [part for one in re.split(r"[\s,;()№#]+", f"{before} {after}") if (part := one.strip("./-–—'"))]
    numbers = [part for part in parts if re.search("[0-9]", part)]
    if len(numbers) > 1 or (numbers and not _is_marked_as_number(numbers[0], written)):
        return None
    words = " ".join(part for part in parts if part not in numbers)
    return DecisionCell(numbers[0] if numbers else None, found["day"], words)


def _find_day(written: str) -> re.Match[str] | None:
    with suppress(Refused):
        if (rest := _REST_AFTER_FROM_PATTERN.search(written)) and cells.day(rest["day"]):
            return rest
    days = list(_DAY_IN_TEXT_PATTERN.finditer(written))
    days = [one for one in days if one["from"]] or days
    return days[0] if len(days) == 1 else None


def _is_marked_as_number(number: str, written: str) -> bool:
    """Digits without a sign, «от» or a comma beside them may be a piece of a mistyped day, or a time."""
    digits = re.escape(number)
    pattern = rf"([№#]|\bno?\b|\bномер)\D*{digits}|\b(?=no?\.?[0-9]){digits}|{digits}\D*\bот\b|{digits}, |, {digits}$"
    return bool(re.search(pattern, written, re.IGNORECASE))


def is_day(cell: object) -> bool:
    """A number is not taken for a day here, because it may be a sum."""
    return isinstance(cell, date) or (isinstance(cell, str) and bool(_DAY_IN_TEXT_PATTERN.fullmatch(text(cell))))
