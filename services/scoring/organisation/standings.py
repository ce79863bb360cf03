"""Encode an organisation's standing in all rows as one short string, so that GROUP BY can count a million of them.

Each row of the part takes three characters: this year's standing, last year's standing, and whether an assumed fact was
used.
"""

from collections.abc import Container, Iterable, Sequence
from typing import Literal, NamedTuple

from services.scoring.sheet.tally import Standing, StandingCount, Tally, Verdict

SIGN_BY_STANDING: dict[Standing | None, str] = {"for": "+", "against": "-", "apart": "o", "missing": "?", None: "."}
STANDING_BY_SIGN: dict[str, Standing | None] = {sign: standing for standing, sign in SIGN_BY_STANDING.items()}
ASSUMED_SIGN = "a"
NOT_ASSUMED_SIGN = "."
SIGNS_PER_ROW = 3

StandingFilter = Literal["against", "missing"]
"""List filter: organisations that cost points in a row, or that lack facts for it.

Filtering by row alone gives both.
"""
ALL_STANDING_FILTERS: tuple[StandingFilter, ...] = ("against", "missing")


def encode_standings(verdicts: Iterable[Verdict]) -> str:
    return "".join(
        SIGN_BY_STANDING[v.standing] + SIGN_BY_STANDING[v.before] + (ASSUMED_SIGN if v.assumed else NOT_ASSUMED_SIGN)
        for v in verdicts
    )


class StandingGroup(NamedTuple):
    """The number of organisations that have these three `signs` in one row.

    `full_standings` holds their complete standing strings, but only if the group is small.
    """

    signs: str
    organisations: int
    full_standings: tuple[str, ...] | None = None

    @property
    def now(self) -> Standing:
        standing = STANDING_BY_SIGN[self.signs[0]]
        assert standing
        return standing

    @property
    def before(self) -> Standing | None:
        return STANDING_BY_SIGN[self.signs[1]]

    @property
    def standing_count(self) -> StandingCount:
        assumed = self.organisations if self.signs[2] == ASSUMED_SIGN else 0
        return StandingCount(self.now, self.before, self.organisations, assumed)


def tally_groups(groups: Iterable[StandingGroup]) -> Tally:
    """Add up the groups of one row into its tally."""
    return Tally.from_counts(group.standing_count for group in groups)


def build_standings_pattern(
    numbers: Sequence[str], standing: StandingFilter | None, row: str | None, compared_rows: Container[str]
) -> str | None:
    """Return a regex that matches standing strings with the given standing in the given row, or in any row.

    With a row but no standing, match both "against" and "missing". Return None if neither is given.
    """
    if standing is None and row is None:
        return None
    wanted = [standing] if standing else ALL_STANDING_FILTERS
    sign, missing_sign = (
        "[" + "".join(SIGN_BY_STANDING[wanted_standing] for wanted_standing in wanted) + "]",
        f"[{SIGN_BY_STANDING['missing']}]",
    )
    offsets = {number: SIGNS_PER_ROW * offset for offset, number in enumerate(numbers) if row in (None, number)}
    now = [f".{{{offset}}}{sign}" for offset in offsets.values()]
    before = [
        f".{{{offset + 1}}}{missing_sign}"
        for n, offset in offsets.items()
        if "missing" in wanted and n in compared_rows
    ]
    return f"^(?:{'|'.join((*now, *before))})"
