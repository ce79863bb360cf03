"""Checks, confirms, approves and rejects an import."""

from collections.abc import Callable, Iterable, Sequence
from uuid import UUID, uuid4

from services.intake.access import INTAKE_API_PREFIX
from services.intake.cases.takeover import refusals
from services.intake.cases.takeover.batches import read_stored_rows, save_import
from services.intake.cases.takeover.checking import UNASSIGNED_ID, CheckedRow, RowChecker
from services.intake.cases.takeover.commands import ImportedFile
from services.intake.cases.takeover.domain import Import, ImportBatch, ImportSummary, split_into_batches
from services.intake.cases.takeover.drafts import ImportOrigin
from services.intake.cases.takeover.editions import ProviderEditions
from services.intake.cases.takeover.keys import add_keys_to_row
from services.intake.cases.takeover.left_out import LeftOutParts, save_left_out
from services.intake.cases.takeover.results import CheckResult
from services.intake.cases.takeover.rows import TakeoverRow
from shared.contracts.personal import Personal
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.refusal import NotFound
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

SECOND_OFFICIAL_ROLES = (Role.HEAD, Role.EXECUTOR)
IMPORTS_PATH = "/providers/{provider}/imports"

router = CommandRouter(prefix=INTAKE_API_PREFIX, tags=["imports"])


async def check_import(
    work: UnitOfWork,
    acting: ActorContext,
    provider: str,
    file: ImportedFile,
    rows: Iterable[TakeoverRow],
    compare_with_table: Callable[[CheckedRow], None] | None = None,
) -> CheckResult:
    """Check the rows for the provider's head, and store nothing. `compare_with_table` may add to a row's findings."""
    acting.caller.require_service_provider_role(Role.HEAD, provider=provider)
    result = CheckResult()
    origin, is_table = ImportOrigin(UNASSIGNED_ID, file, acting.account), compare_with_table is not None
    checker = RowChecker(work, ProviderEditions(provider), origin, acting.caller.holder, is_table)
    async for checked in checker.check_file(add_keys_to_row(acting.secret, provider, row) for row in rows):
        if compare_with_table:
            compare_with_table(checked)
        result.add_row(checked)
    return result


async def confirm_import(
    work: UnitOfWork, acting: ActorContext, provider: str, file: ImportedFile, rows: Sequence[TakeoverRow]
) -> str:
    """Raises ImportHasWrongRows or NothingNewToImport."""
    result = await check_import(work, acting, provider, file, rows)
    if result.problems:
        raise refusals.ImportHasWrongRows(problems=len(result.problems))
    return await start_import(work, acting, provider, file, result, LeftOutParts())


async def start_import(
    work: UnitOfWork,
    acting: ActorContext,
    provider: str,
    file: ImportedFile,
    result: CheckResult,
    left_out: LeftOutParts,
) -> str:
    """Store the new rows and return the import's id. Its batches wait for a second official's approval."""
    if not result.new_rows:
        raise refusals.NothingNewToImport
    acting.set_actor_role(work, Role.HEAD, provider=provider)
    key = uuid4()
    await work.create_person_key(key)
    for part, batch in enumerate(split_into_batches(result.new_rows), 1):
        work.save_aggregate(ImportBatch(key, part, Personal(person=key, text=f"[{b','.join(batch).decode()}]")))
    save_left_out(work, key, left_out)
    summary = _summarize(provider, file, result)
    await save_import(work, Import(key, summary, needs_approval=True, by=acting.account, at=work.now))
    return str(key)


def _summarize(provider: str, file: ImportedFile, result: CheckResult) -> ImportSummary:
    return ImportSummary(
        provider=provider,
        file=file.name,
        digest=file.digest,
        rows=result.new.rows,
        officials=result.officials,
        unusual=result.unusual,
        paid=f"{result.new.paid:.2f}",
        due=f"{result.new.due:.2f}",
    )


async def load_import(work: UnitOfWork, provider: str, key: UUID) -> Import:
    """Raises NotFound, also for another provider's import."""
    found = await work.load_aggregate(Import, Import.create_id(key))
    if found.summary.provider != provider:
        raise NotFound
    return found


@router.command(
    IMPORTS_PATH + "/{key}/approval", "Approve an import as the second official", roles=SECOND_OFFICIAL_ROLES
)
async def approve_import(work: UnitOfWork, acting: ActorContext, provider: str, key: UUID) -> str:
    waiting = await load_import_as_second_official(work, acting, provider, key)
    waiting.approve(acting.account)
    for part in waiting.parts:
        batch = await work.load_aggregate(ImportBatch, ImportBatch.create_id(key, part))
        if any(acting.caller.holder in keyed.holders for keyed in read_stored_rows(batch)):
            raise refusals.ImportNeedsAnotherOfficial
    await save_import(work, waiting)
    return str(key)


@router.command(IMPORTS_PATH + "/{key}/rejection", "Reject an import that awaits approval", roles=SECOND_OFFICIAL_ROLES)
async def reject_import(work: UnitOfWork, acting: ActorContext, provider: str, key: UUID) -> str:
    waiting = await load_import_as_second_official(work, acting, provider, key)
    waiting.reject(acting.account)
    await save_import(work, waiting)
    return str(key)


def require_head_or_executor(caller: Caller, provider: str) -> None:
    if not caller.has_role(Role.HEAD, provider=provider):
        caller.require_service_provider_role(Role.EXECUTOR, provider=provider)


async def load_import_as_second_official(work: UnitOfWork, acting: ActorContext, provider: str, key: UUID) -> Import:
    require_head_or_executor(acting.caller, provider)
    acting.set_actor_role(work, *SECOND_OFFICIAL_ROLES, provider=provider)
    return await load_import(work, provider, key)
