"""Pure functions that check a sitting's quorum and count a vote under the rules of the commission or council."""

from collections.abc import Mapping
from enum import StrEnum
from typing import Literal
from uuid import UUID

from pydantic import BaseModel, ConfigDict

from services.commission.body.rules import CommissionVotingRules
from shared.contracts.schema_names import published_as

VoteOutcome = Literal["granted", "refused"]


@published_as("Choice")
class MemberVoteChoice(StrEnum):
    """A member's vote on an agenda item."""

    FOR = "for"
    AGAINST = "against"
    ABSTAIN = "abstain"


@published_as("Count")
class VoteCountResult(BaseModel):
    """The counted votes on an agenda item and the resulting decision."""

    model_config = ConfigDict(frozen=True)

    outcome: VoteOutcome
    in_favour: int
    against: int
    abstained: int
    chair_broke_tie: bool


def has_quorum(rules: CommissionVotingRules, members: int, present: int, recused: int = 0) -> bool:
    """Return whether enough members are present for a quorum.

    `present` includes the `recused` members (those who stepped aside). The rules say whether they count toward the
    quorum.
    """
    counted = present if rules.recused_count_for_quorum else present - recused
    return rules.quorum.is_reached(members, counted)


def count_votes(
    rules: CommissionVotingRules, votes: Mapping[UUID, MemberVoteChoice], chair: UUID | None
) -> VoteCountResult:
    """Count the votes. The application is granted if more members vote for it than against it.

    If the rules allow it, the presiding member's vote breaks a tie, unless that member abstained. An unbroken tie is a
    refusal.
    """
    choices = list(votes.values())
    in_favour, against = choices.count(MemberVoteChoice.FOR), choices.count(MemberVoteChoice.AGAINST)
    casting_vote = votes.get(chair) if chair and rules.tie == "chair" and in_favour == against else None
    tie_broken = casting_vote in (MemberVoteChoice.FOR, MemberVoteChoice.AGAINST)
    granted = in_favour > against or casting_vote == MemberVoteChoice.FOR
    return VoteCountResult(
        outcome="granted" if granted else "refused",
        in_favour=in_favour,
        against=against,
        abstained=choices.count(MemberVoteChoice.ABSTAIN),
        chair_broke_tie=tie_broken,
    )
