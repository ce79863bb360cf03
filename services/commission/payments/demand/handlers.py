"""The command with which an executor lifts a demand."""

from uuid import UUID

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.benefits.confirmation.handlers import queue_if_effective
from services.commission.payments.demand.commands import LiftDemand
from services.commission.payments.demand.confirmables import DEMAND_LIFTING, build_lifting_request
from shared.case.loading import load_case
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

router = CommandRouter(prefix=COMMISSION_API_PREFIX, tags=["payments"])


@router.command(
    "/applications/{application}/demand-liftings",
    "Take a withdrawn or quashed demand out of the balance",
    roles=[Role.EXECUTOR],
    status_code=201,
)
async def lift_cancelled_demand(work: UnitOfWork, acting: ActorContext, application: UUID, command: LiftDemand) -> str:
    case = await load_case(work, application)
    request = build_lifting_request(work, case, command, acting.account)
    await queue_if_effective(work, lambda within: DEMAND_LIFTING.run(within, acting, request, command), request)
    return case.subject
