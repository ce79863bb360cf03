"""The operator's start page: stuck events that can be retried, remaining setup, service health and the acts in
force.
"""

import asyncio
from collections.abc import Mapping

import httpx
from starlette.responses import Response

from services.portal.agencies.pages import is_event_delivery_interrupted
from services.portal.api_client import ALL_SERVICES, encode_path_segment
from services.portal.api_types import ReadinessResponse
from services.portal.formatting import PageFormatter
from services.portal.offices.new_year.checklist import fetch_checklist_in_season
from services.portal.offices.operator.bodies import (
    find_commissions_that_need_appointments,
)
from services.portal.offices.operator.people import find_roles_with_no_user
from services.portal.outages import none_if_service_down
from services.portal.visit import PortalRequestContext

READINESS_ROUTE = "/api/{service}/v1/ready"


class ServiceStatus(ReadinessResponse):
    """`standing` lists the service's stuck work, each item with the time since when it is stuck."""

    name: str
    standing: list[Mapping[str, object]]


async def system_status_page(visit: PortalRequestContext) -> Response:
    if visit.request.method == "POST":
        await _retry_dead_letter(visit, await visit.read_form())
        return visit.redirect("/system")
    services, backups, restoration, setup, agencies = await asyncio.gather(
        asyncio.gather(*(_fetch_service_status(visit, name) for name in ALL_SERVICES)),
        none_if_service_down(visit.api.read("/api/intake/v1/backups")),
        none_if_service_down(visit.api.read("/api/intake/v1/restoration")),
        _fetch_setup(visit),
        none_if_service_down(visit.api.read("/api/intake/v1/agencies")),
    )
    return visit.render_page(
        "offices/operator/system.html",
        services=services,
        standing=sorted((item for s in services for item in s["standing"]), key=lambda item: str(item["since"] or "")),
        backups=backups,
        awaits_confirmation=bool(restoration and restoration["state"] == "unconfirmed"),
        unreached=[agency for agency in agencies or () if is_event_delivery_interrupted(agency)],
        **setup,
    )


async def _fetch_setup(visit: PortalRequestContext) -> dict[str, object]:
    """Return the template variables for the acts in force and for what still has to be set up."""
    acts, posts, bodies, to_form, budgets, offices = await asyncio.gather(
        none_if_service_down(visit.api.read("/api/intake/v1/acts")),
        none_if_service_down(visit.api.read("/api/intake/v1/posts")),
        none_if_service_down(visit.api.read("/api/commission/v1/bodies")),
        none_if_service_down(visit.api.read("/api/commission/v1/bodies/commands")),
        none_if_service_down(visit.api.read("/api/commission/v1/budgets")),
        none_if_service_down(visit.api.read("/api/intake/v1/offices")),
    )
    acts, bodies, formatter = acts or [], bodies or [], PageFormatter(visit.language, visit.api.now, {})
    current = [p for act in acts for p in act["procedures"] if p["in_force"] or formatter.is_not_yet_in_force(p)]
    checklist = await fetch_checklist_in_season(visit)
    new_year = checklist.year if checklist else None  # The checklist has the lines about that year.
    unfunded = [
        provider
        for provider in budgets or ()
        for this_year in provider["years"][:1]
        if provider["grants_this_year"] and not this_year["is_set"] and this_year["year"] != new_year
    ]
    providers = {procedure["provider"] for procedure in current}
    missing_setup = {
        "budgets": [provider for provider in unfunded if provider["is_required"]],
        "figures": [
            (act, figure)
            for act in acts
            for figure in act["figures"]
            if figure["lacking_from"] not in (None, f"{new_year}-01-01")
        ],
        "vacant": find_roles_with_no_user(posts or [], bodies, visit.api.today),
        "to_form": to_form or [],
        "incomplete": find_commissions_that_need_appointments(bodies, current),
        "without_address": [
            office for office in offices or () if office["office"] in providers and not office["address"]
        ],
    }
    unlimited = [provider for provider in unfunded if not provider["is_required"]]
    return {
        "known": bool(acts),
        "acts": current,
        "lacking": missing_setup,
        "unlimited_grants": unlimited,
        "checklist": checklist,
    }


async def _retry_dead_letter(visit: PortalRequestContext, form: Mapping[str, str]) -> None:
    """Retry the dead-lettered events of one subject (such as an application), or a Kafka record that could not be
    stored.
    """
    service, record, reader, subject = (
        encode_path_segment(form.get(name)) for name in ("service", "record", "reader", "subject")
    )
    dead_letter = f"records/parked/{record}" if "record" in form else f"parked/{reader}/{subject}"
    path = f"/api/{service}/v1/{dead_letter}/retry"
    await visit.api.send_command("POST", path, form.get("key", ""))


async def _fetch_service_status(visit: PortalRequestContext, name: str) -> ServiceStatus:
    """Fetch a service's readiness and its stuck work: dead letters, deferred events and reported processing delays."""
    stuck_work = asyncio.gather(
        visit.api.read("/api/{service}/v1/parked", service=name, waiting="true"),
        visit.api.read("/api/{service}/v1/records/parked", service=name),
        visit.api.read("/api/{service}/v1/checks/late", service=name),
    )
    ready, responses = await asyncio.gather(_fetch_readiness(visit, name), none_if_service_down(stuck_work))
    if responses is None:
        return {"name": name, **ready, "ready": False, "standing": []}
    parked, records, late = responses
    stuck: list[Mapping[str, object]] = [
        *({"kind": "parked" if item["error"] else "waiting", **item} for item in parked),
        *({"kind": "record", "since": item["at"], **item} for item in records),
        *late["late"],
    ]
    return {"name": name, **ready, "standing": [{**item, "service": name} for item in stuck]}


async def _fetch_readiness(visit: PortalRequestContext, service: str) -> ReadinessResponse:
    """Fetch a service's readiness.

    An unready service returns 503 with the failing checks; no valid answer means not ready.
    """
    try:
        body = (await visit.api.http.get(visit.api.base_url + READINESS_ROUTE.format(service=service))).json()
    except httpx.TransportError, ValueError:
        body = {}
    return {"ready": body.get("ready", False), "failing": body.get("failing", {})}
