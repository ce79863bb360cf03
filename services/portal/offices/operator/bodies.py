"""The operator's pages for commissions and councils: who holds which position, and which of them still have to be
formed.
"""

import asyncio
from datetime import date

from starlette.responses import Response

from services.portal.api_types import DecidingBodyResponse, MembershipPeriodResponse, ProcedureListItem
from services.portal.visit import PortalRequestContext

COMMISSION_SEATS = ("chair", "deputy", "secretary", "member")


async def commissions_and_councils_page(visit: PortalRequestContext) -> Response:
    all_bodies, commands = await asyncio.gather(
        visit.api.read("/api/commission/v1/bodies"), visit.api.read("/api/commission/v1/bodies/commands")
    )
    incomplete_ids = [body["id"] for body in find_understaffed_commissions(all_bodies)]
    return visit.render_page(
        "offices/operator/bodies.html", bodies=all_bodies, commands=commands, lacking=incomplete_ids
    )


def find_understaffed_commissions(all_bodies: list[DecidingBodyResponse]) -> list[DecidingBodyResponse]:
    """Return the commissions and councils that cannot hold a sitting, because they lack a chair, a secretary or
    members.
    """
    return [
        b
        for b in all_bodies
        if not (b["today"]["chair"] and b["today"]["secretary"] and len(b["today"]["members"]) >= b["minimum_members"])
    ]


def find_commissions_that_need_appointments(
    all_bodies: list[DecidingBodyResponse], procedures: list[ProcedureListItem]
) -> list[DecidingBodyResponse]:
    """Return the understaffed commissions, except those appointed in advance for a provider with no act in force yet."""
    return [
        body for body in find_understaffed_commissions(all_bodies) if not _is_appointed_in_advance(body, procedures)
    ]


def _is_appointed_in_advance(body: DecidingBodyResponse, procedures: list[ProcedureListItem]) -> bool:
    """Return whether the provider's first act has yet to take effect, and the body will be complete under it."""
    of_provider = [procedure for procedure in procedures if procedure["provider"] == body["provider"]]
    if any(procedure["in_force"] for procedure in of_provider):
        return False
    first_day = min((procedure["interval"]["since"] for procedure in of_provider), default=date.max.isoformat())
    held = [seat for seat in body["seats"] if is_seat_held_on_or_after(seat, first_day)]
    members = {seat["account"] for seat in held if seat["seat"] != "secretary"}
    return {"chair", "secretary"} <= {seat["seat"] for seat in held} and len(members) >= body["minimum_members"]


def is_seat_held_on_or_after(seat: MembershipPeriodResponse, day: str) -> bool:
    """Return whether an appointment covers this ISO date or a later one. `until` is the first day without the seat."""
    return not seat["until"] or seat["until"] > max(day, seat["since"])


async def commission_or_council_page(visit: PortalRequestContext) -> Response:
    """Show the positions in a commission or council, with their current and former holders and the available
    commands.
    """
    body = visit.request.path_params["body"]
    details, commands = await asyncio.gather(
        visit.api.read("/api/commission/v1/bodies/{body}", body=body),
        visit.api.read("/api/commission/v1/bodies/{body}/commands", body=body),
    )
    today = visit.api.today
    current_seats = [seat for seat in details["seats"] if is_seat_held_on_or_after(seat, today)]
    former_seats = [seat for seat in details["seats"] if seat["until"] and seat["since"] < seat["until"] <= today]
    return visit.render_page(
        "offices/operator/body.html",
        body=details,
        held=current_seats,
        before=former_seats,
        commands=commands,
        seats=COMMISSION_SEATS,
    )
