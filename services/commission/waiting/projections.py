"""Selects an official's own reviews from the read model `benefit_reviews`."""

from collections.abc import Sequence
from datetime import datetime

from services.commission.benefits.entitlement.projections import fetch_reviews
from services.commission.decisions.review.deadlines import get_subject_of_review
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


async def query_own_reviews(store: EventStore, grants: Sequence[AccountRoleGrant], now: datetime) -> Sequence[EventRow]:
    """Return the most urgent ones. Each row also has the counts of all."""
    offices = [grant.provider for grant in grants]
    roles = [grant.role for grant in grants]
    headed = [grant.provider for grant in grants if grant.role == Role.HEAD]
    return await fetch_reviews(store, OWN_REVIEWS_SQL, offices, roles, headed, now, end_of_day(now))
