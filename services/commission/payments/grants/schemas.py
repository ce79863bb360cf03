"""Response bodies of the table of a call's grants."""

from datetime import date
from typing import Literal
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from shared.case.obligations.reviews import ReviewState
from shared.contracts.payment_orders import ContractTask

GrantStage = Literal["to-sign", "to-pay", "to-report", "owed", "closed"]
OtherStage = Literal["undecided", "not-granted"]


class CallApplicationFacts(BaseModel):
    """Where an application of a call stands. Sums are in tenge."""

    stage: GrantStage | OtherStage
    requested: str | None
    is_recommended: bool | None = Field(description="The institute's verdict, if there is one")
    points: str | None
    granted: str | None = Field(description="The contract's sum")
    unsigned_by: tuple[str, ...] = Field(description="The parties who can sign now. It is empty before the notice")
    is_on_paper: bool = Field(description="The application was filed at the counter, where the applicant also signs")
    has_payment_details: bool
    sign_by: date | None
    signed_on: date | None
    money_task: ContractTask | None
    paid: str = "0.00"
    paid_on: date | None = None
    report_by: date | None = Field(None, description="The last day for the earliest report that is not accepted")
    report_state: ReviewState | None = None
    repaid: str = "0.00"
    owed: str = "0.00"
    is_revoked: bool = False


class CallGrant(CallApplicationFacts):
    """A row in the table of a call's grants."""

    application: UUID
    number: str
    recipient: str
    project: str | None
    unsigned_by_titles: list[str]
    is_awaiting_confirmation: bool = Field(
        description="An entry about its money or account waits for a second official"
    )


class GrantStageTotal(BaseModel):
    stage: GrantStage
    title: str
    count: int
    sum: str = Field(description="The debts at the stage `owed`, and the contracts' sums at any other")


class CallGrantTotals(BaseModel):
    """A call's grants by stage."""

    key: str = Field(description="As `act/procedure/call`")
    provider: str
    title: str
    closes: AwareDatetime
    totals: list[GrantStageTotal]


class CallGrantsResponse(BaseModel):
    """One page of a call's grants at one stage, with the totals of all stages."""

    stage: GrantStage
    totals: list[GrantStageTotal]
    items: list[CallGrant]
    next: str | None
