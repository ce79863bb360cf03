"""Types and helpers shared by the payment orders of contracts, pay lists and lists of recipients.

A payment order is not stored. It is built from its contract or list on each read, so those of earlier releases have
orders too.
"""

from collections.abc import AsyncIterator, Awaitable, Callable, Collection, Sequence
from dataclasses import dataclass
from datetime import datetime
from decimal import Decimal
from typing import NamedTuple, Protocol
from uuid import UUID

from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.payee import Payee
from services.commission.benefits.entitlement.skipped_payments import is_bound_for_replaced_account
from services.commission.payments.outcome.domain import PaymentOutcomes
from shared.case.case import Case
from shared.kernel.commands.chunks import iter_releasing_chunks
from shared.kernel.commands.unit_of_work import UnitOfWork


class PaymentOrderLine(NamedTuple):
    """One payment in a payment order. `key` is the key of the payee's entitlement or, for a contract, the application id."""

    line: int
    case: Case
    key: UUID
    payee: Payee
    sum: str


class BenefitPaymentReference(NamedTuple):
    """Identifies one payment of a granted benefit, by its entitlement and the payment's sequence number."""

    entitlement: Entitlement
    ordinal: int

    def was_returned_by_bank(self, line: PaymentOrderLine) -> bool:
        """Return whether the bank has returned all or part of the line's payment. It is False if the payee's data was
        erased.
        """
        if line.payee.is_personal_data_erased:
            return False
        return sum(
            payment.sum for payment in self.entitlement.list_unreturned_monthly_parts_of_payment(self.ordinal)
        ) != Decimal(line.sum)


class PaymentOrderLineSource(Protocol):
    """Loads the lines of one payment order from the contract or list that the order is built from."""

    async def load_lines(self, numbers: Sequence[int]) -> list[PaymentOrderLine]:
        """Return the lines with these numbers, in the same order."""

    async def load_benefits(self, lines: Sequence[PaymentOrderLine]) -> dict[int, BenefitPaymentReference]:
        """Map each payment order line's number to the benefit that it paid. Empty if the order pays a grant contract."""


@dataclass(frozen=True, slots=True)
class PaymentOrder:
    """A payment order, limited to the lines that one reader may see. `line_numbers` lists those lines in ascending order.

    `closed_lines` are the lines of a contract that a treasury must not pay. `procedures_to_take` are those of a
    list, whose lines a treasury takes by reading the order.
    """

    path: str
    provider: str
    issued_at: datetime
    line_numbers: Sequence[int]
    source: PaymentOrderLineSource
    closed_lines: frozenset[int] = frozenset()
    procedures_to_take: frozenset[str] = frozenset()


PaymentOrderLoader = Callable[[UnitOfWork, Collection[str] | None], Awaitable[PaymentOrder]]
"""A function that loads a payment order, limited to the lines of the given procedures (None means all procedures).

It raises NotFound if the order has no such line.
"""


async def load_reported_payment_outcomes(
    work: UnitOfWork, lines: Sequence[PaymentOrderLine]
) -> dict[int, PaymentOutcomes]:
    """Return the treasury's reports on the grant or benefit that each line pays, by line number."""
    await work.prefetch_events((), [PaymentOutcomes.create_id(line.key) for line in lines])
    return {
        line.line: await work.find_aggregate(PaymentOutcomes, PaymentOutcomes.create_id(line.key))
        or PaymentOutcomes(line.key, line.payee.person)
        for line in lines
    }


class LinesNotToPay(NamedTuple):
    """The numbers of the lines whose payment, in whole or in part, has come back, is claimed back or has an old account."""

    sent_back: set[int]
    stopped: set[int]
    account_replaced: set[int]


async def iter_lines_with_outcomes(
    work: UnitOfWork, order: PaymentOrder, numbers: Sequence[int]
) -> AsyncIterator[tuple[PaymentOrderLine, PaymentOutcomes, LinesNotToPay]]:
    async for chunk in iter_releasing_chunks(work, numbers):
        lines = await order.source.load_lines(chunk)
        outcomes = await load_reported_payment_outcomes(work, lines)
        not_to_pay = await _find_lines_not_to_pay(work, order, lines)
        for line in lines:
            yield line, outcomes[line.line], not_to_pay


async def _find_lines_not_to_pay(
    work: UnitOfWork, order: PaymentOrder, lines: Sequence[PaymentOrderLine]
) -> LinesNotToPay:
    benefits = await order.source.load_benefits(lines)
    returned = {line.line for line in lines if line.line in benefits and benefits[line.line].was_returned_by_bank(line)}
    replaced = {number for number, benefit in benefits.items() if await is_bound_for_replaced_account(work, *benefit)}
    return LinesNotToPay(
        returned | replaced | order.closed_lines,
        {number for number, (entitlement, ordinal) in benefits.items() if entitlement.is_payment_claimed_back(ordinal)},
        replaced,
    )
