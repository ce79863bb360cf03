"""Pure functions that rank the applications of a call and choose its winners. Points are exact fractions."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime
from decimal import Decimal
from itertools import groupby
from typing import Literal
from uuid import UUID

from services.commission.body.rules import CompetitionRules
from services.commission.sitting.model.state import Score, Standing
from shared.case.competition import CompetitionLossReason

CompetitorStatus = Literal["open", "held", "won", "given-up"]


@dataclass(frozen=True, slots=True)
class Competitor:
    """An application that has points and takes part in the ranking of its call.

    - `needs`: the sum that it takes from the call's money if it wins.
    - `lot`: the lot that it competes for, if each lot has one winner.
    - `claim`: one of four states. `open` can still win. `won` has won at another sitting. `given-up` keeps its place
      but cannot win. `held` is a complainant who keeps an earlier grant and competes only for the additional sum in
      `needs`.
    """

    application: UUID
    number: str
    applied_at: datetime
    score: Score
    needs: Decimal = Decimal(0)
    lot: str = ""
    claim: CompetitorStatus = "open"


@dataclass(frozen=True, slots=True)
class CompetitorResult:
    """A competitor's place in the ranking, counted within its lot if there are lots.

    `ground` is the reason why the competitor loses. A competitor whose claim is `open` wins if `ground` is None.
    """

    competitor: Competitor
    place: int
    ground: CompetitionLossReason | None

    @property
    def standing(self) -> Standing:
        return Standing(score=self.competitor.score, place=self.place)


def rank_competitors(
    rules: CompetitionRules, competitors: Iterable[Competitor], free: Decimal | None
) -> list[CompetitorResult]:
    """Order the competitors from best to worst, and decide for each undecided one whether it wins.

    `free` is the money left in the call, or None if there is no limit. Money is given out from the top, and stops at
    the first sum that does not fit, so a cheaper application never overtakes a better one. No legal text states this
    rule; we assume it.
    """
    ordered = _sort_competitors_best_first(rules, competitors)
    lots: dict[str, list[Competitor]] = {}
    for competitor in ordered:
        lots.setdefault(competitor.lot, []).append(competitor)
    places = {c.application: place for lot in lots.values() for place, c in enumerate(lot, start=1)}
    taken = {competitor.lot for competitor in ordered if competitor.claim in ("won", "held")}
    placings, has_run_out = [], False
    for competitor in ordered:
        ground = None
        if competitor.claim == "held" and free is not None and competitor.needs:
            if has_run_out or competitor.needs > free:
                ground = CompetitionLossReason.MONEY_RAN_OUT
            else:
                free -= competitor.needs
        elif competitor.claim == "open":
            ground = _find_refusal_ground_other_than_budget(
                rules, competitor, len(lots[competitor.lot]), competitor.lot in taken
            )
            if ground is None and free is not None:
                has_run_out = has_run_out or competitor.needs > free
                free -= 0 if has_run_out else competitor.needs
                ground = CompetitionLossReason.MONEY_RAN_OUT if has_run_out else None
            if ground is None:
                taken.add(competitor.lot)
        placings.append(CompetitorResult(competitor, places[competitor.application], ground))
    return placings


def _find_refusal_ground_other_than_budget(
    rules: CompetitionRules, competitor: Competitor, rivals: int, is_lot_taken: bool
) -> CompetitionLossReason | None:
    if competitor.score.points < rules.at_least:
        return CompetitionLossReason.BELOW_THRESHOLD
    if rivals < rules.among:
        return CompetitionLossReason.TOO_FEW_COMPETITORS
    return CompetitionLossReason.LOT_WON_BY_ANOTHER if rules.one_for and is_lot_taken else None


def _sort_competitors_best_first(rules: CompetitionRules, competitors: Iterable[Competitor]) -> list[Competitor]:
    ordered = sorted(competitors, key=lambda c: (-c.score.points, c.applied_at, c.number))
    if rules.tie == "earlier":
        return ordered
    return [
        c
        for _, tied in groupby(ordered, key=lambda c: c.score.points)
        for c in _break_tie_by_points_of_chair(list(tied))
    ]


def _break_tie_by_points_of_chair(tied: Sequence[Competitor]) -> list[Competitor]:
    """Order applications with equal scores by the points that the chair gave. One that the chair did not score stays in place."""
    scored = iter(sorted((c for c in tied if c.score.chair is not None), key=lambda c: -(c.score.chair or 0)))
    return [c if c.score.chair is None else next(scored) for c in tied]
