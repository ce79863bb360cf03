"""Response schemas for a commission's verdict on one application, and for the list of budgets."""

from typing import Literal
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from services.commission.benefits.entitlement.schemas import YearlyBudgetResponse
from shared.contracts.commission import Tally


class VerdictResponse(BaseModel):
    """What the commission or council decided on an application. Sums are in tenge."""

    body: str = Field(description="The title of the commission or council")
    sitting: UUID
    at: AwareDatetime
    outcome: Literal["granted", "refused"]
    tally: Tally
    points: str | None = Field(description="In a competition, where nobody votes")
    place: int | None
    is_excluded: bool = Field(description="Whether the body excluded it from a competition")
    reasons: str | None
    benefit: str | None = Field(description="The benefit that the members support, in words")
    calculation: str | None = Field(description="How the benefit's sum follows from the MCI")
    payments: str | None = Field(description="The size and number of payments, if there are several")
    sum: str | None = Field(description="The whole sum. It is null if no money is granted or the year's MCI is unknown")
    requested: str | None = Field(description="The sum requested, if it is more than `sum`")
    is_final: bool = Field(description="False while the protocol can still be corrected")


class BudgetYearResponse(BaseModel):
    year: int
    is_set: bool
    amounts: YearlyBudgetResponse | None = Field(description="Null if the budget is not set, and for an operator")


class ProviderBudgetsResponse(BaseModel):
    """A provider that grants money, with its budgets for this year and the next."""

    provider: str
    title: str
    short_title: str
    is_required: bool = Field(description="True if a benefit cannot be granted without a budget")
    is_active: bool = Field(description="True if an act under which it grants money has not expired")
    grants_this_year: bool = Field(description="True if such an act is in force, or takes effect later this year")
    years: list[BudgetYearResponse]
