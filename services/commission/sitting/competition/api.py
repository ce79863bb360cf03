"""Routes to read a competition's points and ranking, and a call's budget."""

from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Request

from services.commission.access import (
    COMMISSION_API_PREFIX,
    SittingParticipantCaller,
    SittingViewerCaller,
)
from services.commission.benefits.grant_budget.call_budget import CallBudget
from services.commission.benefits.grant_budget.calls import (
    CallForApplicationsKey,
    LatestCallDefinition,
    load_call_budget,
    load_latest_call_definition,
    load_latest_call_definitions,
)
from services.commission.sitting.access import load_sitting_for_reader
from services.commission.sitting.competition import queries
from services.commission.sitting.competition.schemas import (
    CallLineResponse,
    CallMoneyResponse,
    OwnPointsResponse,
    RankingResponse,
)
from shared.case.money.payment_details import pays_by_contract
from shared.case.people.read_access import (
    READER_ROLES_BY_CASE_PART,
    CaseAccessScope,
    CasePart,
    can_read_case_part,
    require_may_read_case_part,
)
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.web.access import allow_roles
from shared.web.command_request import begin_unit_of_work_for_reading, log_data_access
from shared.web.language import RequestLanguage

router = APIRouter(prefix=COMMISSION_API_PREFIX, tags=["competitions"])
CallBudgetReaderCaller = Annotated[Caller, Depends(allow_roles(*READER_ROLES_BY_CASE_PART[CasePart.PAYMENTS]))]


@router.get("/sittings/{sitting}/points", summary="The agenda of a competition, with my own points")
async def get_own_points(
    sitting: UUID, request: Request, caller: SittingParticipantCaller, language: RequestLanguage
) -> OwnPointsResponse:
    work = await begin_unit_of_work_for_reading(request, caller)
    loaded_sitting, _ = await load_sitting_for_reader(work, sitting, caller)
    response = await queries.load_points_given_by_caller(work, loaded_sitting, caller.account, language)
    await log_data_access(request, caller, [item.application for item in response.items])
    return response


@router.get("/sittings/{sitting}/ranking", summary="The ranking of a competition, with the call's money")
async def get_ranking(
    sitting: UUID, request: Request, caller: SittingViewerCaller, language: RequestLanguage
) -> RankingResponse:
    work = await begin_unit_of_work_for_reading(request, caller)
    loaded_sitting, body = await load_sitting_for_reader(work, sitting, caller)
    today = loaded_sitting.to_local_date(work.now)
    is_secretary = caller.has_role(Role.SECRETARY) and body.is_secretary(caller.account, today)
    response = await queries.load_ranking(work, loaded_sitting, body, language, is_secretary=is_secretary)
    await log_data_access(request, caller, [row.application for row in response.rows])
    return response


@router.get("/calls", summary="My providers' calls that are ranked by points or state money, the latest first")
async def list_calls(
    request: Request, caller: CallBudgetReaderCaller, language: RequestLanguage, contracts: bool = False
) -> list[CallMoneyResponse]:
    """With `contracts`, list instead the calls whose grants are paid by contract."""
    work = await begin_unit_of_work_for_reading(request, caller)
    calls = [
        current
        for current in (await load_latest_call_definitions(work)).values()
        if _is_listed(current, contracts)
        and can_read_case_part(caller, CasePart.PAYMENTS, CaseAccessScope(current.edition.procedure.provider.code))
    ]
    await work.prefetch_events((), [CallBudget.create_id(*current.key) for current in calls])
    return [
        queries.build_call_for_applications_budget_response(current, await load_call_budget(work, current), language)
        for current in sorted(calls, key=lambda current: current.opens, reverse=True)
    ]


def _is_listed(current: LatestCallDefinition, contracts: bool) -> bool:
    procedure = current.edition.procedure
    return pays_by_contract(procedure) if contracts else bool(current.call.tenge or procedure.scores)


@router.get("/calls/{act}/{procedure}/{call}", summary="What is free of a call's money, and who is next in line")
async def get_call_line(
    act: str, procedure: str, call: str, request: Request, caller: CallBudgetReaderCaller, language: RequestLanguage
) -> CallLineResponse:
    """Return the remaining budget of a call for applications, and its waiting list."""
    work = await begin_unit_of_work_for_reading(request, caller)
    current = await load_latest_call_definition(work, CallForApplicationsKey(f"{act}/{procedure}", call))
    require_may_read_case_part(caller, CasePart.PAYMENTS, CaseAccessScope(current.edition.procedure.provider.code))
    response = await queries.load_competition_budget_and_waiting_list(work, current, language)
    await log_data_access(request, caller, [entry.application for entry in response.line])
    return response
