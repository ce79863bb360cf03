"""Routes that check and confirm typed rows, and that show a provider's imports."""

from math import ceil
from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Query, Request

from services.intake.access import INTAKE_API_PREFIX, OfficeHeadCaller
from services.intake.cases.takeover import handlers
from services.intake.cases.takeover.commands import ImportRows
from services.intake.cases.takeover.describing import describe_left_out, describe_rows, describe_waiting_reversals
from services.intake.cases.takeover.domain import ROWS_PER_BATCH, ImportBatch
from services.intake.cases.takeover.schemas import ImportDetails, ImportPreview, build_preview
from shared.case.takeover import ImportResponse, list_imports
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.web.access import allow_roles
from shared.web.command_execution import CommandAcceptedResponse
from shared.web.command_request import (
    CommandRequest,
    begin_unit_of_work_for_reading,
    command_request_for_roles,
    log_data_access,
)
from shared.web.commands import ActorContext
from shared.web.idempotency import allow_without_idempotency_key
from shared.web.language import RequestLanguage

router = APIRouter(prefix=INTAKE_API_PREFIX + handlers.IMPORTS_PATH, tags=["imports"])

HeadCommandRequest = Annotated[CommandRequest, command_request_for_roles(Role.HEAD)]
ImportReader = Annotated[Caller, Depends(allow_roles(*handlers.SECOND_OFFICIAL_ROLES, Role.AUDITOR))]


@router.post(
    "/checks",
    summary="Check rows of old work, and store nothing",
    dependencies=[Depends(allow_without_idempotency_key)],
)
async def check_import_rows(
    request: Request, provider: str, caller: OfficeHeadCaller, language: RequestLanguage, command: ImportRows
) -> ImportPreview:
    work = await begin_unit_of_work_for_reading(request, caller)
    acting = ActorContext(caller, secret=request.app.state.secret)
    result = await handlers.check_import(work, acting, provider, command.file, command.rows)
    await log_data_access(request, caller, result.known_accounts)
    return build_preview(result, language)


@router.post("", status_code=201, summary="Import rows of old work")
async def import_rows(provider: str, by: HeadCommandRequest, command: ImportRows) -> CommandAcceptedResponse:
    """Take over running cases, benefits, contracts, given help and spent money. Rows imported earlier are left out.

    The rows are taken over in batches, after a second official has approved the import.
    """
    return await by.execute(handlers.confirm_import, provider, command.file, command.rows)


@router.get("", summary="The provider's imports, newest first")
async def list_provider_imports(
    request: Request,
    provider: str,
    caller: ImportReader,
    waiting: Annotated[bool, Query(description="Only those that need a second official, also for a reversal")] = False,
) -> list[ImportResponse]:
    _require_may_read_imports(caller, provider)
    return await list_imports(await begin_unit_of_work_for_reading(request, caller), provider, only_waiting=waiting)


@router.get("/{key}", summary="An import's progress and a page of its rows")
async def show_import(
    request: Request,
    provider: str,
    key: UUID,
    caller: ImportReader,
    language: RequestLanguage,
    page: Annotated[int, Query(ge=1, le=10_000)] = 1,
) -> ImportDetails:
    _require_may_read_imports(caller, provider)
    work = await begin_unit_of_work_for_reading(request, caller)
    found = await handlers.load_import(work, provider, key)
    summary = next(one for one in await list_imports(work, provider) if one.id == key)
    batch = await work.find_aggregate(ImportBatch, ImportBatch.create_id(key, page))
    items = await describe_rows(work, found, batch, language) if batch and found.state != "rejected" else []
    reversals = await describe_waiting_reversals(work, found)
    left_out = await describe_left_out(work, found, page)
    read = [one.record for one in reversals if one.number]
    if left_out or any(item.stated for item in items):
        read.append(key)
    if read:
        await log_data_access(request, caller, read)
    pages = max(len(found.parts), ceil(left_out.rows / ROWS_PER_BATCH) if left_out else 0)
    return ImportDetails(**dict(summary), pages=pages, items=items, reversals_to_approve=reversals, left_out=left_out)


def _require_may_read_imports(caller: Caller, provider: str) -> None:
    if not caller.has_role(Role.AUDITOR):
        handlers.require_head_or_executor(caller, provider)
