"""The read model of the cabinet: one row an application, with its whole state."""

import json
from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import datetime
from uuid import UUID

from pydantic_core import to_json

from services.notification.cabinet.document import document
from services.notification.cabinet.messages import messages_of
from shared.calendar.calendar import releases
from shared.case.assigned import led_by
from shared.case.read_case import editions
from shared.case.representation import end_of, representative_of
from shared.case.views import Context, about_a_case, prepare
from shared.kernel.log import Log, Place, Row
from shared.kernel.views import Folded, View
from shared.procedure.editions import Published
from shared.procedure.words import wordings
from shared.texts.languages import Language

SERVICE = "notification"
TABLE = """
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
  state text storage external not null, -- JSON as document.py makes it, form 3
  messages text storage external not null
);
create index on {table}(account, registered_at desc, subject desc);
create index on {table}(representative) where representative is not null;
create index on {table}(person);
create index on {table}(tx, position);
"""
COLUMNS = (
    "v.subject, v.account, v.representative, v.represented_until, v.provider, v.executor, v.registered_at, v.version, v.tx,"
    " v.position, v.traceparent, v.edition, v.state, v.messages"
)
ONE = f"select {COLUMNS} from views.cabinet v where subject = $1"
OWN = (
    f"select {COLUMNS} from views.cabinet v where (account = $1 or (representative = $1 and represented_until > $5))"
    " and ($2::timestamptz is null or (registered_at, subject) < ($2, $3))"
    " order by registered_at desc, subject desc limit $4"
)
CHANGED = (
    f"select {COLUMNS}, c.tx as seen_tx, c.position as seen_position from cursors c"
    " left join views.cabinet v on (v.tx, v.position) > ($1::bigint, $2::bigint)"
    " and ($3::uuid is null or v.account = $3 or (v.representative = $3 and v.represented_until > $5))"
    " and ($4::text is null or v.subject = $4)"
    " where c.name = 'cabinet'"
)
SEEN = "select tx, position from cursors where name = 'cabinet'"


@dataclass(frozen=True, slots=True)
class CabinetRow:
    """One application as the cabinet has it; `place`, `traceparent`: of its newest fact in this service's log; `state`
    and `messages`: JSON without language; `told`: the state by language, as all who are sent it read it."""

    application: str
    account: UUID
    provider: str
    registered_at: datetime
    version: int
    place: Place
    edition: Published
    state: str
    messages: str
    traceparent: str | None = None
    representative: UUID | None = None
    represented_until: datetime | None = None
    executor: UUID | None = None
    told: dict[Language, str] = field(default_factory=dict)

    def open_to(self, account: UUID, now: datetime) -> bool:
        """To the applicant, and to who represents them for as long as they do."""
        represents = account == self.representative and self.represented_until and now < self.represented_until
        return account == self.account or bool(represents)


def fold(subject: str, rows: list[Row], context: Context) -> Folded:
    """The row of one application; raises Waiting while its registration or edition hasn't come."""
    case = context.case(SERVICE, subject, rows)
    newest, representative = max(rows, key=lambda r: r.place), representative_of(case)
    return [
        {
            "subject": subject,
            "person": case.person,
            "account": case.registered.applicant.account,
            "representative": representative and representative.account,
            "represented_until": representative and end_of(case, representative),
            "provider": case.registered.provider,
            "executor": led_by(case, rows),
            "number": case.registered.number,
            "registered_at": case.registered.happened_at,
            "version": len(case.facts),
            "tx": newest.tx,
            "position": newest.position,
            "traceparent": json.loads(newest.meta).get("traceparent"),
            "edition": case.digest,
            "state": to_json(document(case)).decode(),
            "messages": to_json(messages_of(case)).decode(),
        }
    ]


def made_with() -> str:
    """The calendars and the words for people: both stand in the rows."""
    return f"{releases()}\n{wordings()}"


CABINET = View("cabinet", TABLE, about_a_case, prepare, fold, person="person", fold_version=11, made_with=made_with)


async def one(log: Log, application: UUID) -> CabinetRow | None:
    row = await log.pool.fetchrow(ONE, str(application))
    return (await _read(log, [row]))[0] if row else None


async def own(
    log: Log, account: UUID, after: tuple[datetime, str] | None, limit: int, now: datetime
) -> list[CabinetRow]:
    """The account's applications, and those in which it represents somebody now, newest first."""
    rows = await log.pool.fetch(OWN, account, *(after or (None, None)), limit, now)
    return await _read(log, rows)


async def changed(
    log: Log, after: Place, now: datetime, account: UUID | None = None, application: str | None = None
) -> tuple[list[CabinetRow], Place]:
    """What has changed after this place, and up to which place the view has come: read in one statement."""
    rows = await log.pool.fetch(CHANGED, *after, account, application, now)
    if not rows:
        return [], after
    return await _read(log, [r for r in rows if r["subject"]]), Place(rows[0]["seen_tx"], rows[0]["seen_position"])


async def seen(log: Log) -> Place:
    """Up to which place the view has come."""
    row = await log.pool.fetchrow(SEEN)
    return row.place if row else Place(0, 0)


async def _read(log: Log, rows: Sequence[Row]) -> list[CabinetRow]:
    published = await editions(log, {r["edition"] for r in rows})
    return [
        CabinetRow(
            row.subject or "",
            row["account"],
            row["provider"],
            row["registered_at"],
            row.version,
            row.place,
            published[row["edition"]],
            row["state"],
            row["messages"],
            row["traceparent"],
            row["representative"],
            row["represented_until"],
            row["executor"],
        )
        for row in rows
    ]
