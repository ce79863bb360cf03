"""A scan that came for a draft is deleted once no draft has it and no application names it: it was replaced or taken out, or its
draft was discarded or forgotten. Each is looked at once a day, so a form that is being sent loses none."""

from datetime import timedelta
from uuid import UUID

from services.intake.account import accounts, drafts
from shared.kernel.node import Node
from shared.kernel.work import UnitOfWork

LOOKED_AT = timedelta(days=1)
DUE = """update draft_scans set seen = now() where (account, digest) in (
    select account, digest from draft_scans where seen < now() - $1::interval limit 100 for update skip locked
  ) returning account, digest, seen"""
NAMED = "select exists(select from events where subject = any($1::text[]) and strpos(data, $2) > 0)"
DELETE = """with noted as (delete from draft_scans where account = $1 and digest = $2 and seen = $3 returning account, digest)
  delete from documents where (person, digest) in (select * from noted)"""
"""Unless it came again while it was looked at."""


async def forget_scans(node: Node) -> None:
    for account, digest, seen in await node.log.pool.fetch(DUE, LOOKED_AT):
        # Drafts first, and read apart: one that is filed meanwhile is then found among the applications.
        if await _is_in_a_draft(await node.work(), account, digest):
            continue
        if await _is_filed(await node.work(), account, digest):
            await drafts.leave_scan(node.log.pool, account, digest)
        else:
            await node.log.pool.execute(DELETE, account, digest, seen)


async def _is_in_a_draft(work: UnitOfWork, account: UUID, digest: str) -> bool:
    """As it is kept, not as it is shown: what today's edition doesn't ask for, tomorrow's may again."""
    await work.learn_persons([account])
    kept = await drafts.of_account(work.log.pool, work.keys, account)
    return any(draft.content is None or digest.encode() in draft.content for draft in kept)


async def _is_filed(work: UnitOfWork, account: UUID, digest: str) -> bool:
    """With any of their applications: the same bytes are kept once, also where they came again at the counter."""
    applications = (await accounts.ever(work, account)).applications
    return bool(await work.log.pool.fetchval(NAMED, [*map(str, applications)], digest))
