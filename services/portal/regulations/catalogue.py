"""The catalogue of public services: who can get what, what to bring, where to go and how long it takes."""

import asyncio
from datetime import date, timedelta
from decimal import Decimal

from starlette.responses import Response

from services.portal.api_types import (
    AvailableCommandResponse,
    OfficeDetailsResponse,
    ProcedureDetailsResponse,
    ProcedureListItem,
    ServiceGuideResponse,
    TrilingualName,
)
from services.portal.formatting import PageFormatter
from services.portal.visit import PortalRequestContext


async def catalogue_page(visit: PortalRequestContext) -> Response:
    """List the public services that are in force, starting with those of the user's own office, and then the future ones.

    A demo installation also lists expired services, because its example cases move the clock to when each act was in
    force.
    """
    current, ended = await _fetch_current_and_expired_services(visit)
    if visit.is_demonstration:
        current, ended = current + ended, []
    own_providers = {grant.get("provider", "").partition("/")[0] for grant in visit.token_claims.grants}
    current.sort(key=lambda service: (not service["in_force"], service["provider"] not in own_providers))
    return visit.render_page("regulations/catalogue/services.html", services=current, has_archive=bool(ended))


async def expired_services_page(visit: PortalRequestContext) -> Response:
    """Show the page that lists the public services whose legal act is no longer in force."""
    _, ended = await _fetch_current_and_expired_services(visit)
    return visit.render_page("regulations/catalogue/archive.html", services=ended)


async def _fetch_current_and_expired_services(
    visit: PortalRequestContext,
) -> tuple[list[ProcedureListItem], list[ProcedureListItem]]:
    services = await visit.api.read("/api/intake/v1/procedures")
    formatter = PageFormatter(visit.language, visit.api.now, {})
    current = [service for service in services if service["in_force"] or formatter.is_not_yet_in_force(service)]
    return current, [service for service in services if service not in current]


async def public_service_page(visit: PortalRequestContext) -> Response:
    act, procedure = visit.request.path_params["act"], visit.request.path_params["procedure"]
    service = await visit.api.read("/api/intake/v1/procedures/{act}/{procedure}", act=act, procedure=procedure)
    last_day = _find_last_day_of_expired_service(visit, service)
    guide, offices, statistics, commands, ways = await asyncio.gather(
        visit.api.read("/api/intake/v1/procedures/{act}/{procedure}/guide", act=act, procedure=procedure, on=last_day),
        visit.api.read("/api/intake/v1/offices", provider=service["provider"]),
        visit.api.read("/api/intake/v1/statistics", provider=service["provider"]),
        _fetch_commands(visit, service),
        visit.api.read("/api/intake/v1/sessions/ways"),
    )
    begin = next((visit.signer.sign(visit.account_id, c) for c in commands if c["name"] == "begin-application"), None)
    drafts = await visit.api.read("/api/intake/v1/drafts") if "applicant" in visit.roles and not begin else []
    return visit.render_page(
        "regulations/catalogue/service.html",
        service=service,
        procedure=service["procedure"],
        guide=guide,
        benefits=sorted(guide["benefits"], key=lambda benefit: Decimal(benefit["tenge"] or 0), reverse=True),
        offices=_select_offices_accepting_applications(offices, guide),
        eligibility=_select_eligibility_text(offices, service, guide),
        year=statistics["year"],
        results=next((line for line in statistics["items"] if line["procedure"] == service["code"]), None),
        commands=commands,
        begin=begin,
        ways=ways,
        drafts=[draft for draft in drafts if draft["procedure"] == service["code"]],
    )


async def _fetch_commands(
    visit: PortalRequestContext, service: ProcedureDetailsResponse
) -> list[AvailableCommandResponse]:
    if not (visit.roles and (service["in_force"] or "operator" in visit.roles)):
        return []
    act, procedure = visit.request.path_params["act"], visit.request.path_params["procedure"]
    commands = await visit.api.read(
        "/api/intake/v1/procedures/{act}/{procedure}/commands", act=act, procedure=procedure
    )
    return [c for c in commands if not c["item"]]  # Commands for reference figures are shown on the act's page.


def _find_last_day_of_expired_service(visit: PortalRequestContext, service: ProcedureDetailsResponse) -> str | None:
    """Return the last day on which an expired public service was in force, or None if it has not expired.

    The service's page shows the benefit amounts of that day, because today's amounts never applied to it.
    """
    until = service["interval"].get("until")
    if (
        service["in_force"]
        or not until
        or PageFormatter(visit.language, visit.api.now, {}).is_not_yet_in_force(service)
    ):
        return None
    return str(date.fromisoformat(until) - timedelta(days=1))


def _select_offices_accepting_applications(
    offices: list[OfficeDetailsResponse], guide: ServiceGuideResponse
) -> list[OfficeDetailsResponse]:
    """Return the offices that accept applications and have an address, in the order of the regulation."""
    return [
        office
        for code in guide["offices"]
        for office in offices
        if office["address"] and office["office"].partition("/")[0] == code
    ]


def _select_eligibility_text(
    offices: list[OfficeDetailsResponse], service: ProcedureDetailsResponse, guide: ServiceGuideResponse
) -> str | TrilingualName | None:
    """Return the text that explains who is eligible for a public service.

    A text that the service provider has entered takes precedence over the regulation's text.
    """
    own_texts = (office["eligibility"].get(service["code"]) for office in offices)
    return next(filter(None, own_texts), guide["eligibility"])
