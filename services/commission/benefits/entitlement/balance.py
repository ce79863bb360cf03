"""Read-only calculations for an entitlement (a granted benefit): the sums paid, due, owed and reserved."""

from collections.abc import Collection, Iterable, Mapping
from copy import copy
from datetime import date, datetime, tzinfo
from decimal import Decimal
from itertools import pairwise
from uuid import UUID

from services.commission.benefits.entitlement.values import (
    PaymentStop,
    Repayment,
    SentPayment,
    StopEntry,
)
from shared.case.money.payment_status import list_covered_months
from shared.contracts.commission import Giving
from shared.contracts.money import Standing


def spread_received_sums_over_months(
    received: Mapping[date, Decimal], granted: Mapping[date, Decimal]
) -> dict[date, Decimal]:
    """Distribute sums that were already received over a benefit's months, and return the amount counted for each month.

    A sum counts towards its own month first. Any excess goes to the earliest months not yet full.
    """
    counted = {month: min(received.get(month, Decimal(0)), each) for month, each in granted.items()}
    rest = sum(received.values(), Decimal(0)) - sum(counted.values())
    for month, own in counted.items():
        counted[month] += (more := min(rest, granted[month] - own))
        rest -= more
    return {month: amount for month, amount in counted.items() if amount}


def _sum_by_month(payments: Iterable[SentPayment]) -> dict[date, Decimal]:
    sums: dict[date, Decimal] = {}
    for payment in payments:
        sums[payment.month] = sums.get(payment.month, 0) + payment.sum
    return sums


class EntitlementBalance:
    """The base class of `Entitlement` that calculates what is paid, due and owed. The aggregate's events set the
    attributes.

    - `granted_sums`: the sum that was granted for each month.
    - `sent_payments`: every payment that was sent.
    - `unreturned_payments`: the sent payments that the bank has not returned.
    - `spared_payments`: for each stop of the benefit, the ordinals of the payments that the recipient may keep.
    - `revocation_stop`: the stop that carries out the head's revocation of the grant, if there is one.
    - `recorded_repayments`: the repayments that were not cancelled.
    - `earlier_sums`: what was paid under cancelled decisions on the same application, by month.
    - `earlier_reservations`: what those decisions reserved, by the budget's stream id.
    - `reduced_sums`: how much recalculations took from each month after it was paid.
    - `credited_sums`: the part of that which the successor counts as received, so that it is no longer owed.
    """

    gives: Giving
    granted_sums: dict[date, Decimal]
    budget: str | None
    by_payment_year: bool
    annulled: bool
    paid_at: datetime | None
    sent_payments: list[SentPayment]
    unreturned_payments: list[SentPayment]
    stops: list[PaymentStop]
    spared_payments: dict[PaymentStop, tuple[int, ...]]
    stop_entries: dict[PaymentStop, StopEntry]
    revocation_stop: PaymentStop | None
    recorded_repayments: list[Repayment]
    earlier_sums: dict[date, Decimal]
    earlier_reservations: dict[str, Decimal]
    reduced_sums: dict[date, Decimal]
    credited_sums: dict[date, Decimal]
    replaced_by: UUID | None

    @property
    def months(self) -> list[date]:
        return list(self.granted_sums)

    @property
    def benefit_stopped_since(self) -> date | None:
        """The day from which the benefit is stopped, according to the earliest recorded stop.

        Later stops are kept in case the earliest turns out to be a mistake.
        """
        return min(self.stops).since if self.stops else None

    @property
    def repayments(self) -> list[Decimal]:
        return [repayment.sum for repayment in self.recorded_repayments]

    @property
    def repaid_amount(self) -> Decimal:
        return sum(self.repayments, Decimal(0))

    @property
    def paid_sum_by_month(self) -> dict[date, Decimal]:
        """The sum paid to the benefit's recipient for each month, not counting payments that the bank returned."""
        return _sum_by_month(self.unreturned_payments)

    @property
    def paid_months(self) -> tuple[date, ...]:
        return tuple(self.paid_sum_by_month)

    @property
    def unpaid_sum_by_month(self) -> dict[date, Decimal]:
        """The sum that is still unpaid for each month. Months after a stop of the benefit are included."""
        granted, paid, earlier = self.granted_sums, self.paid_sum_by_month, self.earlier_sums
        rests = {month: each - paid.get(month, 0) - earlier.get(month, 0) for month, each in granted.items()}
        return {} if self.replaced_by else {month: rest for month, rest in rests.items() if rest > 0}

    @property
    def net_received_sum_by_month(self) -> dict[date, Decimal]:
        """The sum that the benefit's recipient has received for each month, minus the recipient's repayments.

        Payments under earlier, cancelled decisions on the same application are included. Money that was sent twice is
        left out together with its repayments, because it stays this entitlement's debt.
        """
        doubled, sums = self._calculate_doubled_sums(self.unreturned_payments, self.earlier_sums), {}
        paid = {month: amount - doubled[month] for month, amount in self.paid_sum_by_month.items()}
        repaid = max(self.repaid_amount - sum(doubled.values()), Decimal(0))
        for month in sorted(self._allowed_sums, reverse=True):
            repaid -= (taken := min(repaid, paid.get(month, Decimal(0))))
            sums[month] = paid.get(month, 0) + self.earlier_sums.get(month, 0) - taken
        return sums

    @property
    def _allowed_sums(self) -> dict[date, Decimal]:
        """What each month may get without a debt."""
        credited = {month: self.granted_sums.get(month, 0) + each for month, each in self.credited_sums.items()}
        return self.granted_sums | credited

    def select_excess_to_credit(self, successor: Mapping[date, Decimal]) -> dict[date, Decimal]:
        """Return the unrepaid excess of reductions that a successor with these monthly sums counts as received.

        The rest stays owed: what exceeds the successor's total, and what a stopped month would pass on to another.
        """
        room = sum(successor.values(), Decimal(0)) - sum(self.net_received_sum_by_month.values())
        rest, credited = min(room, self._unrepaid_doubled_sum), {}
        for month, excess in self._calculate_doubled_sums(self.unreturned_payments, self.earlier_sums).items():
            amount = min(rest, excess, self.reduced_sums.get(month, Decimal(0)))
            if self.benefit_stopped_since and month >= self.benefit_stopped_since:
                amount = min(amount, successor.get(month, Decimal(0)) - self.granted_sums.get(month, 0))
            if amount > 0:
                credited[month], rest = amount, rest - amount
        return credited

    def get_months_due_for_payment(self, until: date) -> tuple[date, ...]:
        """Return the months of the benefit that are due by the day `until` and not paid yet.

        If payments were stopped, only months before the stop count.
        """
        unpaid = (month for month in self.unpaid_sum_by_month if month <= until)
        return tuple(
            month for month in unpaid if self.benefit_stopped_since is None or month < self.benefit_stopped_since
        )

    def list_unreturned_monthly_parts_of_payment(self, ordinal: int) -> tuple[SentPayment, ...]:
        """Return the parts of the payment with the sequence number `ordinal` that the bank has not returned.

        A payment has one part for each month that it pays.
        """
        return tuple(payment for payment in self.unreturned_payments if payment.ordinal == ordinal)

    def list_returned_parts_of_payment(self, ordinal: int) -> list[SentPayment]:
        return [p for p in self.sent_payments if p.ordinal == ordinal and p not in self.unreturned_payments]

    @property
    def returned_payments(self) -> list[SentPayment]:
        return [payment for payment in self.sent_payments if payment not in self.unreturned_payments]

    def can_be_returned(self, payment: SentPayment, successors: Iterable["EntitlementBalance"] = ()) -> bool:
        """Return whether the bank can have returned this payment, which it cannot once the recipient has repaid it.

        A repayment to one of the `successors` counts too.
        """
        balances = [copy(self), *map(copy, successors)]
        balances[0].unreturned_payments = [other for other in self.unreturned_payments if other != payment]
        for earlier, later in pairwise(balances):
            received = earlier.net_received_sum_by_month
            later.earlier_sums = spread_received_sums_over_months(received, later.granted_sums)
        return all(balance.overpaid_amount >= 0 for balance in balances)

    def is_payment_claimed_back(self, ordinal: int) -> bool:
        """Return whether any part of a payment is for a stopped month, or pays a month for the second time."""
        doubled = self._calculate_doubled_sums(self.unreturned_payments, self.earlier_sums)
        return any(
            self._is_stopped(part, self.stops)
            or (doubled[part.month] and part == self.find_payment_not_returned_by_bank(part.month))
            for part in self.list_unreturned_monthly_parts_of_payment(ordinal)
        )

    def find_payment_not_returned_by_bank(self, month: date, ordinal: int | None = None) -> SentPayment | None:
        """Return the latest payment for this month that the bank has not returned. If `ordinal` is given, it must match."""
        candidates = (payment for payment in reversed(self.unreturned_payments) if payment.month == month)
        return next((payment for payment in candidates if ordinal in (None, payment.ordinal)), None)

    def find_payment_sent_on(self, month: date, day: date, zone: tzinfo) -> SentPayment | None:
        """Return the payment for `month` that the bank says it sent on `day`, even if the bank has since returned it.

        Prefer the first payment recorded on that day. Otherwise take the last one before it, because a bank may send
        the money a few days after the payment was recorded.
        """
        sent = [payment for payment in self.sent_payments if payment.month == month]
        by_then = [payment for payment in sent if payment.at.astimezone(zone).date() <= day]
        on_day = [payment for payment in by_then if payment.at.astimezone(zone).date() == day]
        return next(iter(on_day or by_then[-1:] or sent), None)

    def was_sent_twice_in_one_day(self, payment: SentPayment, zone: tzinfo) -> bool:
        """Return whether another payment has the same month and day of sending, so that only its ordinal identifies it."""
        days = [other.at.astimezone(zone).date() for other in self.sent_payments if other.month == payment.month]
        return days.count(payment.at.astimezone(zone).date()) > 1

    @property
    def overpaid_amount(self) -> Decimal:
        """What the recipient still owes: the money for stopped months and the money sent twice, minus repayments."""
        return self._calculate_overpayment(self.unreturned_payments, self.stops, self.earlier_sums) - self.repaid_amount

    def _calculate_overpayment(
        self, payments: Collection[SentPayment], stops: Collection[PaymentStop], earlier: Mapping[date, Decimal]
    ) -> Decimal:
        stopped = _sum_by_month(payment for payment in payments if self._is_stopped(payment, stops))
        doubled = self._calculate_doubled_sums(payments, earlier)
        return sum((max(amount, stopped.get(month, Decimal(0))) for month, amount in doubled.items()), Decimal(0))

    def _calculate_doubled_sums(
        self, payments: Iterable[SentPayment], earlier: Mapping[date, Decimal]
    ) -> dict[date, Decimal]:
        """Return how much each paid month got beyond its sum.

        That happens if a mistaken return had it sent again, or if a recalculation lowered the sum.
        """
        granted, paid = self._allowed_sums, _sum_by_month(payments)
        return {m: max(amount + earlier.get(m, 0) - granted.get(m, 0), Decimal(0)) for m, amount in paid.items()}

    def _is_stopped(self, payment: SentPayment, stops: Collection[PaymentStop]) -> bool:
        """Return whether a payment was made for a month in which the benefit was stopped by one of these stops."""
        return any(payment.month >= s.since and payment.ordinal not in self.spared_payments[s] for s in stops)

    def calculate_unpaid_sum_for_months(self, months: Collection[date]) -> Decimal:
        """Return the sum of the benefit that is still to be paid for these months."""
        return sum((rest for month, rest in self.unpaid_sum_by_month.items() if month in months), Decimal(0))

    @property
    def last_benefit_date(self) -> date:
        """The last valid day of a non-cash benefit, or the month of the last payment of a money benefit."""
        return date.min if self.annulled else self.gives.last or max(self.months, default=date.min)

    @property
    def months_covered_by_benefit(self) -> set[date]:
        """The months that past and future payments cover."""
        months = (*self.paid_months, *self.earlier_sums, *self.get_months_due_for_payment(date.max))
        return list_covered_months(self.gives, months)

    @property
    def cost_to_budget(self) -> Decimal:
        """The entitlement's cost to the budget: everything paid and not repaid, plus all future payments."""
        received = sum((*self.paid_sum_by_month.values(), *self.earlier_sums.values()), Decimal(0)) - self.repaid_amount
        return received + self.calculate_unpaid_sum_for_months(self.get_months_due_for_payment(date.max))

    @property
    def reservations(self) -> dict[str, Decimal]:
        """The sum that this benefit reserves in each yearly budget, by the budget's stream id.

        A benefit that was replaced after its decision was cancelled reserves only what it sent twice and did not get
        back. The new benefit takes the rest over.
        """
        shares = {} if self.replaced_by else self.transferable_reservations
        if self.budget and (doubled := self._unrepaid_doubled_sum):
            shares[self.budget] = shares.get(self.budget, 0) + doubled
        return shares

    @property
    def _unrepaid_doubled_sum(self) -> Decimal:
        doubled = self._calculate_doubled_sums(self.unreturned_payments, self.earlier_sums)
        return max(sum(doubled.values(), Decimal(0)) - self.repaid_amount, Decimal(0))

    @property
    def transferable_reservations(self) -> dict[str, Decimal]:
        """The reservations that a successor takes over.

        They stay in their original budgets even after the year ends, so resending an old returned payment needs no new
        money.
        """
        return self.spread_over_budgets(self.cost_to_budget - self._unrepaid_doubled_sum)

    def spread_over_budgets(self, amount: Decimal) -> dict[str, Decimal]:
        """Charge an amount first to the reservations of the cancelled decisions, and the rest to this benefit's budget.

        With `by_payment_year`, what exceeds the months up to that budget's year goes to the later years, in order.
        """
        if self.budget is None:
            return {}
        charged = self.charged_sum_by_month if self.by_payment_year else {}
        later = self.select_sums_of_later_budgets(charged)
        excess = max(amount - sum(charged.values()) + sum(later.values()), Decimal(0))
        for budget in sorted(later):
            later[budget] = min(excess, later[budget])
            excess -= later[budget]
        rest, shares = amount - sum(later.values()), {}
        for budget, reserved in self.earlier_reservations.items():
            if not (self.by_payment_year and budget > self.budget):
                shares[budget] = min(rest, reserved)
                rest -= shares[budget]
        return shares | {self.budget: shares.get(self.budget, 0) + rest} | later

    @property
    def due_sum_by_month(self) -> dict[date, Decimal]:
        unpaid = self.unpaid_sum_by_month
        return {month: unpaid[month] for month in self.get_months_due_for_payment(date.max)}

    @property
    def charged_sum_by_month(self) -> dict[date, Decimal]:
        """What each month has got or will get, before repayments, and without money that was sent twice."""
        parts = self.paid_sum_by_month, self.earlier_sums, self.due_sum_by_month
        return {
            m: min(sum((p[m] for p in parts if m in p), Decimal(0)), each) for m, each in self._allowed_sums.items()
        }

    def select_sums_of_later_budgets(self, sums_by_month: Mapping[date, Decimal]) -> dict[str, Decimal]:
        """Add up the months that a later year's budget pays for, by that budget's stream id."""
        sums: dict[str, Decimal] = {}
        if self.budget and self.by_payment_year:
            prefix, _, own_year = self.budget.rpartition(":")
            for month, amount in sums_by_month.items():
                if month.year > int(own_year):
                    sums[f"{prefix}:{month.year}"] = sums.get(f"{prefix}:{month.year}", 0) + amount
        return sums

    @property
    def payment_status(self) -> Standing:
        ground = self.stop_in_force.ground if self.stop_in_force else None
        due, unpaid = self.get_months_due_for_payment(date.max), self.unpaid_sum_by_month
        return Standing(
            due=due,
            sums=tuple(f"{unpaid[month]:.2f}" for month in due),
            repaid=f"{self.repaid_amount:.2f}",
            owed=f"{self.overpaid_amount:.2f}",
            ground=ground,
            since=self.benefit_stopped_since,
            is_revoked=self.revocation_stop is not None,
        )

    def _list_payment_ordinals_recipient_may_keep(self, arose: date, zone: tzinfo) -> tuple[int, ...]:
        """Return the ordinals of the parts of a one-time benefit that were sent by the day on which a stop's ground arose.

        Returned payments are included, because a return may turn out to be a mistake.
        """
        payments = () if self.gives.every else self.sent_payments
        return tuple(payment.ordinal for payment in payments if payment.at.astimezone(zone).date() <= arose)

    def calculate_benefit_stop_date(self, arose: date) -> date:
        """Return the date from which the benefit stops, given the day on which the reason (such as death) arose.

        A non-cash benefit stops from that day. A money benefit stops from the first day of that month.

        We assume that a one-time sum is stopped even if it was granted for an earlier month. For example, an unpaid sum
        for March is stopped by a death in April, so the result is 1 March.
        """
        if self.gives.last:
            return arose
        return min(arose.replace(day=1), date.max if self.gives.every else self.gives.first)

    @property
    def stop_in_force(self) -> PaymentStop | None:
        """The stop that takes the most. Among equals, it is the one whose ground arose first, or else was entered first."""

        def rank(stop: PaymentStop) -> tuple[date, bool, int, date]:
            return stop.since, not self.stop_entries[stop].claims_paid_sum, len(self.spared_payments[stop]), stop.arose

        return min(self.stops, key=rank, default=None)

    @property
    def ordinary_stops(self) -> list[PaymentStop]:
        """The stops other than a revocation's."""
        return [stop for stop in self.stops if stop != self.revocation_stop]

    def list_reports_of_stop(self, stop_id: UUID) -> list[PaymentStop]:
        return [stop for stop in self.ordinary_stops if self.stop_entries[stop].id == stop_id]

    def find_payment_stop(self, ground: str, arose: date | None = None) -> PaymentStop | None:
        """Return the stop of payments that has this reason code (`ground`) and arose on the given day.

        If no day is given, return the earliest stop with this reason.
        """
        return min(
            (candidate for candidate in self.stops if candidate.ground == ground and arose in (None, candidate.arose)),
            default=None,
        )
