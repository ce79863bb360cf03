"""Enters the head's demand into the balance of a contract or a benefit, and takes it out again."""

from uuid import UUID

from services.commission.benefits.entitlement.chain import BenefitChain, load_chain
from services.commission.benefits.entitlement.earlier_grants import claim_coverage
from services.commission.benefits.entitlement.forfeits import forfeit_from_benefit, lift_forfeit_in_chain
from services.commission.benefits.entitlement.grant_coverage import load_coverage
from services.commission.benefits.entitlement.recipient import ReasonToStopBenefits
from services.commission.benefits.entitlement.stop_rules import is_chain_stopped_by
from services.commission.benefits.entitlement.updates import (
    reapply_reasons_to_stop_benefit,
    save_entitlement_and_budget_on_exit,
    stop_chain,
)
from services.commission.benefits.stop.handlers import resume_chain
from services.commission.payments.contract.forfeits import forfeit_from_contracts, lift_forfeit_from_contracts
from services.commission.payments.demand.refusals import DemandNotAwaitingLifting
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.money.demands import Demand, find_demand
from shared.contracts.demands import DemandApplied
from shared.kernel.commands.unit_of_work import UnitOfWork


async def apply_demand(work: UnitOfWork, case: Case, demand: Demand) -> None:
    by = demand.event.author
    assert by, "only the head makes a demand"
    if case.procedure.gives:
        chain = await load_chain(work, case)
        if (stop := _find_stop(demand, by)) and is_chain_stopped_by(chain, stop):
            await stop_chain(work, chain, stop, is_heard=True)
        amount = await forfeit_from_benefit(work, chain, demand.id, demand.sum, by)
    else:
        amount = await forfeit_from_contracts(work, case, demand.id, demand.sum, by)
    applied = DemandApplied(happened_at=work.now, demand=demand.id, sum=f"{amount:.2f}")
    work.record_integration_event(case.subject, applied)


async def lift_demand(work: UnitOfWork, application: UUID, demand_id: UUID, by: UUID) -> str:
    """Raises DemandNotAwaitingLifting, or one of the obstacles to a ruling."""
    case = await load_case(work, application)
    demand = find_demand(case, demand_id)
    if case.is_erased or demand is None or not demand.awaits_lifting:
        raise DemandNotAwaitingLifting
    if case.procedure.gives:
        await _lift_from_benefit(work, await load_chain(work, case), demand, by)
    else:
        await lift_forfeit_from_contracts(work, case, demand.id, by)
    lifted = DemandApplied(happened_at=work.now, demand=demand.id, sum=f"{demand.sum:.2f}", is_lifted=True)
    work.record_integration_event(case.subject, lifted)
    return case.subject


async def _lift_from_benefit(work: UnitOfWork, chain: BenefitChain, demand: Demand, by: UUID) -> None:
    if chain.entitlements:
        before = await load_coverage(work, *chain.grants[-1])
        async with save_entitlement_and_budget_on_exit(work, chain.entitlements[-1]):
            lift_forfeit_in_chain(chain.entitlements, demand.id, by, work.now)
        await reapply_reasons_to_stop_benefit(work, *chain.grants[-1])
        if chain.entitlements[-1].balance.refund:
            await claim_coverage(work, *chain.grants[-1], before)
    if stop := _find_stop(demand, by):
        await resume_chain(work, chain, stop, chain.case.registered.number)


def _find_stop(demand: Demand, by: UUID) -> ReasonToStopBenefits | None:
    since = demand.intent.stop_since
    return ReasonToStopBenefits(demand.intent.ground, since, by) if since else None
