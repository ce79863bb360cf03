"""The route with which an applicant or an official reads a benefit month by month."""

from datetime import date
from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Request

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.benefits.entitlement.chain import load_chain
from services.commission.benefits.entitlement.payout import load_debt_hold, plan_payout
from services.commission.benefits.entitlement.unconfirmed_raises import find_unconfirmed_raise
from services.commission.payments.balance.schemas import BenefitBalance
from services.commission.payments.balance.table import build_balance_table
from shared.case.loading import load_case
from shared.case.people.read_access import (
    READER_ROLES_BY_CASE_PART,
    CaseAccessScope,
    CasePart,
    require_may_read_case_part,
)
from shared.case.people.representation import can_act_for_applicant
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.refusal import NotFound
from shared.web.access import allow_roles
from shared.web.command_request import (
    begin_unit_of_work_for_reading,
    log_data_access,
)
from shared.web.language import RequestLanguage

BalanceReader = Annotated[Caller, Depends(allow_roles(*READER_ROLES_BY_CASE_PART[CasePart.PAYMENTS], Role.APPLICANT))]

router = APIRouter(prefix=COMMISSION_API_PREFIX, tags=["payments"])


@router.get("/applications/{application}/balance", summary="What was granted, sent, withheld and is owed, by month")
async def get_benefit_balance(
    application: UUID, request: Request, caller: BalanceReader, language: RequestLanguage
) -> BenefitBalance:
    """Covers all cases of the application. The applicant sees a decision once its case has ended."""
    work = await begin_unit_of_work_for_reading(request, caller)
    case = await load_case(work, application)
    is_applicant = can_act_for_applicant(case, caller, work.now)
    if not is_applicant:
        require_may_read_case_part(caller, CasePart.PAYMENTS, CaseAccessScope(case.registered.provider))
        await log_data_access(request, caller, [application])
    case.require_not_erased()
    grants = [grant for grant in (await load_chain(work, case)).grants if grant[0].progress.ended or not is_applicant]
    if not grants:
        raise NotFound
    waiting = await find_unconfirmed_raise(work, *grants[-1])
    payout = await plan_payout(work, *grants[-1], date.max)
    hold = await load_debt_hold(work, case) if any(entitlement.overpaid_amount for _, entitlement in grants) else None
    return build_balance_table(case.registered.number, grants, waiting, payout, hold, language)
