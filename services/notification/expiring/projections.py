"""The read model of benefits that end on a known day, and of the running applications that may continue them.

A running application has no `last_day`.
"""

from collections.abc import Collection
from datetime import date, datetime

from services.notification.cabinet.projections import SERVICE_NAME
from services.notification.deadline.benefit_end import calculate_reminder_period
from shared.case.benefit_end import find_end_of_standing_benefit
from shared.case.people.representation import get_representative
from shared.case.projections import ProjectionContext, is_case_event, load_projection_context
from shared.case.routine_events import is_pay_list_confirmation
from shared.case.successors import get_original_application_id
from shared.contracts.notification import BenefitEndAnnounced
from shared.kernel.projections.projection import Projection, ReadModelRows
from shared.kernel.projections.shortcut import keep_rows
from shared.kernel.store.event_store import EventRow, EventStore

CREATE_TABLE_SQL = """create table {table}(
  subject text primary key, person uuid not null, provider text not null, service text not null, chain uuid not null,
  predecessors int not null, number text not null, registered_at timestamptz not null,
  applicant text, phone text, reader uuid, -- the only account that could read it online, unless it is surely read
  benefit text, title json, last_day date, apply_from date,
  remind_from timestamptz, remind_until timestamptz, reminded_at timestamptz
);
create index on {table}(person);
create index on {table}(provider, last_day, subject) where last_day is not null;
create index on {table}(remind_until) where reminded_at is null and last_day is not null"""
FROM_ENDING_BENEFITS_SQL = """from views.expiring ending left join lateral (
  select subject as renewal, number as renewal_number, last_day is not null as is_renewed from views.expiring later
  where (later.person, later.provider, later.service) = (ending.person, ending.provider, ending.service)
    and later.chain <> ending.chain and (later.benefit = ending.benefit and later.last_day > ending.last_day
      or later.last_day is null and later.registered_at > ending.registered_at)
  order by later.last_day desc nulls last, later.subject limit 1
) renewal on true where not exists(
  select from views.expiring successor where (successor.person, successor.chain) = (ending.person, ending.chain)
    and successor.predecessors > ending.predecessors and successor.last_day is not null)"""
"""The newest grant of each chain, with the person's later grant of the same benefit, or else their running application."""
PAGE_SQL = f"""select * {FROM_ENDING_BENEFITS_SQL} and provider = $1 and last_day between $2 and $3
  and (last_day, coalesce(applicant, ''), subject)
    > ($4, coalesce((select applicant from views.expiring where subject = $5), ''), $5)
  order by last_day, coalesce(applicant, ''), subject limit $6"""
"""A cursor appears in URLs, so it holds the last row's id and not its name."""
COUNTS_SQL = f"""select provider, count(*) as total, count(*) filter (where renewal is null) as not_applied
  {FROM_ENDING_BENEFITS_SQL} and provider = any($1::text[]) and last_day between $2 and $3 group by 1 order by 1"""
DUE_REMINDERS_SQL = f"""select subject {FROM_ENDING_BENEFITS_SQL} and reminded_at is null and last_day is not null
  and remind_from <= $1 and remind_until > $1 and renewal is null
  and subject > $2 and not exists(
    select from views.expiring earlier where earlier.reminded_at is not null
      and (earlier.person, earlier.chain, earlier.last_day) = (ending.person, ending.chain, ending.last_day))
  order by subject limit 200"""


def build_expiring_rows(subject: str, rows: list[EventRow], context: ProjectionContext) -> ReadModelRows:
    case = context.get_case(SERVICE_NAME, subject, rows)
    gives, registered = case.procedure.gives, case.registered
    if case.is_erased or case.procedure.people or not (gives and any(one.every or one.valid for one in gives.what)):
        return []
    row = {
        "subject": subject,
        "person": case.person,
        "provider": registered.provider,
        "service": case.procedure.code,
        "chain": get_original_application_id(case),
        "predecessors": len(registered.predecessors),
        "number": registered.number,
        "registered_at": registered.happened_at,
    }
    if (end := find_end_of_standing_benefit(case)) is None:
        return [] if case.progress.ended else [row]
    reminder, (since, until) = case.get_latest_event(BenefitEndAnnounced), calculate_reminder_period(case, end)
    return [
        {
            **row,
            **end._asdict(),
            "applicant": case.corrected_fields.get("applicant.name", registered.applicant.name.text),
            "phone": case.corrected_fields.get("applicant.phone", registered.applicant.phone.text) or None,
            "reader": None
            if registered.channel == "portal" or get_representative(case)
            else registered.applicant.account,
            "title": gives.get_benefit(end.benefit).title.text_by_language,
            "remind_from": since,
            "remind_until": until,
            "reminded_at": reminder and reminder.happened_at,
        }
    ]


EXPIRING_BENEFITS_PROJECTION = Projection(
    "expiring",
    CREATE_TABLE_SQL,
    is_case_event,
    load_projection_context,
    build_expiring_rows,
    person_column="person",
    ignores=is_pay_list_confirmation,
    on_steady=keep_rows,
)


async def fetch_expiring_benefits(
    store: EventStore, provider: str, period: tuple[date, date], after: tuple[date, str], limit: int
) -> list[EventRow]:
    return await store.pool.fetch(PAGE_SQL, provider, *period, *after, limit)


async def count_expiring_benefits(
    store: EventStore, providers: Collection[str], period: tuple[date, date]
) -> list[EventRow]:
    return await store.pool.fetch(COUNTS_SQL, list(providers), *period)


async def fetch_recipients_due_for_reminder(store: EventStore, now: datetime, after: str) -> list[str]:
    """Return one page of applications. A person who has already applied again is left out."""
    return [row["subject"] for row in await store.pool.fetch(DUE_REMINDERS_SQL, now, after)]
