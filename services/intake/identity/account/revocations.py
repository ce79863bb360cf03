"""Copy ended sessions and revoked roles from intake's outbox table to the token revocation list that all services read.

Database triggers fill the outbox (`pending_revocations`), so a revocation is committed together with its cause. Every
intake process runs the relay, so revocations do not wait for a worker. Publishing one twice is harmless.
"""

import asyncio
from uuid import UUID

from services.intake.identity.account import accounts, sessions
from shared.identity.roles import AccountRoleGrant
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.node import ServiceNode
from shared.kernel.store.revocations import Revocation

REVOCATION_RELAY_INTERVAL_SECONDS = 1.0
REVOCATION_RELAY_BATCH_SIZE = 200
SELECT_PENDING_REVOCATIONS_SQL = (
    "select id, account, ended_session, lost_grant from pending_revocations order by id limit $1"
)
DELETE_PENDING_REVOCATIONS_SQL = "delete from pending_revocations where id = any($1::bigint[])"


async def relay_token_revocations_forever(node: ServiceNode) -> None:
    while True:
        await asyncio.sleep(REVOCATION_RELAY_INTERVAL_SECONDS)
        await relay_pending_token_revocations(node)


async def relay_pending_token_revocations(node: ServiceNode) -> None:
    """Send all revocations of access tokens from the outbox to the services, and then delete them from the outbox."""
    while rows := await node.store.pool.fetch(SELECT_PENDING_REVOCATIONS_SQL, REVOCATION_RELAY_BATCH_SIZE):
        # Not `begin_unit_of_work`: tokens must be revoked even while an incomplete restore blocks all commands.
        work = UnitOfWork(node.store, node.service, node.vault, await node.clock.now())
        revocations = [
            Revocation(account=row["account"], ended_session=row["ended_session"])
            if row["ended_session"]
            else await _build_access_token_revocation(work, row["account"], row["lost_grant"])
            for row in rows
        ]
        await node.vault.revocations.publish(revocations)
        await node.store.pool.execute(DELETE_PENDING_REVOCATIONS_SQL, [row["id"] for row in rows])


async def _build_access_token_revocation(work: UnitOfWork, account_id: UUID, lost_grant: str | None) -> Revocation:
    """Build the revocation that limits the account's existing access tokens after a password change or the loss of a role.

    The revocation lists the sessions that stay valid, instead of those that ended. So it also ends a session whose
    login checked the old password just before the change, but was stored just after it.
    """
    account = await accounts.load_account_by_current_or_former_id(work, account_id)
    grant = AccountRoleGrant.model_validate_json(lost_grant) if lost_grant else None
    return Revocation(
        account=account_id,
        account_version=account.version,
        remaining_sessions=await sessions.fetch_active_session_ids(work.store.pool, account),
        lost_grant=None if grant in account.access_token_grants else grant,
    )
