"""The order of a call's applications, and a quorum of at least a fraction."""

from datetime import timedelta
from decimal import Decimal
from uuid import UUID

import pytest

from services.commission.body.rules import CompetitionRules, Quorum
from services.commission.sitting.competition.ranking import Competitor, CompetitorStatus, rank_competitors
from services.commission.sitting.model.state import Score
from tests.commission.competitions import CALL_OPENS


def rank(*scores: Score, tie: str = "earlier", free: int = 1000) -> list[tuple[str, str | None]]:
    """Rank applications A, B and so on, which came in this order and each need 100 tenge."""
    rules = CompetitionRules.model_validate({"procedure": "", "call": "", "criteria": {}, "at_least": 10, "tie": tie})
    competitors = [
        Competitor(UUID(int=n), "ABCD"[n], CALL_OPENS + timedelta(days=n), score, Decimal(100))
        for n, score in enumerate(scores)
    ]
    return [(p.competitor.number, p.ground) for p in rank_competitors(rules, competitors, Decimal(free))]


def test_means_that_round_alike_are_compared_exactly() -> None:
    lower, higher = Score(mean="201/14"), Score(mean="158/11")
    assert lower.rounded == higher.rounded == "14.36"
    assert rank(lower, higher, free=100) == [("B", None), ("A", "money-ran-out")]


def test_pass_mark_and_last_tenge_are_enough() -> None:
    assert rank(Score(mean="10"), Score(mean="9", added=1), free=200) == [("A", None), ("B", None)]


@pytest.mark.parametrize(
    ("claim", "ground"), [("won", "lot-won-by-another"), ("held", "lot-won-by-another"), ("given-up", None)]
)
def test_lot_stays_taken_until_its_winner_gives_it_up(claim: CompetitorStatus, ground: str | None) -> None:
    terms = {"procedure": "", "call": "", "criteria": {}, "at_least": 10, "tie": "earlier", "one_for": "lot"}
    better = Competitor(UUID(int=1), "A", CALL_OPENS, Score(mean="18"), lot="stall 1")
    winner = Competitor(UUID(int=2), "B", CALL_OPENS, Score(mean="15"), lot="stall 1", claim=claim)
    assert rank_competitors(CompetitionRules.model_validate(terms), [better, winner], None)[0].ground == ground


@pytest.mark.parametrize(("tie", "order"), [("earlier", "ABC"), ("chair", "BCA")])
def test_tie_is_broken_by_the_rule(tie: str, order: str) -> None:
    scores = (Score(mean="44/3", chair=points) for points in (15, 16, 16))
    assert "".join(number for number, _ in rank(*scores, tie=tie)) == order


@pytest.mark.parametrize(("members", "needed"), [(3, 2), (6, 4), (7, 5), (9, 6)])
def test_two_thirds_exactly_are_a_quorum(members: int, needed: int) -> None:
    quorum = Quorum(at_least="2/3")
    assert quorum.is_reached(members, needed)
    assert not quorum.is_reached(members, needed - 1)
