"""Routes to read and preview the table of a sitting's results."""

from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Request

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.sitting.access import load_sitting_as_secretary
from services.commission.sitting.commands import RecordSittingResults
from services.commission.sitting.results_table import handlers
from services.commission.sitting.results_table.table import (
    SittingTableResponse,
    load_table_for_entering_sitting_results,
)
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.web.access import allow_roles
from shared.web.command_request import begin_unit_of_work_for_reading, log_data_access
from shared.web.commands import ActorContext
from shared.web.idempotency import allow_without_idempotency_key
from shared.web.language import RequestLanguage

router = APIRouter(prefix=COMMISSION_API_PREFIX + "/sittings/{sitting}/results", tags=["sittings"])
SecretaryCaller = Annotated[Caller, Depends(allow_roles(Role.SECRETARY))]


@router.get("", summary="The sitting with its sums in tenge and the benefits to choose from")
async def get_sitting_table(
    sitting: UUID, request: Request, caller: SecretaryCaller, language: RequestLanguage
) -> SittingTableResponse:
    work = await begin_unit_of_work_for_reading(request, caller)
    loaded_sitting, _ = await load_sitting_as_secretary(work, sitting, ActorContext(caller))
    await log_data_access(request, caller, loaded_sitting.items)
    return await load_table_for_entering_sitting_results(work, loaded_sitting, language)


@router.post(
    "/preview",
    summary="The sitting as it would be with these results; nothing is recorded",
    dependencies=[Depends(allow_without_idempotency_key)],
)
async def preview_sitting_results(
    sitting: UUID, request: Request, caller: SecretaryCaller, language: RequestLanguage, command: RecordSittingResults
) -> SittingTableResponse:
    """Show the sitting as it would be with these voting results, without saving them.

    The request body and the errors are the same as for `POST /results`.
    """
    work = await begin_unit_of_work_for_reading(request, caller)
    previewed = await handlers.apply_results_table_to_sitting(work, ActorContext(caller), sitting, command, language)
    await log_data_access(request, caller, previewed.items)
    return await load_table_for_entering_sitting_results(work, previewed, language)
