"""Markdown for the reference pages."""

import re
from collections.abc import Iterable, Sequence


def format_table(header: Sequence[str], rows: Iterable[Sequence[str]]) -> str:
    lines = [header, ["---"] * len(header), *rows]
    return "\n".join(f"| {' | '.join(escape_text(' '.join(cell.split())) for cell in line)} |" for line in lines)


def format_codes(values: Iterable[object]) -> str:
    return ", ".join(f"`{value}`" for value in values)


def escape_text(text: str) -> str:
    """Escape what would start an HTML tag or end a table's cell. Inline code needs no escaping."""
    return re.sub(r"(`[^`]*`)|[<|]", lambda match: match[1] or f"&#{ord(match[0])};", text)
