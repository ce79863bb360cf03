"""The read model of e-mails to account holders about one-time codes and account changes: one row per notice and address.

It holds no personal data.
"""

from datetime import datetime
from uuid import UUID, uuid5

from pydantic_core import from_json

from shared.contracts.intake import AccountChanged
from shared.kernel.projections.projection import Projection, ReadModelRows, load_empty_projection_context
from shared.kernel.store.event_store import EventRow, EventStore

CREATE_TABLE_SQL = """
create table {table}(
  subject text not null, message uuid primary key, notice uuid not null,
  address int not null, -- its position in the notice's list of addresses
  recorded_at timestamptz not null
);
create index on {table}(subject);
create index on {table}(recorded_at);
"""
SELECT_UNSENT_MAIL_SQL = """select recorded_at, subject, message, notice, address from views.account_mail m
  where recorded_at > $1 and (recorded_at, message) > ($2, $3) and not exists(
    select from events where stream = 'delivery:' || m.message and type in ('delivery.delivered', 'delivery.given-up'))
  order by recorded_at, message limit 200"""


def is_account_changed_event(row: EventRow) -> bool:
    return row.type == AccountChanged.name()


def build_account_mail_rows(subject: str, rows: list[EventRow], _context: None) -> ReadModelRows:
    return [
        {"subject": subject, "message": uuid5(row.id, str(i)), "notice": row.id, "address": i, "recorded_at": row.at}
        for row in filter(is_account_changed_event, rows)
        for i in range(len(from_json(row.data)["emails"]))
    ]


ACCOUNT_MAIL_PROJECTION = Projection(
    "account_mail", CREATE_TABLE_SQL, is_account_changed_event, load_empty_projection_context, build_account_mail_rows
)


async def fetch_unsent_account_mail(store: EventStore, since: datetime, after: tuple[datetime, UUID]) -> list[EventRow]:
    """Return one page of the unsent e-mails that were recorded after `since`."""
    return await store.pool.fetch(SELECT_UNSENT_MAIL_SQL, since, *after)
