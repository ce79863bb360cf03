"""Sets a provider's yearly budget."""

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.benefits.entitlement.budget import YearlyBudget
from services.commission.benefits.entitlement.commands import SetBudget
from services.commission.benefits.entitlement.handlers import BudgetYear
from services.commission.benefits.grant_budget.budget import record_earlier_grants_in_budget
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

router = CommandRouter(prefix=COMMISSION_API_PREFIX + "/budgets/{provider}/{year}", tags=["budgets"])


@router.command("", "Set a provider's budget for a year", roles=[Role.HEAD], method="PUT")
async def set_budget(
    work: UnitOfWork, acting: ActorContext, provider: str, year: BudgetYear, command: SetBudget
) -> str:
    acting.caller.require_service_provider_role(Role.HEAD, provider=provider)
    acting.set_actor_role(work, Role.HEAD, provider=provider)
    stream = YearlyBudget.create_id(provider, year)
    budget = await work.find_aggregate(YearlyBudget, stream)
    is_first_amount = budget is None or budget.awaits_amount
    if budget:
        budget.change_budget_amount(command.amount, acting.account, work.now)
    else:
        budget = YearlyBudget(provider, year, f"{command.amount:.2f}", acting.account, work.now)
    work.save_aggregate(budget)
    if is_first_amount:
        await record_earlier_grants_in_budget(work, provider, budget)
    return stream
