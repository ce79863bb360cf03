"""The read model of letters to commission members about sittings (meetings), such as invitations and reminders.

It serves each member's list of letters, and tells the mail loop which letters are still unsent.
"""

from dataclasses import asdict
from datetime import UTC, datetime
from uuid import UUID

from services.notification.convocation.letters import SittingEvent, derive_letters_about_sitting
from services.notification.convocation.rules import load_sitting_reminder_settings
from shared.contracts.commission import SittingCancelled, SittingScheduled
from shared.contracts.notification import ConvocationDelivered, ConvocationNotDelivered
from shared.kernel.projections.projection import Projection, ReadModelRows, load_empty_projection_context
from shared.kernel.store.event_store import EventRow, EventStore

CREATE_TABLE_SQL = """
create table {table}(
  subject text not null, id uuid not null, member uuid not null, template text not null, goes_at timestamptz not null,
  starts_at timestamptz not null, place text not null, application uuid not null, sequence int not null,
  agenda uuid[], waiting boolean not null, primary key (subject, id)
);
create index on {table}(member, goes_at desc, id desc);
create index on {table}(goes_at, id) where waiting;
"""
SELECT_LETTERS_BY_MEMBER_SQL = (
    "select * from views.letters where member = $1 and goes_at <= $2"
    " and ($3::timestamptz is null or (goes_at, id) < ($3, $4)) order by goes_at desc, id desc limit $5"
)
SELECT_UNSENT_LETTERS_SQL = (
    "select * from views.letters where waiting and goes_at <= $1 and starts_at > $1 and (goes_at, id) > ($2, $3)"
    " order by goes_at, id limit 200"
)
FIRST_PAGE_KEY = datetime(1, 1, 1, tzinfo=UTC), UUID(int=0)
SITTING_SCHEDULE_EVENT_TYPES: dict[str, type[SittingScheduled | SittingCancelled]] = {
    event.name(): event for event in (SittingScheduled, SittingCancelled)
}
EMAIL_DELIVERY_EVENT_TYPES: dict[str, type[ConvocationDelivered | ConvocationNotDelivered]] = {
    event.name(): event for event in (ConvocationDelivered, ConvocationNotDelivered)
}


def does_event_affect_member_letters(row: EventRow) -> bool:
    return row.type in SITTING_SCHEDULE_EVENT_TYPES or row.type in EMAIL_DELIVERY_EVENT_TYPES


def build_letter_read_model_rows(subject: str, rows: list[EventRow], _context: None) -> ReadModelRows:
    events = [
        SittingEvent(r.id, r.version, SITTING_SCHEDULE_EVENT_TYPES[r.type].model_validate_json(r.data))
        for r in rows
        if r.type in SITTING_SCHEDULE_EVENT_TYPES
    ]
    finished_ids = {
        EMAIL_DELIVERY_EVENT_TYPES[r.type].model_validate_json(r.data).letter
        for r in rows
        if r.type in EMAIL_DELIVERY_EVENT_TYPES
    }
    return [
        {"subject": subject, **asdict(letter), "waiting": letter.id not in finished_ids}
        for letter in derive_letters_about_sitting(events, load_sitting_reminder_settings().reminder_lead_time)
    ]


MEMBER_LETTERS_PROJECTION = Projection(
    "letters",
    CREATE_TABLE_SQL,
    does_event_affect_member_letters,
    load_empty_projection_context,
    build_letter_read_model_rows,
    fold_version=3,
)


async def list_letters_for_member(
    store: EventStore, member: UUID, now: datetime, after: tuple[datetime, UUID] | None, limit: int
) -> list[EventRow]:
    """Return the letters sent to a commission member up to `now` (on the clock used for legal deadlines), newest first.

    `after` is the sort key of the last letter on the previous page.
    """
    return await store.pool.fetch(SELECT_LETTERS_BY_MEMBER_SQL, member, now, *(after or (None, None)), limit)


async def fetch_unsent_letters(
    store: EventStore, now: datetime, after: tuple[datetime, UUID] = FIRST_PAGE_KEY
) -> list[EventRow]:
    """Return a page of letters to commission members that should be e-mailed at `now` (on the clock used for legal
    deadlines).

    Letters about a sitting that has started are not sent.
    """
    return await store.pool.fetch(SELECT_UNSENT_LETTERS_SQL, now, *after)
