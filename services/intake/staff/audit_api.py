"""The auditor's routes to officials' names and to the history of an account's roles."""

import json
from collections.abc import Iterable
from datetime import datetime
from typing import Annotated, NamedTuple
from uuid import UUID

from fastapi import APIRouter, Query, Request
from pydantic import AwareDatetime, Field

from services.intake.access import INTAKE_API_PREFIX
from services.intake.account import accounts
from services.intake.account.domain import Account
from services.intake.staff.schemas import OfficialRoleResponse, build_official_role_response
from shared.case.loading import load_regulation_edition_contents
from shared.case.officials import UNKNOWN_NAME_PLACEHOLDER, Official, load_officials
from shared.case.providers import build_provider_and_office_titles
from shared.identity.roles import AccountRoleGrant
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.command_execution import get_service_node
from shared.web.language import RequestLanguage
from shared.web.operations.access import AuditorCaller

MAX_ACCOUNTS_PER_REQUEST = 200

router = APIRouter(prefix=INTAKE_API_PREFIX, tags=["staff"])


class RolePeriodResponse(OfficialRoleResponse):
    """A period in which an account held a role. Times are system time."""

    since: AwareDatetime
    granted_by: UUID | None = Field(description="None if the first operator took the role with the installation's code")
    until: AwareDatetime | None = Field(description="None while the account still holds the role")
    revoked_by: UUID | None


class _RolePeriod(NamedTuple):
    grant: AccountRoleGrant
    since: datetime
    granted_by: str | None
    until: datetime | None = None
    revoked_by: str | None = None


@router.get("/officials/names", summary="Get the names of current and former officials")
async def list_names_of_officials(
    request: Request, _: AuditorCaller, account: Annotated[list[UUID], Query(max_length=MAX_ACCOUNTS_PER_REQUEST)]
) -> list[Official]:
    """Accounts of citizens and of erased people are left out."""
    officials = await load_officials(await get_service_node(request).begin_unit_of_work(), set(account))
    return [official for official in officials.values() if official.name != UNKNOWN_NAME_PLACEHOLDER]


@router.get("/accounts/{account}/role-history", summary="List all roles that an account holds or held, newest first")
async def list_role_history(
    request: Request, account: UUID, _: AuditorCaller, language: RequestLanguage
) -> list[RolePeriodResponse]:
    """The list comes from the account's events, so it also reaches further back than the security log."""
    work = await get_service_node(request).begin_unit_of_work()
    periods = await _read_role_periods(work, await accounts.load_account_by_id(work, account))
    titles = build_provider_and_office_titles(await load_regulation_edition_contents(work.store))
    return [
        RolePeriodResponse(**dict(build_official_role_response(period.grant, titles, language)), **period._asdict())
        for period in sorted(periods, key=lambda period: period.since, reverse=True)
    ]


async def _read_role_periods(work: UnitOfWork, account: Account) -> Iterable[_RolePeriod]:
    ended: list[_RolePeriod] = []
    current: dict[AccountRoleGrant, _RolePeriod] = {}
    for row in await work.store.read_stream(account.id):
        event_class = work.service.event_registry.classes[row.type]
        if issubclass(event_class, Account.AccountReopened):
            ended, current = [], {}  # The earlier roles belong to the erased person id.
        elif issubclass(event_class, Account.RoleGranted | Account.RoleRevoked):
            grant, actor = AccountRoleGrant(**json.loads(row.data)["grant"]), json.loads(row.meta).get("account")
            if grant in current:
                ended.append(current.pop(grant)._replace(until=row.at, revoked_by=actor))
            else:
                current[grant] = _RolePeriod(grant, row.at, actor)
    return [*ended, *current.values()]
