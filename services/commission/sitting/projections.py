"""The read model of sittings: what the lists of sittings, invitations and tasks show.

No `after` token covers this read model, so a sitting that has changed since its row was written is loaded instead.
"""

from collections.abc import Sequence
from datetime import UTC, date, datetime
from typing import NamedTuple
from uuid import UUID
from zoneinfo import ZoneInfo

from pydantic import AwareDatetime, BaseModel

from services.commission.sitting.model.domain import EVENT_CLASSES_BY_STORED_NAME, Sitting
from shared.kernel.commands.aggregate import EventRegistry
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.projections.projection import Projection, ReadModelRows, load_empty_projection_context
from shared.kernel.store.event_store import EventRow

CREATE_TABLE_SQL = """create table {table}(
  subject text primary key, body uuid not null, starts_at timestamptz not null, members uuid[] not null,
  version int not null, -- of the last event that can change the row
  summary json not null
);
create index on {table}(body, starts_at desc, subject);
create index on {table} using gin (members)"""
EVENT_REGISTRY = EventRegistry(EVENT_CLASSES_BY_STORED_NAME)
EVENT_NAMES_THAT_CHANGE_NO_SUMMARY = (
    "sitting.recused",
    "sitting.discussed",
    "sitting.help-proposed",
    "sitting.sum-proposed",
    "sitting.voted",
    "sitting.vote-recorded",
    "sitting.decided",
    "sitting.calculated",
    "sitting.points-given",
    "sitting.points-recorded",
)
"""The frequent events of a sitting under way. Replaying the sitting after each would be wasted work."""
IS_OUTDATED_SQL = f"""exists(
  select from events where stream = listed.subject and events.version > coalesce(listed.version, 0)
    and type not in {EVENT_NAMES_THAT_CHANGE_NO_SUMMARY}
)"""
SITTINGS_BY_ID_SQL = f"""select subject, summary, {IS_OUTDATED_SQL} as is_outdated from (
  select asked.*, version, summary from unnest((select $1::text[])) with ordinality asked(subject, place)
  left join lateral (select * from views.sittings where subject = asked.subject limit 1) stored on true
) listed order by place"""
LIST_SITTINGS_SQL = f"""select subject, summary, {IS_OUTDATED_SQL} as is_outdated, starts_at from (
  select * from views.sittings where {{matches}}
    and (starts_at, subject) < ((select $2::timestamptz), (select $3::text)) order by starts_at desc, subject desc
    limit (select $4::int)
) listed order by starts_at desc, subject desc"""
SittingSortKey = tuple[datetime, str]
FIRST_PAGE_KEY: SittingSortKey = datetime(9999, 1, 1, tzinfo=UTC), ""


class SittingSummary(BaseModel):
    """`starts_at` is in the local time of `zone`. `first_application` may have left the `agenda`.

    `awaited_approver` is set while the protocol lacks only its approval.
    """

    sitting: UUID
    body: UUID
    starts_at: AwareDatetime
    zone: ZoneInfo
    place: str
    state: str
    agenda: list[UUID]
    first_application: UUID
    members: list[UUID]
    delivered_to: list[UUID]
    read_by: list[UUID]
    pending_signers: list[UUID]
    awaited_approver: UUID | None

    def to_local_date(self, at: datetime) -> date:
        return at.astimezone(self.zone).date()


class PageOfSittings(NamedTuple):
    """`next` is the sort key after which the next page starts."""

    sittings: list[SittingSummary]
    next: SittingSortKey | None


def summarize_sitting(sitting: Sitting) -> SittingSummary:
    protocol = sitting.protocol
    return SittingSummary(
        sitting=sitting.sitting,
        body=sitting.body,
        starts_at=sitting.terms.to_local_time(sitting.starts_at),
        zone=ZoneInfo(sitting.terms.zone),
        place=sitting.place,
        state=sitting.state,
        agenda=[item.application for item in sitting.active_agenda_items],
        first_application=next(iter(sitting.items)),
        members=list(sitting.composition.members),
        delivered_to=sorted(sitting.delivered_to),
        read_by=sorted(sitting.read_by),
        pending_signers=protocol.pending_signers if protocol else [],
        awaited_approver=protocol.approver if protocol and protocol.awaits_approval else None,
    )


def can_change_summary(row: EventRow) -> bool:
    return row.type not in EVENT_NAMES_THAT_CHANGE_NO_SUMMARY


def project_sitting(subject: str, rows: list[EventRow], _context: None) -> ReadModelRows:
    summary = summarize_sitting(EVENT_REGISTRY.replay(Sitting, rows))
    version = max(row.version for row in rows if can_change_summary(row))
    sought_by = summary.model_dump(include={"body", "starts_at", "members"})
    return [{"subject": subject, **sought_by, "version": version, "summary": summary.model_dump(mode="json")}]


SITTINGS_PROJECTION = Projection(
    "sittings",
    CREATE_TABLE_SQL,
    can_change_summary,
    load_empty_projection_context,
    project_sitting,
    fold_version=2,
    stream_kind="sitting",
)


async def query_sittings_of_bodies(
    work: UnitOfWork, bodies: list[UUID] | None, limit: int, after: SittingSortKey | None = None
) -> PageOfSittings:
    """Return one page of the sittings of these bodies or, for None, of all bodies. The latest come first."""
    matches = "$1::uuid[] is null" if bodies is None else "body = any((select $1::uuid[])::uuid[])"
    return await _query_sittings(work, matches, bodies, limit, after)


async def query_sittings_of_member(
    work: UnitOfWork, member: UUID, limit: int, after: SittingSortKey | None
) -> PageOfSittings:
    """Return one page of the sittings to which a member is invited. The latest come first."""
    page = await _query_sittings(work, "members @> array[$1::uuid]", member, limit, after)
    return page._replace(sittings=[sitting for sitting in page.sittings if member in sitting.members])


async def query_sittings_by_id(work: UnitOfWork, ids: Sequence[UUID]) -> list[SittingSummary]:
    """Return these sittings in the given order, including those that have no row yet."""
    rows = await work.store.pool.fetch(SITTINGS_BY_ID_SQL, [f"sitting:{id_}" for id_ in ids]) if ids else []
    return await _read_current_summaries(work, rows)


async def _query_sittings(
    work: UnitOfWork, matches: str, sought: object, limit: int, after: SittingSortKey | None
) -> PageOfSittings:
    starts_at, sitting = after or FIRST_PAGE_KEY
    statement = LIST_SITTINGS_SQL.format(matches=matches)
    rows = await work.store.pool.fetch(statement, sought, starts_at, f"sitting:{sitting}", limit + 1)
    sittings = await _read_current_summaries(work, rows[:limit])
    has_more = len(rows) > limit
    return PageOfSittings(sittings, (rows[limit - 1]["starts_at"], str(sittings[-1].sitting)) if has_more else None)


async def _read_current_summaries(work: UnitOfWork, rows: Sequence[EventRow]) -> list[SittingSummary]:
    await work.prefetch_events((), [row["subject"] for row in rows if row["is_outdated"]])
    return [
        summarize_sitting(await work.load_aggregate(Sitting, row["subject"]))
        if row["is_outdated"]
        else SittingSummary.model_validate_json(row["summary"])
        for row in rows
    ]
