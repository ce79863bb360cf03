"""How an organisation stands in all rows of a part, in one short text, so that a million are counted by one GROUP BY.

Three signs for each row, in the part's order: how it stands now, how it stood the year before, and whether an assumed fact is
among what that follows from.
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
"""Organisations that cost points in a row, or whose facts aren't enough for it; of a row alone: both."""
ALL_STANDING_FILTERS: tuple[StandingFilter, ...] = ("against", "missing")


def encode_standings(verdicts: Iterable[Verdict]) -> str:
    return "".join(
        SIGN_BY_STANDING[v.standing] + SIGN_BY_STANDING[v.before] + (ASSUMED_SIGN if v.assumed else NOT_ASSUMED_SIGN)
        for v in verdicts
    )


class StandingGroup(NamedTuple):
    """So many organisations have these signs in a row. `texts`: what they have in all rows, told where they are few."""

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
    """The tally of a row, by its groups."""
    return Tally.from_counts(group.standing_count for group in groups)


def build_standings_pattern(
    numbers: Sequence[str], standing: StandingFilter | None, row: str | None, compared_rows: Container[str]
) -> str | None:
    """A regular expression for standings: this sign in the row's place, or in any; of a row alone: either sign."""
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
