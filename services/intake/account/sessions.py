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
from services.intake.account.shown import SessionShown
from shared.kernel.pool import DbPool
from shared.texts.languages import Language

OF_APPLICANTS = timedelta(days=30), timedelta(days=7)
OF_OFFICIALS = timedelta(hours=12), timedelta(hours=12)
"""How long a session lasts in all, and unused."""
AT_ONCE = 50
"""Sessions that an account may have; one more ends the one that was used longest ago."""

FORGET_OLD = "delete from sessions where used < now() - $1::interval"
FORGET_MORE = (
    "delete from sessions where id in (select id from sessions where account = $1 order by used desc offset $2)"
)
OPEN = """insert into sessions(id, account, credentials, device, browser)
  values(gen_random_uuid(), $1, array[$2::uuid], $3, $4) returning id"""
ACCOUNT = "select account from sessions where id = $1"
GOES_ON = "account = $1 and $2 = any(credentials) and since > now() - $3::interval and used > now() - $4::interval"
THEIRS = f"select id, since, used, device, browser from sessions where {GOES_ON} order by used desc"
# Of two at once the second waits for the row, and then finds a renewal that was used just now.
RENEW = f"""update sessions set renewals = $6 + 1, used = case renewals when $6 then now() else used end
  where id = $5 and (renewals = $6 or renewals = $6 + 1 and used > now() - interval '30 seconds') and {GOES_ON}
  returning id"""
TRUST = "update sessions set credentials = credentials || $3::uuid where id = $1 and account = $2"
END = "delete from sessions where id = $1 and account = $2"
END_OTHERS = "delete from sessions where account = $1 and id is distinct from $2"
FORGET = "delete from sessions where account = $1"


async def open_for(pool: DbPool, account: Account, device: Device) -> UUID:
    """A new session; those of everybody that were unused for too long go."""
    await pool.execute(FORGET_OLD, max(OF_APPLICANTS[1], OF_OFFICIALS[1]))
    opened: UUID = await pool.fetchval(OPEN, account.account, _credential(account), *device)
    await pool.execute(FORGET_MORE, account.account, AT_ONCE)
    return opened


def renewal(key: Ed25519PrivateKey, session: UUID, place: int) -> str:
    """What the next token is given for, as long as the session was renewed `place` times."""
    named = f"{session}.{place}"
    return f"{named}.{urlsafe_b64encode(key.sign(f'renewal {named}'.encode())).decode().rstrip('=')}"


def named_by(key: Ed25519PrivateKey, text: str) -> tuple[UUID, int]:
    """Session and place of a renewal. Raises SessionOver for what this installation never gave."""
    found = re.fullmatch(r"([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})\.([0-9]{1,9})\.[\w-]+", text, re.ASCII)
    if found:
        session, place = UUID(found[1]), int(found[2])
        if hmac.compare_digest(text, renewal(key, session, place)):
            return session, place
    raise SessionOver


async def account_of(pool: DbPool, session: UUID | None) -> UUID:
    """Raises SessionOver."""
    if account := await pool.fetchval(ACCOUNT, session):
        return UUID(str(account))
    raise SessionOver


async def renew(pool: DbPool, account: Account, session: UUID, place: int) -> None:
    """Raises SessionOver, and ends the session, for a renewal used before: one of the two who have it stole it."""
    if not await pool.fetchval(RENEW, *_terms(account), session, place):
        await pool.execute(END, session, account.account)
        raise SessionOver


async def of_account(pool: DbPool, account: Account, current: UUID | None, language: Language) -> list[SessionShown]:
    """Those that go on, the last used first."""
    return [
        SessionShown(
            id=row["id"],
            since=row["since"],
            used=row["used"],
            device=Device(row["device"], row["browser"]).told(language),
            current=row["id"] == current,
        )
        for row in await pool.fetch(THEIRS, *_terms(account))
    ]


async def trust(pool: DbPool, account: UUID, session: UUID | None, credential: UUID | None) -> None:
    """Let the session go on with a new password, should that take effect; the others end with the old one."""
    await pool.execute(TRUST, session, account, credential)


async def end(pool: DbPool, account: UUID, session: UUID | None) -> None:
    """Nothing happens to a session that is over, or somebody else's."""
    await pool.execute(END, session, account)


async def end_others(pool: DbPool, account: UUID, session: UUID | None) -> None:
    await pool.execute(END_OTHERS, account, session)


async def forget(pool: DbPool, account: UUID) -> None:
    await pool.execute(FORGET, account)


def _terms(account: Account) -> tuple[UUID, UUID | None, timedelta, timedelta]:
    """What `GOES_ON` asks."""
    return account.account, _credential(account), *(OF_OFFICIALS if account.offices else OF_APPLICANTS)


def _credential(account: Account) -> UUID | None:
    """What a session is good for: the password's id, or where there is none yet, since its holder came with a certificate, the
    account's own. None for an account that was erased."""
    return None if account.erased else account.credential or account.account
