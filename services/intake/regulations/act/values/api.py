"""REST routes to read, check and amend a procedure's amounts, time limits, required documents and official details."""

from fastapi import APIRouter, Depends, Request

from services.intake.access import INTAKE_API_PREFIX, OperatorCaller, OperatorCommandRequest
from services.intake.regulations.act.api import ACT_PARSING_CONCURRENCY_LIMIT
from services.intake.regulations.act.values import handlers
from services.intake.regulations.act.values.commands import AmendProcedureValues, CheckProcedureValues
from services.intake.regulations.act.values.schemas import ProcedureValuesResponse
from shared.web.command_execution import CommandAcceptedResponse
from shared.web.command_request import begin_unit_of_work_for_reading
from shared.web.idempotency import allow_without_idempotency_key
from shared.web.language import RequestLanguage

router = APIRouter(prefix=INTAKE_API_PREFIX + "/procedures/{act}/{procedure}", tags=["acts"])


@router.get("/values", summary="The amounts, time limits, documents and official details of a procedure")
async def get_procedure_values(
    act: str, procedure: str, request: Request, caller: OperatorCaller, language: RequestLanguage
) -> ProcedureValuesResponse:
    work = await begin_unit_of_work_for_reading(request, caller)
    return await handlers.preview_procedure_values(work, f"{act}/{procedure}", CheckProcedureValues(), language)


@router.post(
    "/values/checks",
    summary="Show a procedure with other values, without publishing it",
    dependencies=[Depends(allow_without_idempotency_key)],
)
async def check_procedure_values(
    act: str,
    procedure: str,
    request: Request,
    caller: OperatorCaller,
    language: RequestLanguage,
    check: CheckProcedureValues,
) -> ProcedureValuesResponse:
    """Return the procedure's values with the proposed changes, each amount in tenge, and the linter's findings."""
    work = await begin_unit_of_work_for_reading(request, caller)
    return await handlers.preview_procedure_values(work, f"{act}/{procedure}", check, language)


@router.post("/amendments", summary="Amend a procedure's values", dependencies=[ACT_PARSING_CONCURRENCY_LIMIT])
async def amend_procedure_values(
    act: str, procedure: str, by: OperatorCommandRequest, command: AmendProcedureValues
) -> CommandAcceptedResponse:
    """Write these values into the act's ZIP archive, and publish the archive.

    Cases in progress keep their edition. But `requisites` (an organisation's address, bank account and signatory) are
    not part of an edition, so they apply to every new document at once.
    """
    return await by.execute(handlers.amend_values, f"{act}/{procedure}", command)
