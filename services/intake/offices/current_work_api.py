"""The route that lists an official's work in this service: clerks' requests, imports and applicants' messages."""

from collections.abc import Iterator
from datetime import datetime
from typing import Annotated

from fastapi import APIRouter, Depends, Request

from services.intake.access import INTAKE_API_PREFIX
from services.intake.cases.takeover.handlers import SECOND_OFFICIAL_ROLES, load_import
from services.intake.identity.account.counter_api import list_requests_of_colleagues
from services.intake.identity.account.schemas import CounterRequestListItem
from services.intake.offices.register.filters import RegisterFilters, build_case_register_sql_condition
from services.intake.offices.register.projections import count_cases_matching_filters, fetch_register_page
from services.intake.offices.register.schemas import build_register_row_responses
from shared.case.people.read_access import CasePart
from shared.case.takeover import list_imports
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language
from shared.web.access import allow_roles
from shared.web.command_request import begin_unit_of_work_for_reading
from shared.web.language import RequestLanguage
from shared.web.read_your_writes import ReadYourWrites
from shared.web.work_groups import (
    MAX_ITEMS_PER_GROUP,
    CountsOnly,
    WorkGroup,
    WorkItem,
    WorkKind,
    build_work_group,
    disclose_work_groups,
)

KIND_BY_ACCOUNT_CHANGE: dict[str, WorkKind] = {"password": "account-code", "name": "account-name"}

router = APIRouter(prefix=INTAKE_API_PREFIX, tags=["queues"])


@router.get(
    "/current-work",
    summary="The requests, imports and messages that wait for me",
    dependencies=[Depends(ReadYourWrites("register"))],
)
async def list_current_work(
    request: Request,
    caller: Annotated[Caller, Depends(allow_roles(Role.CHANCELLERY, Role.EXECUTOR, Role.HEAD))],
    language: RequestLanguage,
    counts_only: CountsOnly = False,
) -> list[WorkGroup]:
    """What the caller has asked for is left out, because another official must confirm it."""
    work = await begin_unit_of_work_for_reading(request, caller)
    groups = [
        *_group_account_requests(await list_requests_of_colleagues(work, caller), work.now),
        *await _load_imports(work, caller),
        await _load_messages(work, caller, language),
    ]
    return await disclose_work_groups(request, caller, groups, counts_only=counts_only)


def _group_account_requests(requests: list[CounterRequestListItem], now: datetime) -> Iterator[WorkGroup]:
    for change, kind in KIND_BY_ACCOUNT_CHANGE.items():
        chosen = [one for one in requests if one.change == change]
        items = [
            WorkItem(id=one.id, application=one.application, number=one.number, author=one.clerk, due=one.until)
            for one in chosen
        ]
        yield build_work_group(kind, items, now)


async def _load_imports(work: UnitOfWork, caller: Caller) -> list[WorkGroup]:
    imports, reversals = list[WorkItem](), list[WorkItem]()
    for provider in sorted({g.provider for g in caller.grants if g.provider and g.role in SECOND_OFFICIAL_ROLES}):
        for listed in await list_imports(work, provider, only_waiting=True):
            found = await load_import(work, provider, listed.id)
            item = WorkItem(id=listed.id, provider=provider, name=listed.file)
            if found.state == "awaiting-approval" and found.by != caller.account:
                imports.append(item)
            if any(proposal.by != caller.account for proposal in found.proposed_reversals.values()):
                reversals.append(item)
    return [
        WorkGroup(kind="import", count=len(imports), items=imports),
        WorkGroup(kind="import-reversal", count=len(reversals), items=reversals),
    ]


async def _load_messages(work: UnitOfWork, caller: Caller, language: Language) -> WorkGroup:
    filters = RegisterFilters.model_validate({"unanswered": True})
    predicate = await build_case_register_sql_condition(work, caller, filters, CasePart.CONVERSATION)
    if not await count_cases_matching_filters(work.store, predicate):  # Planning the page's query takes far longer.
        return WorkGroup(kind="message", count=0, items=[])
    found = await fetch_register_page(work.store, predicate, "due", None, MAX_ITEMS_PER_GROUP)
    rows = await build_register_row_responses(work, caller, found.rows, language)
    items = [
        WorkItem(
            application=row.id, number=row.number, name=row.applicant, about=row.about if row.has_own_title else None
        )
        for row in rows
    ]
    return WorkGroup(kind="message", count=found.total, items=items)
