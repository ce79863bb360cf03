"""The response schema of a treasury's report."""

from collections.abc import Sequence
from datetime import date

from pydantic import BaseModel, Field

from services.commission.payments.outcome.commands import PaymentOutcome
from services.commission.payments.outcome.domain import RecordedPaymentOutcome


class ReportedOutcomeResponse(BaseModel):
    """A treasury's report that one payment was paid or returned. `order` is the URL path of its payment order."""

    order: str
    line: int
    outcome: PaymentOutcome
    on: date
    reference: str | None = Field(examples=["TR-1"])
    reason: str | None = Field(examples=["AC04"])
    agency: str = Field(description="The agency's title at that time", examples=["Treasury of the region"])


def build_payment_outcome_responses(outcomes: Sequence[RecordedPaymentOutcome]) -> list[ReportedOutcomeResponse]:
    return [ReportedOutcomeResponse(**recorded._asdict()) for recorded in outcomes]
