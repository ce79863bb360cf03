"""Phone numbers and addresses as people write them, brought into the one form that is kept."""

import re
import unicodedata

_SEPARATORS_PATTERN = re.compile(r"[\s().\u2010-\u2015-]+")
_KAZAKHSTAN_NUMBER_PATTERN = re.compile(r"(?:8|7|\+7)?(7[0-9]{9})")
"""Kazakhstan's numbers begin with 7, and are dialled with 8 before them within the country."""


def normalize_phone(value: object) -> object:
    """`8 701 555 01 23` as `+77015550123`; what is no text stays for the field to refuse."""
    if not isinstance(value, str):
        return value
    digits = re.sub(r"^00", "+", _SEPARATORS_PATTERN.sub("", value))
    domestic_match = _KAZAKHSTAN_NUMBER_PATTERN.fullmatch(digits)
    return f"+7{domestic_match[1]}" if domestic_match else digits


def strip_invisible(value: object) -> object:
    """Without blanks at its ends, and without those that have no width."""
    if not isinstance(value, str):
        return value
    is_visible = [unicodedata.category(letter) not in ("Cc", "Cf", "Zs", "Zl", "Zp") for letter in value]
    return value[is_visible.index(True) : len(is_visible) - is_visible[::-1].index(True)] if any(is_visible) else ""
