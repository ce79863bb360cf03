"""The HTTP route with which the head and the auditor review where a provider's money went."""

from typing import Annotated

from fastapi import APIRouter, Depends, Query, Request, Response

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.benefits.entitlement.payer import load_payer
from services.commission.payments.oversight.projections import wait_until_review_is_current
from services.commission.payments.oversight.schemas import PaymentReviewResponse, build_review_of_suspicious_payments
from shared.case.people.read_access import (
    READER_ROLES_BY_CASE_PART,
    CaseAccessScope,
    CasePart,
    require_may_read_case_part,
)
from shared.identity.tokens import Caller
from shared.web.access import allow_roles
from shared.web.command_request import begin_unit_of_work_for_reading, log_data_access
from shared.web.language import RequestLanguage
from shared.web.load_shedding import ConcurrencyLimit
from shared.web.read_your_writes import STALE_READ_HEADER

PAYMENT_REVIEW_CONCURRENCY_LIMIT = ConcurrencyLimit(2, retry_after_seconds=10)

router = APIRouter(prefix=COMMISSION_API_PREFIX, tags=["payments"])
HeadOrAuditorCaller = Annotated[Caller, Depends(allow_roles(*READER_ROLES_BY_CASE_PART[CasePart.PAYMENT_REVIEW]))]


@router.get(
    "/payments/{provider}/review",
    summary="Changed accounts, months that were paid repeatedly, and accounts shared by several recipients",
    dependencies=[Depends(PAYMENT_REVIEW_CONCURRENCY_LIMIT)],
)
async def review_payments(
    provider: str,
    request: Request,
    response: Response,
    caller: HeadOrAuditorCaller,
    language: RequestLanguage,
    page: Annotated[int, Query(ge=1, le=100_000)] = 1,
) -> PaymentReviewResponse:
    require_may_read_case_part(caller, CasePart.PAYMENT_REVIEW, CaseAccessScope(provider))
    work = await begin_unit_of_work_for_reading(request, caller)
    payer = await load_payer(work, provider)
    if not await wait_until_review_is_current(work):
        response.headers[STALE_READ_HEADER] = "true"
    review = await build_review_of_suspicious_payments(work, payer.code, page, language)
    await log_data_access(request, caller, review.list_applications())
    return review
