"""The route that says whether a new year has its budgets, and which payments of the old year are still open."""

from datetime import date
from typing import Annotated

from fastapi import APIRouter, Depends, Request

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.benefits.entitlement.budget import YearlyBudget
from services.commission.benefits.entitlement.handlers import BudgetYear
from services.commission.benefits.entitlement.payer import PayingProvider, load_payers
from services.commission.benefits.grant_budget.budget_list import load_granting_providers
from services.commission.payments.contract.projections import count_contract_tasks
from services.commission.payments.payment.new_year_schemas import NewYearBudget, NewYearMoney, OpenPayments
from services.commission.payments.payment.projections import query_payment_totals
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language
from shared.web.access import allow_roles
from shared.web.command_request import begin_unit_of_work_for_reading
from shared.web.language import RequestLanguage

router = APIRouter(prefix=COMMISSION_API_PREFIX, tags=["budgets"])


@router.get("/new-year/{year}", summary="The budgets that a year needs, and the payments still open before it")
async def get_money_of_new_year(
    year: BudgetYear,
    request: Request,
    caller: Annotated[Caller, Depends(allow_roles(Role.OPERATOR, Role.HEAD))],
    language: RequestLanguage,
) -> NewYearMoney:
    """An operator gets all providers, and a head their own."""

    def may_see(provider: str) -> bool:
        return caller.has_role(Role.OPERATOR) or caller.has_role(Role.HEAD, provider=provider)

    work = await begin_unit_of_work_for_reading(request, caller)
    granting = (await load_granting_providers(work)).values()
    active = {one.code: one for one in granting if may_see(one.code) and one.first_year and one.first_year <= year}
    await work.prefetch_events((), [YearlyBudget.create_id(code, year) for code in active])
    budgets = [
        NewYearBudget(
            provider=code,
            title=getattr(one.title, language),
            short_title=getattr(one.short_title, language),
            is_set=await _has_budget(work, code, year),
            is_required=one.is_required,
        )
        for code, one in active.items()
    ]
    payers = [payer for payer in (await load_payers(work)).values() if may_see(payer.code)]
    payments = [await _count_open_payments(work, payer, year, language) for payer in payers]
    shown = [one for one in payments if one.provider in active or one.benefits or one.contracts]
    return NewYearMoney(budgets=budgets, payments=shown)


async def _has_budget(work: UnitOfWork, provider: str, year: int) -> bool:
    budget = await work.find_aggregate(YearlyBudget, YearlyBudget.create_id(provider, year))
    return budget is not None and not budget.awaits_amount


async def _count_open_payments(work: UnitOfWork, payer: PayingProvider, year: int, language: Language) -> OpenPayments:
    totals = await query_payment_totals(work.store, payer.code, date(year - 1, 12, 31))
    return OpenPayments(
        provider=payer.code,
        title=getattr(payer.title, language),
        short_title=getattr(payer.short_title, language),
        benefits=totals["due"] + totals["goods"],
        held=totals["unbanked"] + totals["returned"],
        contracts=sum((await count_contract_tasks(work.store, payer.code)).values()),
    )
