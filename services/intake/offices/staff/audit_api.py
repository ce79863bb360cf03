"""REST routes with which an auditor reads officials' names and the history of an account's roles."""

from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Query, Request

from services.intake.access import INTAKE_API_PREFIX
from services.intake.identity.account import accounts
from services.intake.offices.staff.role_history import read_role_periods
from services.intake.offices.staff.schemas import RolePeriodResponse, build_official_role_response
from shared.case.loading import load_regulation_edition_contents
from shared.case.people.officials import UNKNOWN_NAME_PLACEHOLDER, Official, load_names_of_officials
from shared.case.people.providers import build_provider_and_office_titles
from shared.web.command_execution import get_service_node
from shared.web.language import RequestLanguage
from shared.web.operations.access import AuditorCaller

MAX_ACCOUNTS_PER_REQUEST = 200

router = APIRouter(prefix=INTAKE_API_PREFIX, tags=["staff"])


@router.get("/officials/names", summary="Get the names of current and former officials")
async def list_names_of_officials(
    request: Request, _: AuditorCaller, account: Annotated[list[UUID], Query(max_length=MAX_ACCOUNTS_PER_REQUEST)]
) -> list[Official]:
    """Return the names of the officials who hold these accounts. Accounts of citizens and of erased people are left out."""
    officials = await load_names_of_officials(await get_service_node(request).begin_unit_of_work(), set(account))
    return [official for official in officials.values() if official.name != UNKNOWN_NAME_PLACEHOLDER]


@router.get("/accounts/{account}/role-history", summary="List all roles that an account holds or held, newest first")
async def list_role_history(
    request: Request, account: UUID, _: AuditorCaller, language: RequestLanguage
) -> list[RolePeriodResponse]:
    """Return the periods in which an account held each role.

    They are read from the account's events, so they include changes that are older than the security log.
    """
    work = await get_service_node(request).begin_unit_of_work()
    periods = await read_role_periods(work, await accounts.load_account_by_id(work, account))
    titles = build_provider_and_office_titles(await load_regulation_edition_contents(work.store))
    return [
        RolePeriodResponse(**dict(build_official_role_response(period.grant, titles, language)), **period._asdict())
        for period in sorted(periods, key=lambda period: period.since, reverse=True)
    ]
