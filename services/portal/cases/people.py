"""The pages of an application's list of benefit recipients."""

import asyncio
from collections.abc import Mapping
from typing import Final

from starlette.responses import Response

from services.portal.api_client import INTAKE_API_PATH, none_if_unavailable
from services.portal.cases.state import fetch_case_state
from services.portal.visit import PortalRequestContext


async def beneficiaries_page(visit: PortalRequestContext) -> Response:
    """Show one page of an application's list of benefit recipients.

    The page shows all recipients, those of one village or town, those removed from the list, those without a bank
    account, or the duplicates in the uploaded spreadsheet.
    """
    application, query = visit.request.path_params["application"], visit.request.query_params
    subset, unit = next((name for name in ("struck", "repeated") if name in query), ""), query.get("unit")
    page, unbanked_page = (None, query.get("page")) if "unbanked" in query else (query.get("page"), None)
    unbanked_route: Final = "/api/commission/v1/lists/{application}/unbanked"
    people, state, unbanked = await asyncio.gather(
        _fetch_people(visit, subset, unit, page),
        fetch_case_state(visit, application),
        none_if_unavailable(visit.api.read(unbanked_route, application=application, page=unbanked_page)),
    )
    found = {**people, "unbanked": unbanked["people"] if unbanked else 0}
    if unbanked and "unbanked" in query:
        subset = "unbanked"
        found |= {"letters": 0, "lines": unbanked["lines"], "page": unbanked["page"], "pages": unbanked["pages"]}
    return visit.render_page(
        "cases/people.html", found=found, state=state, case=f"/cases/{application}", which=subset, unit=unit
    )


async def _fetch_people(
    visit: PortalRequestContext, subset: str, unit: str | None, page: str | None
) -> Mapping[str, object]:
    read, application = visit.api.read, visit.request.path_params["application"]
    if subset == "struck":
        return await read("/api/intake/v1/applications/{application}/people/struck", application=application, page=page)
    if subset == "repeated":
        route: Final = "/api/intake/v1/applications/{application}/people/repeated"
        return await read(route, application=application, page=page)
    return await read("/api/intake/v1/applications/{application}/people", application=application, unit=unit, page=page)


async def download_beneficiary_letters(visit: PortalRequestContext) -> Response:
    """Return the letters addressed to the people on one page of a list of benefit recipients."""
    path = f"{INTAKE_API_PATH}/applications/{visit.request.path_params['application']}/people/letters"
    return await visit.proxy_file_download(f"{path}?{visit.build_query_string_with()}")
