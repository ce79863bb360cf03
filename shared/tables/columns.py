"""A kind of table: which columns it has, what they are called, and how their cells are read."""

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from shared.procedure.basics import Code, Names, RegulationModel
from shared.tables.cells import Cell
from shared.tables.refusals import Unimportable

_CYRILLIC_TO_LATIN = str.maketrans("ёәөіасеорухкмтнвһ", "eəɵiaceopyxkmthbh")
"""Cyrillic letters and the Latin ones that look like them, small or large: older Kazakh texts have many, and nobody sees it."""
_HEADING_SEPARATOR_PATTERNS = r"[/\n]", r"[/\n()]"


class Column(RegulationModel):
    """One column. `reads`: which of the table's readers its cells have, if they are read; `required`: every row fills it in;
    `field`: what it is called in the model of a row, where that isn't its code.

    `also`: other wordings of its heading, which then may have several at once, as in `ЖСН / ИИН`. `part_of`: the column
    that this one and its like take the place of. `offered`: it stands in the template.
    """

    code: Code
    reads: str = ""
    heading: Names
    hint: Names
    required: bool = False
    field: str = ""
    also: tuple[str, ...] = ()
    part_of: Code | None = None
    offered: bool = True


@dataclass(frozen=True)
class Table:
    """What all tables of a kind have. By the first column a row of headings is known. `no_headings`, `no_rows`: how a file
    without them is refused, in words that name what is missing."""

    columns: tuple[Column, ...]
    readers: Mapping[str, Callable[[Cell], Any]]
    no_headings: type[Unimportable]
    no_rows: type[Unimportable]

    @cached_property
    def headings(self) -> Mapping[str, Column]:
        """Every way to write a heading, as `plain` gives it."""
        return {
            normalize_heading(name): c
            for c in self.columns
            for name in (c.code, *c.heading.by_language.values(), *c.also)
        }

    def find_column(self, heading: str) -> Column | None:
        """The column that a heading names."""
        if exact := self.headings.get(normalize_heading(heading)):
            return exact
        for separator in _HEADING_SEPARATOR_PATTERNS:
            parts = [
                self.headings.get(normalize_heading(part)) for part in re.split(separator, heading) if part.strip()
            ]
            if parts and parts[0] and parts[0].also and all(part is parts[0] for part in parts):
                return parts[0]
        return None


def normalize_heading(text: str) -> str:
    """A heading or word for comparison: case, blanks, a mark at its end and letters that look the same make no difference."""
    return " ".join(text.casefold().translate(_CYRILLIC_TO_LATIN).split()).strip(" *:.")
