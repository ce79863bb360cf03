"""The `Budget` aggregate: the money that a provider can grant in one year."""

# ruff: noqa: ARG002 (an event carries more fields than its aggregate needs to keep)

from datetime import datetime
from decimal import Decimal
from uuid import UUID

from eventsourcing.domain import event

from services.commission.entitlement.refusals import BudgetSpent, LessThanReserved
from shared.kernel.commands.aggregate import Aggregate


class Budget(Aggregate):
    """A provider's budget for one year. Each sum is reserved when it is granted, so the budget is never exceeded."""

    class Opened(Aggregate.Created):
        provider: str
        year: int
        amount: str
        by: UUID
        at: datetime

    class Changed(Aggregate.Event):
        amount: str
        by: UUID
        at: datetime

    class Reserved(Aggregate.Event):
        application: UUID
        sum: str

    class Freed(Aggregate.Event):
        """A reserved sum was released: people already had the benefit from another list, payments stopped, or money
        came back.
        """

        application: UUID
        sum: str

    @staticmethod
    def create_id(provider: str, year: int) -> str:
        return f"budget:{provider}:{year}"

    @event(Opened)
    def __init__(self, provider: str, year: int, amount: str, by: UUID, at: datetime) -> None:
        self.year, self.amount, self.reserved = year, Decimal(amount), Decimal(0)

    @property
    def remaining(self) -> Decimal:
        return self.amount - self.reserved

    def change(self, amount: Decimal, by: UUID, at: datetime) -> None:
        """Change the budget's amount. Raises LessThanReserved if it would not cover the sums already reserved."""
        if amount < self.reserved:
            raise LessThanReserved(reserved=f"{self.reserved:.2f}")
        if amount != self.amount:
            self._changed(f"{amount:.2f}", by, at)

    def reserve(self, application: UUID, needed: Decimal) -> None:
        """Reserve money for an application. Raises BudgetSpent if too little remains."""
        if needed > self.remaining:
            raise BudgetSpent(year=self.year, left=f"{self.remaining:.2f}", needed=f"{needed:.2f}")
        self._reserved(application, f"{needed:.2f}")

    def release(self, application: UUID, amount: Decimal) -> None:
        self._freed(application, f"{amount:.2f}")

    @event(Freed)
    def _freed(self, application: UUID, sum: str) -> None:
        self.reserved -= Decimal(sum)

    @event(Changed)
    def _changed(self, amount: str, by: UUID, at: datetime) -> None:
        self.amount = Decimal(amount)

    @event(Reserved)
    def _reserved(self, application: UUID, sum: str) -> None:
        self.reserved += Decimal(sum)
