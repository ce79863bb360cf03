"""The response about money at the turn of the year."""

from pydantic import BaseModel, Field


class NewYearBudget(BaseModel):
    """A provider that grants money in the year."""

    provider: str
    title: str
    short_title: str
    is_set: bool
    is_required: bool = Field(description="True if a benefit cannot be granted without a budget")


class OpenPayments(BaseModel):
    """How many of a provider's payments are still open."""

    provider: str
    title: str
    short_title: str
    benefits: int = Field(description="The benefits with an unpaid month before the year")
    held: int = Field(description="Those of them that wait for a usable account")
    contracts: int = Field(description="The contracts of any year whose money waits for an official or the treasury")


class NewYearMoney(BaseModel):
    """What the providers have to do about money at the turn of the year. It names no sums, so an operator may read it."""

    budgets: list[NewYearBudget]
    payments: list[OpenPayments]
