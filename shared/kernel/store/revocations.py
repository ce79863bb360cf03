"""The revocation list: ended sessions and lost roles whose access tokens have not expired yet.

Intake writes the list to the vault's database, which every service can read. Each process keeps a copy in memory and
refreshes it at most once a second, so a request normally needs no query.

Why: docs/decisions/0036-share-revocations-through-the-vault.md
"""

import asyncio
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from datetime import timedelta
from itertools import takewhile
from time import monotonic
from uuid import UUID

import asyncpg
from pydantic import BaseModel, ConfigDict

from shared.identity.roles import AccountRoleGrant
from shared.identity.tokens import ACCESS_TOKEN_LIFETIME, Caller, TokenRevoked
from shared.kernel.postgres.pool import DatabaseConnectionPool
from shared.kernel.store.event_store import CONNECTION_ERRORS
from shared.refusal import DatabaseUnavailable

REFRESH_INTERVAL_SECONDS = 1.0
REFRESH_TIMEOUT_SECONDS = 5.0
REVOCATION_LIFETIME = ACCESS_TOKEN_LIFETIME + timedelta(minutes=5)
"""How long a revocation is listed: until its tokens have expired, with a margin for clocks that differ."""

CREATE_REVOCATIONS_TABLE_SQL = """create table if not exists revocations(
    tx xid8 not null default pg_current_xact_id(), expires timestamptz not null, revocation text not null);
  create index if not exists revocations_by_tx on revocations(tx);
  create index if not exists revocations_by_expiry on revocations(expires)"""
INSERT_REVOCATIONS_SQL = """with expired as (delete from revocations where expires < now())
  insert into revocations(expires, revocation) select now() + $1::interval, unnest($2::text[])"""
# The next query starts at the oldest transaction that is still open, so a row that commits late is not missed.
SELECT_NEW_REVOCATIONS_SQL = """select pg_snapshot_xmin(pg_current_snapshot()) as next_tx,
  array(select revocation from revocations where tx >= $1 and expires > now()) as revocations"""


class Revocation(BaseModel):
    """A record that invalidates an account's already issued access tokens, or removes a role from them.

    - `ended_session`: all tokens of this session are refused.
    - `account_version`: the other fields apply to tokens that were issued before the account reached this version.
    - `remaining_sessions`: such a token is refused unless it belongs to one of these sessions.
    - `lost_grant`: such a token no longer has this role.

    The users of another agency's portal share one session. Its revocation has the session's id as `account` too.
    """

    model_config = ConfigDict(frozen=True)

    account: UUID
    ended_session: UUID | None = None
    account_version: int = 0
    remaining_sessions: frozenset[UUID] = frozenset()
    lost_grant: AccountRoleGrant | None = None

    def apply_to(self, caller: Caller) -> Caller:
        """Apply this revocation to the caller, and return the caller without the revoked role.

        Return the same object if nothing changes. Raises TokenRevoked if the caller's session has ended.
        """
        is_older = caller.account_version < self.account_version
        if caller.session and (
            caller.session == self.ended_session or (is_older and caller.session not in self.remaining_sessions)
        ):
            raise TokenRevoked
        if is_older and self.lost_grant in caller.grants:
            return caller.model_copy(update={"grants": tuple(g for g in caller.grants if g != self.lost_grant)})
        return caller


def _list_ids_to_check_for_revocation(caller: Caller) -> tuple[UUID, ...]:
    """Return the ids to look up when checking whether the caller's token is revoked.

    These are the account id and, for a user of another agency's portal, the session id.
    """
    return (caller.account, caller.session) if caller.portal and caller.session else (caller.account,)


class RevocationList:
    """One process's cached copy of the list of revoked access tokens and roles.

    Without a database pool, the list is always empty.
    """

    def __init__(self, pool: DatabaseConnectionPool[asyncpg.Record] | None) -> None:
        self._pool = pool
        self._expiry_by_revocation: dict[Revocation, float] = {}
        self._by_account: dict[UUID, list[Revocation]] = {}
        self._next_tx, self._refreshed_at = 0, float("-inf")
        self._refresh_task: asyncio.Task[bool] | None = None
        self._wakeups: dict[asyncio.Event, tuple[UUID, ...]] = {}
        self._poll_task: asyncio.Task[None] | None = None

    async def check_caller(self, caller: Caller) -> Caller:
        """Check the caller's access token against the revocations, and return the caller without any revoked roles.

        Raises TokenRevoked if their session has ended.

        Raises DatabaseUnavailable if the list is outdated and cannot be read. A token without a session, such as the
        command line's, is then checked against the outdated list, so that the operator can still look into the fault.
        """
        if not await self._refresh_if_outdated() and caller.session:
            raise DatabaseUnavailable
        return self.apply_to(caller)

    def apply_to(self, caller: Caller) -> Caller:
        """Return the caller without their revoked roles. The cached revocation list is not refreshed first.

        Raises TokenRevoked.
        """
        for key in _list_ids_to_check_for_revocation(caller):
            for revocation in self._by_account.get(key, ()):
                caller = revocation.apply_to(caller)
        return caller

    @contextmanager
    def watch_revocations_for_caller(self, caller: Caller) -> Iterator[asyncio.Event]:
        """Yield an asyncio event that is set whenever one of the caller's tokens or roles is revoked.

        One task polls the database for all watched callers.
        """
        wakeup = asyncio.Event()
        self._wakeups[wakeup] = _list_ids_to_check_for_revocation(caller)
        self._poll_task = self._poll_task or asyncio.create_task(self._poll_for_revocations())
        try:
            yield wakeup
        finally:
            del self._wakeups[wakeup]
            if not self._wakeups and self._poll_task:
                self._poll_task.cancel()
                self._poll_task = None

    async def publish(self, revocations: Sequence[Revocation]) -> None:
        """Add revocations of access tokens to the table that all services share, and delete the expired ones.

        Only intake's database role may do this.
        """
        if self._pool:
            texts = [revocation.model_dump_json(exclude_defaults=True) for revocation in revocations]
            await self._pool.execute(INSERT_REVOCATIONS_SQL, REVOCATION_LIFETIME, texts)
            self._refreshed_at = float("-inf")

    async def _poll_for_revocations(self) -> None:
        while True:
            await asyncio.sleep(REFRESH_INTERVAL_SECONDS)
            await self._refresh_if_outdated()

    async def _refresh_if_outdated(self) -> bool:
        """Reload the revocation list if it is due, and return False if that failed.

        Concurrent callers share one query.
        """
        if self._pool is None or monotonic() - self._refreshed_at < REFRESH_INTERVAL_SECONDS:
            return True
        if self._refresh_task is None or self._refresh_task.done():
            self._refresh_task = asyncio.create_task(self._load_new_revocations(self._pool))
        return await asyncio.shield(self._refresh_task)

    async def _load_new_revocations(self, pool: DatabaseConnectionPool[asyncpg.Record]) -> bool:
        started_at = monotonic()
        try:
            async with asyncio.timeout(REFRESH_TIMEOUT_SECONDS):
                [row] = await pool.fetch(SELECT_NEW_REVOCATIONS_SQL, self._next_tx)
        except (*CONNECTION_ERRORS, asyncpg.PostgresError):
            return False
        self._next_tx, self._refreshed_at = row["next_tx"], started_at
        self._forget_expired_revocations(started_at)
        for text in row["revocations"]:
            self._remember_revocation(
                Revocation.model_validate_json(text), started_at + REVOCATION_LIFETIME.total_seconds()
            )
        return True

    def _remember_revocation(self, revocation: Revocation, expiry: float) -> None:
        if revocation not in self._expiry_by_revocation:
            self._expiry_by_revocation[revocation] = expiry
            self._by_account.setdefault(revocation.account, []).append(revocation)
            for wakeup, keys in self._wakeups.items():
                if revocation.account in keys:
                    wakeup.set()

    def _forget_expired_revocations(self, now: float) -> None:
        """Drop expired revocations. They were added in the order of their expiry."""
        for revocation, _ in [*takewhile(lambda item: item[1] < now, self._expiry_by_revocation.items())]:
            del self._expiry_by_revocation[revocation]
            self._by_account[revocation.account].remove(revocation)
            if not self._by_account[revocation.account]:
                del self._by_account[revocation.account]
