"""Fetches what a case's page shows about the applicant and about the office."""

import asyncio
from typing import Any

from services.portal.api_client import INTAKE_API_PATH, none_if_forbidden_or_not_found
from services.portal.outages import none_if_service_down
from services.portal.visit import PortalRequestContext


async def fetch_applicant_and_office(
    visit: PortalRequestContext, application: str, after: str | None
) -> dict[str, Any]:
    """Fetch the data on the applicant and the office for a case's page.

    The result has `application`, with the applicant's contacts; `history`, with the applicant's earlier cases; and
    `office`, with the provider's contact details. Each is None if the user may not read it or intake is down.
    """
    path = f"{INTAKE_API_PATH}/applications/{application}"

    async def fetch_if_wanted(url: str, *, is_wanted: bool, **params: str | None) -> Any:
        if not is_wanted:
            return None
        return await none_if_service_down(none_if_forbidden_or_not_found(visit.api.get(url, **params)))

    async def fetch_application_and_office() -> tuple[Any, Any]:
        details = await fetch_if_wanted(path, is_wanted=visit.roles != ["operator"], after=after)
        provider = details and details.get("provider")
        is_shown = provider and (visit.is_applicant or "head" in visit.roles or details.get("remedies"))
        return details, await fetch_if_wanted(f"{INTAKE_API_PATH}/offices/{provider}/details", is_wanted=bool(is_shown))

    (details, office), history = await asyncio.gather(
        fetch_application_and_office(),
        fetch_if_wanted(f"{path}/history", is_wanted=visit.handles_cases or "auditor" in visit.roles),
    )
    return {"application": details, "office": office, "history": history}
