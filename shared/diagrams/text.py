"""Measures and wraps text with the widths of the bundled Noto Sans."""

import re
import unicodedata
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache, lru_cache
from io import BytesIO

import fontpkg
from fontTools.ttLib import TTFont
from fontTools.varLib.varStore import VarStoreInstancer

FONT_FAMILY = "Noto Sans"
BOLD_WEIGHT = 700
ALLOWED_LINE_WRAP_POSITION_PATTERN = re.compile(
    r"(?<= )(?<!\d )(?<!\d\. )(?<! [^\W\d] )(?![§—]|\d+(?:,|$)|\w\w\?)|(?<=[^\W\d]{3}-)(?=\w{3})"
)
"""Lines break after a space or a hyphen. Numbers, paragraph signs, one-letter words and Kazakh question particles stay
with their neighbours.
"""
HIDDEN_UNICODE_CATEGORIES = ("Cc", "Cf", "Cs", "Cn")
"""Characters that have no glyph, some of which XML forbids."""


@dataclass(frozen=True, slots=True)
class TextStyle:
    size: int
    is_bold: bool = False
    is_muted: bool = False

    @property
    def line_height(self) -> int:
        return self.size + 4


TITLE_STYLE = TextStyle(13)
HEADING_STYLE = TextStyle(13, is_bold=True)
BOLD_TEXT_STYLE = TextStyle(12, is_bold=True)
PLAIN_TEXT_STYLE = TextStyle(12)
MUTED_TEXT_STYLE = TextStyle(12, is_muted=True)


@lru_cache(maxsize=4096)
def to_single_line_of_visible_text(text: str) -> str:
    """Return the text on one line and without invisible characters."""
    spaced = unicodedata.normalize("NFC", " ".join(text.split()))
    return "".join(sign for sign in spaced if unicodedata.category(sign) not in HIDDEN_UNICODE_CATEGORIES)


@lru_cache(maxsize=8192)
def measure_text_width_px(text: str, style: TextStyle) -> float:
    """Return the width of the text in pixels."""
    return style.size * sum(_measure_character_width(sign, style.is_bold) for sign in text)


@lru_cache(maxsize=4096)
def measure_longest_word_width_px(text: str, style: TextStyle) -> float:
    return max(measure_text_width_px(word.rstrip(), style) for word in _split_words(text))


def wrap_text(text: str, style: TextStyle, width: float) -> list[str]:
    """Break the text into lines at spaces and hyphens. Only a word that is wider than a line is cut."""
    lines = [""]
    for word in _split_words(text):
        for piece in _split_word_if_too_wide(word, style, width):
            if lines[-1] and measure_text_width_px((lines[-1] + piece).rstrip(), style) > width:
                lines.append("")
            lines[-1] += piece
    return [line.strip() for line in lines if line.strip()]


@lru_cache(maxsize=4096)
def _split_words(text: str) -> tuple[str, ...]:
    return tuple(ALLOWED_LINE_WRAP_POSITION_PATTERN.split(to_single_line_of_visible_text(text)))


def _split_word_if_too_wide(word: str, style: TextStyle, width: float) -> Iterator[str]:
    if measure_text_width_px(word.rstrip(), style) <= width:
        yield word
    elif " " in word.rstrip():
        for part in re.split(r"(?<= )", word):
            yield from _split_word_if_too_wide(part, style, width)
    else:
        yield from word


@cache
def _load_font() -> TTFont:
    font = TTFont(BytesIO(fontpkg.path(FONT_FAMILY).read_bytes()))
    for table in ("cmap", "hmtx", "HVAR", "fvar"):  # Load them now, because threads share the font.
        font[table]
    font.getBestCmap()
    return font


@lru_cache(maxsize=4096)
def _measure_character_width(sign: str, is_bold: bool) -> float:
    """Return a character's width in ems. For a character that the font lacks, return a generous estimate."""
    font = _load_font()
    if (glyph := font.getBestCmap().get(ord(sign))) is None:
        return 1.2
    width: float = font["hmtx"][glyph][0]
    if is_bold:
        variations = font["HVAR"].table
        bold = VarStoreInstancer(variations.VarStore, font["fvar"].axes, font.normalizeLocation({"wght": BOLD_WEIGHT}))
        width += bold[variations.AdvWidthMap.mapping[glyph]]
    return width / int(font["head"].unitsPerEm)
