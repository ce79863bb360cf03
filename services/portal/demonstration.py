"""The demo page: log in as any role with one click, move the simulated clock, and play example cases.

The API behind it exists only in a demo installation.
"""

import asyncio
from collections.abc import Mapping
from typing import Any

from starlette.responses import Response

from services.portal import session
from services.portal.api_client import ApiError, encode_path_segment
from services.portal.visit import PortalRequestContext

DEMONSTRATION_API = "/api/demonstration/v1"
CASE_PLAYBACK_CONTROLS = ("step", "resume", "stop")


async def detect_demo_installation(visit: PortalRequestContext) -> None:
    """Find out whether this installation is a demonstration. The first definite answer is cached."""
    app_state = visit.request.app.state
    if hasattr(app_state, "demonstration"):
        return
    try:
        await visit.api.get(f"{DEMONSTRATION_API}/clock")
        app_state.demonstration = True
    except ApiError as problem:
        if problem.status == 404:
            app_state.demonstration = False


async def demonstration_page(visit: PortalRequestContext) -> Response:
    if not visit.is_demonstration:
        return visit.render_page("problem.html", 404, problem=visit.build_portal_error("not-found"))
    if visit.request.method != "POST":
        return await _render_demonstration(visit)
    form = await visit.read_form()
    try:
        if "person" in form:
            person = encode_path_segment(form["person"])
            response = await visit.api.send_request("POST", f"{DEMONSTRATION_API}/people/{person}/sessions")
            await session.start_session(visit, response.json())
            return visit.redirect("/")
        return visit.redirect(f"/demonstration#{await _run_demo_page_action(visit, form)}")
    except ApiError as problem:
        return await _render_demonstration(visit, problem)


async def _run_demo_page_action(visit: PortalRequestContext, form: Mapping[str, str]) -> str:
    """Handle a button on the demo page: move the clock, or control the demo run of an example case.

    Return the id of the page section that shows the result.
    """
    if "by" in form:
        await visit.api.send_request("POST", f"{DEMONSTRATION_API}/clock/moves", json={"by": form["by"]})
        return "clock"
    if form.get("do") in CASE_PLAYBACK_CONTROLS:
        play = encode_path_segment(form.get("play"))
        await visit.api.send_request("POST", f"{DEMONSTRATION_API}/plays/{play}/{form['do']}")
    else:
        procedure, _, case = form.get("case", "").rpartition(":")
        body = {"procedure": procedure, "case": case, "by_itself": True}
        await visit.api.send_request("POST", f"{DEMONSTRATION_API}/plays", json=body)
    return "play"


async def _render_demonstration(visit: PortalRequestContext, problem: ApiError | None = None) -> Response:
    paths = ("people", "clock", "clock/next", "cases", "plays")
    people, clock, coming, cases, plays = await asyncio.gather(
        *(visit.api.get(f"{DEMONSTRATION_API}/{path}") for path in paths)
    )
    visit.api.now = clock["now"]
    values: dict[str, Any] = {"people": people, "coming": coming, "cases": cases, "play": next(iter(plays), None)}
    status, details = (problem.status, visit.describe_error(problem)) if problem else (200, None)
    return visit.render_page("demonstration.html", status, problem=details, **values)
