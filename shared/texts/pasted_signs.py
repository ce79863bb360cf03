"""Maps symbols that are pasted from Microsoft Word or a messenger to equivalent characters that our fonts can print."""

WORD_FONT_OFFSET = 0xF000
"""Word stores a character of the fonts Symbol and Wingdings as this private-use code plus its position in the font."""
SYMBOL_SIGN_BY_POSITION = {
    **{ord(sign): sign for sign in " !%()+,./0123456789:;<=>?[]"},
    0x2A: "∗", 0x2D: "−", 0x44: "Δ", 0x53: "Σ", 0x61: "α", 0x62: "β", 0xA3: "≤", 0xA5: "∞", 0xAB: "↔", 0xAC: "←",
    0xAD: "↑", 0xAE: "→", 0xAF: "↓", 0xB0: "°", 0xB1: "±", 0xB3: "≥", 0xB4: "×", 0xB7: "•", 0xB8: "÷", 0xB9: "≠",
    0xBA: "≡", 0xBB: "≈", 0xBC: "…", 0xBE: "—", 0xD6: "√", 0xD7: "⋅", 0xDB: "⇔", 0xDC: "⇐", 0xDE: "⇒", 0xE5: "∑",
}  # fmt: skip
WINGDINGS_SIGN_BY_POSITION = {
    0x4A: "☺", 0x6C: "●", 0x6E: "■", 0x6F: "□", 0x70: "□", 0x71: "❑", 0x72: "❒", 0x75: "◆", 0x76: "❖", 0x77: "◆",
    0x9F: "•", 0xA1: "○", 0xA7: "▪", 0xA8: "◻", 0xD8: "➢", 0xDF: "←", 0xE0: "→", 0xE1: "↑", 0xE2: "↓", 0xE8: "➔",
    0xF0: "⇨", 0xFB: "✗", 0xFC: "✓", 0xFD: "☒", 0xFE: "☑",
}  # fmt: skip
"""Pasted text does not name its font. Where Symbol and Wingdings share a position, we take the sign of Word's lists."""

SIMILAR_SIGNS_BY_PRINTABLE_SIGN = {
    "✓": "✅🗸", "☑": "🗹", "✗": "❌❎🗴🗙", "☒": "🗷🗵", "➢": "⮚⮞", "→": "🡪🡢🡲🠖⭢⮕👉", "←": "🡨🡠🡰⭠👈", "↑": "🡩⭡", "↓": "🡫⭣",
    "•": "⦁🞄", "◆": "🔹🔸🔷🔶⬥⯁", "★": "⭐", "!": "❗❕", "?": "❓❔", "+": "➕", "−": "➖", "÷": "➗",
}  # fmt: skip

SIGN_BY_WORD_CODE = {
    WORD_FONT_OFFSET + at: sign for at, sign in (SYMBOL_SIGN_BY_POSITION | WINGDINGS_SIGN_BY_POSITION).items()
}
EQUIVALENT_BY_SIGN = {
    **{chr(code): sign for code, sign in SIGN_BY_WORD_CODE.items()},
    **{sign: printable for printable, signs in SIMILAR_SIGNS_BY_PRINTABLE_SIGN.items() for sign in signs},
}


def replace_microsoft_word_symbols(text: str) -> str:
    """Replace Microsoft Word's private-use symbols, which browsers and mail programs cannot show, by standard ones."""
    return text.translate(SIGN_BY_WORD_CODE)
