"""The route with which an applicant or an official reads a benefit month by month."""

from uuid import UUID

from fastapi import APIRouter, Request

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.benefits.entitlement.chain import load_chain
from services.commission.benefits.entitlement.payout import find_unconfirmed_raise
from services.commission.payments.balance.schemas import BenefitBalance
from services.commission.payments.balance.table import build_balance_table
from shared.case.people.representation import can_act_for_applicant
from shared.refusal import NotFound
from shared.web.hearing_routes import CallerAllowedToReadDecisions, open_case_to_read_decision
from shared.web.language import RequestLanguage

router = APIRouter(prefix=COMMISSION_API_PREFIX, tags=["payments"])


@router.get("/applications/{application}/balance", summary="What was granted, sent, withheld and is owed, by month")
async def get_benefit_balance(
    application: UUID, request: Request, caller: CallerAllowedToReadDecisions, language: RequestLanguage
) -> BenefitBalance:
    """Covers all cases of the application. The applicant sees a decision once its case has ended."""
    work, case = await open_case_to_read_decision(request, caller, application)
    grants = (await load_chain(work, case)).grants
    if can_act_for_applicant(case, caller, work.now):
        grants = [grant for grant in grants if grant[0].progress.ended]
    if not grants:
        raise NotFound
    waiting = await find_unconfirmed_raise(work, *grants[-1])
    return build_balance_table(case.registered.number, grants, waiting, language)
