"""Record denied requests in the security log. A quota keeps a client from filling the disk."""

import hmac
from collections import Counter
from collections.abc import Hashable
from contextlib import suppress
from time import monotonic
from typing import Any
from uuid import UUID

from asyncpg import ReadOnlySQLTransactionError
from starlette.requests import HTTPConnection

from shared.identity.roles import Role
from shared.identity.source_address import ACCESS_PROBE_HEADER, get_signed_source_address, get_source_address
from shared.identity.tokens import TokenInvalid, TokenRevoked
from shared.kernel.postgres.pool import DbPool
from shared.kernel.store.security_log import SecurityEntryKind, write_security_entry
from shared.kernel.subscriptions.subscription import TRANSIENT_ERRORS
from shared.refusal import Forbidden, Refused

LOG_QUOTA_WINDOW_SECONDS = 600
MAX_LOG_ENTRIES_PER_CALLER = 50
"""The most denied requests that a process logs per time window for one account or one anonymous IP address."""
MAX_ANONYMOUS_LOG_ENTRIES = 500
"""The most denied anonymous requests that a process logs per time window, for all IP addresses together."""
TOKEN_CALLER_ASGI_SCOPE_KEY = "reglament.claimed_caller"  # noqa: S105 - not a token
"""The key in the ASGI scope that holds the caller of the request's token, once its signature is verified."""
HAS_CASE_AND_EDITION_SQL = """select exists(select from events where subject = (
  select data::jsonb ->> 'edition' from events where subject = $1 and type = 'ApplicationRegistered' limit 1))"""
ACCESS_ERRORS_TO_LOG = (Forbidden, TokenInvalid, TokenRevoked)
"""The errors that are written to the security log as denied access.

A missing or expired token is routine and is not logged. The login routes log their own failures.
"""


class DeniedAccessLogQuota:
    """Limits how many denied requests a process writes to the security log per time window, and drops repeats."""

    def __init__(self) -> None:
        self._window_end = 0.0
        self._seen: set[Hashable] = set()
        self._counts: Counter[Hashable] = Counter()

    def choose_log_entry_kind(
        self, account: UUID | None, source: str | None, target: Hashable
    ) -> SecurityEntryKind | None:
        """Return the kind of security log entry to write for a refusal, or None to write nothing.

        The first refusal over a limit gets an entry that says that further ones are omitted.
        """
        if (now := monotonic()) >= self._window_end:
            self._window_end, self._seen, self._counts = now + LOG_QUOTA_WINDOW_SECONDS, set(), Counter()
        limits: dict[Hashable, int] = {(account, None if account else source): MAX_LOG_ENTRIES_PER_CALLER}
        if account is None:
            limits["anonymous"] = MAX_ANONYMOUS_LOG_ENTRIES
        remaining = min(limit - self._counts[key] for key, limit in limits.items())
        if remaining < 0 or (account, source, target) in self._seen:
            return None
        self._seen.add((account, source, target))
        self._counts.update(limits.keys())
        return SecurityEntryKind.ACCESS_REFUSED if remaining else SecurityEntryKind.REFUSALS_OMITTED


async def log_denied_access(connection: HTTPConnection, refused: Refused) -> None:
    """Write a security log entry if this error denies access. The refusal stands even if the database is unavailable.

    The entry has the route's template and the ids in its path, but never the URL, which may contain user input.
    """
    state, scope = connection.app.state, connection.scope
    if (
        not isinstance(refused, ACCESS_ERRORS_TO_LOG)
        or not hasattr(state, "node")
        or _has_signed_access_probe_header(connection)
    ):
        return
    caller, route = scope.get(TOKEN_CALLER_ASGI_SCOPE_KEY), getattr(scope.get("route"), "path", None)
    account = caller.account if caller else None
    ids = _find_uuids_in_url_path(connection)
    details = {"reason": refused.code(), "method": scope.get("method", "WEBSOCKET"), "route": route, **ids}
    if kind := state.refusal_quota.choose_log_entry_kind(account, get_source_address(), tuple(details.items())):
        subject = details.pop("account", None)
        with suppress(*TRANSIENT_ERRORS, ReadOnlySQLTransactionError):
            if caller and caller.has_role(Role.INSTITUTE_EXPERT):
                await _remove_ids_of_unknown_cases(state.node.store.pool, details)
            await write_security_entry(state.node.store.pool, kind, actor=account, subject=subject, **details)


async def _remove_ids_of_unknown_cases(pool: DbPool, details: dict[str, Any]) -> None:
    """A service that lacks a case could not hide its expert's entry from the parties."""
    for name in details.keys() & {"application", "id"}:
        if not await pool.fetchval(HAS_CASE_AND_EDITION_SQL, str(details[name])):
            del details[name]


def _has_signed_access_probe_header(connection: HTTPConnection) -> bool:
    marker, signed = connection.headers.get(ACCESS_PROBE_HEADER, ""), get_signed_source_address()
    return signed is not None and hmac.compare_digest(marker.encode(), signed.encode())


def _find_uuids_in_url_path(connection: HTTPConnection) -> dict[str, UUID]:
    """Return the URL path parameters that are UUIDs, by name.

    A parameter named `subject` is returned as `id`, because `subject` means an account in the security log.
    """
    ids = {}
    for name, value in connection.path_params.items():
        with suppress(ValueError):
            ids["id" if name == "subject" else name] = UUID(str(value))
    return ids
