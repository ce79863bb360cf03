"""HTTP routes that return a commission's decision on an application, the providers' budgets, and the budget commands."""

from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Request

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.benefits.entitlement.api import OfficialOrAuditorCaller
from services.commission.benefits.entitlement.budget import YearlyBudget
from services.commission.benefits.grant_budget.available_commands import offer_budget_commands
from services.commission.benefits.grant_budget.budget_list import (
    build_provider_budgets_response,
    load_granting_providers,
)
from services.commission.benefits.grant_budget.schemas import ProviderBudgetsResponse, VerdictResponse
from services.commission.benefits.grant_budget.verdict import build_verdict_response
from shared.case.loading import load_case
from shared.case.people.read_access import (
    READER_ROLES_BY_CASE_PART,
    CaseAccessScope,
    CasePart,
    can_read_case_part,
    require_may_read_case_part,
)
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.refusal import NotFound
from shared.web.access import allow_roles
from shared.web.available_commands import filter_available_commands
from shared.web.available_commands.schemas import AvailableCommandResponse
from shared.web.command_request import begin_unit_of_work_for_reading, log_data_access
from shared.web.language import RequestLanguage

router = APIRouter(prefix=COMMISSION_API_PREFIX)


@router.get("/applications/{application}/verdict", tags=["sittings"], summary="What the body decided on an application")
async def get_verdict(
    application: UUID,
    request: Request,
    caller: Annotated[Caller, Depends(allow_roles(*READER_ROLES_BY_CASE_PART[CasePart.SITTINGS]))],
    language: RequestLanguage,
) -> VerdictResponse:
    work = await begin_unit_of_work_for_reading(request, caller)
    case = await load_case(work, application)
    require_may_read_case_part(caller, CasePart.SITTINGS, CaseAccessScope(case.registered.provider))
    verdict = await build_verdict_response(work, case, language)
    await log_data_access(request, caller, [application])
    return verdict


@router.get("/budgets", tags=["budgets"], summary="The budgets of my providers; for an operator, which are set")
async def list_budgets(
    request: Request,
    caller: Annotated[Caller, Depends(allow_roles(*READER_ROLES_BY_CASE_PART[CasePart.PAYMENTS], Role.OPERATOR))],
    language: RequestLanguage,
) -> list[ProviderBudgetsResponse]:
    work = await begin_unit_of_work_for_reading(request, caller)
    holders = (await load_granting_providers(work)).values()
    readable = {
        holder.code for holder in holders if can_read_case_part(caller, CasePart.PAYMENTS, CaseAccessScope(holder.code))
    }
    listed = [holder for holder in holders if holder.code in readable or caller.has_role(Role.OPERATOR)]
    await work.prefetch_events((), [YearlyBudget.create_id(h.code, year) for h in listed for year in h.years])
    return [await build_provider_budgets_response(work, h, language, with_amounts=h.code in readable) for h in listed]


@router.get("/budgets/{provider}/commands", tags=["commands"], summary="Commands available to me for these budgets")
async def list_budget_commands(
    provider: str, request: Request, caller: OfficialOrAuditorCaller
) -> list[AvailableCommandResponse]:
    require_may_read_case_part(caller, CasePart.PAYMENTS, CaseAccessScope(provider))
    holder = (await load_granting_providers(await begin_unit_of_work_for_reading(request, caller))).get(provider)
    if holder is None:
        raise NotFound
    return await filter_available_commands(request, offer_budget_commands(provider, holder.years), zone=holder.zone)
