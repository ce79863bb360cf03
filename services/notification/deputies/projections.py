"""The read model of absences of executors (officials who handle cases) and of their deputies.

It has one row per absence and holds no personal data.
"""

from collections.abc import Sequence
from datetime import datetime, time
from typing import Any
from uuid import UUID

from shared.calendar.today import DEFAULT_TIME_ZONE, date_in_default_zone
from shared.contracts.intake import AbsencesRecorded
from shared.kernel.projections.projection import Projection, load_empty_projection_context
from shared.kernel.store.event_store import EventRow, EventStore

CREATE_TABLE_SQL = """create table {table}(
  subject text not null, provider text not null, deputy uuid not null, since date not null, until date not null,
  handed timestamptz not null, -- when the work comes to the deputy: as the absence begins, or when that was recorded later
  primary key (subject, provider, since)
);
create index on {table}(deputy, until)"""
SELECT_ABSENT_COLLEAGUES_SQL = (
    "select deputy, subject from views.deputies where deputy = any($1::uuid[]) and since <= $2 and until > $2"
)


async def fetch_absent_officials_by_deputy(
    store: EventStore, deputies: Sequence[UUID], now: datetime
) -> dict[UUID, list[UUID]]:
    """Return the absent officials for whom these accounts act as deputies today, by the clock used for legal deadlines."""
    absent = dict[UUID, list[UUID]]()
    for row in await store.pool.fetch(SELECT_ABSENT_COLLEAGUES_SQL, deputies, date_in_default_zone(now)):
        absent.setdefault(row["deputy"], []).append(UUID(row["subject"]))
    return absent


async def fetch_absent_officials_covered_by_deputy(store: EventStore, deputy: UUID, now: datetime) -> list[UUID]:
    return (await fetch_absent_officials_by_deputy(store, [deputy], now)).get(deputy, [])


async def fetch_officials_newly_covered_by_deputy(
    store: EventStore, deputy: UUID, now: datetime, since: datetime, until: datetime
) -> list[UUID]:
    """Return the absent officials whose tasks passed to this deputy between `since` and `until` (system time)."""
    rows = await store.pool.fetch(
        f"{SELECT_ABSENT_COLLEAGUES_SQL} and handed > $3 and handed <= $4",
        [deputy],
        date_in_default_zone(now),
        since,
        until,
    )
    return [UUID(row["subject"]) for row in rows]


def is_absence_event(row: EventRow) -> bool:
    return row.type == AbsencesRecorded.name()


def build_absence_read_model_rows(subject: str, rows: list[EventRow], _context: None) -> list[dict[str, Any]]:
    """Build the read model rows for one official's absences.

    For each service provider, only the newest event is used, because it lists all of the official's absences there.
    Other events about the account, such as a new e-mail address, are ignored.
    """
    absence_rows = sorted(filter(is_absence_event, rows), key=lambda r: r.version)
    records = [(row.at, AbsencesRecorded.model_validate_json(row.data)) for row in absence_rows]
    first_recorded = {(s.provider, a.deputy, a.since): at for at, s in reversed(records) for a in s.absences}
    return [
        {
            "subject": subject,
            "provider": provider,
            "handed": max(
                first_recorded[provider, a.deputy, a.since], datetime.combine(a.since, time(), DEFAULT_TIME_ZONE)
            ),
            **a.model_dump(),
        }
        for provider, newest in {s.provider: s for _, s in records}.items()
        for a in newest.absences
    ]


DEPUTIES_PROJECTION = Projection(
    "deputies",
    CREATE_TABLE_SQL,
    is_absence_event,
    load_empty_projection_context,
    build_absence_read_model_rows,
    fold_version=2,
)
