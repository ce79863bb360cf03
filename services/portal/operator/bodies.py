"""The bodies that decide, who sits in them, and those that nobody has formed yet."""

import asyncio
from typing import Any

from starlette.responses import Response

from services.portal.visit import Visit

BODIES = "/api/commission/v1/bodies"
SEATS = ("chair", "deputy", "secretary", "member")


async def bodies(visit: Visit) -> Response:
    found, commands = await asyncio.gather(visit.interface.get(BODIES), visit.interface.get(f"{BODIES}/commands"))
    lacking = [body["id"] for body in incomplete(found)]
    return visit.page("operator/bodies.html", bodies=found, commands=commands, lacking=lacking)


def incomplete(found: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Those that can't sit: somebody has to lead them, keep their protocol, and vote."""
    return [b for b in found if not (b["today"]["chair"] and b["today"]["secretary"] and b["today"]["members"])]


async def body(visit: Visit) -> Response:
    """Seat by seat: who holds it now, what can be done about it, and who held it before."""
    at = f"{BODIES}/{visit.request.path_params['body']}"
    found, commands = await asyncio.gather(visit.interface.get(at), visit.interface.get(f"{at}/commands"))
    held = [seat for seat in found["seats"] if not seat["until"]]
    before = [seat for seat in found["seats"] if seat["until"] not in (None, seat["since"])]
    return visit.page("operator/body.html", body=found, held=held, before=before, commands=commands, seats=SEATS)
