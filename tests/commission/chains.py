"""Plays the commands of one chain of benefits in memory, with the product's own rules, budgets and journal.

Months and days are those of 2026. A command's `case` is an index into the chain, and by default means the newest.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, date, datetime
from decimal import Decimal
from typing import Any
from uuid import uuid4

from services.commission.benefits.entitlement.budget import YearlyBudget
from services.commission.benefits.entitlement.chain import BenefitChain, ChainLink
from services.commission.benefits.entitlement.chain_changes import ReservationChange, change_chain, hand_over_chain
from services.commission.benefits.entitlement.chain_stops import (
    copy_missing_stops,
    stop_entitlements,
)
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.forfeits import lift_forfeit_in_chain
from services.commission.benefits.entitlement.monthly_sums import add, take, total
from services.commission.benefits.entitlement.recipient import ReasonToStopBenefits
from services.commission.benefits.entitlement.schedule import replace_schedule
from services.commission.benefits.entitlement.stop_rules import is_chain_stopped_by, is_paid_sum_claimed_by
from services.commission.benefits.entitlement.values import PaymentDetailsChange
from services.commission.benefits.entitlement.write_offs import ChainChange
from services.commission.payments.balance.table import _calculate_columns
from services.commission.payments.journal.entries import FIGURES, RESERVED
from shared.calendar.deadline import add_months
from shared.case.case import Case
from shared.contracts.calculation import CalculatedPayment
from shared.contracts.commission import Giving
from shared.contracts.payment_details import PaymentDetails
from shared.contracts.personal import Personal
from tests.commission.chain_journal import ChainJournal
from tests.commission.entitlements import BUDGET_2026, NUMBER, OFFICIAL
from tests.commission.lists import build_list_registration, load_memorial_days_edition

APRIL_20 = datetime(2026, 4, 20, 5, tzinfo=UTC)
STATEMENT_FIGURES = ("committed", "sent", "paid", "returned", "due", "owed", "repaid", "written_off")


def first_of(month: int) -> date:
    """Month 13 is January 2027."""
    return add_months(date(2026, 1, 1), month - 1)


def _build_benefit(tenge: int, month: int, payments: int, every: str | None) -> Giving:
    sums = {"sum": str(tenge), "total": str(tenge * payments)}
    return Giving(what="help", count="1", first=first_of(month), every=every, payments=payments, **sums)


def grant_once(tenge: int, month: int = 4, budget: str = BUDGET_2026) -> Entitlement:
    return Entitlement(uuid4(), _build_benefit(tenge, month, 1, None), APRIL_20, budget)


def grant_monthly(tenge: int) -> Entitlement:
    """Grant a fixed sum from April to December."""
    return Entitlement(uuid4(), _build_benefit(tenge, 4, 9, "month"), APRIL_20, BUDGET_2026)


def grant_calculated(sums: list[int | str], month: int = 4) -> Entitlement:
    """Grant these sums for consecutive months."""
    payments = [CalculatedPayment(month=first_of(later), sum=str(tenge)) for later, tenge in enumerate(sums, month)]
    gives = replace_schedule(_build_benefit(0, month, 0, "month"), payments)
    return Entitlement(uuid4(), gives, APRIL_20, BUDGET_2026, by_payment_year=True)


def grant_quarter() -> Entitlement:
    """Grant a calculated 600 tenge a month from April to June."""
    return grant_calculated([600] * 3)


def _build_reason(text: str = "-") -> Personal:
    return Personal(person=OFFICIAL, text=text)


class Chain:
    """Every decision is final, and every raise is confirmed. Each year's budget is 1,000,000."""

    def __init__(self, first: Entitlement, now: datetime = APRIL_20) -> None:
        published = load_memorial_days_edition()
        registered = build_list_registration(first.application, "sozak-social", published.digest)
        self.case = Case("commission", str(first.application), [], registered, published)
        self.members = [first]
        self.now = now
        self.budgets = {
            year: YearlyBudget("sozak-social", year, "1000000", OFFICIAL, now) for year in range(2026, 2029)
        }
        self.journal = ChainJournal(self.case)
        self._save([ReservationChange(first.application, first.gives, {}, first.reservations)])

    @property
    def newest(self) -> Entitlement:
        return self.members[-1]

    @property
    def loaded(self) -> BenefitChain:
        return BenefitChain(self.case, [ChainLink(self.case, member) for member in self.members])

    def set_date(self, month: int, day: int) -> None:
        self.now = datetime.combine(first_of(month).replace(day=day), APRIL_20.timetz())

    @contextmanager
    def change(self, case: int = -1, **options: Any) -> Iterator[Entitlement]:
        member = self.members[case]
        with change_chain(
            self.members, member, self.now, unconfirmed_raise={}, is_correctable=False, **options
        ) as changes:
            yield member
        self._save(changes)

    def _rehearse_and_change(self, change: ChainChange, case: int = -1) -> None:
        with self.change(case, rehearsal=change) as member:
            change(self.members, member)

    def replace_with(self, successor: Entitlement) -> Entitlement:
        self.members.append(successor)
        with hand_over_chain(self.members, NUMBER, self.now, self.now) as changes:
            copy_missing_stops(self.members, successor, self.now, self.case)
        self._save(changes)
        return successor

    def _save(self, changes: list[ReservationChange]) -> None:
        for change in changes:
            for budget in self.budgets.values():
                if budget.id in change.differences:
                    change.apply_to(budget, self.now)
        self.journal.record_command(self.members)

    def pay(self) -> Decimal:
        """Send all that is due by today, and return its sum."""
        gaps, refund = self.newest.balance.select_payable(self.now.date(), {})
        if sums := add(gaps, refund):
            with self.change() as newest:
                newest.record_payment(sums, refund, OFFICIAL, self.now)
        return total(sums)

    def withhold_debt(self) -> None:
        """Settle the newest case's debt from the earliest months that are still to be paid."""
        sums = take(self.newest.balance.gaps, self.newest.overpaid_amount)
        with self.change() as newest:
            newest.recover_debt(total(sums), NUMBER, OFFICIAL, self.now)
        with self.change() as newest:
            newest.withhold_payment(sums, NUMBER, OFFICIAL, self.now)

    def set_rate(self, rate: int, month: int = 4) -> None:
        """Recalculate the decision's months from this one on."""
        since = first_of(month)
        kept = [payment for payment in self.newest.gives.schedule if payment.month < since]
        new = [CalculatedPayment(month=one, sum=str(rate)) for one in self.newest.decided_sums if one >= since]
        gives = replace_schedule(self.newest.gives, kept + new)
        self._rehearse_and_change(lambda _, newest: newest.recalculate(gives, OFFICIAL, self.now))

    def stop(self, month: int, day: int, ground: str = "moved-away") -> None:
        reason = ReasonToStopBenefits(ground, date(2026, month, day), OFFICIAL)
        claims = is_paid_sum_claimed_by(self.loaded, reason)
        self._rehearse_and_change(
            lambda members, _: stop_entitlements(members, reason, self.now, self.case, claims_paid_sum=claims)
        )

    def report_death(self, month: int, day: int) -> None:
        if is_chain_stopped_by(self.loaded, ReasonToStopBenefits("death", date(2026, month, day), OFFICIAL)):
            self.stop(month, day, "death")

    def resume(self, ground: str = "moved-away") -> None:
        with self.change():
            for member in self.members:
                stop = member.find_payment_stop(ground)
                member.resume_benefit(stop, _build_reason(), OFFICIAL, self.now, quashed=False)

    def repay(self, tenge: int, case: int = -1, *, is_voluntary: bool = False) -> None:
        self._rehearse_and_change(
            lambda _, member: member.record_repayment(Decimal(tenge), OFFICIAL, self.now, is_voluntary=is_voluntary),
            case,
        )

    def undo_repayment(self) -> None:
        def undo(members, newest):
            forfeit = newest.derive_forfeit_id(newest.find_repayment(None).ordinal)
            lift_forfeit_in_chain(members, forfeit, OFFICIAL, self.now)
            newest.undo_repayment(_build_reason(), OFFICIAL, self.now)

        self._rehearse_and_change(undo)

    def write_off(self, tenge: int | None = None, case: int = -1, reason: str = "-") -> None:
        with self.change(case) as member:
            member.write_off_debt(Decimal(tenge) if tenge else None, _build_reason(reason), OFFICIAL, self.now)

    def return_april(self, case: int = -1, payment: int | None = None) -> None:
        """Record that the bank sent April back."""
        with self.change(case) as member:
            member.record_payment_returned_by_bank(first_of(4), _build_reason(), OFFICIAL, self.now, payment)

    def undo_return(self, case: int = -1) -> None:
        """Cancel the return of the case's first payment."""
        with self.change(case) as member:
            member.cancel_return(1, None, _build_reason(), OFFICIAL, self.now)

    def pay_in_cash(self) -> Decimal:
        """Pay again after a return, which has blocked the account."""
        cash = PaymentDetailsChange(payment=PaymentDetails(cash=True), by=OFFICIAL, happened_at=self.now)
        with self.change():
            for member in self.members:
                member.set_payment_details(cash)
        return self.pay()

    def get_reserved_and_owed(self, year: int = 2026) -> tuple[Decimal, Decimal]:
        return self.budgets[year].reserved, sum(member.overpaid_amount for member in self.members)

    def read_totals(self, year: int = 2026) -> dict[str, Decimal]:
        """Return the statement's figures that are not zero. The journal must agree with the budget."""
        entries = [entry for entry in self.journal.post_entries() if entry.year == year]
        assert RESERVED.add_up(entries) == self.budgets[year].reserved
        return {name: amount for name in STATEMENT_FIGURES if (amount := FIGURES[name].add_up(entries))}

    def read_month(self, month: int) -> dict[str, Decimal]:
        """Return the figures in the balance table's row that are not zero."""
        withheld = add(*(member.withheld_sums for member in self.members))
        columns = _calculate_columns([member.balance for member in self.members], withheld)
        return {name: amount for name, sums in columns.items() if (amount := sums.get(first_of(month)))}


def pay_first(entitlement: Entitlement) -> Chain:
    """Start a chain, and pay what is due on 20 April."""
    chain = Chain(entitlement)
    assert chain.pay()
    return chain
