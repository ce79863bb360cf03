"""A scan that came for a draft is deleted once no draft has it and no application names it: it was replaced or taken out, or its
draft was discarded or forgotten. Each is looked at once a day, so a form that is being sent loses none."""

from datetime import timedelta
from uuid import UUID

from services.intake.account import accounts
from services.intake.draft.handlers import all_of
from shared.kernel.node import Node
from shared.kernel.work import UnitOfWork

LOOKED_AT = timedelta(days=1)
DUE = """update draft_scans set seen = now() where (account, digest) in (
    select account, digest from draft_scans where seen < now() - $1::interval limit 100 for update skip locked
  ) returning account, digest"""
NAMED = "select exists(select from events where subject = any($1::text[]) and strpos(data, $2) > 0)"
LET_BE = "delete from draft_scans where account = $1 and digest = $2"
DELETE = f"with noted as ({LET_BE}) delete from documents where person = $1 and digest = $2"


async def forget_scans(node: Node) -> None:
    for account, digest in await node.log.pool.fetch(DUE, LOOKED_AT):
        # Drafts first, and read apart: one that is filed meanwhile is then found among the applications.
        if not any(digest in draft.content.documents.values() for draft in await all_of(await node.work(), account)):
            filed = await _is_filed(await node.work(), account, digest)
            await node.log.pool.execute(LET_BE if filed else DELETE, account, digest)


async def _is_filed(work: UnitOfWork, account: UUID, digest: str) -> bool:
    """With any of their applications: the same bytes are kept once, also where they came again at the counter."""
    applications = (await accounts.ever(work, account)).applications
    return bool(await work.log.pool.fetchval(NAMED, [*map(str, applications)], digest))
