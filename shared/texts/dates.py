"""Reads a date as people write it."""

import re
from contextlib import suppress
from datetime import date

_DATE_SUFFIX_PATTERN = re.compile(r" ?([гж]\.?| 0?0:00(:00)?)$")


def remove_date_suffix(text: str) -> str:
    """Remove what people and accounting programs add to a date: a mark for "year", or a time of midnight."""
    return _DATE_SUFFIX_PATTERN.sub("", text.strip())


def find_written_date(text: str) -> date | None:
    """Return the date if the text is one, in ISO or day.month.year form."""
    iso_match = re.fullmatch(r"([0-9]{4})-([0-9]{1,2})-([0-9]{1,2})", text)
    dotted_match = re.fullmatch(r"([0-9]{1,2})\.([0-9]{1,2})\.([0-9]{4})", text)
    parts = iso_match.groups() if iso_match else dotted_match.groups()[::-1] if dotted_match else None
    with suppress(ValueError):
        return date(*map(int, parts)) if parts else None
    return None
