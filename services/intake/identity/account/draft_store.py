"""Storage of draft applications, outside the event store and encrypted with the applicant's key.

A draft is kept until it is filed or expires. It has the id that its application will have, so a draft counts as filed
as soon as that application exists.
"""

from datetime import datetime, timedelta
from typing import Any, NamedTuple
from uuid import UUID, uuid4

from shared.contracts.counter_scope import CounterScope
from shared.kernel.postgres.pool import DbPool
from shared.kernel.store.event_store import Conflict
from shared.kernel.store.vault import KeyRing

DRAFT_RETENTION_PERIOD = timedelta(days=60)
"""How long a draft is kept after its last change. The value is an assumption."""
DRAFT_IS_FILED_SQL = "exists(select from events where stream = 'application:' || drafts.id)"
DELETE_EXPIRED_DRAFTS_SQL = "delete from drafts where saved < now() - $1::interval"
DELETE_FILED_DRAFTS_SQL = f"delete from drafts where account = $1 and {DRAFT_IS_FILED_SQL}"
INSERT_DRAFT_SQL = """insert into drafts(id, account, procedure, sealed, counter_password) values($1, $2, $3, $4, $5)
  on conflict (account, procedure, counter_password) do update set procedure = excluded.procedure returning id"""
UPDATE_DRAFT_SQL = """update drafts set sealed = $3, handed_in = $4, saved = now()
  where id = $1 and account = $2 and saved = $5 returning id"""
SELECT_DRAFTS_SQL = "select id, account, procedure, sealed, saved, counter_password from drafts"
DRAFT_BY_ID_SQL = f"{SELECT_DRAFTS_SQL} where id = $1 and not {DRAFT_IS_FILED_SQL}"
DRAFTS_BY_ACCOUNT_SQL = f"{SELECT_DRAFTS_SQL} where account = $1 and not {DRAFT_IS_FILED_SQL} order by saved desc"
SUBMITTED_DRAFTS_SQL = f"select id, account from drafts where handed_in and not {DRAFT_IS_FILED_SQL} order by saved"
DELETE_DRAFT_SQL = "delete from drafts where id = $1 and account = $2"
DELETE_ACCOUNT_DRAFTS_SQL = (
    "with scans as (delete from draft_scans where account = $1) delete from drafts where account = $1"
)
MARK_SCAN_FOR_CLEANUP_SQL = (
    "insert into draft_scans(account, digest) values($1, $2) on conflict (account, digest) do update set seen = now()"
)
EXEMPT_SCAN_FROM_CLEANUP_SQL = "delete from draft_scans where account = $1 and digest = $2"


class StoredDraft(NamedTuple):
    """A decrypted row of the `drafts` table. `content` is None if the owner's encryption key was deleted."""

    id: UUID
    account: UUID
    procedure: str
    content: bytes | None
    saved: datetime
    is_from_counter_password: bool


async def get_or_create_draft(
    pool: DbPool, keys: KeyRing, account: UUID, procedure: str, content: bytes, scope: CounterScope | None
) -> UUID:
    """Return the id of the account's draft application for this procedure, creating the draft if needed.

    First delete the account's old drafts that have already been filed as applications. `scope` is set if the login's
    password was chosen with a clerk's code. Such a login has separate drafts, and cannot see the account's others.
    """
    await pool.execute(DELETE_FILED_DRAFTS_SQL, account)
    new_id, password = (scope.create_application_id(), scope.key) if scope else (uuid4(), None)
    draft_id: UUID = await pool.fetchval(
        INSERT_DRAFT_SQL, new_id, account, procedure, keys.encrypt_bytes(account, content), password
    )
    return draft_id


async def update_draft(
    pool: DbPool,
    keys: KeyRing,
    draft: UUID,
    account: UUID,
    content: bytes,
    *,
    expected_saved_at: datetime,
    handed_in: bool,
) -> None:
    """Update a draft. Raise Conflict if another device has saved it since `expected_saved_at`."""
    if not await pool.fetchval(
        UPDATE_DRAFT_SQL, draft, account, keys.encrypt_bytes(account, content), handed_in, expected_saved_at
    ):
        raise Conflict


async def find_draft(pool: DbPool, keys: KeyRing, draft: UUID) -> StoredDraft | None:
    row = await pool.fetchrow(DRAFT_BY_ID_SQL, draft)
    return _decrypt_row(keys, row) if row else None


async def list_account_drafts(pool: DbPool, keys: KeyRing, account: UUID) -> list[StoredDraft]:
    """Return the account's unfiled drafts, most recently changed first."""
    return [_decrypt_row(keys, row) for row in await pool.fetch(DRAFTS_BY_ACCOUNT_SQL, account)]


async def list_ids_of_submitted_unfiled_drafts(pool: DbPool) -> list[tuple[UUID, UUID]]:
    """Return the draft id and account id of each draft that was submitted but is not filed yet."""
    return [(row["id"], row["account"]) for row in await pool.fetch(SUBMITTED_DRAFTS_SQL)]


async def mark_scan_for_cleanup(pool: DbPool, account: UUID, digest: str) -> None:
    """Mark a scan as uploaded for a draft, so that it is deleted if it is never filed."""
    await pool.execute(MARK_SCAN_FOR_CLEANUP_SQL, account, digest)


async def exempt_scan_from_cleanup(pool: DbPool, account: UUID, digest: str) -> None:
    """Exempt a scan from cleanup, so that it is kept even if its draft is deleted."""
    await pool.execute(EXEMPT_SCAN_FROM_CLEANUP_SQL, account, digest)


async def delete_draft(pool: DbPool, draft: UUID, account: UUID) -> None:
    await pool.execute(DELETE_DRAFT_SQL, draft, account)


async def delete_expired_drafts(pool: DbPool) -> None:
    await pool.execute(DELETE_EXPIRED_DRAFTS_SQL, DRAFT_RETENTION_PERIOD)


async def delete_account_drafts(pool: DbPool, account: UUID) -> None:
    await pool.execute(DELETE_ACCOUNT_DRAFTS_SQL, account)


def _decrypt_row(keys: KeyRing, row: Any) -> StoredDraft:
    content = keys.decrypt_bytes(row["account"], row["sealed"])
    return StoredDraft(
        row["id"], row["account"], row["procedure"], content, row["saved"], bool(row["counter_password"])
    )
