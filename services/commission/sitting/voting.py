"""Counting: whether a sitting has its quorum, and what a vote decides. Pure, by the body's rules."""

from collections.abc import Mapping
from enum import StrEnum
from typing import Literal
from uuid import UUID

from pydantic import BaseModel, ConfigDict

from services.commission.body.rules import Rules

Outcome = Literal["granted", "refused"]


class Choice(StrEnum):
    FOR = "for"
    AGAINST = "against"
    ABSTAIN = "abstain"


class Count(BaseModel):
    """The vote, counted, and what it decides."""

    model_config = ConfigDict(frozen=True)

    outcome: Outcome
    in_favour: int
    against: int
    abstained: int
    chair_broke_tie: bool


def has_quorum(rules: Rules, members: int, present: int, recused: int = 0) -> bool:
    """Whether enough of the members are there. `recused` are among those present; the rules say if they count."""
    counted = present if rules.recused_count_for_quorum else present - recused
    return counted > members * rules.quorum.more_than


def count_votes(rules: Rules, votes: Mapping[UUID, Choice], chair: UUID | None) -> Count:
    """Granted when more are for than against. A tie is broken by the vote of whoever presides, if the rules say so and
    they didn't abstain; an unbroken tie refuses."""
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
