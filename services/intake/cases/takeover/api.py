"""Routes that check and confirm typed rows, and that show a provider's imports."""

from collections.abc import Mapping
from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Query, Request

from services.intake.access import INTAKE_API_PREFIX, OfficeHeadCaller
from services.intake.cases.takeover import handlers
from services.intake.cases.takeover.batches import read_stored_rows
from services.intake.cases.takeover.commands import ImportRows
from services.intake.cases.takeover.domain import ImportBatch, RowResult, Spending
from services.intake.cases.takeover.rows import TakeoverRow
from services.intake.cases.takeover.schemas import ImportDetails, ImportedRow, ImportPreview, build_preview
from shared.case.case import Case
from shared.case.excerpts import load_case_excerpts
from shared.case.takeover import ImportResponse, list_imports
from shared.contracts.case import ApplicationWithdrawn
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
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
    checked = await handlers.check_import(work, acting, provider, command.file, command.rows)
    await log_data_access(request, caller, {account for one in checked for account in one.known_accounts})
    return build_preview(checked, language)


@router.post("", status_code=201, summary="Import rows of old work")
async def import_rows(provider: str, by: HeadCommandRequest, command: ImportRows) -> CommandAcceptedResponse:
    """Take over running cases, benefits, contracts, given help and spent money. Rows imported earlier are left out.

    The rows are taken over in batches after the response. Under the policy `four-eyes`, a second official approves first.
    """
    return await by.execute(handlers.confirm_import, provider, command.file, command.rows)


@router.get("", summary="The provider's imports, newest first")
async def list_provider_imports(request: Request, provider: str, caller: ImportReader) -> list[ImportResponse]:
    _require_may_read_imports(caller, provider)
    return await list_imports(await begin_unit_of_work_for_reading(request, caller), provider)


@router.get("/{key}", summary="An import's progress and a page of its rows")
async def show_import(
    request: Request, provider: str, key: UUID, caller: ImportReader, page: Annotated[int, Query(ge=1, le=10_000)] = 1
) -> ImportDetails:
    _require_may_read_imports(caller, provider)
    work = await begin_unit_of_work_for_reading(request, caller)
    found = await handlers.load_import(work, provider, key)
    summary = next(one for one in await list_imports(work, provider) if one.id == key)
    batch = await work.find_aggregate(ImportBatch, ImportBatch.create_id(key, page))
    items = await _describe_rows(work, batch) if batch and found.state != "rejected" else []
    if any(item.stated for item in items):
        await log_data_access(request, caller, [key])
    return ImportDetails(**dict(summary), pages=len(found.parts), items=items)


def _require_may_read_imports(caller: Caller, provider: str) -> None:
    if not caller.has_role(Role.AUDITOR):
        handlers.require_head_or_executor(caller, provider)


async def _describe_rows(work: UnitOfWork, batch: ImportBatch) -> list[ImportedRow]:
    if not batch.results:
        return [_describe_waiting_row(keyed.row) for keyed in read_stored_rows(batch)]
    applications = (one.record for one in batch.results if one.record and one.kind != "spending")
    cases = await load_case_excerpts(work, applications, (ApplicationWithdrawn,))
    return [await _describe_result(work, result, cases) for result in batch.results]


def _describe_waiting_row(row: TakeoverRow) -> ImportedRow:
    values = row.model_dump(mode="json", exclude={"row", "sheet", "kind", "household"}, exclude_defaults=True)
    stated = {name: str(value) for name, value in values.items() if value is not None}
    return ImportedRow(sheet=row.sheet, row=row.row, kind=row.kind, state="waiting", stated=stated)


async def _describe_result(work: UnitOfWork, result: RowResult, cases: Mapping[UUID, Case]) -> ImportedRow:
    item = ImportedRow(sheet=result.sheet.text or "", row=result.row, kind=result.kind, state="skipped")
    if result.record is None:
        return item
    if case := cases.get(result.record):
        withdrawn, item.number = case.get_latest_event(ApplicationWithdrawn), case.registered.number
        is_reversed = withdrawn is not None and withdrawn.mistake
    else:
        is_reversed = (await work.load_aggregate(Spending, Spending.create_id(result.record))).spent.is_reversed
    item.record, item.state = result.record, "reversed" if is_reversed else "imported"
    return item
