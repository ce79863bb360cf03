"""The responses about benefits that end."""

from datetime import date, datetime
from uuid import UUID

from pydantic import BaseModel, Field


class ExpiringBenefit(BaseModel):
    """A recurring benefit or a right that ends on `last_day`. Stopped and revoked ones are not listed."""

    application: UUID
    number: str
    applicant: str
    phone: str | None
    has_no_cabinet: bool = Field(
        description="The recipient has never been able to log in, and so sees no reminder there"
    )
    title: str
    last_day: date
    apply_from: date = Field(description="The first day on which a new application can continue it")
    reminded_at: datetime | None = Field(description="When the reminder appeared in the recipient's cabinet")
    renewal: UUID | None = Field(description="The recipient's later application, running or granted")
    renewal_number: str | None
    is_renewed: bool = Field(description="That application has granted the same benefit for a later period")


class ExpiringBenefitCounts(BaseModel):
    """How many of a provider's benefits end in a period."""

    provider: str
    title: str
    total: int
    not_applied: int = Field(description="Those whose recipient has not applied again")
