"""The `YearlyBudget` aggregate: the money that a service provider (government office) can grant in one year."""

# ruff: noqa: ARG002 (an event carries more fields than its aggregate needs to keep)

from datetime import datetime
from decimal import Decimal
from typing import NamedTuple
from uuid import UUID

from eventsourcing.domain import event

from services.commission.benefits.entitlement.refusals import BudgetBelowReservedAmount, InsufficientBudget
from shared.contracts.personal import derive_provider_encryption_key_id
from shared.contracts.sensitive import DataOwner, SensitiveModel, SensitiveText
from shared.kernel.commands.aggregate import Aggregate, ApplicantLookup, DomainEvent


class GrantShare(NamedTuple):
    """The sum that a commission granted to one application. It is held provisionally until the sitting's protocol is final."""

    sum: Decimal
    is_final: bool


ZERO_GRANT_SHARE = GrantShare(Decimal(0), is_final=True)


class YearlyBudget(Aggregate):
    """A provider's budget for one year. Each sum is reserved when it is granted, so no grant exceeds the budget.

    Only a takeover, the grants from before its first amount, a calculated benefit or a bank can overdraw it.
    A calculated benefit does so by indexation, or before a coming year's amount is entered. A bank does so by
    paying a contract twice, or after its money was granted again.

    A budget that such money has opened `awaits_amount` until the head enters one, even zero.

    The sums are encrypted with the provider's key (`key_id`), not the recipient's, so that they still add up after a
    recipient's data is erased.
    """

    is_cached = True

    class BudgetOpened(Aggregate.Created):
        provider: str
        year: int
        amount: str
        by: UUID
        at: datetime
        awaits_amount: bool = False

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

    class GrantShareSet(Aggregate.Event, SensitiveModel):
        """The sum that a commission's grant takes from the budget was set. It replaces the application's earlier sum."""

        application: UUID
        sum: SensitiveText
        is_final: bool

    @staticmethod
    def create_id(provider: str, year: int) -> str:
        return f"budget:{provider}:{year}"

    @event(BudgetOpened)
    def __init__(
        self, provider: str, year: int, amount: str, by: UUID, at: datetime, awaits_amount: bool = False
    ) -> None:
        self.year, self.amount, self.reserved = year, Decimal(amount), Decimal(0)
        self.awaits_amount = awaits_amount
        self.earmarked = Decimal(0)
        self.grants: dict[UUID, GrantShare] = {}
        self.key_id = derive_provider_encryption_key_id(provider)

    def get_data_owner(self, event: DomainEvent, get_applicant: ApplicantLookup) -> DataOwner:
        return DataOwner(self.key_id)

    @property
    def remaining_amount(self) -> Decimal:
        return self.amount - self.reserved

    @property
    def available_amount(self) -> Decimal:
        """The part of the budget that is neither reserved nor earmarked by a commission's vote."""
        return self.remaining_amount - self.earmarked

    @property
    def overdraft(self) -> Decimal:
        return max(-self.available_amount, Decimal(0))

    def change_budget_amount(self, amount: Decimal, by: UUID, at: datetime) -> None:
        """Change the budget's amount. Raises BudgetBelowReservedAmount if it is lowered below the sums already granted."""
        granted = self.reserved + self.earmarked
        if amount < min(granted, self.amount):
            raise BudgetBelowReservedAmount(reserved=f"{granted:.2f}")
        if amount != self.amount or self.awaits_amount:
            self._record_budget_amount_changed(f"{amount:.2f}", by, at)

    def reserve_money(self, application: UUID, needed: Decimal) -> None:
        """Reserve money for an application. Raises InsufficientBudget if too little remains."""
        if needed > (left := max(self.available_amount, Decimal(0))):
            raise InsufficientBudget(year=self.year, left=f"{left:.2f}", needed=f"{needed:.2f}")
        self._record_money_reserved(application, f"{needed:.2f}")

    def reserve_spent_money(self, application: UUID, amount: Decimal) -> None:
        """Reserve money that cannot be refused, such as a grant from before a takeover. It may overdraw the budget."""
        self._record_money_reserved(application, f"{amount:.2f}")

    def release_reserved_money(self, application: UUID, amount: Decimal) -> None:
        self._record_reserved_money_released(application, f"{amount:.2f}")

    def set_grant_share(self, application: UUID, share: GrantShare, overdraft: Decimal) -> None:
        """Set the sum that a commission's grant takes from the yearly budget, provisionally or finally.

        Raises InsufficientBudget if the budget would then be overdrawn by more than `overdraft`.
        """
        earlier = self.grants.get(application, ZERO_GRANT_SHARE)
        if share.sum > (left := self.available_amount + overdraft + earlier.sum):
            raise InsufficientBudget(year=self.year, left=f"{left:.2f}", needed=f"{share.sum:.2f}")
        if share != earlier:
            self._record_grant_share_set(application, f"{share.sum:.2f}", share.is_final)

    @event(GrantShareSet)
    def _record_grant_share_set(self, application: UUID, sum: str, is_final: bool) -> None:
        earlier, share = self.grants.get(application, ZERO_GRANT_SHARE), GrantShare(Decimal(sum), is_final)
        for change, is_reserved in ((-earlier.sum, earlier.is_final), (share.sum, share.is_final)):
            if is_reserved:
                self.reserved += change
            else:
                self.earmarked += change
        self.grants[application] = share

    @event(ReservedMoneyReleased)
    def _record_reserved_money_released(self, application: UUID, sum: str) -> None:
        self.reserved -= Decimal(sum)

    @event(BudgetAmountChanged)
    def _record_budget_amount_changed(self, amount: str, by: UUID, at: datetime) -> None:
        self.amount, self.awaits_amount = Decimal(amount), False

    @event(MoneyReserved)
    def _record_money_reserved(self, application: UUID, sum: str) -> None:
        self.reserved += Decimal(sum)
