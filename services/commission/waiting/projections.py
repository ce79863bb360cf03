"""Selects an official's own work from the read models `benefit_reviews` and `contract_tasks`."""

from collections.abc import Sequence

from services.commission.benefits.entitlement.projections import fetch_reviews
from services.commission.decisions.review.deadlines import get_subject_of_review
from services.commission.payments.grants.queries import fetch_last_readings
from shared.calendar.today import end_of_day
from shared.identity.roles import AccountRoleGrant, Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow, EventStore
from shared.web.work_groups import GROUP_SQL_TEMPLATE, WorkPart

OWN_REVIEWS_SQL = GROUP_SQL_TEMPLATE.format(
    rows=f"""select review.subject, number, due from views.benefit_reviews review, lateral (
      select data::jsonb ->> 'role' as role, (data::jsonb ->> 'due')::timestamptz as due from events
      where events.subject = '{get_subject_of_review("")}' || review.subject order by version desc limit 1
    ) opening
    where kinds <> '{{}}' and not is_being_heard and not parties && $7::text[]
      and ((office, role) in (select * from unnest($4::text[], $5::text[])) or can_be_raised and provider = any($6::text[]))""",
    order="number",
)
"""The event that opens a review names its role and deadline. The head can also raise a benefit to a corrected figure."""
OPEN_CONTRACTS_SQL = """select subject::uuid as application, call, task, sum, ordered_at, taker
from views.contract_tasks contract left join lateral (
  select data::jsonb ->> 'taker' as taker from events
  where is_ordered and stream = 'taken-order:' || contract.subject || ':' || order_number limit 1
) taken on true
where provider = $1 and task is distinct from 'owed' and taker is distinct from 'treasury' and not parties && $2::text[]
order by is_ordered, number"""


async def query_own_reviews(
    work: UnitOfWork, grants: Sequence[AccountRoleGrant], party_keys: Sequence[str], part: WorkPart
) -> Sequence[EventRow]:
    """Leave out a benefit whose reduction is announced, because that hearing has its own task."""
    offices = [grant.provider for grant in grants]
    roles = [grant.role for grant in grants]
    headed = [grant.provider for grant in grants if grant.role == Role.HEAD]
    times = work.now, end_of_day(work.now)
    return await fetch_reviews(work.store, OWN_REVIEWS_SQL, *times, part, offices, roles, headed, party_keys)


async def query_contracts_to_settle(store: EventStore, provider: str, party_keys: Sequence[str]) -> list[EventRow]:
    """Leave out a debt, which waits for its payee, and an order that a treasury has taken and so pays itself."""
    rows = await store.pool.fetch(OPEN_CONTRACTS_SQL, provider, party_keys)
    untaken = {row["application"]: row["ordered_at"] for row in rows if not (row["task"] or row["taker"])}
    readings = await fetch_last_readings(store, list(untaken)) if untaken else {}
    fetched = {application for application, at in readings.items() if at >= untaken[application]}
    return [row for row in rows if row["application"] not in fetched]
