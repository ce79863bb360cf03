"""What people write, in letters that can be set: a paper with a letter that no font has can't be drawn at all.

PT Serif sets the papers, Noto Sans evaluation sheets and what PT Serif lacks (₸, for one). What that lacks too, as emoji,
stands as �.
"""

import unicodedata
from functools import cache
from typing import Any

import fontpkg
from fontTools.ttLib import TTFont
from typst import Fonts

SERIF_FONT = "PT Serif"
SANS_FONT = "Noto Sans"
REPLACEMENT_CHARACTER = "\N{REPLACEMENT CHARACTER}"
INVISIBLE_CATEGORIES = ("Cc", "Cf")
"""Unicode's categories of what has no shape, as NUL and the byte order mark, which PDF/A forbids."""


@cache
def load_fonts() -> Fonts:
    """These and no others, so that every machine sets the same."""
    folders = [str(fontpkg.path(family).parent) for family in (SERIF_FONT, SANS_FONT)]
    return Fonts(include_system_fonts=False, include_embedded_fonts=False, font_paths=folders)


def replace_unprintable(data: Any) -> Any:
    """The same values, however deep, with texts that can be set."""
    match data:
        case str():
            return "".join(map(_printable_character, unicodedata.normalize("NFC", data)))
        case dict():
            return {name: replace_unprintable(value) for name, value in data.items()}
        case list() | tuple():
            return [replace_unprintable(value) for value in data]
        case _:
            return data


@cache
def _supported_code_points() -> frozenset[int]:
    with TTFont(fontpkg.path(SANS_FONT), lazy=True) as font:
        return frozenset(font.getBestCmap())


def _printable_character(character: str) -> str:
    if character == "\n":
        return character
    if character.isspace():
        return " "
    if (category := unicodedata.category(character)) in INVISIBLE_CATEGORIES:
        return ""
    if ord(character) in _supported_code_points():
        return character
    return "" if category == "Mn" else REPLACEMENT_CHARACTER  # A mark on the letter before it.
