"""The read model behind the applicant's cabinet (personal account page): one row per application, with its full
state.
"""

import json
from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import datetime
from uuid import UUID

from pydantic_core import from_json, to_json

from services.notification.cabinet.messages import build_applicant_messages
from services.notification.cabinet.state import build_application_state
from services.notification.cabinet.steady import append_payments
from services.notification.deadline.refusal_schedule import build_refusal_hearing_schedule
from shared.calendar.calendar import get_all_calendar_data_versions
from shared.case.annulment import is_annulment_pending_or_done
from shared.case.loading import load_regulation_editions
from shared.case.people.assignees import find_assigned_or_last_executor
from shared.case.people.representation import get_power_of_attorney_expiry, get_representative
from shared.case.projections import ProjectionContext, is_case_event, load_projection_context
from shared.contracts.counter_scope import CounterScope
from shared.identity.tokens import Caller
from shared.kernel.projections.projection import Projection, ReadModelRows
from shared.kernel.store.event_store import EventRow, EventStore, EventStorePosition
from shared.kernel.store.read_scope import fetch_once_per_scope
from shared.procedure.display_names import compute_display_names_digest
from shared.procedure.editions import PublishedEdition
from shared.texts.languages import Language

SERVICE_NAME = "notification"
NO_OWNER_ACCOUNT_ID = UUID(int=0)
"""The placeholder account of a case that was registered under the wrong IIN, so that no applicant can see the case."""
CREATE_TABLE_SQL = """
create table {table}(
  subject text primary key,
  person uuid not null,
  account uuid not null,
  representative uuid,
  represented_until timestamptz,
  provider text not null,
  executor uuid,
  number text not null,
  registered_at timestamptz not null,
  version int not null,
  tx bigint not null,
  position bigint not null,
  traceparent text,
  edition text not null,
  refusal_schedule text, -- JSON; apart from the state, because only officials read it
  summary_length int not null, -- how many characters at the start of the state hold SUMMARY_FIELDS
  state text storage external not null, -- JSON as document.py makes it, form 3
  messages text storage external not null
);
create index on {table}(account, registered_at desc, subject desc);
create index on {table}(representative) where representative is not null;
create index on {table}(person);
create index on {table}(tx, position);
"""
SUMMARY_FIELDS = (
    "id",
    "number",
    "procedure",
    "project",
    "status",
    "is_revoked",
    "grant_payment",
    "total_due",
    "decision_due",
    "open",
    "next_step",
    "open_complaint",
    "succession",
    "offices",
)
"""The fields that a list of applications needs. They come first in the state, so that it can leave the rest unread."""
SHORT_COLUMNS_SQL = (
    "v.subject, v.account, v.representative, v.represented_until, v.provider, v.executor, v.registered_at, v.version, v.tx,"
    " v.position, v.traceparent, v.edition, v.refusal_schedule"
)
APPLICATION_STATE_COLUMNS_SQL = f"{SHORT_COLUMNS_SQL}, v.state, v.messages"
SELECT_APPLICATION_SQL = f"select {APPLICATION_STATE_COLUMNS_SQL} from views.cabinet v where subject = $1"
SELECT_ACCOUNT_APPLICATIONS_SQL = (
    f"select {SHORT_COLUMNS_SQL}, substr(state, 1, summary_length) || '}}' as state, '[]' as messages from views.cabinet v"
    " where (account = $1 or (representative = $1 and represented_until > $5))"
    " and ($2::timestamptz is null or (registered_at, subject) < ($2, $3))"
    " order by registered_at desc, subject desc limit $4"
)
SELECT_CHANGED_APPLICATIONS_SQL = (
    f"select {APPLICATION_STATE_COLUMNS_SQL}, c.tx as seen_tx, c.position as seen_position from cursors c"
    " left join views.cabinet v on (v.tx, v.position) > ($1::bigint, $2::bigint)"
    " and ($3::uuid is null or v.account = $3 or (v.representative = $3 and v.represented_until > $5))"
    " and ($4::text is null or v.subject = $4)"
    " where c.name = 'cabinet'"
)
SELECT_CHECKPOINT_SQL = "select tx, position from cursors where name = 'cabinet'"


@dataclass(frozen=True, slots=True)
class ApplicationStateRow:
    """One application in the read model behind the applicant's cabinet (personal account page).

    - `position`: the position of the application's newest event in this service's event store.
    - `traceparent`: the trace context of that event.
    - `state`, `messages`: language-independent JSON.
    - `rendered_states`: a cache of the rendered state by language, shared by all WebSocket subscribers.
    """

    application: str
    account: UUID
    provider: str
    registered_at: datetime
    version: int
    position: EventStorePosition
    edition: PublishedEdition
    state: str
    messages: str
    traceparent: str | None = None
    representative: UUID | None = None
    represented_until: datetime | None = None
    executor: UUID | None = None
    refusal_schedule: str | None = None
    rendered_states: dict[Language, str] = field(default_factory=dict)

    def is_visible_to_account(self, account: UUID, now: datetime) -> bool:
        """Return True if the account is the applicant's, or belongs to a representative whose authority is still
        valid.
        """
        represents = account == self.representative and self.represented_until and now < self.represented_until
        return account == self.account or bool(represents)

    def is_visible_to_office_limited_login(self, scope: CounterScope | None) -> bool:
        """Return whether a login that is limited to certain offices (`scope`) may see the application. None means no limit.

        A login is limited if its password was set with a code from an office's counter.
        """
        if scope is None or self.provider in scope.offices:
            return True
        state = from_json(self.state)
        predecessors = state["succession"]["predecessors"] if state.get("succession") else ()
        return scope.covers_application(
            UUID(predecessors[0]["id"] if predecessors else self.application), state["offices"]
        )

    def is_visible_to_applicant_or_representative(self, caller: Caller, now: datetime) -> bool:
        """Return whether the caller may see the application as its applicant or representative."""
        return self.is_visible_to_account(caller.account, now) and self.is_visible_to_office_limited_login(
            caller.counter_scope
        )


def build_application_read_model_row(subject: str, rows: list[EventRow], context: ProjectionContext) -> ReadModelRows:
    """Build the read model row of one application.

    Raise EventDependencyMissing if its registration event or its edition of the regulation has not arrived yet.
    """
    case = context.get_case(SERVICE_NAME, subject, rows)
    newest, is_in_no_cabinet = max(rows, key=lambda r: r.global_position), is_annulment_pending_or_done(case)
    representative = None if is_in_no_cabinet else get_representative(case)
    schedule, state = build_refusal_hearing_schedule(case), build_application_state(case)
    summary = {name: state[name] for name in SUMMARY_FIELDS}
    return [
        {
            "subject": subject,
            "person": case.person,
            "account": NO_OWNER_ACCOUNT_ID if is_in_no_cabinet else case.registered.applicant.account,
            "representative": representative and representative.account,
            "represented_until": representative and get_power_of_attorney_expiry(case, representative),
            "provider": case.registered.provider,
            "executor": find_assigned_or_last_executor(case, rows),
            "number": case.registered.number,
            "registered_at": case.registered.happened_at,
            "version": len(case.events),
            "tx": newest.tx,
            "position": newest.position,
            "traceparent": json.loads(newest.meta).get("traceparent"),
            "edition": case.digest,
            "refusal_schedule": schedule and to_json(schedule).decode(),
            "summary_length": len(to_json(summary).decode().removesuffix("}")),
            "state": to_json(summary | state).decode(),
            "messages": to_json(build_applicant_messages(case)).decode(),
        }
    ]


def get_calendar_and_display_names_version() -> str:
    """Return a version string for the calendar data and display names that are copied into the read model.

    When it changes, the read model is rebuilt.
    """
    return f"{get_all_calendar_data_versions()}\n{compute_display_names_digest()}"


APPLICATION_STATE_PROJECTION = Projection(
    "cabinet",
    CREATE_TABLE_SQL,
    is_case_event,
    load_projection_context,
    build_application_read_model_row,
    person_column="person",
    fold_version=30,
    inputs_version=get_calendar_and_display_names_version,
    on_steady=append_payments,
)


async def find_application(store: EventStore, application: UUID) -> ApplicationStateRow | None:
    rows = await fetch_once_per_scope(store, SELECT_APPLICATION_SQL, str(application))
    return (await _to_application_state_rows(store, rows))[0] if rows else None


async def list_applications_for_account(
    store: EventStore, caller: Caller, after: tuple[datetime, str] | None, limit: int, now: datetime
) -> list[ApplicationStateRow]:
    """Return the caller's own applications and those for which the caller is a representative now, newest first.

    Each state has only its SUMMARY_FIELDS.
    """
    visible: list[ApplicationStateRow] = []
    while len(visible) < limit:
        rows = await store.pool.fetch(
            SELECT_ACCOUNT_APPLICATIONS_SQL, caller.account, *(after or (None, None)), limit, now
        )
        visible += [
            row
            for row in await _to_application_state_rows(store, rows)
            if row.is_visible_to_office_limited_login(caller.counter_scope)
        ]
        if len(rows) < limit:
            break
        after = rows[-1]["registered_at"], rows[-1]["subject"]
    return visible[:limit]


async def fetch_changed_applications(
    store: EventStore,
    after: EventStorePosition,
    now: datetime,
    account: UUID | None = None,
    application: str | None = None,
) -> tuple[list[ApplicationStateRow], EventStorePosition]:
    """Return the rows changed after this position, and the read model's checkpoint. One statement reads both."""
    rows = await store.pool.fetch(SELECT_CHANGED_APPLICATIONS_SQL, *after, account, application, now)
    if not rows:
        return [], after
    return await _to_application_state_rows(store, [r for r in rows if r["subject"]]), EventStorePosition(
        rows[0]["seen_tx"], rows[0]["seen_position"]
    )


async def fetch_projection_checkpoint(store: EventStore) -> EventStorePosition:
    """Return the event store position up to which the read model of application states is built."""
    row = await store.pool.fetchrow(SELECT_CHECKPOINT_SQL)
    return row.global_position if row else EventStorePosition(0, 0)


async def _to_application_state_rows(store: EventStore, rows: Sequence[EventRow]) -> list[ApplicationStateRow]:
    published = await load_regulation_editions(store, {r["edition"] for r in rows})
    return [
        ApplicationStateRow(
            row.subject or "",
            row["account"],
            row["provider"],
            row["registered_at"],
            row.version,
            row.global_position,
            published[row["edition"]],
            row["state"],
            row["messages"],
            row["traceparent"],
            row["representative"],
            row["represented_until"],
            row["executor"],
            row["refusal_schedule"],
        )
        for row in rows
    ]
