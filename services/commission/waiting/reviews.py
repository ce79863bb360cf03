"""The reviews of benefits that an official can do."""

from uuid import UUID

from services.commission.benefits.entitlement.payee import get_applicant_name
from services.commission.waiting.projections import query_own_reviews
from shared.case.excerpts import load_case_excerpts
from shared.identity.roles import OFFICIAL_ROLES
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.work_groups import WorkGroup, WorkItem


async def load_review_work(work: UnitOfWork, caller: Caller) -> list[WorkGroup]:
    if not (grants := [grant for grant in caller.grants if grant.provider and grant.role in OFFICIAL_ROLES]):
        return []
    rows = await query_own_reviews(work.store, grants, work.now)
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
