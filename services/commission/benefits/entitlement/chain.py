"""The chain of one application: its first case and its successors, which share one account and one set of stops.

Each case has its own `Entitlement`, so every stop and every change of account is written to all of them in one commit.
"""

from collections.abc import AsyncIterator
from dataclasses import dataclass, replace
from datetime import date, datetime
from decimal import Decimal
from typing import NamedTuple
from uuid import UUID

from services.commission.benefits.entitlement.case_balance import CaseBalance
from services.commission.benefits.entitlement.chain_balance import balance_chain
from services.commission.benefits.entitlement.chain_stops import copy_missing_stops, iter_missing_stops
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.monthly_sums import ZERO, total
from services.commission.benefits.entitlement.payee import get_payee, list_payment_details_changes
from services.commission.benefits.entitlement.values import PaymentDetailsChange, SentPayment
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.money.payment_status import is_own_month_due
from shared.case.refusals import UnknownApplication
from shared.case.successors import find_decision_cancelled_event
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.subscriptions.subscription import EventDependencyMissing


class ChainLink(NamedTuple):
    """One case of a chain. It has no `entitlement` until it grants a benefit."""

    case: Case
    entitlement: Entitlement | None


@dataclass(frozen=True, slots=True)
class BenefitChain:
    """The cases of one application, oldest first. `case` is the one from which the chain was loaded.

    The chain of a person on a list of recipients has only that list.
    """

    case: Case
    links: list[ChainLink]

    @property
    def grants(self) -> list[tuple[Case, Entitlement]]:
        """The benefits that were granted and not annulled. Only the last one is paid."""
        return [(case, entitlement) for case, entitlement in self.links if entitlement and not entitlement.annulled]

    @property
    def entitlements(self) -> list[Entitlement]:
        return [entitlement for _, entitlement in self.grants]

    @property
    def kept_sum(self) -> Decimal:
        """What the recipient has got and need not repay: the most that can be demanded or given back."""
        balances = [entitlement.balance for entitlement in self.entitlements]
        kept = (total(one.paid) - one.unrefunded - total(one.unsettled) for one in balances)
        return max(sum(kept, ZERO), ZERO)

    def calculate_surplus(self, entitlement: Entitlement, repaid: Decimal) -> Decimal:
        """Return how much of a new repayment would be paid back. It first settles all debts, even those written off."""
        if entitlement.annulled:  # It may have been annulled while the repayment waited for its confirmation.
            return ZERO
        before = [one.balance for one in self.entitlements]
        after = [
            replace(balance, repaid=balance.repaid + repaid) if one is entitlement else balance
            for one, balance in zip(self.entitlements, before, strict=True)
        ]
        return total(balance_chain(after)[-1].due) - total(balance_chain(before)[-1].due)

    def was_paid_in_full_by(self, day: date) -> bool:
        """Return whether the chain gives a one-time sum, and had paid all of it by this day, whatever it sent later.

        Another stop does not change the answer, although it keeps an earlier case's money from counting for the successor.
        """
        if not any(one.unreturned_payments for one in self.entitlements) or self.entitlements[-1].gives.every:
            return False
        balances = balance_chain([replace(one.balance, stopped_since=None, stopped={}) for one in self.entitlements])
        paid = sum(self._sum_paid_by(day, *pair) for pair in zip(self.entitlements, balances, strict=True))
        return not balances[-1].unpaid and paid >= total(balances[-1].entitled)

    def _sum_paid_by(self, day: date, entitlement: Entitlement, balance: CaseBalance) -> Decimal:
        """Neither a refund nor money beyond the grant counts."""
        later = [one for one in entitlement.unreturned_payments if self.case.calendar.to_local_date(one.at) > day]
        return total(balance.paid) - max(sum(one.sum - one.refund for one in later), total(balance.beyond_grant))

    def has_sent_one_time_sum_by(self, day: date) -> bool:
        """The newest benefit decides whether the chain's money pays for months or for a one-time sum."""
        if any(latest.gives.every for latest in self.entitlements[-1:]):
            return False
        payments = (payment for one in self.entitlements for payment in one.sent_payments)
        return any(self.case.calendar.to_local_date(payment.at) <= day for payment in payments)

    def ends_before(self, ground: str, day: date) -> bool:
        """Return whether a ground that arose on this day comes too late to stop anything."""
        if self.was_paid_in_full_by(day):
            return self.entitlements[-1].last_benefit_date < day.replace(day=1)
        keeps_month = is_own_month_due(self.case, ground, day)
        return all(
            e.last_benefit_date < e.calculate_benefit_stop_date(day, keeps_month=keeps_month) for e in self.entitlements
        )

    def is_stopped_for(self, ground: str, arose: date) -> bool:
        return all(entitlement.find_payment_stop(ground, arose) for entitlement in self.entitlements)

    def was_stop_undone(self, ground: str, arose: date, not_before: datetime) -> bool:
        times = (e.undone_stops.get((ground, arose)) for _, e in self.links if e)
        return any(undone_at and undone_at >= not_before for undone_at in times)

    def was_stop_quashed(self, ground: str, arose: date) -> bool:
        return any((ground, arose) in e.quashed_stops for _, e in self.links if e)

    def find_case_with_contradicted_return(self) -> Case | None:
        return next((case for case, entitlement in self.grants if entitlement.contradicted_returns), None)

    def is_sending_day_ambiguous(self, entitlement: Entitlement, payment: SentPayment, day: date) -> bool:
        """Return whether a return that gives `day` as the day of sending could mean another payment of the same month.

        The month may have been sent twice in one day, or sent again on the day that an earlier return gave.
        """
        return entitlement.was_sent_twice_in_one_day(payment, self.case.calendar.zone) or any(
            returned.month == payment.month and link.stated_sending_days.get(returned) == day
            for link in self.entitlements
            for returned in link.returned_payments
        )

    def lags_behind(self, case: Case, entitlement: Entitlement) -> bool:
        """Return whether an entitlement lacks one of the chain's stops, or its latest account."""
        lacks_stop = any(iter_missing_stops(self.entitlements, entitlement))
        return lacks_stop or self.find_newer_details(case, entitlement) is not None

    def bring_up_to_date(self, case: Case, entitlement: Entitlement, work: UnitOfWork) -> None:
        """Give an entitlement the chain's stops and its latest account. The caller saves it and adjusts the budget.

        A successor's new entitlement needs this, and so does one that an earlier release left out of a change.
        """
        copy_missing_stops(self.entitlements, entitlement, work.now, case)
        if change := self.find_newer_details(case, entitlement):
            entitlement.set_payment_details(change)

    def find_newer_details(self, case: Case, entitlement: Entitlement) -> PaymentDetailsChange | None:
        """Return the chain's latest change of payment details, unless the entitlement already has those details.

        At equal times the older case counts, because a change can miss a successor that has not arrived yet.
        """
        changes = [change for link in self.links for change in list_payment_details_changes(*link)[-1:]]
        latest = max(changes, key=lambda change: change.happened_at, default=None)
        return latest if latest and latest.payment != get_payee(case, entitlement).details else None


async def load_chain(work: UnitOfWork, case: Case, entitlement: Entitlement | None = None) -> BenefitChain:
    """Load the chain of a case. `entitlement` is that case's own, which need not be saved yet.

    A case that has not reached this service is left out. It has no benefit, and catches up when it grants one.
    """
    newest = own = ChainLink(case, entitlement or await _find_entitlement(work, case.application))
    if entitlement and entitlement.share:
        return BenefitChain(case, [own])
    while (successor := _find_successor_id(newest)) and (link := await _find_link(work, successor)):
        newest = link
    earlier = [
        own if predecessor.application == case.application else await _find_link(work, predecessor.application)
        for predecessor in newest.case.registered.predecessors
    ]
    return BenefitChain(case, [*filter(None, earlier), newest])


async def iter_earlier_entitlements(work: UnitOfWork, case: Case) -> AsyncIterator[tuple[Case, Entitlement]]:
    """Yield the benefits granted in earlier cases on the same application, each with its case, newest first."""
    for predecessor in reversed(case.registered.predecessors):
        entitlement = await work.find_aggregate(Entitlement, Entitlement.create_id(predecessor.application))
        if entitlement and not entitlement.annulled:
            yield await load_case(work, predecessor.application), entitlement


def _find_successor_id(link: ChainLink) -> UUID | None:
    if link.entitlement and link.entitlement.replaced_by:
        return link.entitlement.replaced_by
    cancelled = find_decision_cancelled_event(link.case)
    return cancelled.successor if cancelled else None


async def _find_link(work: UnitOfWork, application: UUID) -> ChainLink | None:
    try:
        return ChainLink(await load_case(work, application), await _find_entitlement(work, application))
    except UnknownApplication, EventDependencyMissing:
        return None


async def _find_entitlement(work: UnitOfWork, application: UUID) -> Entitlement | None:
    return await work.find_aggregate(Entitlement, Entitlement.create_id(application))
