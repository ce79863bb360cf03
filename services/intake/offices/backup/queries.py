"""Read when the last backup was taken, for the portal's System page and for the metric that the backup alerts use."""

from datetime import timedelta

from services.intake.offices.backup.schemas import BackupResponse
from shared.kernel.store.event_store import EventStore
from shared.telemetry.metrics import LAST_BACKUP_AT

MAX_BACKUP_AGE = timedelta(hours=26)
"""The age at which the last backup is overdue: one day, plus two hours to take the next backup.

The alert `BackupOverdue` has the same limit.
"""
SELECT_LAST_BACKUP_SQL = """select taken_at, is_encrypted, greatest(now() - taken_at, '0') as age
  from backups order by taken_at desc limit 1"""


async def find_last_backup(store: EventStore) -> BackupResponse | None:
    """Return the newest recorded backup. Its age is in system time, also in a demo with its simulated clock."""
    row = await store.pool.fetchrow(SELECT_LAST_BACKUP_SQL)
    if row is None:
        return None
    return BackupResponse(
        taken_at=row["taken_at"],
        age_seconds=int(row["age"].total_seconds()),
        is_encrypted=row["is_encrypted"],
        is_overdue=row["age"] > MAX_BACKUP_AGE,
    )


async def update_last_backup_metric(store: EventStore) -> None:
    last = await find_last_backup(store)
    LAST_BACKUP_AT.labels(store.service).set(last.taken_at.timestamp() if last else 0)
