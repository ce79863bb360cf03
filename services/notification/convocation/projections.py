"""The read models of letters to commission members about sittings (meetings), such as invitations and reminders.

`letters` serves each member's list of letters, and tells the mail loop which letters are still unsent. `agenda_lines`
holds what a letter says about each case on the agenda.
"""

from collections.abc import Iterable
from dataclasses import asdict
from datetime import UTC, datetime
from typing import NamedTuple
from uuid import UUID

from services.notification.convocation.letters import SittingEvent, derive_letters_about_sitting
from services.notification.convocation.rules import load_sitting_reminder_settings
from shared.case.annulment import is_annulment_pending_or_done
from shared.case.loading import load_regulation_editions
from shared.case.projections import ProjectionContext, load_projection_context
from shared.contracts.case import WithdrawalDeclined
from shared.contracts.commission import SittingCancelled, SittingScheduled
from shared.contracts.intake import AnyRegistered, RegistrationCorrected, WithdrawalRequested
from shared.contracts.notification import ConvocationDelivered, ConvocationNotDelivered
from shared.kernel.projections.projection import Projection, ReadModelRows, load_empty_projection_context
from shared.kernel.store.event_store import EventRow, EventStore
from shared.procedure.act import RegulationEdition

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
CREATE_AGENDA_LINES_SQL = """create table {table}(
  subject text primary key, edition text not null, number text not null,
  title text, -- only of a business's project
  person uuid -- set with the title
);
create index on {table}(person) where person is not null"""
SELECT_AGENDA_LINES_SQL = """select subject, edition, number, title from views.agenda_lines
where subject = any((select $1::text[])::text[])"""
AGENDA_LINE_EVENT_NAMES = frozenset(
    e.name() for e in (AnyRegistered, RegistrationCorrected, WithdrawalRequested, WithdrawalDeclined)
)
"""An annulment is a request to withdraw the application."""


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


class AgendaLine(NamedTuple):
    edition: RegulationEdition
    number: str
    title: str | None


def affects_agenda_line(row: EventRow) -> bool:
    return row.type in AGENDA_LINE_EVENT_NAMES


def build_agenda_line_rows(subject: str, rows: list[EventRow], context: ProjectionContext) -> ReadModelRows:
    """An e-mail cannot be erased later, and reading it leaves no entry in the access log.

    So a line names no person and no sum. It also omits the title of a citizen's application, which may reveal a medical
    diagnosis.
    """
    case = context.get_case("notification", subject, rows)
    if case.procedure.body is None:
        return []
    row = {"subject": subject, "edition": case.digest, "number": case.registered.number}
    if case.data_owner.is_private or case.is_erased or is_annulment_pending_or_done(case):
        return [row]
    title = case.corrected_fields.get("project.title") or case.registered.project.title
    return [{**row, "title": " ".join(title.split()), "person": case.person}]


AGENDA_LINES_PROJECTION = Projection(
    "agenda_lines",
    CREATE_AGENDA_LINES_SQL,
    affects_agenda_line,
    load_projection_context,
    build_agenda_line_rows,
    person_column="person",
)


async def fetch_agenda_lines(store: EventStore, letters: Iterable[EventRow]) -> dict[UUID, AgendaLine]:
    """Return the lines of the cases that these letters name. A case that has not reached the read model is left out."""
    applications = {one for letter in letters for one in (letter["application"], *(letter["agenda"] or ()))}
    by_subject = {str(application): application for application in applications}
    rows = await store.pool.fetch(SELECT_AGENDA_LINES_SQL, list(by_subject))
    editions = await load_regulation_editions(store, {row["edition"] for row in rows})
    return {
        by_subject[row["subject"]]: AgendaLine(editions[row["edition"]].edition, row["number"], row["title"])
        for row in rows
    }
