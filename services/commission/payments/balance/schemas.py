"""The response that explains an application's money month by month. All sums are in tenge."""

from datetime import date
from uuid import UUID

from pydantic import BaseModel, Field

from shared.case.collection import HoldCause


class BalanceSums(BaseModel):
    """In total, sent + withheld + due = granted + repaid + written_off + owed."""

    granted: str = Field(description="By the latest decision, without what is stopped")
    sent: str = Field(description="Without what a bank sent back")
    withheld: str = Field(description="Not sent, because it settled a debt")
    due: str = Field(description="Still to be paid, also if its month has not begun")
    repaid: str = Field(description="Given back by the recipient, or withheld from a later payment")
    written_off: str = Field(description="Overpaid, but not claimed")
    owed: str


class BalanceMonth(BalanceSums):
    """The sums of one payment's month. `why` lists what has changed them."""

    month: date
    why: list[str]


class CaseDebt(BaseModel):
    """A debt is repaid or written off in the case that sent the money."""

    application: UUID
    number: str
    owed: str
    disputed: bool


class BenefitBalance(BaseModel):
    """The money of an application, over its first case and all successors."""

    number: str = Field(description="Of the requested case")
    title: str = Field(description="Of the benefit")
    months: list[BalanceMonth]
    total: BalanceSums
    debts: list[CaseDebt]
    withholds: bool = Field(description="A debt is withheld from the next payments, unless there is a `hold`")
    hold: HoldCause | None = Field(description="Why the debt, or a demanded part of it, may not be collected yet")
