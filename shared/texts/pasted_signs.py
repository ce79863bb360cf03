"""Maps symbols that are pasted from Microsoft Word or a messenger to equivalent characters that our fonts can print."""

MS_WORD_SYMBOL_CODE_OFFSET = 0xF000
"""The offset that Microsoft Word adds to a Symbol or Wingdings character code to get a private-use code point."""
CHARACTER_BY_SYMBOL_FONT_CODE = {
    **{ord(sign): sign for sign in " !%()+,./0123456789:;<=>?[]"},
    0x2A: "∗", 0x2D: "−", 0x44: "Δ", 0x53: "Σ", 0x61: "α", 0x62: "β", 0xA3: "≤", 0xA5: "∞", 0xAB: "↔", 0xAC: "←",
    0xAD: "↑", 0xAE: "→", 0xAF: "↓", 0xB0: "°", 0xB1: "±", 0xB3: "≥", 0xB4: "×", 0xB7: "•", 0xB8: "÷", 0xB9: "≠",
    0xBA: "≡", 0xBB: "≈", 0xBC: "…", 0xBE: "—", 0xD6: "√", 0xD7: "⋅", 0xDB: "⇔", 0xDC: "⇐", 0xDE: "⇒", 0xE5: "∑",
}  # fmt: skip
CHARACTER_BY_WINGDINGS_CODE = {
    0x4A: "☺", 0x6C: "●", 0x6E: "■", 0x6F: "□", 0x70: "□", 0x71: "❑", 0x72: "❒", 0x75: "◆", 0x76: "❖", 0x77: "◆",
    0x9F: "•", 0xA1: "○", 0xA7: "▪", 0xA8: "◻", 0xD8: "➢", 0xDF: "←", 0xE0: "→", 0xE1: "↑", 0xE2: "↓", 0xE8: "➔",
    0xF0: "⇨", 0xFB: "✗", 0xFC: "✓", 0xFD: "☒", 0xFE: "☑",
}  # fmt: skip
"""Maps a character code of the Wingdings font to its Unicode equivalent.

Pasted text does not name its font. If Symbol uses the same code, we choose the character that Word uses in lists.
"""

LOOKALIKES_BY_PRINTABLE_CHARACTER = {
    "✓": "✅🗸", "☑": "🗹", "✗": "❌❎🗴🗙", "☒": "🗷🗵", "➢": "⮚⮞", "→": "🡪🡢🡲🠖⭢⮕👉", "←": "🡨🡠🡰⭠👈", "↑": "🡩⭡", "↓": "🡫⭣",
    "•": "⦁🞄", "◆": "🔹🔸🔷🔶⬥⯁", "★": "⭐", "!": "❗❕", "?": "❓❔", "+": "➕", "−": "➖", "÷": "➗",
}  # fmt: skip

CHARACTER_BY_MS_WORD_CODE = {
    MS_WORD_SYMBOL_CODE_OFFSET + at: sign
    for at, sign in (CHARACTER_BY_SYMBOL_FONT_CODE | CHARACTER_BY_WINGDINGS_CODE).items()
}
PRINTABLE_EQUIVALENT_BY_CHARACTER = {
    **{chr(code): sign for code, sign in CHARACTER_BY_MS_WORD_CODE.items()},
    **{sign: printable for printable, signs in LOOKALIKES_BY_PRINTABLE_CHARACTER.items() for sign in signs},
}


def replace_microsoft_word_symbols(text: str) -> str:
    """Replace Microsoft Word's private-use symbols, which browsers and mail programs cannot show, by standard ones."""
    return text.translate(CHARACTER_BY_MS_WORD_CODE)
