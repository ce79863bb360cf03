"""What somebody has begun to apply for: kept beside the log, sealed under their key, until it is filed or forgotten.

A draft has the id that its application will have: once there is that one, the draft is over.
"""

from datetime import datetime, timedelta
from typing import Any, NamedTuple
from uuid import UUID, uuid4

from shared.kernel.log import Conflict
from shared.kernel.pool import DbPool
from shared.kernel.vault import Keys

KEPT = timedelta(days=60)
"""After the last change; assumed."""
FILED = "exists(select from events where stream = 'application:' || drafts.id)"
FORGET_OLD = "delete from drafts where saved < now() - $1::interval"
FORGET_FILED = f"delete from drafts where account = $1 and {FILED}"
BEGIN = """insert into drafts(id, account, procedure, sealed) values($1, $2, $3, $4)
  on conflict (account, procedure) do update set procedure = excluded.procedure returning id"""
SAVE = """update drafts set sealed = $3, handed_in = $4, saved = now()
  where id = $1 and account = $2 and saved = $5 returning id"""
COLUMNS = "select id, account, procedure, sealed, saved from drafts"
ONE = f"{COLUMNS} where id = $1 and not {FILED}"
THEIRS = f"{COLUMNS} where account = $1 and not {FILED} order by saved desc"
HANDED_IN = f"select id, account from drafts where handed_in and not {FILED} order by saved"
DISCARD = "delete from drafts where id = $1 and account = $2"
FORGET = "with scans as (delete from draft_scans where account = $1) delete from drafts where account = $1"
NOTE_SCAN = (
    "insert into draft_scans(account, digest) values($1, $2) on conflict (account, digest) do update set seen = now()"
)
LEAVE_SCAN = "delete from draft_scans where account = $1 and digest = $2"


class KeptDraft(NamedTuple):
    """`content`: None where its holder's key is gone."""

    id: UUID
    account: UUID
    procedure: str
    content: bytes | None
    saved: datetime


async def begin(pool: DbPool, keys: Keys, account: UUID, procedure: str, content: bytes) -> UUID:
    """A new one, or the one that there is for this procedure. Those that were filed go."""
    await pool.execute(FORGET_FILED, account)
    found: UUID = await pool.fetchval(BEGIN, uuid4(), account, procedure, keys.seal_bytes(account, content))
    return found


async def save(
    pool: DbPool, keys: Keys, draft: UUID, account: UUID, content: bytes, *, read: datetime, handed_in: bool
) -> None:
    """`read`: when what is changed was saved. Raises Conflict where another device was faster."""
    if not await pool.fetchval(SAVE, draft, account, keys.seal_bytes(account, content), handed_in, read):
        raise Conflict


async def find(pool: DbPool, keys: Keys, draft: UUID) -> KeptDraft | None:
    row = await pool.fetchrow(ONE, draft)
    return _opened(keys, row) if row else None


async def of_account(pool: DbPool, keys: Keys, account: UUID) -> list[KeptDraft]:
    """The last changed first."""
    return [_opened(keys, row) for row in await pool.fetch(THEIRS, account)]


async def handed_in(pool: DbPool) -> list[tuple[UUID, UUID]]:
    """Drafts that wait, each with its account."""
    return [(row["id"], row["account"]) for row in await pool.fetch(HANDED_IN)]


async def note_scan(pool: DbPool, account: UUID, digest: str) -> None:
    """So that it is deleted unless it is filed."""
    await pool.execute(NOTE_SCAN, account, digest)


async def leave_scan(pool: DbPool, account: UUID, digest: str) -> None:
    """It stays, whatever becomes of the draft that it came for."""
    await pool.execute(LEAVE_SCAN, account, digest)


async def discard(pool: DbPool, draft: UUID, account: UUID) -> None:
    await pool.execute(DISCARD, draft, account)


async def forget_old(pool: DbPool) -> None:
    await pool.execute(FORGET_OLD, KEPT)


async def forget(pool: DbPool, account: UUID) -> None:
    await pool.execute(FORGET, account)


def _opened(keys: Keys, row: Any) -> KeptDraft:
    content = keys.open_bytes(row["account"], row["sealed"])
    return KeptDraft(row["id"], row["account"], row["procedure"], content, row["saved"])
