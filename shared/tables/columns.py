"""Classes that define the format of an importable spreadsheet: its columns, their headings and their cell parsers."""

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from shared.procedure.basics import Code, RegulationModel, TrilingualName
from shared.tables.cells import CellValue
from shared.tables.refusals import TableImportError

_CYRILLIC_TO_LATIN = str.maketrans("ёәөіасеорухкмтнвһ", "eəɵiaceopyxkmthbh")
"""Maps Cyrillic letters to Latin letters that look the same in lower or upper case.

Older Kazakh texts mix letters of both alphabets, so two headings can look equal and still differ.
"""
_HEADING_SEPARATOR_PATTERNS = r"[/\n]", r"[/\n()]"


class ColumnDefinition(RegulationModel):
    """The definition of one column of an importable spreadsheet.

    - `reads`: the name of the parser for the column's cells. If it is empty, the column is ignored.
    - `required`: whether every row must fill in the column.
    - `field`: the column's field name in the row's model, if that differs from `code`.
    - `also`: other accepted headings. A column that has them also accepts combined headings, such as `ЖСН / ИИН`.
    - `part_of`: the column of which this one holds a piece. For example, a surname is a piece of a full name.
    - `offered`: whether the column appears in the blank template.
    """

    code: Code
    reads: str = ""
    heading: TrilingualName
    hint: TrilingualName
    required: bool = False
    field: str = ""
    also: tuple[str, ...] = ()
    part_of: Code | None = None
    offered: bool = True


@dataclass(frozen=True)
class TableDefinition:
    """The format of one kind of importable spreadsheet: its columns and their cell parsers.

    A row is recognised as the header row if it contains the heading of the first column in `columns`.

    - `no_headings`: the error to report for a file without a header row.
    - `no_rows`: the error to report for a file without data rows.
    """

    columns: tuple[ColumnDefinition, ...]
    readers: Mapping[str, Callable[[CellValue], Any]]
    no_headings: type[TableImportError]
    no_rows: type[TableImportError]

    @cached_property
    def columns_by_heading(self) -> Mapping[str, ColumnDefinition]:
        """A mapping from each accepted column heading, normalised with `normalize_heading`, to its column
        definition.
        """
        return {
            normalize_heading(name): c
            for c in self.columns
            for name in (c.code, *c.heading.text_by_language.values(), *c.also)
        }

    def find_column(self, heading: str) -> ColumnDefinition | None:
        """Return the column that has this heading, or None."""
        if exact := self.columns_by_heading.get(normalize_heading(heading)):
            return exact
        for separator in _HEADING_SEPARATOR_PATTERNS:
            parts = [
                self.columns_by_heading.get(normalize_heading(part))
                for part in re.split(separator, heading)
                if part.strip()
            ]
            if parts and parts[0] and parts[0].also and all(part is parts[0] for part in parts):
                return parts[0]
        return None


def normalize_heading(text: str) -> str:
    """Normalise text for comparison, ignoring case, spacing, trailing punctuation and lookalike letters."""
    return " ".join(text.casefold().translate(_CYRILLIC_TO_LATIN).split()).strip(" *:.")
