"""The catalogue of public services: what people can apply for, what they need, and how long it takes."""

from starlette.responses import Response

from services.portal.api_client import INTAKE_API_PATH
from services.portal.formatting import PageFormatter
from services.portal.visit import PortalRequestContext


async def catalogue_page(visit: PortalRequestContext) -> Response:
    """List the public services.

    Services whose legal act has expired are collapsed, because every installation includes all built-in acts, even old
    ones.
    """
    procedures = await visit.api.get(f"{INTAKE_API_PATH}/procedures")
    formatter = PageFormatter(visit.language, visit.api.now, {})
    expired = (
        []
        if visit.is_demonstration
        else [p for p in procedures if not (p["in_force"] or formatter.is_not_yet_in_force(p))]
    )
    return visit.render_page("services.html", found=[p for p in procedures if p not in expired], over=expired)


async def public_service_page(visit: PortalRequestContext) -> Response:
    path = f"{INTAKE_API_PATH}/procedures/{visit.request.path_params['act']}/{visit.request.path_params['procedure']}"
    details = await visit.api.get(path)
    has_commands = visit.roles and (details["in_force"] or "operator" in visit.roles)
    commands = await visit.api.get(f"{path}/commands") if has_commands else []
    commands = [c for c in commands if not c["item"]]  # Commands for reference figures are shown on the act's page.
    begin = next((visit.signer.sign(visit.account_id, c) for c in commands if c["name"] == "begin-application"), None)
    return visit.render_page(
        "service.html", found=details, procedure=details["procedure"], commands=commands, begin=begin
    )
