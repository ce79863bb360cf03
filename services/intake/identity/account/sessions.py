"""Login sessions and their refresh tokens. A session ends on logout, on a password change or by timeout.

A refresh token is signed with the same key as access tokens, so the database alone is not enough to forge one. The
token contains the session id and the number of times the session was renewed. An outdated number reveals that a token
is being reused, however old the token is.

Renewing with the same token always produces the same new token. So a retry after a lost response, or two concurrent
requests, continue the same session.

Deleting a session's row also revokes its access tokens (`revocations.py`).
"""

import hmac
import re
from base64 import urlsafe_b64encode
from datetime import timedelta
from uuid import UUID

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from services.intake.identity.account.devices import LoginDevice
from services.intake.identity.account.domain import Account
from services.intake.identity.account.refusals import LoginSessionNoLongerValid
from services.intake.identity.account.schemas import LoginSessionListItem
from shared.kernel.postgres.pool import DbPool
from shared.kernel.store.security_log import LoginWay, SecurityEntryKind, write_security_entry
from shared.texts.languages import Language

APPLICANT_SESSION_TIMEOUTS = timedelta(days=30), timedelta(days=7)
OFFICIAL_SESSION_TIMEOUTS = timedelta(hours=12), timedelta(hours=1)
"""The maximum lifetime and the maximum idle time of an official's login session."""
FRESH_LOGIN_PERIOD = timedelta(minutes=15)
"""How long after a login the user can change the e-mail address without the password, or after a login by certificate
the password itself.
"""
MAX_SESSIONS_PER_ACCOUNT = 50
"""The most login sessions that one account can have.

After one more login, the least recently used session can no longer be renewed. Its access token is not revoked, so a
script that logs in often does not stop another that uses the same account.
"""

DELETE_IDLE_SESSIONS_SQL = "delete from sessions where used < now() - $1::interval"
# A session without credentials cannot be renewed. Its row stays until its last access token has expired.
CLOSE_EXCESS_SESSIONS_SQL = """with expired as (
    delete from sessions where account = $1 and credentials = '{}' and used < now() - interval '1 hour'
  )
  update sessions set credentials = '{}' where id in (
    select id from sessions where account = $1 and credentials <> '{}' order by used desc offset $2)"""
INSERT_SESSION_SQL = """insert into sessions(id, account, credentials, device, browser, way)
  values(gen_random_uuid(), $1, array[$2::uuid], $3, $4, $5) returning id"""
SELECT_LOGIN_METHOD_SQL = "select way from sessions where id = $1"
SELECT_LOGIN_METHOD_IF_RECENT_SQL = (
    f"{SELECT_LOGIN_METHOD_SQL} and cardinality(credentials) = 1 and since > now() - $2::interval"
)
IS_LOGIN_FRESH_SQL = "select since > now() - $2::interval from sessions where id = $1"
SELECT_SESSION_ACCOUNT_SQL = "select account from sessions where id = $1"
SESSION_IS_ACTIVE_SQL = (
    "account = $1 and $2 = any(credentials) and since > now() - $3::interval and used > now() - $4::interval"
)
ACTIVE_SESSIONS_SQL = (
    f"select id, since, used, device, browser from sessions where {SESSION_IS_ACTIVE_SQL} order by used desc"
)
# Of two concurrent renewals, the second waits for the row lock and then sees that the token was used just now.
RENEW_SESSION_SQL = f"""update sessions set renewals = $6 + 1, used = case renewals when $6 then now() else used end
  where id = $5 and (renewals = $6 or renewals = $6 + 1 and used > now() - interval '30 seconds') and {SESSION_IS_ACTIVE_SQL}
  returning id"""
ADD_SESSION_CREDENTIAL_SQL = "update sessions set credentials = credentials || $3::uuid where id = $1 and account = $2"
DELETE_SESSION_SQL = "delete from sessions where id = $1 and account = $2 returning id"
DELETE_OTHER_SESSIONS_SQL = "delete from sessions where account = $1 and id is distinct from $2 returning id"
DELETE_SESSIONS_BY_LOGIN_METHOD_SQL = "delete from sessions where account = $1 and way = coalesce($2, way) returning id"
DELETE_ACCOUNT_SESSIONS_SQL = "delete from sessions where account = $1"


async def create_session(pool: DbPool, account: Account, device: LoginDevice, way: LoginWay) -> UUID:
    """Create a session and return its id. Also delete the sessions of all accounts that have been idle too long."""
    await pool.execute(DELETE_IDLE_SESSIONS_SQL, max(APPLICANT_SESSION_TIMEOUTS[1], OFFICIAL_SESSION_TIMEOUTS[1]))
    session_id: UUID = await pool.fetchval(
        INSERT_SESSION_SQL, account.account, _get_current_credential_id(account), *device, way
    )
    await pool.execute(CLOSE_EXCESS_SESSIONS_SQL, account.account, MAX_SESSIONS_PER_ACCOUNT)
    return session_id


def sign_refresh_token(key: Ed25519PrivateKey, session: UUID, renewal_count: int) -> str:
    """Return the refresh token that is valid after the session has been renewed `renewal_count` times."""
    payload = f"{session}.{renewal_count}"
    return f"{payload}.{urlsafe_b64encode(key.sign(f'renewal {payload}'.encode())).decode().rstrip('=')}"


def parse_refresh_token(key: Ed25519PrivateKey, text: str) -> tuple[UUID, int]:
    """Return the session id and renewal count of a refresh token.

    Raise LoginSessionNoLongerValid if this installation did not issue the token.
    """
    match = re.fullmatch(r"([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})\.([0-9]{1,9})\.[\w-]+", text, re.ASCII)
    if match:
        session, renewal_count = UUID(match[1]), int(match[2])
        if hmac.compare_digest(text, sign_refresh_token(key, session, renewal_count)):
            return session, renewal_count
    raise LoginSessionNoLongerValid


async def fetch_account_id_of_session(pool: DbPool, session: UUID | None) -> UUID:
    """Return the id of the session's account. Raise LoginSessionNoLongerValid if the session does not exist."""
    if account := await pool.fetchval(SELECT_SESSION_ACCOUNT_SQL, session):
        return UUID(str(account))
    raise LoginSessionNoLongerValid


async def is_session_opened_by_password_alone(pool: DbPool, session: UUID | None) -> bool:
    return bool(await pool.fetchval(SELECT_LOGIN_METHOD_SQL, session) == LoginWay.PASSWORD)


async def is_login_fresh(pool: DbPool, session: UUID | None) -> bool:
    return bool(await pool.fetchval(IS_LOGIN_FRESH_SQL, session, FRESH_LOGIN_PERIOD))


async def can_skip_old_password(pool: DbPool, session: UUID | None) -> bool:
    """Return whether the session may set a new password without entering the old one.

    It may if it was opened by certificate within `FRESH_LOGIN_PERIOD` and has not set a password since. An older
    session may not, because its owner may have left it open on a computer that somebody else is now using.
    """
    return bool(
        await pool.fetchval(SELECT_LOGIN_METHOD_IF_RECENT_SQL, session, FRESH_LOGIN_PERIOD) == LoginWay.CERTIFICATE
    )


async def renew_session(pool: DbPool, account: Account, session: UUID, renewal_count: int) -> None:
    """Record that a login session's refresh token was used, by advancing the session's renewal count.

    If the token is not valid, end the session and raise LoginSessionNoLongerValid. This includes a token that was
    already used, because reuse suggests that the token was stolen.
    """
    if not await pool.fetchval(RENEW_SESSION_SQL, *_active_session_params(account), session, renewal_count):
        if await pool.fetchval(DELETE_SESSION_SQL, session, account.account):
            await write_security_entry(
                pool,
                SecurityEntryKind.SESSION_ENDED,
                subject=account.account,
                way=LoginWay.REFRESH_TOKEN,
                session=session,
            )
        raise LoginSessionNoLongerValid


async def list_active_sessions(
    pool: DbPool, account: Account, current: UUID | None, language: Language
) -> list[LoginSessionListItem]:
    """Return the account's active sessions, most recently used first."""
    return [
        LoginSessionListItem(
            id=row["id"],
            since=row["since"],
            used=row["used"],
            device=LoginDevice(row["device"], row["browser"]).describe_device(language),
            current=row["id"] == current,
        )
        for row in await pool.fetch(ACTIVE_SESSIONS_SQL, *_active_session_params(account))
    ]


async def fetch_active_session_ids(pool: DbPool, account: Account) -> frozenset[UUID]:
    return frozenset(row["id"] for row in await pool.fetch(ACTIVE_SESSIONS_SQL, *_active_session_params(account)))


async def keep_session_after_password_change(
    pool: DbPool, account: UUID, session: UUID | None, credential: UUID | None
) -> None:
    """Keep this session valid after a password change, by linking it to the new password too.

    The account's other sessions end when the new password takes effect.
    """
    await pool.execute(ADD_SESSION_CREDENTIAL_SQL, session, account, credential)


async def end_session(
    pool: DbPool, account: UUID, session: UUID | None, kind: SecurityEntryKind = SecurityEntryKind.SESSION_ENDED
) -> None:
    """End a session. Do nothing if it has already ended or belongs to another account."""
    if await pool.fetchval(DELETE_SESSION_SQL, session, account):
        await write_security_entry(pool, kind, actor=account, subject=account, session=session)


async def end_other_sessions(pool: DbPool, account: UUID, session: UUID | None) -> None:
    for row in await pool.fetch(DELETE_OTHER_SESSIONS_SQL, account, session):
        await write_security_entry(
            pool, SecurityEntryKind.SESSION_ENDED, actor=account, subject=account, session=row["id"]
        )


async def revoke_sessions(pool: DbPool, account: UUID, actor: UUID | None, way: LoginWay | None = None) -> None:
    """End an account's sessions. `actor` is the operator who ends them, or None if the system does.

    If `way` is given, end only the sessions that were opened with that login method.
    """
    for row in await pool.fetch(DELETE_SESSIONS_BY_LOGIN_METHOD_SQL, account, way):
        await write_security_entry(
            pool, SecurityEntryKind.SESSION_ENDED, actor=actor, subject=account, session=row["id"]
        )


async def delete_account_sessions(pool: DbPool, account: UUID) -> None:
    await pool.execute(DELETE_ACCOUNT_SESSIONS_SQL, account)


def _active_session_params(account: Account) -> tuple[UUID, UUID | None, timedelta, timedelta]:
    """Return the query parameters of `SESSION_IS_ACTIVE_SQL` for this account."""
    return (
        account.account,
        _get_current_credential_id(account),
        *(OFFICIAL_SESSION_TIMEOUTS if account.official_roles else APPLICANT_SESSION_TIMEOUTS),
    )


def _get_current_credential_id(account: Account) -> UUID | None:
    """Return the credential id to which the account's sessions are bound, or None if the account is erased.

    This is the id of the password hash. Without a password, it is an id that changes whenever a password is voided.
    """
    return None if account.erased else account.credential or account.passwordless_credential
