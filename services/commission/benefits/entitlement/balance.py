"""Reads an entitlement's state: its balance, its payments, its reservations and its stops."""

from collections.abc import Collection
from datetime import date, datetime, tzinfo
from decimal import Decimal
from itertools import chain
from uuid import UUID, uuid5

from services.commission.benefits.entitlement.case_balance import CaseBalance, ChainShare
from services.commission.benefits.entitlement.monthly_sums import ZERO, MonthlySums, add, deduct, group_by_month, total
from services.commission.benefits.entitlement.values import (
    PaymentStop,
    Repayment,
    SentPayment,
    StopEntry,
    WriteOff,
)
from shared.calendar.deadline import add_months
from shared.case.money.bank_documents import identify_bank_document
from shared.case.money.coverage import list_held_months, list_running_months
from shared.case.money.payment_status import list_covered_months
from shared.contracts.commission import Giving
from shared.contracts.money import Standing


class EntitlementBalance:
    """A base class of `Entitlement`, whose events set the attributes. `CaseBalance` explains the sums.

    - `sent_payments`: every payment that was sent.
    - `unreturned_payments`: the sent payments that the bank has not returned.
    - `spared_payments`: for each stop of the benefit, the ordinals of the payments that the recipient may keep.
    - `revocation_stop`: the stop that carries out the head's revocation of the grant, if there is one.
    - `forfeits`: what each demand and each voluntary return has taken from the grant. A successor inherits them.
    - `recorded_repayments`: the repayments that were not cancelled.
    """

    key: UUID
    gives: Giving
    forfeits: dict[UUID, Decimal]
    granted_sums: dict[date, Decimal]
    annulled: bool
    paid_at: datetime | None
    sent_payments: list[SentPayment]
    unreturned_payments: list[SentPayment]
    stops: list[PaymentStop]
    spared_payments: dict[PaymentStop, tuple[int, ...]]
    stop_entries: dict[PaymentStop, StopEntry]
    revocation_stop: PaymentStop | None
    recorded_repayments: list[Repayment]
    repayment_count: int
    repayment_count_at_hand_over: int
    chain_share: ChainShare
    decided_sums: MonthlySums
    credited_sums: MonthlySums
    unclaimed_sums: MonthlySums
    withheld_sums: MonthlySums
    recovered_amount: Decimal
    write_offs: dict[int, WriteOff]
    last_settled_month: date | None
    replaced_by: UUID | None

    @property
    def balance(self) -> CaseBalance:
        sent = self.unreturned_payments
        since = self.benefit_stopped_since
        stopped = [(part.month, part.sum - part.refund) for part in sent if self._is_stopped(part, self.stops)]
        claimed_since = min(
            (stop.since for stop in self.stops if not self.stop_entries[stop].spares_paid), default=date.max
        )
        stopped += [(month, amount) for month, amount in self.withheld_sums.items() if month >= claimed_since]
        last_early = self.repayment_count_at_hand_over if self.replaced_by else self.repayment_count
        return CaseBalance(
            granted=self.granted_sums,
            decided=self.decided_sums,
            refund_month=self.last_settled_month or min(self.decided_sums, default=self.gives.first),
            is_one_time=self.gives.every is None,
            is_replaced=self.replaced_by is not None,
            stopped_since=since,
            spared_until=claimed_since,
            paid=group_by_month(
                [*((part.month, part.sum - part.refund) for part in sent), *self.withheld_sums.items()]
            ),
            stopped=group_by_month(stopped),
            refunded=group_by_month((part.month, part.refund) for part in sent if part.refund),
            repaid=self.repaid_amount,
            recovered=self.recovered_amount,
            write_offs=add(*(write_off.sums for write_off in self.write_offs.values())),
            refund_write_offs=add(*(one.sums for one in self.write_offs.values() if one.covers_refund)),
            unclaimed=self.unclaimed_sums,
            credited=self.credited_sums,
            forfeited=sum(self.forfeits.values(), ZERO),
            voluntary=sum((one.sum for one in self.recorded_repayments if one.settles_earliest_months), ZERO),
            repaid_before_hand_over=sum(
                (one.sum for one in self.recorded_repayments if one.ordinal <= last_early), ZERO
            ),
            share=self.chain_share,
        )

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
    def repaid_amount(self) -> Decimal:
        return sum((repayment.sum for repayment in self.recorded_repayments), ZERO)

    @property
    def voluntary_repayments(self) -> list[Repayment]:
        return [one for one in self.recorded_repayments if self.derive_forfeit_id(one.ordinal) in self.forfeits]

    def has_repayment(self, amount: Decimal, on: date | None, reference: str) -> bool:
        """Without `on`, any day matches."""
        recorded = (one.reference for one in self.recorded_repayments if one.sum == amount and on in (None, one.on))
        return identify_bank_document(reference) in map(identify_bank_document, filter(None, recorded))

    def derive_forfeit_id(self, repayment: int) -> UUID:
        return uuid5(self.key, f"repayment-{repayment}")

    @property
    def paid_months(self) -> tuple[date, ...]:
        return tuple(dict.fromkeys(payment.month for payment in self.unreturned_payments))

    @property
    def net_received_sum_by_month(self) -> dict[date, Decimal]:
        """What the recipient has kept for each month, also from cancelled decisions."""
        balance = self.balance
        return deduct(add(balance.received, balance.refunded), balance.settled)

    def get_months_due_for_payment(self, until: date) -> tuple[date, ...]:
        return tuple(month for month in self.balance.due if month <= until)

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

    def is_payment_claimed_back(self, ordinal: int) -> bool:
        """Return whether any part of a payment is for a stopped month, or has taken its month beyond the granted sum."""
        balance = self.balance
        overpaid = deduct(balance.beyond_grant, balance.voluntary_excess)
        latest = {part.month: part for part in self.unreturned_payments if part.sum > part.refund}
        return any(
            self._is_stopped(part, self.stops) or (part.month in overpaid and part == latest[part.month])
            if part.sum > part.refund
            else part.month in balance.owed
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
        return total(self.balance.owed)

    def _is_stopped(self, payment: SentPayment, stops: Collection[PaymentStop]) -> bool:
        """Return whether a payment was made for a month in which the benefit was stopped by one of these stops."""
        claiming = (stop for stop in stops if not self.stop_entries[stop].spares_paid)
        return any(payment.month >= s.since and payment.ordinal not in self.spared_payments[s] for s in claiming)

    def calculate_unpaid_sum_for_months(self, months: Collection[date]) -> Decimal:
        """Return the sum of the benefit that is still to be paid for these months."""
        return sum((rest for month, rest in self.balance.due.items() if month in months), ZERO)

    @property
    def last_benefit_date(self) -> date:
        """The last valid day of a non-cash benefit, or the month of the last payment of a money benefit."""
        return (
            date.min if self.annulled else self.gives.last or max([*self.months, *self.decided_sums], default=date.min)
        )

    @property
    def months_covered_by_benefit(self) -> set[date]:
        """The months for which money is due or kept."""
        return list_covered_months(self.gives, list_held_months(self.gives, self.payment_status))

    @property
    def kept_months(self) -> tuple[date, ...]:
        """The months that are no longer granted, but whose money the recipient still has."""
        kept = {month for month, amount in self.net_received_sum_by_month.items() if amount > 0}
        return tuple(sorted(kept - list_running_months(self.gives, self.benefit_stopped_since)))

    @property
    def due_sum_by_month(self) -> dict[date, Decimal]:
        return self.balance.due

    @property
    def payment_status(self) -> Standing:
        ground = self.stop_in_force.ground if self.stop_in_force else None
        balance = self.balance
        given_back = sum(repayment.sum for repayment in self.voluntary_repayments)
        return Standing(
            due=tuple(balance.due),
            sums=tuple(f"{amount:.2f}" for amount in balance.due.values()),
            repaid=f"{balance.repaid:.2f}",
            owed=f"{total(balance.owed):.2f}",
            withheld=f"{balance.recovered:.2f}",
            written_off=f"{total(balance.written_off):.2f}",
            overpaid=f"{balance.overpaid:.2f}",
            ground=ground,
            other_grounds=tuple(sorted({stop.ground for stop in self.stops if stop.ground != ground})),
            since=self.benefit_stopped_since,
            is_revoked=self.revocation_stop is not None,
            kept=self.kept_months,
            given_back=f"{given_back:.2f}" if given_back else None,
        )

    def list_spared_payments(
        self, arose: date, zone: tzinfo, *, claims_paid_sum: bool, counts_as_one_time: bool
    ) -> tuple[int, ...]:
        """Return the ordinals of the parts of a one-time sum that were sent by the day on which a stop's ground arose.

        Returned payments are included, because a return may turn out to be a mistake. A periodic benefit
        `counts_as_one_time` once a successor has replaced it with such a sum.
        """
        if claims_paid_sum or (self.gives.every and not counts_as_one_time):
            return ()
        return tuple(payment.ordinal for payment in self.sent_payments if payment.at.astimezone(zone).date() <= arose)

    def list_months_claimed_by_stop(self, arose: date, spared: Collection[int], *, keeps_month: bool) -> set[date]:
        """A refund is the recipient's own money, so no stop claims it."""
        claimable = (one for one in self.unreturned_payments if one.ordinal not in spared and one.sum > one.refund)
        paid = {*self.withheld_sums, *(one.month for one in claimable)}
        return {month for month in paid if month >= self.calculate_benefit_stop_date(arose, keeps_month=keeps_month)}

    def calculate_benefit_stop_date(self, arose: date, *, keeps_month: bool = False) -> date:
        """Return the date from which the benefit stops, given the day on which the reason (such as death) arose.

        A non-cash benefit stops from that day. A money benefit stops from the first day of that month, or a
        periodic one from the next month if the ground `keeps_month`.

        We assume that a one-time sum is stopped even if it was granted for an earlier month. For example, an unpaid sum
        for March is stopped by a death in April, so the result is 1 March.
        """
        if self.gives.last:
            return arose
        if keeps_month and self.gives.every:
            return add_months(arose.replace(day=1), 1)
        return min(arose.replace(day=1), date.max if self.gives.every else self.gives.first)

    @property
    def stop_in_force(self) -> PaymentStop | None:
        """The stop that takes the most. Among equals, it is the one whose ground arose first, or else was entered first.

        A stop that leaves the money sent for its months for the head to claim goes before one that claims nothing.
        """

        def rank(stop: PaymentStop) -> tuple[bool, date, bool, bool, int, date]:
            entry = self.stop_entries[stop]
            takes_less = entry.spares_paid and bool(self.balance.stopped)
            sent = chain((payment.month for payment in self.sent_payments), self.chain_share.earlier)
            awaits_claim = entry.spares_paid and any(month >= stop.since for month in sent)
            spared = len(self.spared_payments[stop])
            return takes_less, stop.since, not entry.claims_paid_sum, not awaits_claim, spared, stop.arose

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
