"""The operator's start page: stuck events that can be retried, remaining setup, service health and the acts in
force.
"""

import asyncio
from collections.abc import Mapping
from typing import Any

import httpx
from starlette.responses import Response

from services.portal.agencies.pages import AGENCIES_API_PATH, is_event_delivery_interrupted
from services.portal.api_client import ALL_SERVICES, INTAKE_API_PATH, encode_path_segment
from services.portal.formatting import PageFormatter
from services.portal.offices.operator.bodies import (
    COMMISSIONS_AND_COUNCILS_API_PATH,
    find_commissions_that_need_appointments,
)
from services.portal.offices.operator.people import find_roles_with_no_user
from services.portal.offices.operator.policies import POLICIES_API_PATH
from services.portal.outages import none_if_service_down
from services.portal.payments.budgets import BUDGETS_API_PATH
from services.portal.visit import PortalRequestContext

ServiceStatus = dict[str, Any]


async def system_status_page(visit: PortalRequestContext) -> Response:
    if visit.request.method == "POST":
        await _retry_dead_letter(visit, await visit.read_form())
        return visit.redirect("/system")
    paths = (
        f"{INTAKE_API_PATH}/acts",
        f"{INTAKE_API_PATH}/posts",
        COMMISSIONS_AND_COUNCILS_API_PATH,
        f"{COMMISSIONS_AND_COUNCILS_API_PATH}/commands",
        POLICIES_API_PATH,
        BUDGETS_API_PATH,
        AGENCIES_API_PATH,
    )
    services, backups, lists = await asyncio.gather(
        asyncio.gather(*(_fetch_service_status(visit, name) for name in ALL_SERVICES)),
        none_if_service_down(visit.api.get(f"{INTAKE_API_PATH}/backups")),
        asyncio.gather(*(none_if_service_down(visit.api.get(path)) for path in paths)),
    )
    acts, posts, bodies, to_form, policies, budgets, agencies = (items or [] for items in lists)
    stuck = sorted((item for s in services for item in s["standing"]), key=lambda item: item["since"] or "")
    formatter = PageFormatter(visit.language, visit.api.now, {})
    current = [p for act in acts for p in act["procedures"] if p["in_force"] or formatter.is_not_yet_in_force(p)]
    unfunded = [provider for provider in budgets if provider["grants_this_year"] and not provider["years"][0]["is_set"]]
    missing_setup = {
        "budgets": [provider for provider in unfunded if provider["is_required"]],
        "figures": [(act, figure) for act in acts for figure in act["figures"] if figure["lacking_from"]],
        "vacant": find_roles_with_no_user(posts, bodies, visit.api.today),
        "to_form": to_form,
        "incomplete": find_commissions_that_need_appointments(bodies, current),
    }
    values = {"services": services, "standing": stuck, "acts": current, "lacking": missing_setup}
    values["unlimited_grants"] = [provider for provider in unfunded if not provider["is_required"]]
    values["policies_off"] = [policy for policy in policies if policy["is_provider_active"] and not policy["on"]]
    values["unreached"] = [agency for agency in agencies if is_event_delivery_interrupted(agency)]
    return visit.render_page("offices/operator/system.html", 200, known=bool(acts), backups=backups, **values)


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
    api = f"/api/{name}/v1"
    api_calls = (visit.api.get(f"{api}/{path}") for path in ("parked?waiting=true", "records/parked", "checks/late"))
    ready, responses = await asyncio.gather(
        _fetch_readiness(visit, api), none_if_service_down(asyncio.gather(*api_calls))
    )
    if responses is None:
        return {"name": name, **ready, "ready": False, "standing": []}
    parked, records, late = responses
    stuck = [
        *({"kind": "parked" if item["error"] else "waiting", **item} for item in parked),
        *({"kind": "record", "since": item["at"], **item} for item in records),
        *late["late"],
    ]
    return {"name": name, **ready, "standing": [{**item, "service": name} for item in stuck]}


async def _fetch_readiness(visit: PortalRequestContext, api: str) -> ServiceStatus:
    """Fetch a service's readiness.

    An unready service returns 503 with the failing checks; no valid answer means not ready.
    """
    try:
        body = (await visit.api.http.get(f"{visit.api.base_url}{api}/ready")).json()
    except (httpx.TransportError, ValueError):
        body = {}
    return {"ready": body.get("ready", False), "failing": body.get("failing", {})}
