"""The parts of an accepted table that were not imported, and the remarks that tell its sender about them."""

from collections.abc import Mapping, Sequence
from itertools import groupby
from typing import NamedTuple, Self

from shared.texts.languages import Language
from shared.texts.texts import load_display_names

MAX_NAMED_RUNS_OF_ROWS = 200


class IgnoredColumn(NamedTuple):
    """A column that has values but is not part of the table's format, so was not read."""

    sheet: str | None
    letter: str
    heading: str | None

    def localize(self, language: Language) -> str:
        code = "column-ignored" if self.heading else "column-without-heading-ignored"
        return render_remark(code, self._asdict(), self.sheet, language)


class SkippedRows(NamedTuple):
    """A sheet's rows that add no record, such as repeated or merely numbered ones.

    `numbers` reads like `3, 7–9`. It is None for a hidden sheet, none of whose rows is read.
    """

    sheet: str | None
    numbers: str | None = None
    total: int = 0

    @classmethod
    def from_numbers(cls, sheet: str | None, numbers: Sequence[int]) -> Self:
        """Describe rows by their ascending numbers. A very long list is cut short."""
        runs = [[number for _, number in run] for _, run in groupby(enumerate(numbers), lambda at: at[1] - at[0])]
        named = [f"{run[0]}–{run[-1]}" if run[1:] else str(run[0]) for run in runs[:MAX_NAMED_RUNS_OF_ROWS]]
        return cls(sheet, ", ".join(named) + ("…" if runs[MAX_NAMED_RUNS_OF_ROWS:] else ""), len(numbers))

    def localize(self, language: Language) -> str:
        code = "hidden-sheet-skipped" if self.numbers is None else "row-skipped" if self.total == 1 else "rows-skipped"
        return render_remark(code, self._asdict(), self.sheet, language)


def render_remark(code: str, values: Mapping[str, object], sheet: str | None, language: Language) -> str:
    texts = load_display_names("table-remarks")
    remark = texts[code].render(language, values)
    return texts["on-sheet"].render(language, {"sheet": sheet, "remark": remark}) if sheet else remark
