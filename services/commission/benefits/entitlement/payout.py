"""Decides what a payment sends: all that is due, less an unconfirmed raise and less what is withheld for debts."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import NamedTuple
from uuid import UUID

from services.commission.benefits.confirmation.handlers import load_confirmation_request
from services.commission.benefits.confirmation.unconfirmed_grants import (
    find_unconfirmed_grants,
    require_grant_confirmed,
)
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.monthly_sums import ZERO, MonthlySums, add, deduct, take, total
from services.commission.benefits.entitlement.succession import iter_earlier_entitlements
from services.commission.benefits.entitlement.updates import (
    load_benefit_recipients,
    save_entitlement_and_budget_on_exit,
)
from shared.case.case import Case
from shared.case.disputes.complaints import is_overpayment_debt_disputed
from shared.case.loading import load_case
from shared.case.money.payment_status import is_granted_in_kind
from shared.case.successors import get_ids_of_case_and_predecessors
from shared.kernel.commands.unit_of_work import UnitOfWork


class Withholding(NamedTuple):
    """The sums that settle the debt in this case."""

    case: Case
    debtor: Entitlement
    sums: dict[date, Decimal]


@dataclass(frozen=True, slots=True)
class Payout:
    """A payment of what is due by `until`. It sends `sums`, which include the `refund`."""

    case: Case
    entitlement: Entitlement
    until: date
    sums: MonthlySums
    refund: MonthlySums
    withholdings: Sequence[Withholding]

    @property
    def is_empty(self) -> bool:
        return not (self.sums or self.withholdings)

    @property
    def is_in_kind(self) -> bool:
        return is_granted_in_kind(self.case) and not self.refund

    @property
    def sent(self) -> Decimal:
        return total(self.sums)

    @property
    def withheld(self) -> Decimal:
        return sum((total(withholding.sums) for withholding in self.withholdings), ZERO)


async def plan_payout(
    work: UnitOfWork, case: Case, entitlement: Entitlement, until: date, others: Sequence[Payout] = ()
) -> Payout:
    """`others` are the earlier lines of the same pay list, which may already settle a debt."""
    waiting = await find_unconfirmed_raise(work, case, entitlement)
    gaps, refund = entitlement.balance.select_payable(until, waiting)
    if refund and is_granted_in_kind(case):  # Money and goods are recorded apart.
        gaps = {}
    withholdings = []
    if gaps and withholds_debts(case, entitlement):
        for indebted, debtor in await _load_undisputed_debts(work, case):
            planned = sum(total(one.sums) for other in others for one in other.withholdings if one.debtor is debtor)
            if sums := take(gaps, debtor.overpaid_amount - planned):
                withholdings.append(Withholding(indebted, debtor, sums))
                gaps = deduct(gaps, sums)
    return Payout(case, entitlement, until, add(gaps, refund), refund, withholdings)


def describe_payouts(payouts: Sequence[Payout]) -> dict[str, str]:
    """Return the sums that a form shows before these payments are recorded."""
    values = {"total": f"{sum(payout.sent for payout in payouts):.2f}"}
    if withheld := sum(payout.withheld for payout in payouts):
        values["withheld"] = f"{withheld:.2f}"
    return values


async def require_more_than_raise_due(work: UnitOfWork, payout: Payout) -> None:
    """Raises RaiseNotConfirmed."""
    if payout.is_empty and payout.entitlement.get_months_due_for_payment(payout.until):
        await require_grant_confirmed(work, payout.case)


async def withhold_for_debts(work: UnitOfWork, payout: Payout, by: UUID) -> None:
    for case, debtor, sums in payout.withholdings:
        async with save_entitlement_and_budget_on_exit(work, debtor):
            debtor.recover_debt(total(sums), payout.case.registered.number, by, work.now)
        async with save_entitlement_and_budget_on_exit(work, payout.entitlement):
            payout.entitlement.withhold_payment(sums, case.registered.number, by, work.now)


def withholds_debts(case: Case, entitlement: Entitlement) -> bool:
    recovery = case.procedure.gives.recovery if case.procedure.gives else None
    return bool(recovery and recovery.withheld and entitlement.gives.every) and not is_granted_in_kind(case)


async def find_unconfirmed_raise(work: UnitOfWork, case: Case, entitlement: Entitlement) -> MonthlySums:
    """Return what each month would lose if the chain's unconfirmed raises were taken back.

    A request of an earlier release does not say which raises it covers, so all of its case count. A successor that
    gives another benefit may hold a raise in any month, so all of it waits.
    """
    if not (requests := await find_unconfirmed_grants(work, case, ["raise"])):
        return {}
    earlier = [one async for _, one in iter_earlier_entitlements(work, case)]
    waiting: MonthlySums = {}
    for member in (*reversed(earlier), entitlement):
        confirmed_version = None
        if entry := requests.get(member.application):
            if member.gives.what != entitlement.gives.what:
                return entitlement.granted_sums
            confirmed_version = (await load_confirmation_request(work, entry.request)).proposal.confirmed_version
        waiting = member.sum_unconfirmed_raises(waiting, confirmed_version)
    return waiting


async def _load_undisputed_debts(work: UnitOfWork, case: Case) -> list[tuple[Case, Entitlement]]:
    """Return the applicant's indebted cases of this procedure, also under an earlier act, oldest first."""
    applications = get_ids_of_case_and_predecessors(case)
    if mark := case.registered.applicant.mark:
        applications |= (await load_benefit_recipients(work, case.registered.provider, [mark]))[mark].applications
    await work.prefetch_events((), map(Entitlement.create_id, applications))
    debts = []
    for application in applications:
        debtor = await work.find_aggregate(Entitlement, Entitlement.create_id(application))
        if debtor and debtor.overpaid_amount:
            indebted = await load_case(work, application)
            # An erasure blanks a write-off, but not a debt that an early release stored unencrypted.
            is_collectable = not (indebted.is_erased or is_overpayment_debt_disputed(indebted))
            if is_collectable and indebted.procedure.code == case.procedure.code:
                debts.append((indebted, debtor))
    return sorted(debts, key=lambda debt: (debt[0].applied_at, debt[0].registered.number))
