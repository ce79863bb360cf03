"""Count the sub-items of each paragraph in the text of an act: `python -m tests.intake.regulations.lint.sub_items TEXT …`.

Use it to write or verify the `sections` in an act's data. A sub-item is anything that the text numbers, such as `1)` or
`1-іс-қимыл`. In a paragraph without numbers, each block of text is a sub-item, except an introduction that ends with a
colon. In a description of the portal flow, blocks count up to the last process or condition (`7-үдеріс`, `2-шарт`).

Part 0 is the act itself. Each time the paragraph numbers restart, the next part begins.
"""

import re
import sys
from collections.abc import Iterator
from itertools import pairwise
from pathlib import Path
from typing import NamedTuple

SUB_ITEM_PATTERN = re.compile(r"(\d+)(?:\)| ?- ?іс ?- ?қ[иы]мыл)")
PORTAL_STEP_PATTERN = re.compile(r"\d+-(?:үдеріс|процесс|шарт)")
PARAGRAPH_NUMBER_PATTERN = re.compile(r"(\d+)\\?\. ?\D")
PARAGRAPH_INDENT = " " * 6


class SubItemCount(NamedTuple):
    """The number of sub-items in one list. A paragraph may contain several lists."""

    part: int
    paragraph: int
    items: int


def count_sub_items(text: str) -> list[SubItemCount]:
    return [
        SubItemCount(part, number, n)
        for part, number, blocks in _iter_paragraphs(text)
        for n in _iter_list_lengths(blocks)
    ]


def _iter_list_lengths(blocks: list[str]) -> Iterator[int]:
    """Yield the length of each list in a paragraph. A new list begins where the numbering restarts at 1."""
    numbers = [int(match[1]) for block in blocks if (match := SUB_ITEM_PATTERN.match(block))]
    if not numbers:
        steps = [i for i, block in enumerate(blocks, 1) if PORTAL_STEP_PATTERN.match(block)]
        yield (steps[-1] if steps else len(blocks)) - blocks[0].endswith(":")
        return
    starts = [*(i for i, number in enumerate(numbers) if number == 1), len(numbers)]
    yield from (end - start for start, end in pairwise(starts))


def _iter_paragraphs(text: str) -> Iterator[tuple[int, int, list[str]]]:
    part, number = -1, 0
    blocks: list[str] = []
    for block in _iter_text_blocks(text):
        match = PARAGRAPH_NUMBER_PATTERN.match(block)
        next_number = int(match[1]) if match else 0
        if next_number == 1 or (next_number and next_number == number + 1):
            if blocks:
                yield part, number, blocks
            part, number, blocks = part + (next_number == 1), next_number, [block]
        elif blocks:
            blocks.append(block)
    if blocks:
        yield part, number, blocks


def _iter_text_blocks(text: str) -> Iterator[str]:
    """Yield the blocks of text without headings. A block that a page break split is joined again."""
    block = ""
    for piece in re.split(rf"\n\s*\n|\n(?={PARAGRAPH_INDENT}|- \d)", text):
        line = " ".join(piece.split()).lstrip("-* ")
        if not line or line.startswith("#"):
            continue
        if block and line[0].islower():
            block += f" {line}"
        else:
            yield from [block] if block else []
            block = line
    yield block


if __name__ == "__main__":
    for name in sys.argv[1:]:
        print(name)
        for found in count_sub_items(Path(name).read_text()):
            print(f"  part {found.part} §{found.paragraph}: {found.items}")
