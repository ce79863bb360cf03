"""The operator's first page: what stands still and can be taken up again, what is still to be done before work can begin, how the
services are, which acts are in force."""

import asyncio
from collections.abc import Mapping
from typing import Any

import httpx
from starlette.responses import Response

from services.portal.interface import ALL_SERVICES, INTAKE
from services.portal.operator.answering import if_answered
from services.portal.operator.bodies import BODIES, incomplete
from services.portal.operator.people import vacant
from services.portal.telling import Teller
from services.portal.visit import Visit

Told = dict[str, Any]


async def system(visit: Visit) -> Response:
    if visit.request.method == "POST":
        await _retry(visit, await visit.typed())
        return visit.to("/system")
    places = (f"{INTAKE}/acts", f"{INTAKE}/posts", BODIES, f"{BODIES}/commands")
    services, lists = await asyncio.gather(
        asyncio.gather(*(_service(visit, name) for name in ALL_SERVICES)),
        asyncio.gather(*(if_answered(visit.interface.get(place)) for place in places)),
    )
    acts, posts, bodies, to_form = (found or [] for found in lists)
    standing = sorted((one for s in services for one in s["standing"]), key=lambda one: one["since"] or "")
    say = Teller(visit.language, visit.interface.now, {})
    current = [p for act in acts for p in act["procedures"] if p["in_force"] or say.is_ahead(p)]
    lacking = {
        "figures": [(act, figure) for act in acts for figure in act["figures"] if figure["lacking_from"]],
        "vacant": vacant(posts),
        "to_form": to_form,
        "incomplete": incomplete(bodies),
    }
    told = {"services": services, "standing": standing, "acts": current, "lacking": lacking}
    return visit.page("operator/system.html", 200, known=bool(acts), **told)


async def _retry(visit: Visit, given: Mapping[str, str]) -> None:
    """What a reader parked of a subject, or a record that couldn't enter."""
    at = f"/api/{given.get('service')}/v1"
    if "record" in given:
        path = f"{at}/records/parked/{given['record']}/retry"
    else:
        path = f"{at}/parked/{given.get('reader')}/{given.get('subject')}/retry"
    await visit.interface.command("POST", path, given.get("key", ""))


async def _service(visit: Visit, name: str) -> Told:
    """How it is, and all that stands still there: parked, late, or waiting behind such."""
    at = f"/api/{name}/v1"
    asked = (visit.interface.get(f"{at}/{what}") for what in ("parked?waiting=true", "records/parked", "checks/late"))
    ready, told = await asyncio.gather(_ready(visit, at), if_answered(asyncio.gather(*asked)))
    if told is None:
        return {"name": name, **ready, "ready": False, "standing": []}
    held, records, late = told
    standing = [
        *({"kind": "parked" if one["error"] else "waiting", **one} for one in held),
        *({"kind": "record", "since": one["at"], **one} for one in records),
        *late["late"],
    ]
    return {"name": name, **ready, "standing": [{**one, "service": name} for one in standing]}


async def _ready(visit: Visit, at: str) -> Told:
    """One that isn't answers 503 with what fails; for one that is gone the door answers, or nobody."""
    try:
        said = (await visit.interface.http.get(f"{visit.interface.at}{at}/ready")).json()
    except (httpx.TransportError, ValueError):
        said = {}
    return {"ready": said.get("ready", False), "failing": said.get("failing", {})}
