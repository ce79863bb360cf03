"""The fonts of documents, and replacement of characters that they lack. One missing glyph would make rendering fail.

Documents use PT Serif. Noto Sans is used for evaluation sheets and for characters that PT Serif lacks, such as ₸. DejaVu
Sans supplies mathematical signs, arrows, ticks and bullets. A character that all three lack is printed as its code and
name, such as `[U+1F680 ROCKET]`, so that it blocks no case and its meaning is not lost.
"""

import unicodedata
from functools import cache, lru_cache
from pathlib import Path
from typing import Any

import fontpkg
from fontTools.ttLib import TTFont
from typst import Fonts

from shared.documents.typst_compiler import load_fonts_from_folders
from shared.texts.pasted_signs import PRINTABLE_EQUIVALENT_BY_CHARACTER

SERIF_FONT = "PT Serif"
SANS_FONT = "Noto Sans"
SYMBOL_FONT_FILE = Path(__file__).parent / "symbol_font" / "DejaVuSans.ttf"
MAX_REPORTED_UNPRINTABLE_CHARACTERS = 5
LINE_BREAKS = "\n\v\N{LINE SEPARATOR}\N{PARAGRAPH SEPARATOR}"
EMOJI_STYLE_MODIFIERS = frozenset(map(chr, (*range(0xFE00, 0xFE10), *range(0x1F3FB, 0x1F400), 0x20E3)))
"""Variation selectors, skin tones and the keycap frame. They change only how the previous character looks."""
INVISIBLE_UNICODE_CATEGORIES = ("Cc", "Cf")
"""The Unicode categories of invisible characters, such as NUL and the byte order mark, which PDF/A forbids."""


@cache
def list_font_folders() -> tuple[str, ...]:
    """Return the folders of the bundled fonts. Only these are used, so that every machine renders the same PDF."""
    return tuple(str(file.parent) for file in (fontpkg.path(SERIF_FONT), fontpkg.path(SANS_FONT), SYMBOL_FONT_FILE))


def load_fonts() -> Fonts:
    return load_fonts_from_folders(list_font_folders())


def replace_unprintable_characters(data: Any) -> Any:
    """Return a copy of nested template values in which every string has only characters that the fonts can render."""
    match data:
        case str():
            return "".join(map(_to_printable_text, unicodedata.normalize("NFC", data)))
        case dict():
            return {name: replace_unprintable_characters(value) for name, value in data.items()}
        case list() | tuple():
            return [replace_unprintable_characters(value) for value in data]
        case _:
            return data


def find_unprintable_characters(text: str) -> list[str]:
    """Return the distinct characters of the text that the fonts lack and that have no printable equivalent."""
    characters = dict.fromkeys("" if text.isascii() else unicodedata.normalize("NFC", text))
    return [character for character in characters if _find_printable_equivalent(character) is None]


def describe_unprintable_characters(text: str) -> str:
    """List the text's first few unprintable characters with their Unicode codes, for an error message.

    Return an empty string if every character can be printed.
    """
    signs = find_unprintable_characters(text)[:MAX_REPORTED_UNPRINTABLE_CHARACTERS]
    return ", ".join(f"{sign} ({_format_code_point(sign)})" for sign in signs)


def _format_code_point(character: str) -> str:
    return f"U+{ord(character):04X}"


@cache
def _load_supported_code_points() -> frozenset[int]:
    """Return the Unicode code points that the two fallback fonts can print.

    Private-use characters have no agreed meaning, so they are left out.
    """
    code_points: set[int] = set()
    for path in (fontpkg.path(SANS_FONT), SYMBOL_FONT_FILE):
        with TTFont(path, lazy=True) as font:
            code_points.update(font.getBestCmap())
    return frozenset(code for code in code_points if unicodedata.category(chr(code)) != "Co")


@lru_cache(maxsize=4096)
def _to_printable_text(character: str) -> str:
    if (text := _find_printable_equivalent(character)) is not None:
        return text
    name = unicodedata.name(character, "") if unicodedata.category(character) == "So" else ""
    return f"[{_format_code_point(character)} {name}]" if name else f"[{_format_code_point(character)}]"


def _find_printable_equivalent(character: str) -> str | None:
    """Return the character itself or a printable text with the same meaning, or None if there is none."""
    if character in LINE_BREAKS:
        return "\n"
    if character.isspace():
        return " "
    if unicodedata.category(character) in INVISIBLE_UNICODE_CATEGORIES or character in EMOJI_STYLE_MODIFIERS:
        return ""
    if character.isascii():
        return character
    supported = _load_supported_code_points()
    if ord(character) in supported:
        return character
    if character in PRINTABLE_EQUIVALENT_BY_CHARACTER:
        return PRINTABLE_EQUIVALENT_BY_CHARACTER[character]
    plain = unicodedata.normalize("NFKC", character)
    if unicodedata.decomposition(character).startswith("<circle>"):
        plain = f"({plain})"
    return plain if supported.issuperset(map(ord, plain)) else None
