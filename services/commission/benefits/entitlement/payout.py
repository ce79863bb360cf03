"""Decides what a payment sends: all that is due, less an unconfirmed raise and less what is withheld for debts."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import NamedTuple
from uuid import UUID

from services.commission.benefits.confirmation.unconfirmed_grants import require_grant_confirmed
from services.commission.benefits.entitlement.chain import load_chain
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.monthly_sums import ZERO, MonthlySums, add, deduct, take, total
from services.commission.benefits.entitlement.unconfirmed_raises import (
    find_unconfirmed_raise,
    is_raise_waiting,
    sum_debt_behind_raise,
)
from services.commission.benefits.entitlement.updates import (
    load_benefit_recipients,
    save_entitlement_and_budget_on_exit,
)
from shared.case.case import Case
from shared.case.collection import DebtHold, find_debt_hold
from shared.case.loading import load_case
from shared.case.money.payment_status import is_granted_in_kind, withholds_debts
from shared.case.successors import get_ids_of_case_and_predecessors, get_original_application_id
from shared.kernel.commands.unit_of_work import UnitOfWork


class Debt(NamedTuple):
    case: Case
    amount: Decimal


class Withholding(NamedTuple):
    """The sums that settle the debt in the case with this id and number."""

    application: UUID
    number: str
    sums: dict[date, Decimal]


@dataclass(frozen=True, slots=True)
class PayoutSums:
    """A payment sends `sums`, which include the `refund`.

    What is `postponed` stays due. It would be withheld, were it not for a raise that waits for a second official.
    """

    sums: MonthlySums
    refund: MonthlySums
    withholdings: Sequence[Withholding]
    postponed: Sequence[Withholding]

    @property
    def is_empty(self) -> bool:
        return not (self.sums or self.withholdings)

    @property
    def sent(self) -> Decimal:
        return total(self.sums)

    @property
    def withheld(self) -> Decimal:
        return sum((total(withholding.sums) for withholding in self.withholdings), ZERO)


@dataclass(frozen=True, slots=True)
class Payout(PayoutSums):
    """A payment of what is due by `until`."""

    case: Case
    entitlement: Entitlement
    until: date

    @property
    def is_in_kind(self) -> bool:
        return is_granted_in_kind(self.case) and not self.refund

    def copy_sums(self) -> PayoutSums:
        """Return what a pay list keeps of the payment after releasing its case."""
        return PayoutSums(self.sums, self.refund, self.withholdings, self.postponed)


async def plan_payout(
    work: UnitOfWork, case: Case, entitlement: Entitlement, until: date, others: Sequence[PayoutSums] = ()
) -> Payout:
    """`others` are the earlier lines of the same pay list, which may already settle a debt."""
    waiting = await find_unconfirmed_raise(work, case, entitlement)
    gaps, refund = entitlement.balance.select_payable(until, waiting)
    if refund and is_granted_in_kind(case):  # Money and goods are recorded apart.
        gaps = {}
    if not (gaps and withholds_debts(case, entitlement.gives)):
        return Payout(add(gaps, refund), refund, (), (), case, entitlement, until)
    owed, lowered = await _load_collectable_debts(work, case)
    withholdings = _take_for_debts(gaps, owed, [one for other in others for one in other.withholdings])
    gaps = deduct(gaps, add(*(one.sums for one in withholdings)))
    postponed = _take_for_debts(gaps, lowered, [one for other in others for one in other.postponed])
    gaps = deduct(gaps, add(*(one.sums for one in postponed)))
    return Payout(add(gaps, refund), refund, withholdings, postponed, case, entitlement, until)


def describe_payouts(payouts: Sequence[PayoutSums]) -> dict[str, str]:
    """Return the sums that a form shows before these payments are recorded."""
    values = {"total": f"{sum(payout.sent for payout in payouts):.2f}"}
    if withheld := sum(payout.withheld for payout in payouts):
        values["withheld"] = f"{withheld:.2f}"
    return values


async def require_more_than_raise_due(work: UnitOfWork, payout: Payout) -> None:
    """Raises RaiseNotConfirmed."""
    if payout.is_empty and payout.entitlement.get_months_due_for_payment(payout.until):
        for application in (payout.case.application, *(one.application for one in payout.postponed)):
            await require_grant_confirmed(work, await load_case(work, application))


async def withhold_for_debts(
    work: UnitOfWork, case: Case, entitlement: Entitlement, withholdings: Iterable[Withholding], by: UUID
) -> None:
    for application, number, sums in withholdings:
        debtor = await work.load_aggregate(Entitlement, Entitlement.create_id(application))
        async with save_entitlement_and_budget_on_exit(work, debtor):
            debtor.recover_debt(total(sums), case.registered.number, by, work.now)
        async with save_entitlement_and_budget_on_exit(work, entitlement):
            entitlement.withhold_payment(sums, number, by, work.now)


async def load_debt_hold(work: UnitOfWork, case: Case) -> DebtHold | None:
    return find_debt_hold([link.case for link in (await load_chain(work, case)).links], work.now)


async def _load_collectable_debts(work: UnitOfWork, case: Case) -> tuple[list[Debt], list[Debt]]:
    """Return the applicant's debts under this procedure, and the sums that unconfirmed raises have taken off them.

    Both include the cases under an earlier act, and start with the oldest.
    """
    debtors_by_application = defaultdict(list)
    for indebted, debtor in await _load_cases_that_may_owe(work, case):
        debtors_by_application[get_original_application_id(indebted)].append((indebted, debtor))
    owed = []
    lowered = []
    for debtors in debtors_by_application.values():
        debts = [Debt(indebted, debtor.overpaid_amount) for indebted, debtor in debtors]
        debts.append(await _load_debt_behind_raise(work, debtors))
        if any(debt.amount for debt in debts):
            *collectable, behind_raise = _leave_out_held(debts, await load_debt_hold(work, debtors[0][0]))
            owed += collectable
            lowered.append(behind_raise)
    return owed, lowered


async def _load_debt_behind_raise(work: UnitOfWork, debtors: Sequence[tuple[Case, Entitlement]]) -> Debt:
    for indebted, debtor in debtors:
        if debtor.changes_by_officials and await is_raise_waiting(work, indebted):
            newest = (await load_chain(work, indebted, debtor)).grants[-1]
            # A quashed reduction's debt is disputed until the undoing, so it would not have been withheld.
            return Debt(newest[0], await sum_debt_behind_raise(work, *newest, counts_undoings=False))
    return Debt(debtors[0][0], ZERO)


def _leave_out_held(debts: Iterable[Debt], hold: DebtHold | None) -> Iterator[Debt]:
    """The held sum comes off the first debts."""
    held = hold.sum if hold else ZERO
    for debt in debts:
        part = min(held, debt.amount)
        held -= part
        yield debt._replace(amount=debt.amount - part)


async def _load_cases_that_may_owe(work: UnitOfWork, case: Case) -> list[tuple[Case, Entitlement]]:
    applications = get_ids_of_case_and_predecessors(case)
    if mark := case.registered.applicant.mark:
        applications |= (await load_benefit_recipients(work, case.registered.provider, [mark]))[mark].applications
    await work.prefetch_events((), map(Entitlement.create_id, applications))
    found = []
    for application in applications:
        debtor = await work.find_aggregate(Entitlement, Entitlement.create_id(application))
        if debtor and (debtor.changes_by_officials or debtor.overpaid_amount):
            indebted = await load_case(work, application)
            # An erasure blanks a write-off, but not a debt that an early release stored unencrypted.
            if not indebted.is_erased and indebted.procedure.code == case.procedure.code:
                found.append((indebted, debtor))
    return sorted(found, key=lambda one: (one[0].applied_at, one[0].registered.number))


def _take_for_debts(gaps: MonthlySums, debts: Iterable[Debt], planned: Sequence[Withholding]) -> list[Withholding]:
    taken = []
    for indebted, amount in debts:
        if sums := take(
            gaps, amount - sum(total(one.sums) for one in planned if one.application == indebted.application)
        ):
            taken.append(Withholding(indebted.application, indebted.registered.number, sums))
            gaps = deduct(gaps, sums)
    return taken
