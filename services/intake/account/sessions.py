"""Sessions: opened by a log-in, renewed for each new token, ended by their holder, by a new password or by time.

A renewal is signed with the key that signs the tokens, so the store holds nothing that one could be made of. It names its
session and its place among that session's renewals: one that comes again is known for what it is, however old. The next one
is always the same, so two requests at once with one renewal, and one whose answer was lost, go on as one session.
"""

import hmac
import re
from base64 import urlsafe_b64encode
from datetime import timedelta
from uuid import UUID

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from services.intake.account.devices import Device
from services.intake.account.domain import Account
from services.intake.account.refusals import SessionOver
from services.intake.account.schemas import SessionShown
from shared.kernel.postgres.pool import DbPool
from shared.texts.languages import Language

APPLICANT_SESSION_LIMITS = timedelta(days=30), timedelta(days=7)
OFFICIAL_SESSION_LIMITS = timedelta(hours=12), timedelta(hours=12)
"""How long a session lasts in all, and unused."""
MAX_SESSIONS_PER_ACCOUNT = 50
"""Sessions that an account may have; one more ends the one that was used longest ago."""

DELETE_IDLE_SESSIONS_SQL = "delete from sessions where used < now() - $1::interval"
DELETE_EXCESS_SESSIONS_SQL = (
    "delete from sessions where id in (select id from sessions where account = $1 order by used desc offset $2)"
)
INSERT_SESSION_SQL = """insert into sessions(id, account, credentials, device, browser)
  values(gen_random_uuid(), $1, array[$2::uuid], $3, $4) returning id"""
SESSION_ACCOUNT_SQL = "select account from sessions where id = $1"
IS_ACTIVE_SQL = (
    "account = $1 and $2 = any(credentials) and since > now() - $3::interval and used > now() - $4::interval"
)
ACTIVE_SESSIONS_SQL = f"select id, since, used, device, browser from sessions where {IS_ACTIVE_SQL} order by used desc"
# Of two at once the second waits for the row, and then finds a renewal that was used just now.
RENEW_SESSION_SQL = f"""update sessions set renewals = $6 + 1, used = case renewals when $6 then now() else used end
  where id = $5 and (renewals = $6 or renewals = $6 + 1 and used > now() - interval '30 seconds') and {IS_ACTIVE_SQL}
  returning id"""
ADD_CREDENTIAL_SQL = "update sessions set credentials = credentials || $3::uuid where id = $1 and account = $2"
DELETE_SESSION_SQL = "delete from sessions where id = $1 and account = $2"
DELETE_OTHER_SESSIONS_SQL = "delete from sessions where account = $1 and id is distinct from $2"
DELETE_ACCOUNT_SESSIONS_SQL = "delete from sessions where account = $1"


async def create_session(pool: DbPool, account: Account, device: Device) -> UUID:
    """A new session; those of everybody that were unused for too long go."""
    await pool.execute(DELETE_IDLE_SESSIONS_SQL, max(APPLICANT_SESSION_LIMITS[1], OFFICIAL_SESSION_LIMITS[1]))
    session_id: UUID = await pool.fetchval(INSERT_SESSION_SQL, account.account, _current_credential(account), *device)
    await pool.execute(DELETE_EXCESS_SESSIONS_SQL, account.account, MAX_SESSIONS_PER_ACCOUNT)
    return session_id


def sign_refresh_token(key: Ed25519PrivateKey, session: UUID, renewal_count: int) -> str:
    """What the next token is given for, as long as the session was renewed `place` times."""
    payload = f"{session}.{renewal_count}"
    return f"{payload}.{urlsafe_b64encode(key.sign(f'renewal {payload}'.encode())).decode().rstrip('=')}"


def parse_refresh_token(key: Ed25519PrivateKey, text: str) -> tuple[UUID, int]:
    """Session and place of a renewal. Raises SessionOver for what this installation never gave."""
    match = re.fullmatch(r"([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})\.([0-9]{1,9})\.[\w-]+", text, re.ASCII)
    if match:
        session, renewal_count = UUID(match[1]), int(match[2])
        if hmac.compare_digest(text, sign_refresh_token(key, session, renewal_count)):
            return session, renewal_count
    raise SessionOver


async def fetch_account_id(pool: DbPool, session: UUID | None) -> UUID:
    """Raises SessionOver."""
    if account := await pool.fetchval(SESSION_ACCOUNT_SQL, session):
        return UUID(str(account))
    raise SessionOver


async def renew(pool: DbPool, account: Account, session: UUID, renewal_count: int) -> None:
    """Raises SessionOver, and ends the session, for a renewal used before: one of the two who have it stole it."""
    if not await pool.fetchval(RENEW_SESSION_SQL, *_active_session_params(account), session, renewal_count):
        await pool.execute(DELETE_SESSION_SQL, session, account.account)
        raise SessionOver


async def list_active(pool: DbPool, account: Account, current: UUID | None, language: Language) -> list[SessionShown]:
    """Those that go on, the last used first."""
    return [
        SessionShown(
            id=row["id"],
            since=row["since"],
            used=row["used"],
            device=Device(row["device"], row["browser"]).describe(language),
            current=row["id"] == current,
        )
        for row in await pool.fetch(ACTIVE_SESSIONS_SQL, *_active_session_params(account))
    ]


async def allow_credential(pool: DbPool, account: UUID, session: UUID | None, credential: UUID | None) -> None:
    """Let the session go on with a new password, should that take effect; the others end with the old one."""
    await pool.execute(ADD_CREDENTIAL_SQL, session, account, credential)


async def end(pool: DbPool, account: UUID, session: UUID | None) -> None:
    """Nothing happens to a session that is over, or somebody else's."""
    await pool.execute(DELETE_SESSION_SQL, session, account)


async def end_others(pool: DbPool, account: UUID, session: UUID | None) -> None:
    await pool.execute(DELETE_OTHER_SESSIONS_SQL, account, session)


async def delete_for_account(pool: DbPool, account: UUID) -> None:
    await pool.execute(DELETE_ACCOUNT_SESSIONS_SQL, account)


def _active_session_params(account: Account) -> tuple[UUID, UUID | None, timedelta, timedelta]:
    """What `GOES_ON` asks."""
    return (
        account.account,
        _current_credential(account),
        *(OFFICIAL_SESSION_LIMITS if account.offices else APPLICANT_SESSION_LIMITS),
    )


def _current_credential(account: Account) -> UUID | None:
    """What a session is good for: the password's id, or where there is none yet, since its holder came with a certificate, the
    account's own. None for an account that was erased."""
    return None if account.erased else account.credential or account.account
