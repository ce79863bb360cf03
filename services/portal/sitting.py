"""The page of a sitting in progress: the current agenda item, the user's commands and the votes cast."""

import asyncio
from typing import Any

from starlette.responses import Response

from services.portal.command import prepare_command_form
from services.portal.visit import PortalRequestContext


async def commission_sitting_page(visit: PortalRequestContext) -> Response:
    """Show a sitting with its current agenda item, the user's available commands, and who has voted."""
    path = f"/api/commission/v1/sittings/{visit.request.path_params['sitting']}"
    details, commands = await asyncio.gather(visit.api.get(path), visit.api.get(f"{path}/commands"))
    items = [i for i in details["items"] if not i["off"]]
    current_item = next((i for i in items if not i["count"]), None)
    current_commands = [c for c in commands if c["item"] in (None, current_item and current_item["application"])]
    vote = next((c for c in current_commands if c["name"] == "vote" and not c["blocked"]), None)
    form = await prepare_command_form(visit, vote) if vote else {}
    conclusions = await _fetch_expert_conclusions(visit, path, current_item["application"]) if current_item else []
    barred = [c for c in current_commands if c["blocked"] and c["blocked"].get("barred")]
    others = [c for c in current_commands if c is not vote and c not in barred]
    values = {
        "sitting": details,
        "items": items,
        "now": current_item,
        "conclusions": conclusions,
        "commands": others,
        "barred": barred,
        "vote": vote,
    }
    return visit.render_page("sitting.html", **values, **form)


async def download_commission_sitting_minutes(visit: PortalRequestContext) -> Response:
    """Return the protocol (minutes) of a commission's sitting as PDF."""
    return await visit.proxy_file_download(
        f"/api/commission/v1/sittings/{visit.request.path_params['sitting']}/protocol/paper"
    )


async def _fetch_expert_conclusions(visit: PortalRequestContext, path: str, application: str) -> Any:
    """Fetch the experts' conclusions on an application that is on a sitting's agenda.

    Return an empty list when the page refreshes itself in the background. Otherwise every refresh would add an entry to
    the access log.
    """
    if visit.request.headers.get("sec-fetch-dest") == "empty":
        return []
    return await visit.api.get(f"{path}/items/{application}/conclusions")
