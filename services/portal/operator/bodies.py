"""The operator's pages for commissions and councils: who holds which position, and which of them still have to be
formed.
"""

import asyncio
from typing import Any

from starlette.responses import Response

from services.portal.visit import PortalRequestContext

COMMISSIONS_AND_COUNCILS_API_PATH = "/api/commission/v1/bodies"
COMMISSION_SEATS = ("chair", "deputy", "secretary", "member")


async def commissions_and_councils_page(visit: PortalRequestContext) -> Response:
    all_bodies, commands = await asyncio.gather(
        visit.api.get(COMMISSIONS_AND_COUNCILS_API_PATH), visit.api.get(f"{COMMISSIONS_AND_COUNCILS_API_PATH}/commands")
    )
    incomplete_ids = [body["id"] for body in find_understaffed_commissions(all_bodies)]
    return visit.render_page("operator/bodies.html", bodies=all_bodies, commands=commands, lacking=incomplete_ids)


def find_understaffed_commissions(all_bodies: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Return the commissions and councils that cannot hold a sitting, because they lack a chair, a secretary or
    members.
    """
    return [b for b in all_bodies if not (b["today"]["chair"] and b["today"]["secretary"] and b["today"]["members"])]


def find_commissions_that_need_appointments(
    all_bodies: list[dict[str, Any]], procedures: list[dict[str, Any]]
) -> list[dict[str, Any]]:
    """Return the understaffed commissions, except those appointed in advance for a provider with no act in force yet."""
    working = {procedure["provider"] for procedure in procedures if procedure["in_force"]}
    return [
        body
        for body in find_understaffed_commissions(all_bodies)
        if body["provider"] in working
        or not {"chair", "secretary"} <= {seat["seat"] for seat in body["seats"] if not seat["until"]}
    ]


async def commission_or_council_page(visit: PortalRequestContext) -> Response:
    """Show the positions in a commission or council, with their current and former holders and the available
    commands.
    """
    path = f"{COMMISSIONS_AND_COUNCILS_API_PATH}/{visit.request.path_params['body']}"
    details, commands = await asyncio.gather(visit.api.get(path), visit.api.get(f"{path}/commands"))
    current_seats = [seat for seat in details["seats"] if not seat["until"]]
    former_seats = [seat for seat in details["seats"] if seat["until"] not in (None, seat["since"])]
    return visit.render_page(
        "operator/body.html",
        body=details,
        held=current_seats,
        before=former_seats,
        commands=commands,
        seats=COMMISSION_SEATS,
    )
