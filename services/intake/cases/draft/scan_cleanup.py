"""Delete scans that were uploaded for a draft but are no longer used by any draft or application.

A scan becomes unused when it is replaced or removed, or when its draft is discarded or expires. Each scan is checked
only once a day. This delay protects a scan that was just uploaded and is not attached to its draft yet.
"""

from datetime import timedelta
from uuid import UUID

from services.intake.identity.account import accounts, draft_store
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.node import ServiceNode

ORPHANED_SCAN_CHECK_INTERVAL = timedelta(days=1)
PICK_SCANS_DUE_FOR_CLEANUP_SQL = """update draft_scans set seen = now() where (account, digest) in (
    select account, digest from draft_scans where seen < now() - $1::interval limit 100 for update skip locked
  ) returning account, digest, seen"""
SCAN_IS_REFERENCED_SQL = "select exists(select from events where subject = any($1::text[]) and strpos(data, $2) > 0)"
DELETE_SCAN_SQL = (
    "with noted as (delete from draft_scans where account = $1 and digest = $2 and seen = $3 returning account, digest)\n"
    "  delete from documents where (person, digest) in (select * from noted)"
)
"""Deletes an unused scan, unless the same file was uploaded again while the cleanup was checking it."""


async def delete_orphaned_scans(node: ServiceNode) -> None:
    for account, digest, checked_at in await node.store.pool.fetch(
        PICK_SCANS_DUE_FOR_CLEANUP_SQL, ORPHANED_SCAN_CHECK_INTERVAL
    ):
        # Check drafts first, in a separate read: a draft that is filed meanwhile is then found among the applications.
        if await is_scan_used_by_draft(await node.begin_unit_of_work(), account, digest):
            continue
        if await _is_scan_used_by_application(await node.begin_unit_of_work(), account, digest):
            await draft_store.exempt_scan_from_cleanup(node.store.pool, account, digest)
        else:
            await node.store.pool.execute(DELETE_SCAN_SQL, account, digest, checked_at)


async def is_scan_used_by_draft(work: UnitOfWork, account: UUID, digest: str) -> bool:
    """Return whether any of the account's stored draft applications refers to the scan.

    This searches the stored content, including documents that the procedure's current edition no longer asks for. A
    later edition may ask for them again, so their scans must be kept.
    """
    await work.load_person_keys([account])
    stored_drafts = await draft_store.list_account_drafts(work.store.pool, work.key_ring, account)
    return any(draft.content is None or digest.encode() in draft.content for draft in stored_drafts)


async def _is_scan_used_by_application(work: UnitOfWork, account: UUID, digest: str) -> bool:
    """Return whether any of the account's applications uses the scan.

    Identical files share one stored copy. So a scan uploaded for a draft may also belong to an application filed at the
    counter.
    """
    applications = (await accounts.load_account_by_current_or_former_id(work, account)).applications
    return bool(await work.store.pool.fetchval(SCAN_IS_REFERENCED_SQL, [*map(str, applications)], digest))
