"""The security log entries for an agency's events and logins."""

from datetime import UTC, datetime, timedelta

from services.intake.agencies.agency.domain import Agency
from shared.identity.source_address import get_source_address
from shared.kernel.commands.aggregate import DomainEvent
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.postgres.pool import DbPool
from shared.kernel.store.security_log import (
    LoginWay,
    SecurityEntryKind,
    SecurityLogFilter,
    list_security_entries,
    write_security_entry,
)

MIN_INTERVAL_BETWEEN_LOGGED_LOGINS = timedelta(hours=1)
MAX_RECENT_LOGINS_TO_CHECK = 50
SECURITY_LOG_ENTRY_KIND_BY_EVENT_CLASS: dict[type[DomainEvent], SecurityEntryKind] = {
    Agency.Added: SecurityEntryKind.AGENCY_ADDED,
    Agency.Changed: SecurityEntryKind.AGENCY_CHANGED,
    Agency.SecretsRenewed: SecurityEntryKind.AGENCY_RENEWED,
    Agency.HookResumed: SecurityEntryKind.AGENCY_RESUMED,
    Agency.Ended: SecurityEntryKind.AGENCY_ENDED,
}


def record_agency_security_entry(event: DomainEvent, agency: Agency, work: UnitOfWork) -> None:
    """Record a change to an agency in the security log.

    New settings are logged with their permissions and procedures.
    """
    details = {"agency": agency.name}
    if isinstance(event, Agency.Added | Agency.Changed):
        details |= {"rights": " ".join(event.settings.rights), "procedures": " ".join(event.settings.procedures)}
    if isinstance(event, Agency.Changed | Agency.Ended) and agency.ended_portal_session:
        details["session"] = str(agency.ended_portal_session)  # a database trigger then revokes its tokens
    if kind := SECURITY_LOG_ENTRY_KIND_BY_EVENT_CLASS.get(type(event)):
        work.record_security_log_entry(kind, subject=agency.account, way=None, **details)


async def record_agency_login(pool: DbPool, agency: Agency) -> None:
    """Record in the security log that an agency got an access token, at most once an hour for each IP address.

    An agency needs a new token every five minutes. Logging each one would make the entries about people hard to find.
    """
    account, kind = agency.account, SecurityEntryKind.LOGIN
    recent = SecurityLogFilter(account, [kind], datetime.now(UTC) - MIN_INTERVAL_BETWEEN_LOGGED_LOGINS, None)
    entries = await list_security_entries(pool, recent, None, MAX_RECENT_LOGINS_TO_CHECK)
    if not any(entry.subject == account and entry.source == get_source_address() for entry in entries):
        await write_security_entry(
            pool, kind, actor=account, subject=account, way=LoginWay.CLIENT_SECRET, agency=agency.name
        )
