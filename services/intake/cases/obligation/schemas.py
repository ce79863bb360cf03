"""Response bodies about a grant's obligations and the demands on it."""

from datetime import date
from typing import Literal
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from shared.case.obligations.reviews import ReviewState
from shared.contracts.obligations import ReviewOutcome
from shared.procedure.answer_tables import LaidOutAnswers


class PromisedNumber(BaseModel):
    """What the recipient has promised for a number in a report."""

    value: str = Field(description="As a person reads it")
    is_missed: bool = Field(description="The reported number is lower")


class ObligationEntryResponse(BaseModel):
    """A report, or what an official did about the review."""

    kind: Literal["reported", "entered", "extended"] | ReviewOutcome
    title: str
    at: AwareDatetime
    text: str | None
    answers: LaidOutAnswers | None = None
    promised: dict[str, PromisedNumber] = Field(default_factory=dict, description="By the code of a line in `answers`")
    scans: list[str] = Field(default_factory=list, description="The digests of a report's files")


class ReturnToClose(BaseModel):
    """The voluntary return after which a handed-in report can be accepted, or a recorded breach is settled."""

    sum: str
    how: str = Field(description="The account and the payment's purpose")


class ObligationReviewResponse(BaseModel):
    """One review of an obligation. `number` counts from 1 to `count`."""

    id: str = Field(description="Names the review in the routes of its commands", examples=["1-1"])
    obligation: str
    title: str
    paragraph: str | None
    number: int
    count: int
    state: ReviewState = Field(
        description="`waiting` has no date yet. `settled` follows a demand or a voluntary return. "
        "`lapsed` has ended with the grant, or goes on in a successor"
    )
    state_title: str
    is_closed: bool
    is_overdue: bool
    due: AwareDatetime | None
    repay: str | None = Field(description="What a breach asks back beyond the demands and voluntary returns so far")
    shows_breach: bool = Field(False, description="The act's condition keeps the handed-in report from being accepted")
    return_to_close: ReturnToClose | None = None
    entries: list[ObligationEntryResponse] = Field(description="Oldest first")


class DemandResponse(BaseModel):
    """The head's decision that a part of the grant is to be returned, or that a benefit stops for a breach."""

    id: UUID
    at: AwareDatetime
    sum: str
    repay_by: AwareDatetime | None
    stopped_since: date | None
    reasons: str | None
    is_cancelled: bool = Field(description="It was withdrawn, or quashed after a complaint")
    awaits_lifting: bool = Field(description="It is cancelled, but still in the balance. Its debt is not collected")
    paper: str


class ObligationsResponse(BaseModel):
    """Each obligation's closed reviews and its current one, and the case's demands."""

    reviews: list[ObligationReviewResponse]
    demands: list[DemandResponse]
    given_back: str = Field(description="What the recipient has returned voluntarily in this case")
