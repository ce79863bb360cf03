"""Routes to read the commands about money that wait for a second official."""

from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Query, Request

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.benefits.confirmation.domain import ConfirmationRequest
from services.commission.benefits.confirmation.handlers import load_confirmation_queue, load_confirmation_request
from services.commission.benefits.entitlement.payer import load_payer
from services.commission.payments.payment.confirmation_schemas import (
    ConfirmationQueueResponse,
    ConfirmationResponse,
    build_confirmation_list_item,
    build_confirmation_response,
)
from shared.case.people.read_access import (
    READER_ROLES_BY_CASE_PART,
    CaseAccessScope,
    CasePart,
    require_may_read_case_part,
)
from shared.identity.tokens import Caller
from shared.kernel.store.access_log import share_reads
from shared.web.access import allow_roles
from shared.web.command_execution import get_service_node
from shared.web.command_request import (
    begin_unit_of_work_for_reading,
    log_data_access,
)
from shared.web.language import RequestLanguage

MAX_LISTED_CONFIRMATION_REQUESTS = 200

router = APIRouter(prefix=COMMISSION_API_PREFIX, tags=["confirmations"])
BankAccountReaderCaller = Annotated[Caller, Depends(allow_roles(*READER_ROLES_BY_CASE_PART[CasePart.BANK_ACCOUNTS]))]


@router.get("/payments/{provider}/confirmations", summary="The commands that wait for a second official")
async def list_confirmation_requests(
    provider: str, request: Request, caller: BankAccountReaderCaller, language: RequestLanguage
) -> ConfirmationQueueResponse:
    require_may_read_case_part(caller, CasePart.BANK_ACCOUNTS, CaseAccessScope(provider))
    work = await begin_unit_of_work_for_reading(request, caller)
    zone, queue = (await load_payer(work, provider)).zone, await load_confirmation_queue(work, provider)
    ids = [*list(queue.waiting)[:MAX_LISTED_CONFIRMATION_REQUESTS], *queue.rejected]
    await work.prefetch_events((), map(ConfirmationRequest.create_id, ids))
    items = [
        await build_confirmation_list_item(work, await load_confirmation_request(work, id), zone, language)
        for id in ids
    ]
    await log_data_access(request, caller, {item.application for item in items if item.application})
    return ConfirmationQueueResponse(
        count=len(queue.waiting),
        waiting=[item for item in items if item.state == "waiting"],
        rejected=[item for item in items if item.state == "rejected"],
    )


@router.get("/confirmations/{confirmation}", summary="What a queued command will do, with its payees")
async def get_confirmation_request(
    confirmation: UUID,
    request: Request,
    caller: BankAccountReaderCaller,
    language: RequestLanguage,
    page: Annotated[int, Query(ge=1)] = 1,
) -> ConfirmationResponse:
    async with share_reads(get_service_node(request).store.pool):
        work = await begin_unit_of_work_for_reading(request, caller)
        queued = await load_confirmation_request(work, confirmation)
        require_may_read_case_part(caller, CasePart.BANK_ACCOUNTS, CaseAccessScope(queued.proposal.provider))
        response = await build_confirmation_response(work, queued, page, language)
    applications = {response.application, *(line.application for line in response.lines)}
    await log_data_access(request, caller, filter(None, applications))
    return response
