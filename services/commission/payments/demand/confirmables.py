"""Lifting a demand releases money, so it waits for a second official."""

from uuid import UUID, uuid4

from services.commission.benefits.confirmation.confirmable import Confirmable, QueuedCommandDetails, rely_on_handler
from services.commission.benefits.confirmation.domain import ConfirmationRequest, Proposal
from services.commission.benefits.entitlement.payment_handlers import authorize_caller_as_executor
from services.commission.contract.account import build_confirmation_request
from services.commission.payments.demand.balance import lift_demand
from services.commission.payments.demand.commands import LiftDemand
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.money.demands import find_demand
from shared.contracts.demands import DemandWithdrawn
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language
from shared.web.commands import ActorContext


async def _lift_as_executor(
    work: UnitOfWork, acting: ActorContext, request: ConfirmationRequest, command: LiftDemand
) -> str:
    authorize_caller_as_executor(work, acting, request.proposal.provider)
    return await lift_demand(work, request.application, command.demand, acting.account)


async def _describe_lifting(
    work: UnitOfWork, request: ConfirmationRequest, command: LiftDemand, language: Language
) -> QueuedCommandDetails:
    case = await load_case(work, request.application)
    demand = find_demand(case, command.demand)
    assert demand
    withdrawal = demand.cancellation.body if demand.cancellation else None
    reason = {"reason": withdrawal.reason.text} if isinstance(withdrawal, DemandWithdrawn) else {}
    return {"which_demand": demand.describe(case, language), **reason}


DEMAND_LIFTING = Confirmable(
    kind="demand-lifting",
    command=LiftDemand,
    offered_as=("lift-demand",),
    run=_lift_as_executor,
    require_current=rely_on_handler,
    describe=_describe_lifting,
)


def build_lifting_request(work: UnitOfWork, case: Case, command: LiftDemand, author: UUID) -> ConfirmationRequest:
    proposal = Proposal(
        provider=case.registered.provider,
        kind=DEMAND_LIFTING.kind,
        target=f"{DEMAND_LIFTING.kind}:{command.demand}",
        application=case.application,
    )
    return build_confirmation_request(work, case, uuid4(), proposal, command, author)
