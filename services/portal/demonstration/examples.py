"""The page with the example cases, the legal clock, and the demo users whose roles apply in every region."""

import asyncio

from starlette.responses import Response

from services.portal.api_client import ApiError
from services.portal.demonstration.access import DEMO_API_PATH, log_in_as_demo_user, require_demo_installation
from services.portal.demonstration.playback import PLAYBACK_PAGE_PATH
from services.portal.visit import GET_AND_POST, PageRoute, PortalRequestContext

EXAMPLE_CASES_PAGE_PATH = "/demonstration/examples"


async def example_cases_page(visit: PortalRequestContext) -> Response:
    """On POST, log in as the chosen user, move the clock, or play the chosen case."""
    require_demo_installation(visit)
    if visit.request.method != "POST":
        return await _render_example_cases_page(visit)
    form = await visit.read_form()
    try:
        if "person" in form:
            await log_in_as_demo_user(visit, form["person"])
            return visit.redirect("/")
        if "by" in form:
            await visit.api.send_request("POST", f"{DEMO_API_PATH}/clock/moves", json={"by": form["by"]})
            return visit.redirect(f"{EXAMPLE_CASES_PAGE_PATH}#clock")
        await _play_example_case(visit, form.get("case", ""))
        return visit.redirect(PLAYBACK_PAGE_PATH)
    except ApiError as problem:
        return await _render_example_cases_page(visit, problem)


async def _play_example_case(visit: PortalRequestContext, choice: str) -> None:
    """A case that is still playing is stopped, because both would move the clock."""
    for play in await visit.api.read("/api/demonstration/v1/plays"):
        if play["state"] == "playing":
            await visit.api.send_request("POST", f"{DEMO_API_PATH}/plays/{play['id']}/stop")
    procedure, _, case = choice.rpartition(":")
    await visit.api.send_request("POST", f"{DEMO_API_PATH}/plays", json={"procedure": procedure, "case": case})


async def _render_example_cases_page(visit: PortalRequestContext, problem: ApiError | None = None) -> Response:
    people, clock, coming, cases = await asyncio.gather(
        visit.api.read("/api/demonstration/v1/people"),
        visit.api.read("/api/demonstration/v1/clock"),
        visit.api.read("/api/demonstration/v1/clock/next"),
        visit.api.read("/api/demonstration/v1/cases"),
    )
    visit.api.now = clock["now"]
    status, details = (problem.status, visit.describe_error(problem)) if problem else (200, None)
    return visit.render_page(
        "demonstration/examples.html", status, problem=details, people=people, coming=coming, cases=cases
    )


ROUTES: tuple[PageRoute, ...] = ((EXAMPLE_CASES_PAGE_PATH, example_cases_page, GET_AND_POST),)
