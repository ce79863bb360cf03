"""The routes that list and count the benefits that end in a period."""

from datetime import date
from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Query, Request
from pydantic_core import from_json

from services.notification.expiring import projections
from services.notification.expiring.schemas import ExpiringBenefit, ExpiringBenefitCounts
from shared.case.loading import load_regulation_edition_contents
from shared.case.people.notice_channels import load_account_online_access
from shared.case.people.read_access import (
    READER_ROLES_BY_CASE_PART,
    CaseAccessScope,
    CasePart,
    can_read_case_part,
    require_may_read_case_part,
)
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow
from shared.pagination import Cursor, Page, PageSize, decode_cursor, encode_cursor
from shared.procedure.display_names import get_display_names
from shared.texts.languages import Language
from shared.web.access import allow_roles
from shared.web.command_execution import get_service_node
from shared.web.command_request import begin_unit_of_work_for_reading, log_data_access
from shared.web.commands import InputDate
from shared.web.language import RequestLanguage

READER_ROLES = READER_ROLES_BY_CASE_PART[CasePart.PAYMENTS]

router = APIRouter(prefix="/api/notification/v1/expiring-benefits", tags=["benefits"])
FirstDay = Annotated[InputDate, Query(description="The earliest last day of a benefit")]
LastDay = Annotated[InputDate, Query(description="The latest last day of a benefit")]


@router.get("", summary="Count the benefits that end in a period, by provider")
async def count_expiring_benefits(
    request: Request,
    caller: Annotated[Caller, Depends(allow_roles(*READER_ROLES, Role.OPERATOR))],
    language: RequestLanguage,
    since: FirstDay,
    until: LastDay,
) -> list[ExpiringBenefitCounts]:
    """An operator gets all providers, and an official their own. A provider without such benefits is left out."""
    store = get_service_node(request).store
    titles = {
        code: getattr(get_display_names(edition).provider, language)
        for edition in await load_regulation_edition_contents(store)
        for code in [edition.procedure.provider.code]
        if caller.has_role(Role.OPERATOR) or can_read_case_part(caller, CasePart.PAYMENTS, CaseAccessScope(code))
    }
    rows = await projections.count_expiring_benefits(store, titles, (since, until))
    return [ExpiringBenefitCounts(title=titles[row["provider"]], **dict(row)) for row in rows]


@router.get("/{provider}", summary="List a provider's benefits that end in a period, earliest first and then by name")
async def list_expiring_benefits(
    provider: str,
    request: Request,
    caller: Annotated[Caller, Depends(allow_roles(*READER_ROLES))],
    language: RequestLanguage,
    since: FirstDay,
    until: LastDay,
    cursor: Cursor = None,
    limit: PageSize = 50,
) -> Page[ExpiringBenefit]:
    require_may_read_case_part(caller, CasePart.PAYMENTS, CaseAccessScope(provider))
    day, application = decode_cursor(cursor, tuple[date, UUID]) if cursor else (since, "")
    rows = await projections.fetch_expiring_benefits(
        get_service_node(request).store, provider, (since, until), (day, str(application)), limit + 1
    )
    work = await begin_unit_of_work_for_reading(request, caller)
    await work.prefetch_events({str(row["reader"]) for row in rows[:limit] if row["reader"]})
    items = [await _build_item(work, row, language) for row in rows[:limit]]
    await log_data_access(request, caller, [item.application for item in items])
    return Page(items=items, next=encode_cursor(items[-1].last_day, items[-1].application) if rows[limit:] else None)


async def _build_item(work: UnitOfWork, row: EventRow, language: Language) -> ExpiringBenefit:
    own = {
        "application": row["subject"],
        "title": from_json(row["title"])[language],
        "is_renewed": bool(row["is_renewed"]),
        "has_no_cabinet": row["reader"] is not None and await load_account_online_access(work, row["reader"]) is None,
    }
    return ExpiringBenefit(**dict(row) | own)
