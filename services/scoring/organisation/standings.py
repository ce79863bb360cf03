"""Encode an organisation's results in all evaluation sheet rows as one short string.

This lets GROUP BY count a million organisations. Each row takes three characters: this year's result, last year's
result, and whether an assumed fact was used.
"""

from collections.abc import Container, Iterable, Sequence
from typing import Literal, NamedTuple

from services.scoring.sheet.tally import CriterionResult, CriterionResultCount, OrganisationVerdict, RowResultCounts

CHAR_BY_CRITERION_RESULT: dict[CriterionResult | None, str] = {
    "for": "+",
    "against": "-",
    "apart": "o",
    "missing": "?",
    "outside": "x",
    None: ".",
}
CRITERION_RESULT_BY_CHAR: dict[str, CriterionResult | None] = {
    sign: standing for standing, sign in CHAR_BY_CRITERION_RESULT.items()
}
ASSUMED_VALUE_MARKER_CHAR = "a"
NO_ASSUMED_VALUE_MARKER_CHAR = "."
ENCODED_CHARS_PER_SHEET_ROW = 3

CriterionResultFilter = Literal["against", "missing"]
"""A filter for listing organisations by their result in an evaluation sheet row.

- "against": organisations that fail the row's criterion.
- "missing": organisations whose facts are missing.

A request that names a row but no filter lists both kinds.
"""
ALL_CRITERION_RESULT_FILTERS: tuple[CriterionResultFilter, ...] = ("against", "missing")


def encode_criterion_results(verdicts: Iterable[OrganisationVerdict]) -> str:
    return "".join(
        CHAR_BY_CRITERION_RESULT[v.standing]
        + CHAR_BY_CRITERION_RESULT[v.before]
        + (ASSUMED_VALUE_MARKER_CHAR if v.assumed else NO_ASSUMED_VALUE_MARKER_CHAR)
        for v in verdicts
    )


class OrganisationGroupByResult(NamedTuple):
    """A group of organisations that have the same result in one row of the evaluation sheet.

    - `signs`: the shared result, encoded as three characters.
    - `organisations`: the size of the group.
    - `full_standings`: the members' encoded results for all rows of the sheet. It is None for a large group.
    """

    signs: str
    organisations: int
    full_standings: tuple[str, ...] | None = None

    @property
    def this_year_result(self) -> CriterionResult:
        standing = CRITERION_RESULT_BY_CHAR[self.signs[0]]
        assert standing
        return standing

    @property
    def last_year_result(self) -> CriterionResult | None:
        return CRITERION_RESULT_BY_CHAR[self.signs[1]]

    @property
    def result_count(self) -> CriterionResultCount:
        assumed = self.organisations if self.signs[2] == ASSUMED_VALUE_MARKER_CHAR else 0
        return CriterionResultCount(self.this_year_result, self.last_year_result, self.organisations, assumed)


def sum_organisation_counts_by_result(groups: Iterable[OrganisationGroupByResult]) -> RowResultCounts:
    """Add up the groups of organisations in one evaluation sheet row into the total count for each result."""
    return RowResultCounts.from_counts(group.result_count for group in groups)


def build_regex_to_filter_by_results(
    numbers: Sequence[str], standing: CriterionResultFilter | None, row: str | None, compared_rows: Container[str]
) -> str | None:
    """Return a regex that selects organisations by their encoded results in the evaluation sheet.

    - `standing`: the result to find, "against" (fails) or "missing" (lacks facts). None finds both.
    - `row`: the sheet row to look in. None means any row.

    Return None if both arguments are None.
    """
    if standing is None and row is None:
        return None
    wanted = [standing] if standing else ALL_CRITERION_RESULT_FILTERS
    sign, missing_sign = (
        "[" + "".join(CHAR_BY_CRITERION_RESULT[wanted_standing] for wanted_standing in wanted) + "]",
        f"[{CHAR_BY_CRITERION_RESULT['missing']}]",
    )
    offsets = {
        number: ENCODED_CHARS_PER_SHEET_ROW * offset for offset, number in enumerate(numbers) if row in (None, number)
    }
    now = [f".{{{offset}}}{sign}" for offset in offsets.values()]
    before = [
        f".{{{offset + 1}}}{missing_sign}"
        for n, offset in offsets.items()
        if "missing" in wanted and n in compared_rows
    ]
    return f"^(?:{'|'.join((*now, *before))})"
