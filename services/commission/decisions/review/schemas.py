"""Response bodies about the reviews of benefits."""

from datetime import date
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from services.commission.decisions.review.causes import CauseKind


class ReviewCauseResponse(BaseModel):
    """A change that the benefit does not reflect from the month `since`."""

    kind: CauseKind
    since: date
    text: str


class ClosedReviewResponse(BaseModel):
    """A review that ended without a recalculation."""

    reasons: str | None
    by: str | None
    at: AwareDatetime


class BenefitReviewResponse(BaseModel):
    """The benefit needs a review while it has `causes`."""

    causes: list[ReviewCauseResponse]
    digest: str = Field(description="Changes with the causes")
    can_be_raised: bool = Field(description="Applying the corrected figures would end the review")
    closed: list[ClosedReviewResponse]
    due: AwareDatetime | None = Field(None, description="Null without causes, and for a moment after the first")


class BenefitReviewListItem(BaseModel):
    application: UUID
    provider: str
    number: str
    name: str | None
    kinds: list[CauseKind]
    due: AwareDatetime | None = None


class BenefitReviewCount(BaseModel):
    count: int
