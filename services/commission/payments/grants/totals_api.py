"""The route that counts the grants of all calls, for an office's overview."""

from fastapi import APIRouter, Request

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.benefits.entitlement.api import OfficialOrAuditorCaller
from services.commission.benefits.grant_budget.calls import load_latest_call_definitions
from services.commission.payments.grants.queries import fetch_stage_totals
from services.commission.payments.grants.schemas import CallGrantTotals
from shared.case.money.payment_details import pays_by_contract
from shared.case.people.read_access import CaseAccessScope, CasePart, can_read_case_part
from shared.web.command_request import begin_unit_of_work_for_reading
from shared.web.language import RequestLanguage

router = APIRouter(prefix=COMMISSION_API_PREFIX, tags=["payments"])


@router.get("/grant-totals", summary="The grants by stage of my providers' calls that have any, the latest call first")
async def list_grant_totals(
    request: Request, caller: OfficialOrAuditorCaller, language: RequestLanguage
) -> list[CallGrantTotals]:
    work, found = await begin_unit_of_work_for_reading(request, caller), []
    for call in sorted((await load_latest_call_definitions(work)).values(), key=lambda one: one.opens, reverse=True):
        procedure = call.edition.procedure
        provider = procedure.provider.code
        if not (
            pays_by_contract(procedure) and can_read_case_part(caller, CasePart.PAYMENTS, CaseAccessScope(provider))
        ):
            continue
        totals = await fetch_stage_totals(work, call, language)
        if any(total.count for total in totals):
            title = getattr(procedure.title, language)
            found.append(
                CallGrantTotals(
                    key="/".join(call.key), provider=provider, title=title, closes=call.closes, totals=totals
                )
            )
    return found
