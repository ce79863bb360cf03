"""The read model of pending e-mails to applicants: one row per message or result that still has to be e-mailed.

A message is no longer listed once it is delivered or its delivery is given up. One that follows from another, as the
invitation to sign follows from the decision, is listed only after that, so that they arrive in order.
"""

from datetime import UTC, datetime
from uuid import UUID

from services.notification.cabinet.messages import build_messages_with_trigger_events
from services.notification.cabinet.projections import SERVICE_NAME
from services.notification.mail.selection import is_emailed
from shared.case.projections import ProjectionContext, is_case_event, load_projection_context
from shared.case.routine_events import EMAIL_OUTCOME_NAMES
from shared.case.steady_payments import SteadyPayments
from shared.contracts.notification import NoticeDelivered, NoticeNotDelivered
from shared.contracts.result_mail import ResultCopyOrdered
from shared.kernel.projections.projection import Projection, ReadModelRows
from shared.kernel.store.event_store import EventRow, EventStore

CREATE_TABLE_SQL = """
create table {table}(
  subject text not null, message uuid not null, recorded_at timestamptz not null, primary key (subject, message)
);
create index on {table}(recorded_at);
"""
SELECT_UNSENT_MAIL_SQL = (
    "select recorded_at, subject, message from views.mail"
    " where recorded_at > $1 and (recorded_at, message) > ($2, $3) order by recorded_at, message limit 200"
)
FIRST_PAGE_KEY = datetime(1, 1, 1, tzinfo=UTC), UUID(int=0)


def build_pending_mail_rows(subject: str, rows: list[EventRow], context: ProjectionContext) -> ReadModelRows:
    case = context.get_case(SERVICE_NAME, subject, rows)
    bodies = [f.body for f in case.events.values()]
    finished_ids = {str(b.message) for b in bodies if isinstance(b, NoticeDelivered | NoticeNotDelivered)}
    recorded = {r.id: r.at for r in rows}
    messages = build_messages_with_trigger_events(case)
    triggers = {message["id"]: trigger for trigger, message in messages if is_emailed(case, message)}
    triggers |= {str(f.id): f for f in case.events.values() if isinstance(f.body, ResultCopyOrdered)}
    unsent = {message: trigger for message, trigger in triggers.items() if message not in finished_ids}
    return [
        {"subject": subject, "message": message, "recorded_at": recorded[trigger.id]}
        for message, trigger in unsent.items()
        if str(trigger.id) == message or str(trigger.id) not in unsent
    ]


def update_mail_about_payments(rows: ReadModelRows, steady: SteadyPayments) -> ReadModelRows | None:
    """A payment is e-mailed if the previous one was, or is still to be. Otherwise the fold decides."""
    bodies = (steady.parse(row).body for row in (*steady.earlier, *steady.new))
    finished = {str(body.message) for body in bodies if isinstance(body, NoticeDelivered | NoticeNotDelivered)}
    pending = {row["message"]: row for row in rows}
    if str(steady.earlier[0].id) not in {*finished, *pending}:
        return None
    for row in (row for row in steady.new if row.type not in EMAIL_OUTCOME_NAMES):
        pending[str(row.id)] = {"subject": steady.subject, "message": row.id, "recorded_at": row.at}
    return [row for message, row in pending.items() if message not in finished]


PENDING_MAIL_PROJECTION = Projection(
    "mail",
    CREATE_TABLE_SQL,
    is_case_event,
    load_projection_context,
    build_pending_mail_rows,
    fold_version=7,
    on_steady=update_mail_about_payments,
)


async def fetch_unsent_messages(store: EventStore, since: datetime, after: tuple[datetime, UUID]) -> list[EventRow]:
    """Return one page of unsent messages that were recorded after `since`."""
    return await store.pool.fetch(SELECT_UNSENT_MAIL_SQL, since, *after)
