"""Limit failed attempts to prove an identity with a password, a one-time code or a second factor.

Failures are rows in PostgreSQL, so all processes share the counts. Each failure is counted in three scopes:

- `client`: attempts at one account from one device or IP address.
- `target`: all attempts at one account.
- `source`: all attempts from one device or IP address.

The last two scopes have separate counts for the account's known devices, its known IP addresses and strangers. So a
stranger cannot lock the account's holder out. We chose the limits; no legal act states them.
"""

from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager, suppress
from dataclasses import dataclass
from datetime import timedelta
from ipaddress import ip_network
from math import ceil
from typing import Literal, NamedTuple
from uuid import UUID

from asyncpg import Record

from services.intake.identity.account.refusals import (
    InstallationCodeNotAccepted,
    InvalidAccountActivationCode,
    LoginFailed,
    OldPasswordWrong,
    PasswordCodeNotAccepted,
)
from services.intake.identity.account.strong_login.refusals import SecondFactorWrong
from shared.identity.digests import compute_keyed_digest
from shared.identity.source_address import get_source_address
from shared.identity.tokens import Caller
from shared.kernel.postgres.pool import DbPool
from shared.kernel.store.security_log import LoginWay, SecurityEntryKind, write_security_entry
from shared.refusal import Refused, TooManyRequests


class LoginFailureLimit(NamedTuple):
    """A limit on failed logins: at most `failures` within `window`, counted together for attempts with the same `scope`."""

    scope: Literal["client", "target", "source"]
    failures: int
    window: timedelta


LOGIN_FAILURE_LIMITS = (
    LoginFailureLimit("client", 10, timedelta(minutes=5)),
    LoginFailureLimit("client", 20, timedelta(hours=1)),  # so one address cannot use up the account's allowance
    LoginFailureLimit("target", 100, timedelta(hours=1)),
    LoginFailureLimit("source", 30, timedelta(minutes=5)),
    LoginFailureLimit("source", 150, timedelta(hours=1)),
)
SECOND_FACTOR_FAILURE_LIMITS = (*LOGIN_FAILURE_LIMITS, LoginFailureLimit("target", 20, timedelta(days=1)))
"""The limits on wrong second-factor codes: the ordinary login limits, plus a daily limit per account.

The daily limit is needed because six digits are easier to guess than a password. A stranger cannot use this limit to
lock the holder out, because the correct password must be entered first.
"""
MAX_STORED_LOGIN_FAILURES = 1_000_000
KNOWN_IP_ADDRESS_LIFETIME = timedelta(days=90)
MAX_KNOWN_IP_ADDRESSES_PER_ACCOUNT = 20
WRONG_PASSWORD_OR_CODE_ERRORS = (
    LoginFailed,
    OldPasswordWrong,
    InvalidAccountActivationCode,
    PasswordCodeNotAccepted,
    InstallationCodeNotAccepted,
    SecondFactorWrong,
)

LOCK_FAILURE_COUNTS_SQL = (
    "select pg_advisory_xact_lock(7162010, hashtext($1)), pg_advisory_xact_lock(7162011, hashtext($2))"
)
RECENT_FAILURES_SQL = """select now() - at as age, client = $1 as client, target = $2 as target, source = $3 as source
  from failed_attempts where (client = $1 or target = $2 or source = $3) and at > now() - $4::interval order by at desc"""
INSERT_LOGIN_FAILURE_SQL = "insert into failed_attempts(client, target, source) values($1, $2, $3) returning id"
DELETE_LOGIN_FAILURE_SQL = "delete from failed_attempts where id = $1"
DELETE_CLIENT_FAILURES_SQL = "delete from failed_attempts where client = $1"
DELETE_OLD_FAILURES_SQL = "delete from failed_attempts where at < now() - interval '1 day' or id <= $1"
IS_KNOWN_IP_ADDRESS_SQL = (
    "select exists(select from known_sources where account = $1 and source = $2 and seen > now() - $3::interval)"
)
REMEMBER_IP_ADDRESS_SQL = """with forgotten as (
    delete from known_sources where account = $1 and source in (
      select source from known_sources where account = $1 and source <> $2 order by seen desc offset $3::int - 1)
  )
  insert into known_sources(account, source) values($1, $2) on conflict (account, source) do update set seen = now()"""
DELETE_KNOWN_IP_ADDRESSES_SQL = "delete from known_sources where account = $1"


@dataclass(frozen=True)
class LoginAttempt:
    """An attempt to prove an identity, made by the current request.

    - `way`: the kind of proof, such as a password or a one-time code.
    - `target`: a text that identifies the account being tried, even if no such account exists.
    - `account`: the account's id, if it exists.
    - `known_device`: identifies a device or session on which the account's holder has already logged in.
    """

    way: LoginWay
    target: str
    account: UUID | None
    known_device: str | None = None


def build_password_reentry_attempt(caller: Caller) -> LoginAttempt:
    """Build the `LoginAttempt` for a logged-in user who enters their password again.

    Wrong passwords are then rate-limited like failed logins.
    """
    return LoginAttempt(LoginWay.PASSWORD, str(caller.account), caller.account, f"session {caller.session}")


class _FailureCountKeys(NamedTuple):
    """The three keys under which a failed login attempt is counted, one per scope. Each is a keyed digest."""

    client: str
    target: str
    source: str


@asynccontextmanager
async def limit_failed_attempts(pool: DbPool, secret: bytes, attempt: LoginAttempt) -> AsyncIterator[None]:
    """Run a block that checks a password or code, or raise TooManyRequests if too many attempts have failed.

    A wrong password or code is recorded in the security log. The attempt counts as failed until the block ends, so
    parallel attempts cannot exceed a limit. A success deletes the client's earlier failures, so the typing errors of
    colleagues who share one IP address do not add up.
    """
    keys = await _build_failure_count_keys(pool, secret, attempt)
    limits = LOGIN_FAILURE_LIMITS if attempt.way in (LoginWay.PASSWORD, LoginWay.CODE) else SECOND_FACTOR_FAILURE_LIMITS
    failure_id, reached_scope = await _count_attempt_or_refuse_if_too_many(pool, keys, limits)
    try:
        yield
    except Refused as refusal:
        if not _reveals_wrong_password_or_code(refusal):
            await pool.execute(DELETE_LOGIN_FAILURE_SQL, failure_id)
            raise
        await write_security_entry(pool, SecurityEntryKind.LOGIN_FAILED, subject=attempt.account, way=attempt.way)
        if reached_scope:
            await write_security_entry(
                pool, SecurityEntryKind.LOCKED_OUT, subject=attempt.account, way=attempt.way, limit=reached_scope
            )
        await pool.execute(DELETE_OLD_FAILURES_SQL, failure_id - MAX_STORED_LOGIN_FAILURES)
        raise
    await pool.execute(DELETE_CLIENT_FAILURES_SQL, keys.client)


def _reveals_wrong_password_or_code(refusal: Refused) -> bool:
    """Return whether the error, or the error that caused it, tells the caller that a password or code was wrong.

    The cause matters when a clerk's valid one-time code comes with a wrong password. That request fails with a
    different error, but the caller still learns that the password was wrong.
    """
    return any(isinstance(error, WRONG_PASSWORD_OR_CODE_ERRORS) for error in (refusal, refusal.__cause__))


async def record_failed_certificate_login(pool: DbPool, secret: bytes, account: UUID | None, refusal: Refused) -> None:
    """Record a refused certificate login in the security log, unless too many have come from the same IP address.

    A signature cannot be guessed, so no login is blocked. The limit only keeps a stranger from flooding the log.
    """
    key = compute_keyed_digest(secret, "certificate-attempts", _compute_ip_address_digest(secret))
    with suppress(TooManyRequests):
        failure_id, _ = await _count_attempt_or_refuse_if_too_many(
            pool, _FailureCountKeys(key, key, key), LOGIN_FAILURE_LIMITS
        )
        await write_security_entry(
            pool, SecurityEntryKind.LOGIN_FAILED, subject=account, way=LoginWay.CERTIFICATE, reason=refusal.code()
        )
        await pool.execute(DELETE_OLD_FAILURES_SQL, failure_id - MAX_STORED_LOGIN_FAILURES)


async def limit_requests_from_address(pool: DbPool, secret: bytes, purpose: str) -> None:
    """Count a request to a costly public route. Raise TooManyRequests if its IP address has sent too many."""
    key = compute_keyed_digest(secret, purpose, _compute_ip_address_digest(secret))
    limits = [limit for limit in LOGIN_FAILURE_LIMITS if limit.scope == "source"]
    row_id, _ = await _count_attempt_or_refuse_if_too_many(pool, _FailureCountKeys(key, key, key), limits)
    await pool.execute(DELETE_OLD_FAILURES_SQL, row_id - MAX_STORED_LOGIN_FAILURES)


async def record_failed_agency_login(pool: DbPool, secret: bytes, name: str, account: UUID | None) -> None:
    """Record in the security log that an outside agency tried to log in with a wrong client secret.

    Raise TooManyRequests instead if too many wrong secrets have come from the same IP address. The correct secret is
    never blocked, because 256 bits cannot be guessed. So a stranger cannot lock an agency out.
    """
    source = compute_keyed_digest(secret, "client-attempts", _compute_ip_address_digest(secret))
    client, way = compute_keyed_digest(secret, source, name), LoginWay.CLIENT_SECRET
    failure_id, reached_scope = await _count_attempt_or_refuse_if_too_many(
        pool, _FailureCountKeys(client, client, source), LOGIN_FAILURE_LIMITS
    )
    agency = name if account else None  # an unknown name may be a secret in the wrong place
    await write_security_entry(pool, SecurityEntryKind.LOGIN_FAILED, subject=account, way=way, agency=agency)
    if reached_scope:
        await write_security_entry(
            pool, SecurityEntryKind.LOCKED_OUT, subject=account, way=way, agency=agency, limit=reached_scope
        )
    await pool.execute(DELETE_OLD_FAILURES_SQL, failure_id - MAX_STORED_LOGIN_FAILURES)


async def remember_login_ip_address(pool: DbPool, secret: bytes, account: UUID) -> None:
    """Remember that the account's holder has logged in from the current request's IP address."""
    await pool.execute(
        REMEMBER_IP_ADDRESS_SQL, account, _compute_ip_address_digest(secret), MAX_KNOWN_IP_ADDRESSES_PER_ACCOUNT
    )


async def forget_login_ip_addresses(pool: DbPool, account: UUID) -> None:
    await pool.execute(DELETE_KNOWN_IP_ADDRESSES_SQL, account)


async def _build_failure_count_keys(pool: DbPool, secret: bytes, attempt: LoginAttempt) -> _FailureCountKeys:
    """Return the keys under which a login attempt is counted.

    An attempt from a known device is counted by that device, separately from other users of the same IP address.
    """
    if attempt.known_device:
        trust, origin = "known-device", attempt.known_device
    else:
        origin = _compute_ip_address_digest(secret)
        is_known = await pool.fetchval(IS_KNOWN_IP_ADDRESS_SQL, attempt.account, origin, KNOWN_IP_ADDRESS_LIFETIME)
        trust = "known-source" if is_known else "stranger"
    return _FailureCountKeys(
        client=compute_keyed_digest(secret, "attempts-of-client", attempt.way, attempt.target, origin),
        target=compute_keyed_digest(secret, "attempts-at-target", attempt.way, attempt.target, trust),
        source=compute_keyed_digest(secret, "attempts-from-source", origin, trust),
    )


def _compute_ip_address_digest(secret: bytes) -> str:
    """Return the keyed digest of the request's IP address.

    All addresses in one IPv6 /64 network get the same digest, because a single customer controls the whole network.
    """
    address = get_source_address() or ""
    return compute_keyed_digest(
        secret, "login-source", str(ip_network((address, 64), strict=False)) if ":" in address else address
    )


async def _count_attempt_or_refuse_if_too_many(
    pool: DbPool, keys: _FailureCountKeys, limits: Sequence[LoginFailureLimit]
) -> tuple[int, str | None]:
    """Store a login attempt as a failure, or raise TooManyRequests if a limit has already been reached.

    Return the new row's id. Also return the scope of the limit that this failure reaches, or None if it reaches none.
    """
    async with pool.acquire() as connection, connection.transaction():
        await connection.execute(LOCK_FAILURE_COUNTS_SQL, keys.target, keys.source)
        failures = await connection.fetch(RECENT_FAILURES_SQL, *keys, max(limit.window for limit in limits))
        ages = {limit: _list_ages_of_failures_within_window(failures, limit) for limit in limits}
        waits = [
            limit.window - ages[limit][limit.failures - 1] for limit in limits if len(ages[limit]) >= limit.failures
        ]
        if waits:
            raise TooManyRequests(retry_after=ceil(max(waits).total_seconds()))
        failure_id: int = await connection.fetchval(INSERT_LOGIN_FAILURE_SQL, *keys)
    return failure_id, next((limit.scope for limit in limits if len(ages[limit]) + 1 == limit.failures), None)


def _list_ages_of_failures_within_window(failures: Sequence[Record], limit: LoginFailureLimit) -> list[timedelta]:
    return [row["age"] for row in failures if row[limit.scope] and row["age"] < limit.window]
