"""Selects an official's own work from the read models `benefit_reviews` and `contract_tasks`."""

from collections.abc import Sequence
from datetime import datetime

from services.commission.benefits.entitlement.projections import fetch_reviews
from services.commission.decisions.review.deadlines import get_subject_of_review
from services.commission.payments.grants.queries import fetch_last_readings
from shared.calendar.today import end_of_day
from shared.identity.roles import AccountRoleGrant, Role
from shared.kernel.store.event_store import EventRow, EventStore
from shared.web.work_groups import MAX_ITEMS_PER_GROUP

OWN_REVIEWS_SQL = f"""select review.subject, due, count(*) over () as total, count(*) filter (where due < $4) over () as late,
  count(*) filter (where due >= $4 and due < $5) over () as today
from views.benefit_reviews review, lateral (
  select data::jsonb ->> 'role' as role, (data::jsonb ->> 'due')::timestamptz as due from events
  where events.subject = '{get_subject_of_review("")}' || review.subject order by version desc limit 1
) opening
where kinds <> '{{}}'
  and ((office, role) in (select * from unnest($1::text[], $2::text[])) or can_be_raised and provider = any($3::text[]))
order by due, number limit {MAX_ITEMS_PER_GROUP}"""
"""The event that opens a review names its role and deadline. The head can also raise a benefit to a corrected figure."""
OPEN_CONTRACTS_SQL = """select subject::uuid as application, task, sum, ordered_at, taker
from views.contract_tasks contract left join lateral (
  select data::jsonb ->> 'taker' as taker from events
  where is_ordered and stream = 'taken-order:' || contract.subject || ':' || order_number limit 1
) taken on true
where provider = $1 and task is distinct from 'owed' and taker is distinct from 'treasury' and not parties && $2::text[]
order by is_ordered, number"""


async def query_own_reviews(store: EventStore, grants: Sequence[AccountRoleGrant], now: datetime) -> Sequence[EventRow]:
    """Return the most urgent ones. Each row also has the counts of all."""
    offices = [grant.provider for grant in grants]
    roles = [grant.role for grant in grants]
    headed = [grant.provider for grant in grants if grant.role == Role.HEAD]
    return await fetch_reviews(store, OWN_REVIEWS_SQL, offices, roles, headed, now, end_of_day(now))


async def query_contracts_to_settle(store: EventStore, provider: str, party_keys: Sequence[str]) -> list[EventRow]:
    """Leave out a debt, which waits for its payee, and an order that a treasury has taken and so pays itself."""
    rows = await store.pool.fetch(OPEN_CONTRACTS_SQL, provider, party_keys)
    untaken = {row["application"]: row["ordered_at"] for row in rows if not (row["task"] or row["taker"])}
    readings = await fetch_last_readings(store, list(untaken)) if untaken else {}
    fetched = {application for application, at in readings.items() if at >= untaken[application]}
    return [row for row in rows if row["application"] not in fetched]
