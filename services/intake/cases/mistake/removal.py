"""Removes a wrong scan from a case, and deletes the stored file if no other case or draft of the same person uses it."""

from uuid import UUID

from services.intake.access import INTAKE_API_PREFIX
from services.intake.cases.application.domain import Application
from services.intake.cases.application.handlers import load_current_case, save_application
from services.intake.cases.application.queries_api import collect_case_scan_digests
from services.intake.cases.application.refusals import ScanRemoved
from services.intake.cases.draft.scan_cleanup import is_scan_used_by_draft
from services.intake.cases.mistake.access import ROLES_THAT_UNDO_DATA_ENTRY_ERRORS, authorize_official_to_undo_mistake
from services.intake.cases.mistake.commands import RemoveWrongScan
from services.intake.cases.mistake.refusals import SignedFormNotRemovable
from services.intake.identity.account import accounts
from shared.case.case import Case
from shared.case.conversation import list_case_messages
from shared.case.corrections import list_digests_of_removed_files
from shared.case.loading import load_case
from shared.case.obligations.reviews import list_report_file_digests
from shared.contracts.conversation import DocumentRemoved
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store import documents
from shared.kernel.store.event_store import EventRow
from shared.refusal import NotFound
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

router = CommandRouter(prefix=f"{INTAKE_API_PREFIX}/applications", tags=["applications"])


@router.command(
    "/{application}/documents/{digest}/removal",
    "Remove a scan that was attached by mistake",
    roles=ROLES_THAT_UNDO_DATA_ENTRY_ERRORS,
    description="Remove the scan permanently. Downloading it then returns 410, and the right file can be sent as a "
    "replacement.",
)
async def remove_wrong_scan(
    work: UnitOfWork, acting: ActorContext, application_id: UUID, digest: str, command: RemoveWrongScan
) -> str:
    """Remove a scan that was attached to a case by mistake. This is allowed even after the case has ended.

    Raise NotFound, ScanRemoved or SignedFormNotRemovable.
    """
    case = await load_current_case(work, acting, application_id)
    authorize_official_to_undo_mistake(work, acting.caller, case)
    case.require_not_erased()
    if digest in list_digests_of_removed_files(case):
        raise ScanRemoved
    if digest not in _collect_attached_files(case):
        raise NotFound
    application = await work.load_aggregate(Application, Application.create_id(case.application))
    if application.signed and application.signed.file == digest:
        raise SignedFormNotRemovable
    application.remove_scan(digest, command.reason, work.now)
    return save_application(work, application)


async def when_scan_is_removed_then_delete_unused_file(work: UnitOfWork, row: EventRow) -> None:
    """Delete a removed scan from storage, unless a case or a draft of the same person still uses an identical file."""
    case = await load_case(work, row.subject or "")
    digest = work.parse_event(DocumentRemoved, row).digest
    if await is_scan_used_by_draft(work, case.person, digest):
        return
    account = await accounts.load_account_by_current_or_former_id(work, case.person)
    cases = [case, *[await load_case(work, application) for application in account.applications]]
    if not any(digest in _collect_attached_files(c) - list_digests_of_removed_files(c) for c in cases):
        await documents.delete_document(work.store.pool, case.person, digest)


def _collect_attached_files(case: Case) -> set[str]:
    of_messages = (message.scans for _, message in list_case_messages(case))
    return collect_case_scan_digests(case).union(list_report_file_digests(case), *of_messages)
