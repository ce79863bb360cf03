"""The `YearlyBudget` aggregate: the money that a service provider (government office) can grant in one year."""

# ruff: noqa: ARG002 (an event carries more fields than its aggregate needs to keep)

from datetime import datetime
from decimal import Decimal
from uuid import UUID

from eventsourcing.domain import event

from services.commission.entitlement.refusals import BudgetBelowReservedAmount, InsufficientBudget
from shared.contracts.personal import derive_provider_encryption_key_id
from shared.contracts.sensitive import DataOwner, SensitiveModel, SensitiveText
from shared.kernel.commands.aggregate import Aggregate, ApplicantLookup, DomainEvent


class YearlyBudget(Aggregate):
    """A provider's budget for one year. Each sum is reserved when it is granted, so the budget is never exceeded.

    The reserved sums must still add up after an erasure, so the provider's key (`key_id`) encrypts them.
    """

    is_cached = True

    class BudgetOpened(Aggregate.Created):
        provider: str
        year: int
        amount: str
        by: UUID
        at: datetime

    class BudgetAmountChanged(Aggregate.Event):
        amount: str
        by: UUID
        at: datetime

    class MoneyReserved(Aggregate.Event, SensitiveModel):
        application: UUID
        sum: SensitiveText

    class ReservedMoneyReleased(Aggregate.Event, SensitiveModel):
        """A sum that was reserved in the budget became available for other grants again.

        This happens in three situations:

        - People on a list of recipients already had the benefit from another list.
        - Payments were stopped.
        - Money that had been paid came back.
        """

        application: UUID
        sum: SensitiveText

    @staticmethod
    def create_id(provider: str, year: int) -> str:
        return f"budget:{provider}:{year}"

    @event(BudgetOpened)
    def __init__(self, provider: str, year: int, amount: str, by: UUID, at: datetime) -> None:
        self.year, self.amount, self.reserved = year, Decimal(amount), Decimal(0)
        self.key_id = derive_provider_encryption_key_id(provider)

    def get_data_owner(self, event: DomainEvent, get_applicant: ApplicantLookup) -> DataOwner:
        return DataOwner(self.key_id)

    @property
    def remaining_amount(self) -> Decimal:
        return self.amount - self.reserved

    def change_budget_amount(self, amount: Decimal, by: UUID, at: datetime) -> None:
        """Change the budget's amount. Raises BudgetBelowReservedAmount if it would not cover the sums already reserved."""
        if amount < self.reserved:
            raise BudgetBelowReservedAmount(reserved=f"{self.reserved:.2f}")
        if amount != self.amount:
            self._record_budget_amount_changed(f"{amount:.2f}", by, at)

    def reserve_money(self, application: UUID, needed: Decimal) -> None:
        """Reserve money for an application. Raises InsufficientBudget if too little remains."""
        if needed > self.remaining_amount:
            raise InsufficientBudget(year=self.year, left=f"{self.remaining_amount:.2f}", needed=f"{needed:.2f}")
        self._record_money_reserved(application, f"{needed:.2f}")

    def release_reserved_money(self, application: UUID, amount: Decimal) -> None:
        self._record_reserved_money_released(application, f"{amount:.2f}")

    @event(ReservedMoneyReleased)
    def _record_reserved_money_released(self, application: UUID, sum: str) -> None:
        self.reserved -= Decimal(sum)

    @event(BudgetAmountChanged)
    def _record_budget_amount_changed(self, amount: str, by: UUID, at: datetime) -> None:
        self.amount = Decimal(amount)

    @event(MoneyReserved)
    def _record_money_reserved(self, application: UUID, sum: str) -> None:
        self.reserved += Decimal(sum)
