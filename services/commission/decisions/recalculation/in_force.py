"""Says whether a case's benefit can be changed now."""

from services.commission.benefits.entitlement.chain import load_chain
from services.commission.decisions.recalculation.corrected_index import apply_corrected_index
from shared.case.case import Case
from shared.case.disputes.revocation import is_grant_revoked
from shared.case.money.payment_status import get_granted_benefit
from shared.case.money.recalculations import list_calculations_in_force
from shared.case.successors import find_decision_cancelled_event, find_grant_replaced_event
from shared.kernel.commands.unit_of_work import UnitOfWork


async def is_benefit_in_force(work: UnitOfWork, case: Case) -> bool:
    """The benefit of a cancelled decision is in force again once its successor has ended without a grant."""
    if get_granted_benefit(case) is None or case.is_erased or find_grant_replaced_event(case):
        return False
    cases = [case]
    if find_decision_cancelled_event(case):
        cases = [link.case for link in (await load_chain(work, case)).links]
        if not cases[-1].progress.ended or find_decision_cancelled_event(cases[-1]):
            return False
    return not any(map(is_grant_revoked, cases))


async def has_recalculable_benefit(work: UnitOfWork, case: Case) -> bool:
    gives = get_granted_benefit(case)
    if gives is None or not await is_benefit_in_force(work, case):
        return False
    if gives.schedule is None:
        return await apply_corrected_index(work, case, gives) is not None
    return bool(list_calculations_in_force(case))
