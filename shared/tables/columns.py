"""Classes that define the format of an importable spreadsheet: its columns, their headings and their cell parsers."""

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from shared.procedure.basics import Code, RegulationModel, TrilingualName
from shared.tables.cells import CellValue, clean_text
from shared.tables.refusals import TableImportError
from shared.texts.spelling import is_within_edit_distance, normalize_to_russian_letters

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
    - `fills_down`: whether a ditto mark or a vertically merged cell takes the value from the row above.
    - `heading_pattern`: a regular expression that finds the column if the sheet has none of its listed headings.
      Such a column may be repeated, and the repeats count as unknown columns.
    - `unrelated_pattern`: a regular expression for headings that contain a listed heading but mean something else.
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
    fills_down: bool = False
    heading_pattern: str = ""
    unrelated_pattern: str = ""

    @property
    def accepted_headings(self) -> tuple[str, ...]:
        return self.code, *self.heading.text_by_language.values(), *self.also

    @property
    def trilingual_heading(self) -> str:
        return " / ".join(self.heading.text_by_language.values())

    def matches_heading_pattern(self, heading: str) -> bool:
        return bool(self.heading_pattern and re.match(self.heading_pattern, heading, re.IGNORECASE))

    def resembles_heading(self, heading: str) -> bool:
        """Return whether an unknown heading may mean this column: it has a typing error, or additional words."""
        if self.unrelated_pattern and re.search(self.unrelated_pattern, heading, re.IGNORECASE):
            return False
        words = _extract_words(heading)
        for known in filter(None, map(_extract_words, self.accepted_headings)):
            if not self.heading_pattern and f" {known} " in f" {words} ":
                return True
            typos = 1 + (len(known) >= 8) + (len(known) >= 20)
            # In a short word, another first letter makes another word: «Село» and «Дело», «ИИК» and «БИК».
            is_comparable = len(known) >= 5 or known[0] == words[:1]
            if is_comparable and is_within_edit_distance(known, words, typos):
                return True
        return False


@dataclass(frozen=True)
class TableDefinition:
    """The format of one kind of importable spreadsheet: its columns and their cell parsers.

    A row is recognised as the header row if it contains the heading of the first column in `columns`.

    - `no_headings`: the error to report for a file without a header row.
    - `no_rows`: the error to report for a file without data rows.
    - `separators_in_values`: the CSV separators that are common inside this table's values.
    """

    columns: tuple[ColumnDefinition, ...]
    readers: Mapping[str, Callable[[CellValue], Any]]
    no_headings: type[TableImportError]
    no_rows: type[TableImportError]
    separators_in_values: str = ","

    @cached_property
    def columns_by_heading(self) -> Mapping[str, ColumnDefinition]:
        """A mapping from each accepted column heading, normalised with `normalize_heading`, to its column
        definition.
        """
        return {normalize_heading(name): c for c in self.columns for name in c.accepted_headings}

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
    return " ".join(clean_text(text).casefold().translate(_CYRILLIC_TO_LATIN).split()).strip(" *:.")


def _extract_words(heading: str) -> str:
    return " ".join(re.findall(r"[^\W_]+", normalize_to_russian_letters(re.sub(r"(?<=\b\w)\. ?(?=\w\b)", "", heading))))
