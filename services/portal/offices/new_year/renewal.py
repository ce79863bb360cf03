"""The list of benefits that end, and the page that starts a new application from the previous one."""

import asyncio
from datetime import date, timedelta
from urllib.parse import urlencode

from starlette.responses import Response

from services.portal.api_client import INTAKE_API_PATH
from services.portal.api_types import ProcedureListItem
from services.portal.visit import PortalRequestContext

ROWS_PER_PAGE = 100


async def expiring_benefits_page(visit: PortalRequestContext) -> Response:
    """By default, list the benefits that end from last month to next month."""
    query, provider = visit.request.query_params, visit.request.path_params["provider"]
    await visit.api.read("/api/intake/v1/accounts/me")  # Any response tells the legal date.
    month = date.fromisoformat(visit.api.today).replace(day=1)
    since = query.get("since") or (month - timedelta(days=1)).replace(day=1).isoformat()
    until = query.get("until") or ((month + timedelta(days=62)).replace(day=1) - timedelta(days=1)).isoformat()
    found = await visit.api.read(
        "/api/notification/v1/expiring-benefits/{provider}",
        provider=provider,
        since=since,
        until=until,
        cursor=query.get("from"),
        limit=ROWS_PER_PAGE,
    )
    return visit.render_page("offices/new_year/expiring.html", found=found, provider=provider, since=since, until=until)


async def renewal_page(visit: PortalRequestContext) -> Response:
    """A clerk goes on to the registration form. An applicant first reads what is taken over, and then gets a draft."""
    application = visit.request.path_params["application"]
    previous, procedures = await asyncio.gather(
        visit.api.read("/api/intake/v1/applications/{application}", application=application),
        visit.api.read("/api/intake/v1/procedures"),
    )
    service = _find_present_procedure(previous["procedure"], procedures)
    is_own = previous["applicant"]["account"] == visit.account_id
    if service and not is_own and "chancellery" in visit.roles:
        return visit.redirect(f"/services/{service['code']}/register?{urlencode({'previous': application})}")
    if service and is_own and visit.request.method == "POST":
        body, key = (
            {"procedure": service["code"], "previous": str(application)},
            (await visit.read_form()).get("key", ""),
        )
        draft = await visit.api.send_command("POST", f"{INTAKE_API_PATH}/drafts", key, json=body)
        return visit.redirect_with_message(visit.translate("renewal-started"), f"/drafts/{draft['id']}")
    return visit.render_page("offices/new_year/renewal.html", previous=previous, service=service, is_own=is_own)


def _find_present_procedure(code: str, procedures: list[ProcedureListItem]) -> ProcedureListItem | None:
    """Return the procedure if it is in force, or else the one of the same name and provider under a newer act."""
    provider = next((one["provider"] for one in procedures if one["code"] == code), None)
    alike = [
        one
        for one in procedures
        if one["in_force"] and one["provider"] == provider and one["code"].partition("/")[2] == code.partition("/")[2]
    ]
    return max(alike, key=lambda one: (one["code"] == code, one["interval"]["since"]), default=None)
