"""Checks, confirms, approves and rejects an import, and reverses its rows."""

from collections.abc import Sequence
from decimal import Decimal
from uuid import UUID, uuid4

from services.intake.access import INTAKE_API_PREFIX
from services.intake.cases.application.handlers import load_current_case
from services.intake.cases.mistake.annulment import request_annulment
from services.intake.cases.takeover import refusals
from services.intake.cases.takeover.batches import STORED_ROWS, read_stored_rows, save_import
from services.intake.cases.takeover.checking import UNASSIGNED_ID, CheckedRow, RowChecker
from services.intake.cases.takeover.commands import ImportedFile, ReverseTakeover
from services.intake.cases.takeover.domain import Import, ImportBatch, ImportSummary, Spending, split_into_batches
from services.intake.cases.takeover.drafts import ImportOrigin
from services.intake.cases.takeover.keys import add_keys_to_row
from services.intake.cases.takeover.rows import TakeoverRow
from shared.case.annulment import require_no_annulment_request
from shared.case.policies import Policy, load_policies
from shared.case.takeover import find_first_act_since_takeover
from shared.contracts.personal import Personal, derive_provider_encryption_key_id
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.refusal import NotFound
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

MAX_ROWS_PER_IMPORT = 10_000
SECOND_OFFICIAL_ROLES = (Role.HEAD, Role.EXECUTOR)
WARNINGS_ABOUT_SUMS = (refusals.RowSumDiffersFromAct, refusals.RowHasArrears, refusals.RowResemblesAnother)
IMPORTS_PATH = "/providers/{provider}/imports"

router = CommandRouter(prefix=INTAKE_API_PREFIX, tags=["imports"])


async def check_import(
    work: UnitOfWork, acting: ActorContext, provider: str, file: ImportedFile, rows: Sequence[TakeoverRow]
) -> list[CheckedRow]:
    """Check the rows for the provider's head, and store nothing. Raises TooManyRowsToImport."""
    acting.caller.require_service_provider_role(Role.HEAD, provider=provider)
    if len(rows) > MAX_ROWS_PER_IMPORT:
        raise refusals.TooManyRowsToImport(most=MAX_ROWS_PER_IMPORT)
    checker = RowChecker(work, provider, ImportOrigin(UNASSIGNED_ID, file, acting.account), acting.caller.holder)
    return await checker.check_rows([add_keys_to_row(acting.secret, provider, row) for row in rows])


async def confirm_import(
    work: UnitOfWork, acting: ActorContext, provider: str, file: ImportedFile, rows: Sequence[TakeoverRow]
) -> str:
    """Store the new rows and return the import's id. Its batches follow by themselves, unless `four-eyes` is on.

    Raises ImportHasWrongRows or NothingNewToImport.
    """
    checked = await check_import(work, acting, provider, file, rows)
    if problems := sum(len(one.problems) for one in checked):
        raise refusals.ImportHasWrongRows(problems=problems)
    if not (new := [one for one in checked if one.is_new]):
        raise refusals.NothingNewToImport
    acting.set_actor_role(work, Role.HEAD, provider=provider)
    needs_approval, key = (await load_policies(work)).is_on(Policy.FOUR_EYES, provider), uuid4()
    await work.create_person_key(key)
    for part, batch in enumerate(split_into_batches(new), 1):
        text = STORED_ROWS.dump_json([one.keyed for one in batch]).decode()
        work.save_aggregate(ImportBatch(key, part, Personal(person=key, text=text)))
    await save_import(work, Import(key, _summarize(provider, file, new), needs_approval, acting.account, work.now))
    return str(key)


def _summarize(provider: str, file: ImportedFile, rows: Sequence[CheckedRow]) -> ImportSummary:
    return ImportSummary(
        provider=provider,
        file=file.name,
        digest=file.digest,
        rows=len(rows),
        officials=sum(isinstance(warning, refusals.RowNamesOfficial) for one in rows for warning in one.warnings),
        unusual=sum(any(isinstance(warning, WARNINGS_ABOUT_SUMS) for warning in one.warnings) for one in rows),
        paid=f"{sum((one.paid for one in rows), Decimal(0)):.2f}",
        due=f"{sum((one.due for one in rows), Decimal(0)):.2f}",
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
    waiting = await _load_import_as_second_official(work, acting, provider, key)
    waiting.approve(acting.account)
    for part in waiting.parts:
        batch = await work.load_aggregate(ImportBatch, ImportBatch.create_id(key, part))
        if any(acting.caller.holder in keyed.holders for keyed in read_stored_rows(batch)):
            raise refusals.ImportNeedsAnotherOfficial
    await save_import(work, waiting)
    return str(key)


@router.command(IMPORTS_PATH + "/{key}/rejection", "Reject an import that awaits approval", roles=SECOND_OFFICIAL_ROLES)
async def reject_import(work: UnitOfWork, acting: ActorContext, provider: str, key: UUID) -> str:
    waiting = await _load_import_as_second_official(work, acting, provider, key)
    waiting.reject(acting.account)
    await save_import(work, waiting)
    return str(key)


def require_head_or_executor(caller: Caller, provider: str) -> None:
    if not caller.has_role(Role.HEAD, provider=provider):
        caller.require_service_provider_role(Role.EXECUTOR, provider=provider)


async def _load_import_as_second_official(work: UnitOfWork, acting: ActorContext, provider: str, key: UUID) -> Import:
    require_head_or_executor(acting.caller, provider)
    acting.set_actor_role(work, *SECOND_OFFICIAL_ROLES, provider=provider)
    return await load_import(work, provider, key)


@router.command("/applications/{application}/takeover/reversal", "Reverse the import of a case", roles=[Role.HEAD])
async def reverse_takeover(work: UnitOfWork, acting: ActorContext, application: UUID, command: ReverseTakeover) -> str:
    """Ask for the case's annulment. The service with custody declines it if somebody has acted there meanwhile."""
    case = await load_current_case(work, acting, application)
    acting.caller.require_service_provider_role(Role.HEAD, provider=case.registered.provider)
    acting.set_actor_role(work, Role.HEAD, provider=case.registered.provider)
    case.require_not_erased()
    if case.registered.takeover is None:
        raise refusals.CaseWasNotTakenOver
    require_no_annulment_request(case)
    if act := find_first_act_since_takeover(case):
        raise refusals.TakeoverAlreadyActedOn(at=case.format_local_time(act.at))
    await request_annulment(work, case, command.reason)
    await _record_reversal_request(work, case.registered.takeover.source, application)
    return case.subject


@router.command("/providers/{provider}/spendings/{record}/reversal", "Reverse an imported spending", roles=[Role.HEAD])
async def reverse_spending(
    work: UnitOfWork, acting: ActorContext, provider: str, record: UUID, command: ReverseTakeover
) -> str:
    acting.caller.require_service_provider_role(Role.HEAD, provider=provider)
    acting.set_actor_role(work, Role.HEAD, provider=provider)
    spending = await work.load_aggregate(Spending, Spending.create_id(record))
    if spending.spent.provider != provider:
        raise NotFound
    if not spending.spent.is_reversed:
        await work.load_stream_version_before_append(str(record))
        reason = Personal(person=derive_provider_encryption_key_id(provider), text=command.reason)
        spending.reverse(reason, acting.account, work.now)
        work.save_aggregate(spending)
        await _record_reversal_request(work, spending.spent.source, record)
    return str(record)


async def _record_reversal_request(work: UnitOfWork, key: UUID, record: UUID) -> None:
    """The head reverses a row alone, so the review of payments must show it."""
    found = await work.load_aggregate(Import, Import.create_id(key))
    found.record_reversal_request(record)
    await save_import(work, found)
