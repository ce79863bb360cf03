"""The reviews of benefits that an official can do."""

from uuid import UUID

from services.commission.benefits.entitlement.payee import get_applicant_name
from services.commission.benefits.entitlement.projections import fetch_reviews
from services.commission.decisions.review.deadlines import get_subject_of_review
from shared.calendar.today import end_of_day
from shared.case.excerpts import load_case_excerpts
from shared.identity.roles import OFFICIAL_ROLES, Role
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.work_groups import MAX_ITEMS_PER_GROUP, WorkGroup, WorkItem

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


async def load_review_work(work: UnitOfWork, caller: Caller) -> list[WorkGroup]:
    if not (grants := [grant for grant in caller.grants if grant.provider and grant.role in OFFICIAL_ROLES]):
        return []
    offices, roles = [grant.provider for grant in grants], [grant.role for grant in grants]
    headed = [grant.provider for grant in grants if grant.role == Role.HEAD]
    rows = await fetch_reviews(work.store, OWN_REVIEWS_SQL, offices, roles, headed, work.now, end_of_day(work.now))
    if not rows:
        return []
    cases = await load_case_excerpts(work, (UUID(row["subject"]) for row in rows))
    items = []
    for row in rows:
        case = cases[UUID(row["subject"])]
        items.append(
            WorkItem(
                provider=case.registered.provider,
                application=case.application,
                number=case.registered.number,
                name=get_applicant_name(case) or None,
                due=row["due"] and row["due"].astimezone(case.calendar.zone),
            )
        )
    [first, *_] = rows
    return [WorkGroup(kind="review", count=first["total"], late=first["late"], today=first["today"], items=items)]
