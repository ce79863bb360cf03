"""The fonts of documents, and replacement of characters that they lack. One missing glyph would make rendering fail.

Documents use PT Serif. Noto Sans is used for evaluation sheets and for characters that PT Serif lacks, such as ₸.
Characters that both lack, such as emoji, become �.
"""

import unicodedata
from functools import cache
from typing import Any

import fontpkg
from fontTools.ttLib import TTFont
from typst import Fonts

from shared.documents.typst_compiler import load_fonts_from_folders

SERIF_FONT = "PT Serif"
SANS_FONT = "Noto Sans"
REPLACEMENT_CHARACTER = "\N{REPLACEMENT CHARACTER}"
INVISIBLE_UNICODE_CATEGORIES = ("Cc", "Cf")
"""The Unicode categories of invisible characters, such as NUL and the byte order mark, which PDF/A forbids."""


@cache
def list_font_folders() -> tuple[str, ...]:
    """Return the folders of the bundled fonts. Only these are used, so that every machine renders the same PDF."""
    return tuple(str(fontpkg.path(family).parent) for family in (SERIF_FONT, SANS_FONT))


def load_fonts() -> Fonts:
    return load_fonts_from_folders(list_font_folders())


def replace_unprintable_characters(data: Any) -> Any:
    """Return a copy of nested template values in which every string has only characters that the fonts can render."""
    match data:
        case str():
            return "".join(map(_to_printable_character, unicodedata.normalize("NFC", data)))
        case dict():
            return {name: replace_unprintable_characters(value) for name, value in data.items()}
        case list() | tuple():
            return [replace_unprintable_characters(value) for value in data]
        case _:
            return data


@cache
def _supported_code_points() -> frozenset[int]:
    with TTFont(fontpkg.path(SANS_FONT), lazy=True) as font:
        return frozenset(font.getBestCmap())


def _to_printable_character(character: str) -> str:
    if character == "\n":
        return character
    if character.isspace():
        return " "
    if (category := unicodedata.category(character)) in INVISIBLE_UNICODE_CATEGORIES:
        return ""
    if ord(character) in _supported_code_points():
        return character
    return "" if category == "Mn" else REPLACEMENT_CHARACTER  # Category Mn is a combining mark on the previous letter.
