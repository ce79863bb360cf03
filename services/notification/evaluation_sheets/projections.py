"""The read model of e-mails about evaluation sheets: one row per sending and account. It holds no personal data."""

from datetime import datetime
from uuid import UUID, uuid5

from shared.contracts.scoring import SheetRecipientsNamed
from shared.kernel.projections.projection import Projection, ReadModelRows, load_empty_projection_context
from shared.kernel.store.event_store import EventRow, EventStore

CREATE_TABLE_SQL = """
create table {table}(
  subject text not null, message uuid primary key, sending int not null, account uuid not null,
  recorded_at timestamptz not null
);
create index on {table}(subject);
create index on {table}(recorded_at);
"""
SELECT_UNSENT_MAIL_SQL = """select recorded_at, subject, message, sending, account from views.sheet_mail m
  where recorded_at > $1 and (recorded_at, message) > ($2, $3) and not exists(
    select from events where stream = 'delivery:' || m.message and type in ('delivery.delivered', 'delivery.given-up'))
  order by recorded_at, message limit 200"""


def is_sheet_recipients_event(row: EventRow) -> bool:
    return row.type == SheetRecipientsNamed.name()


def build_sheet_mail_rows(subject: str, rows: list[EventRow], _context: None) -> ReadModelRows:
    """Build the rows of the latest sending only, because it replaces the earlier ones."""
    row = max(filter(is_sheet_recipients_event, rows), key=lambda row: row.version)
    named = SheetRecipientsNamed.model_validate_json(row.data)
    sheet = {"subject": subject, "sending": named.sending, "recorded_at": row.at}
    return [{**sheet, "message": uuid5(row.id, str(account)), "account": account} for account in named.accounts]


SHEET_MAIL_PROJECTION = Projection(
    "sheet_mail", CREATE_TABLE_SQL, is_sheet_recipients_event, load_empty_projection_context, build_sheet_mail_rows
)


async def fetch_unsent_sheet_mail(store: EventStore, since: datetime, after: tuple[datetime, UUID]) -> list[EventRow]:
    """Return one page of the unsent e-mails that were recorded after `since`."""
    return await store.pool.fetch(SELECT_UNSENT_MAIL_SQL, since, *after)
