"""The payment orders of a contract in force, and what officials record about its money."""

from dataclasses import dataclass
from datetime import date, datetime
from decimal import Decimal
from typing import Literal

from shared.contracts.payment_details import PaymentDetails

EntryKind = Literal["paid", "returned", "repaid", "written-off", "given-back"]
"""`given-back` is a voluntary return, which lowers the grant by its sum."""


@dataclass(frozen=True, slots=True)
class ContractOrder:
    """One payment order of a contract. It never changes; money that came back gets a new order.

    `to` is None if no account was known, or if an earlier release issued the order.
    """

    number: int
    sum: Decimal
    at: datetime
    to: PaymentDetails | None = None


@dataclass(frozen=True, slots=True)
class MoneyEntry:
    """An official's record that an order was paid or returned, or that a debt was repaid or written off.

    `reports_seen` counts the treasury's reports on the order that preceded the entry. `reversal` is the reason for which
    the entry was reversed, or None while it stands. `lapsed` is the part of a write-off whose demand was lifted.
    """

    number: int
    kind: EntryKind
    order: int | None
    sum: Decimal
    on: date
    reference: str
    reason: str
    reports_seen: int
    reversal: str | None = None
    lapsed: Decimal = Decimal(0)
