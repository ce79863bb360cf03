"""Works out what a chain would be without the raises that no second official has confirmed."""

from decimal import Decimal

from services.commission.benefits.confirmation.handlers import load_confirmation_request
from services.commission.benefits.confirmation.unconfirmed_grants import find_unconfirmed_grants
from services.commission.benefits.entitlement.chain import iter_earlier_entitlements
from services.commission.benefits.entitlement.chain_balance import calculate_added_debt
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.monthly_sums import MonthlySums, add, deduct
from shared.case.case import Case
from shared.kernel.commands.unit_of_work import UnitOfWork


async def find_unconfirmed_raise(
    work: UnitOfWork, case: Case, entitlement: Entitlement, *, counts_undoings: bool = True
) -> MonthlySums:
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
        for change in member.changes_by_officials:
            waiting = deduct(waiting, deduct(change.before, change.after))
            is_unconfirmed = confirmed_version is not None and change.version >= confirmed_version
            if is_unconfirmed and (counts_undoings or not change.is_undoing):
                waiting = add(waiting, deduct(change.after, change.before))
    return waiting


async def is_raise_waiting(work: UnitOfWork, case: Case) -> bool:
    """A rejected request does not wait, because nobody can confirm it."""
    entry = (await find_unconfirmed_grants(work, case, ["raise"])).get(case.application)
    return entry is not None and (await load_confirmation_request(work, entry.request)).state == "waiting"


async def sum_debt_behind_raise(
    work: UnitOfWork, case: Case, entitlement: Entitlement, *, counts_undoings: bool = True
) -> Decimal:
    """Return by how much the unconfirmed raises have lowered the chain's debt. Pass its newest grant."""
    waiting = await find_unconfirmed_raise(work, case, entitlement, counts_undoings=counts_undoings)
    earlier = [one.balance async for _, one in iter_earlier_entitlements(work, case)]
    return calculate_added_debt([*reversed(earlier), entitlement.balance], deduct(entitlement.granted_sums, waiting))
