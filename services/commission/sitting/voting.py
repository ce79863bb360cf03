"""Pure functions that check a sitting's quorum and count a vote under the rules of the commission or council."""

from collections.abc import Mapping
from enum import StrEnum
from typing import Literal
from uuid import UUID

from pydantic import BaseModel, ConfigDict

from services.commission.body.rules import Rules

VoteOutcome = Literal["granted", "refused"]


class Choice(StrEnum):
    """A member's vote on an agenda item."""

    FOR = "for"
    AGAINST = "against"
    ABSTAIN = "abstain"


class Count(BaseModel):
    """The counted votes on an agenda item and the resulting decision."""

    model_config = ConfigDict(frozen=True)

    outcome: VoteOutcome
    in_favour: int
    against: int
    abstained: int
    chair_broke_tie: bool


def has_quorum(rules: Rules, members: int, present: int, recused: int = 0) -> bool:
    """Return whether enough members are present for a quorum.

    `present` includes the `recused` members (those who stepped aside). The rules say whether they count toward the
    quorum.
    """
    counted = present if rules.recused_count_for_quorum else present - recused
    return counted > members * rules.quorum.more_than


def count_votes(rules: Rules, votes: Mapping[UUID, Choice], chair: UUID | None) -> Count:
    """Count the votes. The application is granted if more members vote for it than against it.

    If the rules allow it, the presiding member's vote breaks a tie, unless that member abstained. An unbroken tie is a
    refusal.
    """
    choices = list(votes.values())
    in_favour, against = choices.count(Choice.FOR), choices.count(Choice.AGAINST)
    casting_vote = votes.get(chair) if chair and rules.tie == "chair" and in_favour == against else None
    tie_broken = casting_vote in (Choice.FOR, Choice.AGAINST)
    granted = in_favour > against or casting_vote == Choice.FOR
    return Count(
        outcome="granted" if granted else "refused",
        in_favour=in_favour,
        against=against,
        abstained=choices.count(Choice.ABSTAIN),
        chair_broke_tie=tie_broken,
    )
