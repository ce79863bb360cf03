"""Calculates a contract's money from two streams: the contract's own, and the treasury's reports on it."""

from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from services.commission.contract.domain import GrantContract
from services.commission.contract.values import ContractOrder, MoneyEntry
from services.commission.payments.outcome.commands import PaymentOutcome
from services.commission.payments.outcome.domain import PaymentOutcomes, RecordedPaymentOutcome
from shared.contracts.payment_orders import build_contract_order_path

ZERO = Decimal(0)


@dataclass(frozen=True, slots=True)
class OrderState:
    """A payment order with the treasury's `reports` on it, and the latest official's `entry` that was not reversed."""

    order: ContractOrder
    path: str
    reports: list[RecordedPaymentOutcome]
    entry: MoneyEntry | None

    @property
    def is_in_conflict(self) -> bool:
        """Whether the treasury has reported on the order since the entry, and has never agreed with it."""
        if self.entry is None:
            return False
        later = self.reports[self.entry.reports_seen :]
        return bool(later) and all(report.outcome != self.entry.kind for report in later)

    @property
    def statement(self) -> MoneyEntry | RecordedPaymentOutcome | None:
        """The later of the entry and the last report. In a conflict it is the one that says paid, so nothing is resent."""
        if self.entry and (
            len(self.reports) == self.entry.reports_seen or (self.is_in_conflict and self.entry.kind == "paid")
        ):
            return self.entry
        return self.reports[-1] if self.reports else None

    @property
    def outcome(self) -> PaymentOutcome | None:
        if isinstance(statement := self.statement, MoneyEntry):
            return "paid" if statement.kind == "paid" else "returned"
        return statement.outcome if statement else None

    @property
    def on(self) -> date | None:
        return self.statement.on if self.statement else None


class ContractBalance:
    """What was ordered, paid, returned and repaid under one contract, and what is due or owed, in tenge.

    `sent` is the sum of the orders without an outcome. `due` is what no order covers, including a repayment of
    money that the payee never got. A write-off only lowers `owed`, because the payee keeps that money.
    """

    def __init__(self, contract: GrantContract, outcomes: PaymentOutcomes | None) -> None:
        standing = [entry for entry in contract.entries.values() if entry.reversal is None]
        latest_by_order = {entry.order: entry for entry in standing}
        self.orders: dict[int, OrderState] = {}
        for number, order in contract.orders.items():
            path = build_contract_order_path(contract.application, number)
            reports = outcomes.list_outcomes(path) if outcomes else []
            self.orders[number] = OrderState(order, path, reports, latest_by_order.get(number))
        self.granted = contract.orders[1].sum if contract.orders else ZERO
        if contract.is_taken_over and contract.terms.amount:
            self.granted = Decimal(contract.terms.amount)
        self.demanded = sum(contract.forfeits.values(), ZERO)
        self.given_back = sum((entry.sum for entry in standing if entry.kind == "given-back"), ZERO)
        self.entitled = ZERO if contract.is_revoked else self.granted - self.demanded - self.given_back
        self.sent, self.paid, self.returned = map(self._sum_orders, (None, "paid", "returned"))
        self.repaid = sum((entry.sum for entry in standing if entry.kind == "repaid"), self.given_back)
        self.outstanding = self.sent + self.paid - self.repaid
        overpaid = max(self.paid - self.repaid - self.entitled, ZERO)
        self.write_offs = {
            one.number: one.sum - one.lapsed
            for one in standing
            if one.kind == "written-off" and one.number not in contract.lapsed_write_offs
        }
        self.written_off = min(sum(self.write_offs.values(), ZERO), overpaid)
        self.owed = overpaid - self.written_off
        self.due = max(self.entitled - self.outstanding, ZERO)

    @property
    def committed(self) -> Decimal:
        """What the contract takes from the budgets. A second payment counts until it is returned or repaid."""
        return self.outstanding + self.due

    @property
    def kept(self) -> Decimal:
        """What the payee has got and need not repay: the most that can be demanded or given back."""
        return max(min(self.paid - self.repaid, self.entitled), ZERO)

    def calculate_surplus(self, repaid: Decimal) -> Decimal:
        """Return how much of a new repayment would be paid back. It first settles the debt, even if written off."""
        return max(self.entitled - self.outstanding + repaid, ZERO) - self.due

    @property
    def latest(self) -> OrderState:
        return self.orders[max(self.orders)]

    def _sum_orders(self, outcome: PaymentOutcome | None) -> Decimal:
        return sum((state.order.sum for state in self.orders.values() if state.outcome == outcome), ZERO)
