"""The security log: logins, denied requests and permission changes, each with its account, time and IP address.

Each service keeps its own entries. They are not events, because they must be deleted after their retention period and
because a refused attempt commits no event. The service's database role can only append them.
"""

from collections.abc import Iterable, Sequence
from datetime import UTC, datetime, timedelta
from enum import StrEnum
from functools import cache
from math import ceil
from pathlib import Path
from typing import NamedTuple
from uuid import UUID, uuid4

from pydantic_core import from_json, to_json

from shared.identity.source_address import get_source_address
from shared.kernel.postgres.pool import DbPool
from shared.telemetry.correlation import get_current_correlation_id
from shared.texts.bundled_yaml import load_bundled_yaml

INSERT_SECURITY_ENTRIES_SQL = (
    "insert into security_log select * from jsonb_populate_recordset(null::security_log, $%d::text::jsonb)"
)
SELECT_SECURITY_ENTRIES_SQL = (
    "select id, at, keep_until, kind, actor, subject, host(source) as source, way, details, correlation from security_log"
    " where {conditions} order by at desc, id desc limit $1"
)
FILTER_CONDITIONS_SQL = ("{} in (actor, subject)", "kind = any({}::text[])", "at >= {}", "at < {}")
"""The SQL condition for each field of `SecurityLogFilter`.

A query leaves out the unused conditions, so that PostgreSQL can use an index.
"""
DAYS_PER_YEAR = 365.25


class SecurityEntryKind(StrEnum):
    """What an entry of the security log records. The values are stored, so never change one."""

    LOGIN = "login"
    LOGIN_FAILED = "login-failed"
    LOCKED_OUT = "locked-out"
    LOGOUT = "logout"
    SESSION_ENDED = "session-ended"
    ACCESS_REFUSED = "access-refused"
    REFUSALS_OMITTED = "refusals-omitted"
    ROLE_GRANTED = "role-granted"
    ROLE_REVOKED = "role-revoked"
    SEAT_GRANTED = "seat-granted"
    SEAT_REVOKED = "seat-revoked"
    CODE_REQUESTED = "code-requested"
    CODE_ISSUED = "code-issued"
    PASSWORD_SET = "password-set"  # noqa: S105 - not a password
    PASSWORD_VOIDED = "password-voided"  # noqa: S105 - not a password
    PASSWORD_EXTENDED = "password-extended"  # noqa: S105 - not a password
    NAME_REQUESTED = "name-requested"
    NAME_CHANGED = "name-changed"
    ADDRESS_CHANGED = "address-changed"
    SECOND_FACTOR_SET = "second-factor-set"
    SECOND_FACTOR_REMOVED = "second-factor-removed"
    POLICY_ON = "policy-on"
    POLICY_OFF = "policy-off"
    ACCOUNT_ERASED = "account-erased"
    AGENCY_ADDED = "agency-added"
    AGENCY_CHANGED = "agency-changed"
    AGENCY_RENEWED = "agency-renewed"
    AGENCY_RESUMED = "agency-resumed"
    AGENCY_ENDED = "agency-ended"


class LoginWay(StrEnum):
    """How a user proved, or tried to prove, who they are. The values are stored, so never change one."""

    PASSWORD = "password"  # noqa: S105 - not a password
    CERTIFICATE = "certificate"
    CODE = "code"
    PORTAL = "portal"
    TOTP = "totp"
    RECOVERY_CODE = "recovery-code"
    REFRESH_TOKEN = "refresh-token"  # noqa: S105 - not a token
    CLIENT_SECRET = "client-secret"  # noqa: S105 - not a secret


class SecurityEntry(NamedTuple):
    """A row of the security log.

    - `at`: system time, also in a demo.
    - `actor`: the account that acted. It is None for the system and for a caller who is not logged in.
    - `subject`: the account that the entry is about.
    - `details`: codes and ids, such as the role that was granted. Never a name, an IIN or text that a user typed.
    """

    id: UUID
    at: datetime
    keep_until: datetime
    kind: SecurityEntryKind
    actor: UUID | None
    subject: UUID | None
    source: str | None
    way: LoginWay | None
    details: dict[str, str]
    correlation: UUID | None


class SecurityLogFilter(NamedTuple):
    """A filter for security log entries. `account` matches the actor or the subject, and `until` is exclusive."""

    account: UUID | None
    kinds: Sequence[SecurityEntryKind] | None
    since: datetime | None
    until: datetime | None


@cache
def get_security_log_retention() -> timedelta:
    years = load_bundled_yaml(Path(__file__).with_name("security_log.yaml"))["retention"]["years"]
    return timedelta(days=ceil(years * DAYS_PER_YEAR))


def build_security_entry(
    kind: SecurityEntryKind, actor: UUID | None, subject: UUID | None, way: LoginWay | None, details: dict[str, object]
) -> SecurityEntry:
    """Build an entry with the time, source address and correlation id of the current request."""
    now = datetime.now(UTC)
    present_details = {name: str(value) for name, value in details.items() if value is not None}
    source, correlation = get_source_address(), get_current_correlation_id()
    return SecurityEntry(
        uuid4(),
        now,
        now + get_security_log_retention(),
        kind,
        actor,
        subject,
        source,
        way,
        present_details,
        correlation,
    )


def serialize_security_entries(entries: Iterable[SecurityEntry]) -> str:
    """Return the entries as the argument of `INSERT_SECURITY_ENTRIES_SQL`."""
    return to_json([entry._asdict() for entry in entries], fallback=str).decode()


async def write_security_entry(
    pool: DbPool,
    kind: SecurityEntryKind,
    *,
    actor: UUID | None = None,
    subject: UUID | None = None,
    way: LoginWay | None = None,
    **details: object,
) -> None:
    """Write a security log entry immediately, for an action that commits no event, such as a login.

    A command handler uses `UnitOfWork.record_security_log_entry` instead, because it may run twice or as a dry run.
    """
    entry = build_security_entry(kind, actor, subject, way, details)
    await pool.execute(INSERT_SECURITY_ENTRIES_SQL % 1, serialize_security_entries([entry]))


async def list_security_entries(
    pool: DbPool, filters: SecurityLogFilter, before: tuple[datetime, UUID] | None, limit: int
) -> list[SecurityEntry]:
    """Return the matching entries, newest first. `before` is the time and id of the previous page's last entry."""
    conditions = ["(at, id) < (coalesce($2::timestamptz, 'infinity'), $3::uuid)"]
    arguments: list[object] = [limit, *(before or (None, None))]
    for condition, value in zip(FILTER_CONDITIONS_SQL, filters, strict=True):
        if value:
            arguments.append(value)
            conditions.append(condition.format(f"${len(arguments)}"))
    rows = await pool.fetch(SELECT_SECURITY_ENTRIES_SQL.format(conditions=" and ".join(conditions)), *arguments)
    return [SecurityEntry(**dict(row))._replace(details=from_json(row["details"])) for row in rows]


async def delete_expired_security_entries(pool: DbPool) -> None:
    await pool.execute("select delete_expired_security_log_entries()")
