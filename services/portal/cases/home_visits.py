"""What a site commission prints before its home visits: a route sheet, and a blank act for each applicant."""

import asyncio
import re
from typing import NamedTuple

from starlette.responses import Response

from services.portal.api_client import fetch_all_pages
from services.portal.api_types import ApplicationResponse, WorkQueueTaskResponse
from services.portal.visit import PageRoute, PortalRequestContext

TASKS_PER_REQUEST = 200
MAX_VISITS_PER_SHEET = 50


class HomeVisit(NamedTuple):
    task: WorkQueueTaskResponse
    application: ApplicationResponse
    household: list[str | None]


async def home_visits_page(visit: PortalRequestContext) -> Response:
    """The most urgent visits come first if they need several sheets. Each sheet is in the order of the addresses."""
    queue = await fetch_all_pages(
        lambda cursor: visit.api.read("/api/notification/v1/work", cursor=cursor, limit=TASKS_PER_REQUEST)
    )
    tasks = [task for task in queue if task["is_home_visit"] and visit.holds_role(task["role"], task["office"])]
    start = visit.request.query_params.get("from", "")
    first = int(start) if start.isdecimal() and len(start) < 10 else 0
    end = first + MAX_VISITS_PER_SHEET
    visits = await asyncio.gather(*(_fetch_visit(visit, task) for task in tasks[first:end]))
    return visit.render_page(
        "cases/home_visits.html", visits=sorted(visits, key=_get_route_order), next=str(end) if tasks[end:] else None
    )


async def _fetch_visit(visit: PortalRequestContext, task: WorkQueueTaskResponse) -> HomeVisit:
    application, state = await asyncio.gather(
        visit.api.read("/api/intake/v1/applications/{application}", application=task["application"]),
        visit.api.read("/api/notification/v1/applications/{application}", application=task["application"]),
    )
    return HomeVisit(task, application, state["household"])


def _get_route_order(visit: HomeVisit) -> tuple[str, bool, str]:
    """House 2 comes before house 10, and a visit without an address is the last in its settlement."""
    address = (visit.application["address"] or "").casefold()
    return visit.task["unit"] or "", not address, re.sub(r"\d+", lambda number: number[0].zfill(6), address)


ROUTES: tuple[PageRoute, ...] = (("/visits", home_visits_page, ()),)
