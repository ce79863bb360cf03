"""Works out what a chain would be without the raises that no second official has confirmed."""

from dataclasses import replace
from decimal import Decimal

from services.commission.benefits.confirmation.handlers import load_confirmation_request
from services.commission.benefits.confirmation.unconfirmed_grants import find_unconfirmed_grants
from services.commission.benefits.entitlement.case_balance import CaseBalance
from services.commission.benefits.entitlement.chain_balance import calculate_debt
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.monthly_sums import ZERO, MonthlySums, add, deduct
from services.commission.benefits.entitlement.succession import iter_earlier_entitlements
from shared.case.case import Case
from shared.kernel.commands.unit_of_work import UnitOfWork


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


async def is_raise_waiting(work: UnitOfWork, case: Case) -> bool:
    """A rejected request does not wait, because nobody can confirm it."""
    entry = (await find_unconfirmed_grants(work, case, ["raise"])).get(case.application)
    return entry is not None and (await load_confirmation_request(work, entry.request)).state == "waiting"


async def sum_debt_behind_raise(work: UnitOfWork, case: Case, entitlement: Entitlement) -> Decimal:
    """Return by how much the unconfirmed raises have lowered the chain's debt. Pass its newest grant."""
    waiting = await find_unconfirmed_raise(work, case, entitlement)
    chain = [*reversed([one async for _, one in iter_earlier_entitlements(work, case)]), entitlement]
    unraised = calculate_debt(list(map(_revive_lapsed_write_offs, chain)), deduct(entitlement.granted_sums, waiting))
    return max(unraised - calculate_debt([one.balance for one in chain]), ZERO)


def _revive_lapsed_write_offs(entitlement: Entitlement) -> CaseBalance:
    balance = entitlement.balance
    lapsed = (write_off.lapsed for write_off in entitlement.entered_write_offs.values())
    return replace(balance, write_offs=add(balance.write_offs, *lapsed))
