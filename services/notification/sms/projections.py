"""The read model of SMS: one row per message that gets an SMS, and whether that is still to be sent."""

from datetime import datetime, timedelta

from services.notification.cabinet.messages import build_messages_with_trigger_events
from services.notification.cabinet.projections import SERVICE_NAME
from services.notification.mail.domain import SMS_STREAM_PREFIX
from services.notification.mail.pending import PendingMessage
from services.notification.sms.rules import load_sms_rules
from services.notification.sms.selection import is_excluded_from_sms, is_still_current
from services.notification.sms.texts import has_sms_text
from shared.case.projections import ProjectionContext, is_case_event, load_projection_context
from shared.contracts.delivery import SmsAccepted, SmsNotDelivered
from shared.kernel.projections.projection import Projection, ReadModelRows
from shared.kernel.projections.shortcut import keep_rows
from shared.kernel.store.event_store import EventRow, EventStore

CREATE_TABLE_SQL = """
create table {table}(
  subject text not null, message uuid not null, recorded_at timestamptz not null, is_pending boolean not null,
  primary key (subject, message)
);
create index on {table}(recorded_at);
"""
SELECT_PENDING_SQL = "select subject, message from views.sms where recorded_at > $1 and is_pending order by recorded_at"
COUNT_ACCEPTED_SQL = """
select count(*) from views.sms join events on events.stream = $1::text || sms.message
where sms.recorded_at > $2 and events.type = 'delivery.accepted' and events.at > $3
"""


def build_sms_rows(subject: str, rows: list[EventRow], context: ProjectionContext) -> ReadModelRows:
    case = context.get_case(SERVICE_NAME, subject, rows)
    bodies = (event.body for event in case.events.values())
    finished_ids = {str(body.message) for body in bodies if isinstance(body, SmsAccepted | SmsNotDelivered)}
    recorded = {row.id: row.at for row in rows}
    return [
        {
            "subject": subject,
            "message": message["id"],
            "recorded_at": recorded[trigger.id],
            "is_pending": message["id"] not in finished_ids and is_still_current(case, message),
        }
        for trigger, message in build_messages_with_trigger_events(case)
        if has_sms_text(message["template"]) and not is_excluded_from_sms(case, message)
    ]


SMS_PROJECTION = Projection(
    "sms", CREATE_TABLE_SQL, is_case_event, load_projection_context, build_sms_rows, fold_version=2, on_steady=keep_rows
)
"""No message about a payment has an SMS."""


async def fetch_pending_sms(store: EventStore, now: datetime) -> list[PendingMessage]:
    rows = await store.pool.fetch(SELECT_PENDING_SQL, now - load_sms_rules().max_message_age)
    return [PendingMessage(row["message"], row["subject"]) for row in rows]


async def count_sms_of_last_day(store: EventStore, now: datetime) -> int:
    """Count the SMS that the gateway accepted within 24 hours. It reads their events, because the read model may lag."""
    since = now - timedelta(days=1)
    oldest_message = since - load_sms_rules().max_message_age
    return int(await store.pool.fetchval(COUNT_ACCEPTED_SQL, SMS_STREAM_PREFIX, oldest_message, since))
