"""The responses about the yearly statement. All sums are in tenge."""

from datetime import date
from uuid import UUID

from pydantic import BaseModel, Field

from services.commission.payments.journal.entries import EntryKind, LedgerAccount
from services.commission.payments.journal.findings import FindingKind
from shared.pagination import Page


class StatementFigures(BaseModel):
    """The sums of some entries. In a month, `earmarked`, `due` and `owed` say how much they changed."""

    earmarked: str = Field(description="Voted for by a commission whose protocol is not final")
    committed: str = Field(description="Granted, without what was withheld, or stopped before it was sent")
    sent: str = Field(description="Ordered from a bank or paid otherwise. A payment that was sent again counts again")
    paid: str = Field(description="Confirmed by a treasury, or recorded as paid under a contract")
    returned: str = Field(description="Sent back by a bank")
    due: str = Field(description="committed − sent + returned. It includes months that are not payable yet")
    owed: str = Field(description="What recipients still have to repay")
    repaid: str
    written_off: str = Field(description="Debts that the office no longer claims")


class StatementBenefit(StatementFigures):
    """The figures of one benefit of a procedure. `benefit` is empty for its contracts."""

    procedure: str
    benefit: str
    title: str
    procedure_title: str


class StatementMonth(StatementFigures):
    """The figures of one month, which may lie outside the budget's year. `month` is its first day."""

    month: date


class Commitment(BaseModel):
    """What the budget of `budget_year` holds for the payments of `payment_year`, whether they were sent or not."""

    budget_year: int
    payment_year: int
    sum: str


class UnsettledChain(BaseModel):
    """An application with a contradiction that an official has to settle. `application` is its latest case."""

    finding: FindingKind
    application: UUID
    number: str


class UnsettledCasesResponse(BaseModel):
    """What the yearly statements of all providers list as to be settled."""

    count: int = Field(description="The number of applications")


class YearlyStatement(BaseModel):
    """Where the money of one provider's budget year went."""

    provider: str
    title: str
    year: int
    years: list[int] = Field(description="The years that have entries, and the current one")
    budget: str | None = Field(description="Null if no budget is set")
    available: str | None = Field(description="What is left of the budget")
    unbudgeted: str = Field(description="Committed and not repaid, but counted in no budget")
    total: StatementFigures
    benefits: list[StatementBenefit]
    months: list[StatementMonth]
    commitments: list[Commitment] = Field(
        description="This year's `committed` by the year of payment, and what earlier years have committed for this one"
    )
    unsettled: list[UnsettledChain] = Field(description="The first fifty, of any year")
    is_behind: bool = Field(description="The figures lack recent events, or a case that could not be posted")


class BenefitSums(BaseModel):
    """The sums of the entries of some months."""

    committed: str = Field(description="Granted, without what was withheld, or stopped before it was sent")
    paid_out: str = Field(description="Ordered from a bank or paid otherwise, less what a bank sent back")
    paid: str = Field(description="Confirmed by a treasury, or recorded as paid under a contract")
    repaid: str


class BenefitReportLine(BenefitSums):
    """The sums of one benefit, or of a procedure's contracts. `title` is the one that cases show."""

    provider: str
    procedure: str
    title: str
    procedure_title: str


class BenefitReport(BaseModel):
    """What was granted and paid from `first_day` to `last_day`, which enclose whole months. Nobody is named."""

    first_day: date | None
    last_day: date | None
    lines: list[BenefitReportLine]
    total: BenefitSums
    is_behind: bool = Field(description="The figures lack recent events, or a case that could not be posted")


class JournalEntry(BaseModel):
    """One movement of money from one account to another. A negative `sum` reverses an earlier entry.

    An erased person's entries are added up by month, and have no day, case, author or reference.
    """

    id: UUID
    source: UUID = Field(description="The id of the event that caused the entry")
    month: date
    day: date | None
    kind: EntryKind
    from_account: LedgerAccount
    to_account: LedgerAccount
    sum: str
    change: str = Field(description="What the entry adds to the requested figure")
    title: str = Field(description="Of the benefit or procedure; empty for a change of the budget")
    chain: UUID | None = Field(None, description="The application's first case")
    application: UUID | None = None
    number: str | None = Field(None, description="Of the case")
    payee: str | None = Field(None, description="Null for a whole list of recipients; empty for an erased business")
    author: str | None = None
    order: str | None = Field(None, description="The path of the payment order")
    order_title: str | None = Field(None, examples=["Pay list no. 1"])
    payment: int | None = Field(None, description="The number of the payee's payment; 0 is that of a whole list")
    reference: str | None = None
    reason: str | None = None


class JournalEntriesPage(Page[JournalEntry]):
    """One page of the entries behind a figure, oldest first. `total` is that figure."""

    total: str
    is_behind: bool
