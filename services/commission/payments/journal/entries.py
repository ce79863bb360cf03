"""A journal entry, the accounts between which it moves money, and the figures that entries add up to."""

from collections.abc import Iterable, Mapping
from datetime import date
from decimal import Decimal
from typing import Literal, NamedTuple
from uuid import UUID

EntryKind = Literal["budget", "earmarked", "committed", "sent", "paid", "returned", "claimed", "repaid", "written-off"]
LedgerAccount = Literal["funding", "available", "earmarked", "due", "sent", "paid", "claims", "owed", "losses"]
FigureName = Literal[
    "budget",
    "available",
    "unbudgeted",
    "earmarked",
    "committed",
    "sent",
    "paid",
    "returned",
    "due",
    "owed",
    "repaid",
    "written_off",
]

ACCOUNTS_BY_KIND: Mapping[EntryKind, tuple[LedgerAccount, LedgerAccount]] = {
    "budget": ("funding", "available"),
    "earmarked": ("available", "earmarked"),
    "committed": ("available", "due"),
    "sent": ("due", "sent"),
    "paid": ("sent", "paid"),
    "returned": ("sent", "due"),
    "claimed": ("claims", "owed"),
    "repaid": ("owed", "available"),
    "written-off": ("owed", "losses"),
}
"""The account that an entry takes its sum from, and the one that it adds it to. A negative sum reverses an entry."""
UNKNOWN_BENEFIT = "_unknown"
WITHHOLDING_GROUND = "_withheld"
ZERO = Decimal(0)


class Entry(NamedTuple):
    """One movement of money. `position` is that of its `source` event.

    - `is_budgeted`: false if no budget counts the sum.
    - `benefit`: empty for a contract and for a budget.
    - `key`: the payee's entitlement or, for a contract, the application. A whole list has neither `key` nor `payee`.
    - `payment`: the ordinal of a benefit's payment, or the number of a contract's order.
    - `ground`: the code of the stop that caused the entry, or `WITHHOLDING_GROUND`.
    """

    id: UUID
    source: UUID
    position: int
    provider: str
    year: int
    is_budgeted: bool
    day: date
    kind: EntryKind
    sum: Decimal
    procedure: str = ""
    edition: str = ""
    benefit: str = ""
    chain: UUID | None = None
    application: UUID | None = None
    key: UUID | None = None
    payee: UUID | None = None
    payment: int | None = None
    order_path: str | None = None
    line: int | None = None
    author: UUID | None = None
    is_by_treasury: bool = False
    reference: str | None = None
    reason: str | None = None
    ground: str | None = None


class Total(NamedTuple):
    """The sum of a provider's entries that agree in all these fields. `month` is its first day."""

    year: int
    is_budgeted: bool
    month: date
    procedure: str
    edition: str
    benefit: str
    kind: EntryKind
    sum: Decimal


class Figure(NamedTuple):
    """The sign with which each kind of entry counts. `is_budgeted`, if set, selects only those entries."""

    signs: Mapping[EntryKind, int]
    is_budgeted: bool | None = None

    def add_up(self, totals: Iterable[Total]) -> Decimal:
        selected = (total for total in totals if self.is_budgeted in (None, total.is_budgeted))
        return sum((total.sum * self.signs.get(total.kind, 0) for total in selected), ZERO)


FIGURES: Mapping[FigureName, Figure] = {
    "budget": Figure({"budget": 1}),
    "available": Figure({"budget": 1, "earmarked": -1, "committed": -1, "repaid": 1}, is_budgeted=True),
    "unbudgeted": Figure({"committed": 1, "repaid": -1}, is_budgeted=False),
    "earmarked": Figure({"earmarked": 1}),
    "committed": Figure({"committed": 1}),
    "sent": Figure({"sent": 1}),
    "paid": Figure({"paid": 1}),
    "returned": Figure({"returned": 1}),
    "due": Figure({"committed": 1, "sent": -1, "returned": 1}),
    "owed": Figure({"claimed": 1, "repaid": -1, "written-off": -1}),
    "repaid": Figure({"repaid": 1}),
    "written_off": Figure({"written-off": 1}),
}
PAID_OUT = Figure({"sent": 1, "returned": -1})
RESERVED = Figure({"committed": 1, "repaid": -1})
