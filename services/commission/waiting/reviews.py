"""The reviews of benefits that an official can do."""

from uuid import UUID

from services.commission.benefits.entitlement.payee import get_applicant_name
from services.commission.waiting.projections import query_own_reviews
from shared.case.excerpts import load_case_excerpts
from shared.case.people.parties import load_ids_that_make_official_a_party
from shared.identity.roles import OFFICIAL_ROLES
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.work_groups import WorkGroup, WorkItem, WorkPart, build_counted_work_group


async def load_review_work(work: UnitOfWork, caller: Caller, part: WorkPart) -> list[WorkGroup]:
    if not (grants := [grant for grant in caller.grants if grant.provider and grant.role in OFFICIAL_ROLES]):
        return []
    party_keys = await load_ids_that_make_official_a_party(work, caller.account)
    rows = await query_own_reviews(work, grants, party_keys, part)
    if not rows:
        return []
    listed = [row for row in rows if row["is_item"]]
    cases = await load_case_excerpts(work, (UUID(row["subject"]) for row in listed))
    items = []
    for row in listed:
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
    return [build_counted_work_group("review", rows, items)]
