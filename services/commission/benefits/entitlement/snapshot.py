"""The schema of an `Entitlement`'s stored snapshot. Add each new attribute of the aggregate here."""

from datetime import date, datetime
from decimal import Decimal
from typing import Annotated
from uuid import UUID

from services.commission.benefits.entitlement.case_balance import ChainShare
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.values import (
    BankReport,
    ChangeOfSums,
    PaymentDetailsChange,
    PaymentStop,
    RecipientListPersonEntry,
    Repayment,
    ReturnedAccount,
    SentPayment,
    StopEntry,
    WriteOff,
)
from shared.contracts.commission import Giving
from shared.contracts.payment_details import PaymentDetails
from shared.kernel.commands.stored_snapshots import AggregateState, AsPairs, SnapshotSchema


class EntitlementState(AggregateState):
    # The grant
    application: UUID
    key: UUID
    share: RecipientListPersonEntry | None
    gives: Giving
    granted_sums: dict[date, Decimal]
    decided_sums: dict[date, Decimal]
    changes_by_officials: list[ChangeOfSums]
    annulled: bool

    # The budgets
    budget: str | None
    by_payment_year: bool
    earlier_reservations: dict[str, Decimal]
    returned_by_budget: dict[str, Decimal]
    withheld_by_budget: dict[str, Decimal]
    moved_repayments: dict[str, Decimal]
    charges_debts_to_earlier_budgets: bool
    charges_debts_to_later_budgets: bool

    # The chain
    chain_share: ChainShare
    credited_sums: dict[date, Decimal]
    replaced_by: UUID | None
    was_handed_over: bool
    are_successors_entries_pinned: bool

    # The account
    payment_details: PaymentDetails | None
    details_changes: list[PaymentDetailsChange]
    months_paid_before_change: tuple[date, ...]
    payments_to_replaced_account: set[int]
    payments_to_check: set[int]
    is_recipient_told_of_hold: bool

    # Payments
    paid_at: datetime | None
    sent_payments: list[SentPayment]
    unreturned_payments: list[SentPayment]
    payment_orders: dict[int, str]
    payment_references: dict[int, str]
    withheld_sums: dict[date, Decimal]

    # Returns by the bank
    has_returned_payment: bool
    last_returned_sum: Decimal
    return_times: Annotated[dict[SentPayment, datetime], AsPairs]
    stated_sending_days: Annotated[dict[SentPayment, date | None], AsPairs]
    returned_accounts: list[ReturnedAccount]
    returns_blocking_account: set[SentPayment]
    skipped_payments: set[int]
    contradicted_returns: dict[int, BankReport]
    last_settled_contradiction: BankReport | None

    # Stops
    stops: list[PaymentStop]
    stop_entries: Annotated[dict[PaymentStop, StopEntry], AsPairs]
    spared_payments: Annotated[dict[PaymentStop, tuple[int, ...]], AsPairs]
    revocation_stop: PaymentStop | None
    undone_stops: Annotated[dict[tuple[str, date], datetime], AsPairs]
    quashed_stops: set[tuple[str, date]]

    # Debts
    unclaimed_sums: dict[date, Decimal]
    forfeits: dict[UUID, Decimal]
    recovered_amount: Decimal
    last_settled_month: date | None
    recorded_repayments: list[Repayment]
    repayments_with_surplus: list[Repayment]
    last_repayment: Repayment | None
    repayment_count: int
    repayment_count_at_hand_over: int
    write_offs: dict[int, WriteOff]
    write_off_count: int


ENTITLEMENT_SNAPSHOT = SnapshotSchema("entitlement", Entitlement, EntitlementState)
