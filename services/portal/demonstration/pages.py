"""The demo pages: open an office with sample cases, log in as any role, move the simulated clock, and play example cases.

The API behind them exists only in a demo installation.
"""

import asyncio
from collections.abc import Mapping
from typing import Any

from starlette.responses import Response

from services.portal import session
from services.portal.api_client import ApiError, encode_path_segment
from services.portal.visit import GET_AND_POST, PageRoute, PortalRequestContext

DEMO_API_PATH = "/api/demonstration/v1"
SAMPLE_CASES_PROGRESS_PAGE_PATH = "/demonstration/filling"
EXAMPLE_CASES_PAGE_PATH = "/demonstration/examples"
EXAMPLE_CASE_PLAYBACK_ACTIONS = ("step", "resume", "stop")


async def detect_demo_installation(visit: PortalRequestContext) -> None:
    """Find out whether this installation is a demonstration. The first definite answer is cached."""
    app_state = visit.request.app.state
    if hasattr(app_state, "demonstration"):
        return
    try:
        await visit.api.get(f"{DEMO_API_PATH}/clock")
        app_state.demonstration = True
    except ApiError as problem:
        if problem.status == 404:
            app_state.demonstration = False


async def demonstration_page(visit: PortalRequestContext) -> Response:
    """Show the demo's start page. On POST, log the visitor in as the chosen user of the sample office."""
    if not visit.is_demonstration:
        return _render_not_found(visit)
    if visit.request.method != "POST":
        return await _render_demo_start_page(visit)
    try:
        return await _prepare_demo_office_and_log_in(visit, (await visit.read_form()).get("person", ""))
    except ApiError as problem:
        return await _render_demo_start_page(visit, problem)


async def _prepare_demo_office_and_log_in(visit: PortalRequestContext, handle: str) -> Response:
    """Start creating the demo office's sample cases unless they exist, and log in as one of the office's people.

    An example case that is still playing is stopped, because both would need to move the demo clock.
    """
    office, plays = await asyncio.gather(*(visit.api.get(f"{DEMO_API_PATH}/{path}") for path in ("office", "plays")))
    is_example_office = handle in [role["handle"] for role in (office["example_office"] or {}).get("roles", ())]
    if not is_example_office and handle not in [role["handle"] for role in office["roles"]]:
        return _render_not_found(visit)
    for play in plays:
        if play["state"] == "playing":
            await visit.api.send_request("POST", f"{DEMO_API_PATH}/plays/{play['id']}/stop")
    wanted = {"cases": office["cases"], "example_office": is_example_office}
    filling = await visit.api.send_request("POST", f"{DEMO_API_PATH}/fillings", json=wanted)
    await _log_in_as_demo_user(visit, handle)
    return visit.redirect(
        _get_start_page_path_for_demo_user(visit)
        if filling.json()["state"] == "ended"
        else SAMPLE_CASES_PROGRESS_PAGE_PATH
    )


async def _log_in_as_demo_user(visit: PortalRequestContext, handle: str) -> None:
    path = f"{DEMO_API_PATH}/people/{encode_path_segment(handle)}/sessions"
    await session.start_session(visit, (await visit.api.send_request("POST", path)).json())


def _get_start_page_path_for_demo_user(visit: PortalRequestContext) -> str:
    return "/overview" if "head" in visit.roles else "/"


async def _render_demo_start_page(visit: PortalRequestContext, problem: ApiError | None = None) -> Response:
    office, clock = await asyncio.gather(*(visit.api.get(f"{DEMO_API_PATH}/{path}") for path in ("office", "clock")))
    visit.api.now = clock["now"]
    status, details = (problem.status, visit.describe_error(problem)) if problem else (200, None)
    return visit.render_page("demonstration/first.html", status, problem=details, office=office)


async def sample_cases_progress_page(visit: PortalRequestContext) -> Response:
    """Show the progress of creating the demo's sample cases, and redirect to the user's start page once that is done."""
    if not visit.is_demonstration:
        return _render_not_found(visit)
    office = await visit.api.get(f"{DEMO_API_PATH}/office")
    filling, start_page = office["filling"], _get_start_page_path_for_demo_user(visit)
    if filling is None or filling["state"] == "failed":
        return await _render_demo_start_page(visit)
    if filling["state"] == "ended":
        return visit.redirect(start_page)
    return visit.render_page("demonstration/filling.html", office=office, filling=filling, start_page=start_page)


async def example_cases_page(visit: PortalRequestContext) -> Response:
    """Show the demo page with the example cases, the simulated clock, and the demo users whose roles apply in every region.

    On POST, run the chosen demo action or log in as the chosen user.
    """
    if not visit.is_demonstration:
        return _render_not_found(visit)
    if visit.request.method != "POST":
        return await _render_example_cases_page(visit)
    form = await visit.read_form()
    try:
        if "person" in form and "play" in form:
            return await _stop_example_case_and_log_in(visit, form["play"], form["person"])
        if "person" in form:
            await _log_in_as_demo_user(visit, form["person"])
            return visit.redirect("/")
        return visit.redirect(f"{EXAMPLE_CASES_PAGE_PATH}#{await _run_demo_page_action(visit, form)}")
    except ApiError as problem:
        return await _render_example_cases_page(visit, problem)


async def _stop_example_case_and_log_in(visit: PortalRequestContext, play: str, handle: str) -> Response:
    """Stop playing an example case and log in as one of its users, so that the visitor can continue it by hand.

    The applicant and the head are redirected to the case's page, and everybody else to their start page.
    """
    stopped = await visit.api.send_request("POST", f"{DEMO_API_PATH}/plays/{encode_path_segment(play)}/stop")
    await _log_in_as_demo_user(visit, handle)
    application = stopped.json()["application"]
    return visit.redirect(f"/cases/{application}" if application and {"applicant", "head"} & {*visit.roles} else "/")


async def _run_demo_page_action(visit: PortalRequestContext, form: Mapping[str, str]) -> str:
    """Handle a button on the demo page: move the clock, or control the demo run of an example case.

    Return the id of the page section that shows the result.
    """
    if "by" in form:
        await visit.api.send_request("POST", f"{DEMO_API_PATH}/clock/moves", json={"by": form["by"]})
        return "clock"
    if form.get("do") in EXAMPLE_CASE_PLAYBACK_ACTIONS:
        play = encode_path_segment(form.get("play"))
        await visit.api.send_request("POST", f"{DEMO_API_PATH}/plays/{play}/{form['do']}")
    else:
        procedure, _, case = form.get("case", "").rpartition(":")
        body = {"procedure": procedure, "case": case, "by_itself": True}
        await visit.api.send_request("POST", f"{DEMO_API_PATH}/plays", json=body)
    return "play"


async def _render_example_cases_page(visit: PortalRequestContext, problem: ApiError | None = None) -> Response:
    paths = ("people", "clock", "clock/next", "cases", "plays")
    people, clock, coming, cases, plays = await asyncio.gather(
        *(visit.api.get(f"{DEMO_API_PATH}/{path}") for path in paths)
    )
    visit.api.now = clock["now"]
    values: dict[str, Any] = {"people": people, "coming": coming, "cases": cases, "play": next(iter(plays), None)}
    status, details = (problem.status, visit.describe_error(problem)) if problem else (200, None)
    return visit.render_page("demonstration/examples.html", status, problem=details, **values)


def _render_not_found(visit: PortalRequestContext) -> Response:
    return visit.render_page("problem.html", 404, problem=visit.build_portal_error("not-found"))


ROUTES: tuple[PageRoute, ...] = (
    ("/demonstration", demonstration_page, GET_AND_POST),
    (SAMPLE_CASES_PROGRESS_PAGE_PATH, sample_cases_progress_page, ()),
    (EXAMPLE_CASES_PAGE_PATH, example_cases_page, GET_AND_POST),
)
