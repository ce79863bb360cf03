"""The route from which `reglament verify` learns what the journal leaves to officials."""

from fastapi import APIRouter, Request

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.payments.journal.projections import COUNT_UNSETTLED_SQL, JOURNAL_TABLES
from services.commission.payments.journal.schemas import UnsettledCasesResponse
from shared.web.command_execution import get_service_node
from shared.web.operations.access import OperatorOrAuditorCaller

router = APIRouter(prefix=COMMISSION_API_PREFIX, tags=["payments"])


@router.get("/checks/unsettled", summary="Count the applications whose money an official has to settle")
async def count_unsettled_cases(request: Request, _: OperatorOrAuditorCaller) -> UnsettledCasesResponse:
    store = get_service_node(request).store
    is_built = await JOURNAL_TABLES.exist(store)
    return UnsettledCasesResponse(count=await store.pool.fetchval(COUNT_UNSETTLED_SQL) if is_built else 0)
