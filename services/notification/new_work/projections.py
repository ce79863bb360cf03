"""The read models of the e-mail about new tasks: who can get it and when they last did, and the open reviews of benefits.

They hold no personal data.
"""

from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import NamedTuple
from uuid import UUID

from services.notification.deadline.rules import load_escalation_rules
from services.notification.new_work.rules import load_new_tasks_email_settings
from services.notification.queues.access import ROLES_WITH_WORK_QUEUE
from services.notification.queues.projections import IS_NEW_SQL_TEMPLATE
from services.notification.queues.tasks import UNASSIGNED_ACCOUNT_ID
from shared.calendar.today import date_in_default_zone
from shared.contracts.intake import ContactGiven, OfficialNamed
from shared.contracts.notification import NewWorkDelivered, NewWorkNotDelivered
from shared.contracts.recalculations import BenefitReviewChanged
from shared.identity.roles import AccountRoleGrant, Role
from shared.kernel.projections.projection import Projection, ReadModelRows, load_empty_projection_context
from shared.kernel.store.event_store import EventRow, EventStore

CREATE_TABLE_SQL = """create table {table}(
  subject text primary key, roles text[] not null, offices text[] not null,
  mailed timestamptz, -- when it was last known what came of a letter
  written timestamptz -- as of when the last one that came told what waits
)"""
IS_NEW_SQL = IS_NEW_SQL_TEMPLATE.format(
    since="told.since", until="($3::timestamptz - $4::interval)", lead="$10::interval"
)
SELECT_OFFICIALS_WITH_NEW_TASKS_SQL = f"""with told as (
    select *, greatest(written - $4::interval, $3::timestamptz - $5::interval) as since from views.correspondents)
  select subject, roles, offices, mailed, since from told
  where subject > $1 and coalesce(mailed, '-infinity') < $2 and exists(
    select from unnest(roles, offices) held(role, office), lateral (
      select from views.queue q where q.office = held.office and q.role = held.role and q.holder = any(
        array[$6::uuid, told.subject::uuid] || array(
          select subject::uuid from views.deputies where deputy = told.subject::uuid and since <= $7 and until > $7))
        and {IS_NEW_SQL}
      union all select from views.deputies d join views.queue q on q.holder = d.subject::uuid
        where q.office = held.office and q.role = held.role and held.role = $9 and q.came <= $3::timestamptz - $4::interval
        and q.opens_at <= $3::timestamptz - $4::interval + $10::interval
        and d.deputy = told.subject::uuid and d.since <= $7 and d.until > $7
        and d.handed > told.since and d.handed <= $3::timestamptz - $4::interval
      union all select from views.open_reviews r where r.office = held.office and r.role = held.role
        and r.came > told.since and r.came <= $3::timestamptz - $4::interval
      union all select from views.queue q where held.role = $8 and q.provider = held.office
        and q.alarmed > told.since and q.alarmed <= $3::timestamptz - $4::interval) new)
  order by subject limit 200"""
CREATE_REVIEWS_TABLE_SQL = """create table {table}(
  subject text primary key, office text not null, role text not null, due timestamptz not null, came timestamptz not null
);
create index on {table}(office, role, came)"""
SELECT_NEW_DEADLINES_SQL = """select due from views.open_reviews
  where (office, role) in (select * from unnest($1::text[], $2::text[])) and came > $3 and came <= $4"""
EMAIL_DELIVERY_EVENT_TYPES = {event.name(): event for event in (NewWorkDelivered, NewWorkNotDelivered)}


class NewTasksEmailRecipient(NamedTuple):
    """An official who has received new tasks after `since`. `last_mailed_at` is the time of the last e-mail to the official."""

    account: UUID
    grants: tuple[AccountRoleGrant, ...]
    since: datetime
    last_mailed_at: datetime | None


def does_event_affect_new_task_emails(row: EventRow) -> bool:
    return row.type in (OfficialNamed.name(), ContactGiven.name(), *EMAIL_DELIVERY_EVENT_TYPES)


def build_email_recipient_row(subject: str, rows: list[EventRow], _context: None) -> ReadModelRows:
    """Build the read model row of an official who can be e-mailed about new tasks.

    Build no row if the official has no work queue or has given no e-mail address.
    """
    rows_by_type = {
        kind: sorted((r for r in rows if r.type == kind), key=lambda r: r.version) for kind in {r.type for r in rows}
    }
    naming_rows = rows_by_type.get(OfficialNamed.name(), [])
    offices = (OfficialNamed.model_validate_json(naming_rows[-1].data).offices if naming_rows else None) or ()
    worker_offices = [office for office in offices if office.role in ROLES_WITH_WORK_QUEUE]
    if not worker_offices or ContactGiven.name() not in rows_by_type:
        return []
    delivery_rows = [row for kind in EMAIL_DELIVERY_EVENT_TYPES for row in rows_by_type.get(kind, ())]
    written = [
        NewWorkDelivered.model_validate_json(r.data).written for r in rows_by_type.get(NewWorkDelivered.name(), ())
    ]
    return [
        {
            "subject": subject,
            "roles": [office.role for office in worker_offices],
            "offices": [office.provider for office in worker_offices],
            "mailed": max((row.at for row in delivery_rows), default=None),
            "written": max(written, default=None),
        }
    ]


EMAIL_RECIPIENTS_PROJECTION = Projection(
    "correspondents",
    CREATE_TABLE_SQL,
    does_event_affect_new_task_emails,
    load_empty_projection_context,
    build_email_recipient_row,
)


async def fetch_officials_with_new_tasks(
    store: EventStore, after: str, now: datetime, propagation_delay: timedelta, legal_now: datetime
) -> Sequence[NewTasksEmailRecipient]:
    """Return one page of officials who have new tasks since their last e-mail and have not been e-mailed today.

    Tasks newer than `propagation_delay` are ignored. `legal_now` decides who acts as a deputy, and which tasks can be
    done.
    """
    times = (
        load_new_tasks_email_settings().mailing_day_start(now),
        now,
        propagation_delay,
        load_new_tasks_email_settings().max_age,
    )
    rows = await store.pool.fetch(
        SELECT_OFFICIALS_WITH_NEW_TASKS_SQL,
        after,
        *times,
        UNASSIGNED_ACCOUNT_ID,
        date_in_default_zone(legal_now),
        load_escalation_rules().to,
        Role.EXECUTOR,
        legal_now - now,
    )
    return [
        NewTasksEmailRecipient(
            UUID(row["subject"]),
            tuple(
                AccountRoleGrant(role=Role(r), provider=o) for r, o in zip(row["roles"], row["offices"], strict=True)
            ),
            row["since"],
            row["mailed"],
        )
        for row in rows
    ]


def is_review_event(row: EventRow) -> bool:
    return row.type == BenefitReviewChanged.name()


def build_open_review_rows(subject: str, rows: list[EventRow], _context: None) -> ReadModelRows:
    row = max(rows, key=lambda row: row.version)
    review = BenefitReviewChanged.model_validate_json(row.data)
    if review.due is None:
        return []
    return [{"subject": subject, "office": review.office, "role": review.role, "due": review.due, "came": row.at}]


OPEN_REVIEWS_PROJECTION = Projection(
    "open_reviews", CREATE_REVIEWS_TABLE_SQL, is_review_event, load_empty_projection_context, build_open_review_rows
)


async def fetch_deadlines_of_new_reviews(
    store: EventStore, grants: Sequence[AccountRoleGrant], since: datetime, until: datetime
) -> list[datetime]:
    """Return one deadline for each open review that came to these roles between the two system times."""
    offices = [grant.provider for grant in grants]
    roles = [grant.role for grant in grants]
    return [row["due"] for row in await store.pool.fetch(SELECT_NEW_DEADLINES_SQL, offices, roles, since, until)]
