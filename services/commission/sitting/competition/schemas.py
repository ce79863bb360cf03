"""Response schemas for a member's own points, a sitting's ranking, and a call's money. Sums are in tenge."""

from typing import Literal
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from services.commission.sitting.merits import MeritsResponse


class CriterionResponse(BaseModel):
    """A criterion by which applications are scored. `most` is its maximum number of points."""

    code: str = Field(examples=["plan"])
    title: str
    most: int


class CompetitionResponse(BaseModel):
    """The call for applications that a sitting ranks by points, and the rules of that ranking."""

    sitting: UUID
    procedure: str = Field(description="As `act/procedure`")
    call: str = Field(examples=["spring"])
    criteria: list[CriterionResponse]
    at_least: str = Field(description="The fewest points that can win", examples=["10"])
    tie: Literal["earlier", "chair"]
    has_lots: bool = Field(description="Whether each lot has one winner; places then count within a lot")
    is_open: bool = Field(description="Whether points can be given: the roll is called and the ranking is not closed")
    is_closed: bool
    version: int


class CompetitionItemResponse(BaseModel):
    """An application on the agenda of a competition."""

    application: UUID
    number: str
    applicant: str | None
    title: str
    lot: str | None
    sum: str | None = Field(description="What it is granted if it wins")
    kept_from: str | None = Field(description="For a successor, the number of the case whose points it keeps")
    is_scored_here: bool = Field(description="False if it is excluded, or its kept points cannot be changed")
    is_excluded: bool
    merits: MeritsResponse


class OwnPointsItemResponse(CompetitionItemResponse):
    """An application in a competition, with the points that the calling commission member gave to it."""

    points: dict[str, int] | None = Field(description="The caller's own points, by criterion")
    is_recused: bool
    can_score: bool = Field(description="Whether the caller can give or change points now")
    is_awaited: bool = Field(description="Whether the ranking waits for the caller's points")


class OwnPointsResponse(CompetitionResponse):
    """The agenda of a competition's sitting, with the points that the caller gave. Other members' points are not shown."""

    items: list[OwnPointsItemResponse]


class RankingRowResponse(CompetitionItemResponse):
    """An application's result in a competition. Until the ranking is closed, it is a preview based on the points given
    so far.
    """

    sheets: dict[UUID, dict[str, int]] = Field(description="The points that count, by member and criterion")
    awaited: list[UUID] = Field(description="The members whose points are missing")
    recused: list[UUID]
    added: int = Field(description="The prescribed points, which `points` includes")
    added_reason: str | None
    points: str | None = Field(description="Rounded for display; null without any points", examples=["14.67"])
    place: int | None
    outcome: Literal["granted", "refused"] | None
    ground: str | None = Field(examples=["money-ran-out"])
    ground_title: str | None
    exclusion_reasons: str | None
    may_be_excluded: bool = Field(description="False if the applicant held a grant before their own complaint")
    position: int = Field(description="Its number on the agenda")


class MissingApplicationResponse(BaseModel):
    """An undecided application of the call that is not on the agenda."""

    application: UUID
    number: str
    is_admitted: bool = Field(description="False while it is still being checked")


class ObstacleResponse(BaseModel):
    """A reason why a competition's ranking cannot be closed now.

    It has the same code and texts as the error that an attempt to close the ranking would return.
    """

    code: str = Field(examples=["points-missing"])
    title: str
    detail: str | None
    fix: str


class RankingResponse(CompetitionResponse):
    """A sitting's ranking. Until it is closed, only the secretary gets `rows`, `granted` and `left`."""

    closes: AwareDatetime = Field(description="When the call stops taking applications")
    is_final: bool = Field(description="Whether the protocol is final, so that nothing can be corrected")
    needs_signatures: bool = Field(description="Whether the protocol is signed. Otherwise it is final once drafted")
    is_outdated: bool = Field(description="Whether closing again would give another result, as after a change of money")
    members: dict[UUID, str | None] = Field(description="The names of the members who are present")
    abstention: bool = Field(description="Whether a member may abstain from scoring")
    money: str | None = Field(description="All money of the call; null if it has no limit")
    available: str | None = Field(description="The part of it that no other sitting has granted")
    granted: str | None = Field(description="What the winners in `rows` take, without grants that fell away")
    left: str | None
    rows: list[RankingRowResponse] = Field(description="From the best down; those without points come last")
    missing: list[MissingApplicationResponse]
    obstacles: list[ObstacleResponse]


class CallMoneyResponse(BaseModel):
    """The money limit of a call for applications, and how much of it has been granted."""

    procedure: str = Field(description="As `act/procedure`")
    title: str
    provider: str
    call: str
    opens: AwareDatetime
    closes: AwareDatetime
    money: str | None = Field(description="Null if the call has no limit")
    reserved: str = Field(description="Granted by final protocols")
    earmarked: str = Field(description="Granted by decisions whose protocol is not final yet")
    free: str | None


class NextInLineResponse(BaseModel):
    """An application on a call's waiting list: it has enough points to win, but lost, and has not been withdrawn.

    The values of `state` are:

    - `pending`: the refusal is not final yet, or the applicant has not been notified.
    - `refused`: its case has ended. The head can cancel the refusal.
    - `cancelled`: the refusal is cancelled, and `application` is the successor, which waits for a sitting.
    """

    application: UUID
    number: str
    applicant: str | None
    title: str
    lot: str | None
    sum: str | None
    points: str
    place: int
    fits: bool = Field(description="Whether it would win now, after those ahead of it")
    state: Literal["pending", "refused", "cancelled"]


class CallLineResponse(CallMoneyResponse):
    """The budget of a call for applications, with the waiting list of applications that lost but could still win."""

    line: list[NextInLineResponse] = Field(description="Who is next, from the best down")
