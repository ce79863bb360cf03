"""Cleans numbers and codes that were pasted from a phone's contacts, a messenger, a PDF or a web page.

Such text looks right but carries marks without width, unusual spaces and dashes, or the digits of another script.
"""

import re
import unicodedata

_INVISIBLE_LETTER_PATTERN = re.compile("[\u034f\u115f\u1160\u2800\u3164\ufe00-\ufe0f\uffa0]")
"""Matches the characters that show nothing although Unicode does not class them as format characters."""
_CONTROL_CHARACTER_PATTERN = re.compile(r"[\x01-\x1f\x7f-\x9f]")
_ASCII_SIGN_BY_LOOKALIKE = {"\N{MINUS SIGN}": "-", "\N{HYPHEN BULLET}": "-", "\N{FULLWIDTH PLUS SIGN}": "+"}


def remove_invisible_characters(text: str) -> str:
    """Remove zero-width characters, direction marks, byte order marks and soft hyphens, wherever they stand."""
    if text.isascii():
        return text
    if not text.isprintable():
        text = "".join(character for character in text if unicodedata.category(character) != "Cf")
    return _INVISIBLE_LETTER_PATTERN.sub("", text)


def join_text_into_one_line(text: str) -> str:
    """Return the text on one line, without invisible characters or control characters."""
    return " ".join(_CONTROL_CHARACTER_PATTERN.sub(" ", remove_invisible_characters(text)).split())


def normalize_pasted_text(text: str) -> str:
    """Return the text without invisible characters, and with plain digits, hyphens and single spaces."""
    if not text.isascii():
        text = "".join(map(_to_ascii_digit_or_sign, remove_invisible_characters(text)))
    return " ".join(text.split())


def remove_separators_from_pasted_number(text: str) -> str:
    """Return a number or code without invisible characters, and without the spaces and dashes that group it."""
    return normalize_pasted_text(text).replace(" ", "").replace("-", "")


def _to_ascii_digit_or_sign(character: str) -> str:
    if unicodedata.category(character) == "Pd":
        return "-"
    return _ASCII_SIGN_BY_LOOKALIKE.get(character) or str(unicodedata.decimal(character, character))


def trim_invisible_characters_at_ends(value: object) -> object:
    """Strip whitespace, control characters and zero-width characters from both ends of a string."""
    if not isinstance(value, str):
        return value
    is_visible = [unicodedata.category(letter) not in ("Cc", "Cf", "Zs", "Zl", "Zp") for letter in value]
    return value[is_visible.index(True) : len(is_visible) - is_visible[::-1].index(True)] if any(is_visible) else ""
