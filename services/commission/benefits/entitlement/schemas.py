"""The response schema of a provider's yearly budget."""

from pydantic import BaseModel, Field

from services.commission.benefits.entitlement.budget import YearlyBudget
from shared.contracts.schema_names import published_as


@published_as("BudgetShown")
class YearlyBudgetResponse(BaseModel):
    """A provider's yearly budget in tenge. `reserved` is the amount granted from it, whether paid yet or not."""

    amount: str = Field(examples=["4000000.00"])
    reserved: str
    left: str
    earmarked: str = Field(description="The part of `left` that commissions have voted for in protocols not yet final")
    available: str = Field(description="What can still be voted for: `left` less `earmarked`")


def build_budget_response(budget: YearlyBudget) -> YearlyBudgetResponse:
    return YearlyBudgetResponse(
        amount=f"{budget.amount:.2f}",
        reserved=f"{budget.reserved:.2f}",
        left=f"{budget.remaining_amount:.2f}",
        earmarked=f"{budget.earmarked:.2f}",
        available=f"{budget.available_amount:.2f}",
    )
