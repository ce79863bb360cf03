"""Pages for the second factor: the step after the password, enrolment, and the official's own settings."""

import asyncio

from starlette.responses import Response

from services.portal.api_client import INTAKE_API_PATH, ApiError
from services.portal.visit import GET_AND_POST, PageRoute, PortalRequestContext

SETTINGS_PAGE_PATH = "/account/second-factor"


async def render_second_factor_step(
    visit: PortalRequestContext, step: str, ticket: str, problem: ApiError | None = None, **values: object
) -> Response:
    """Render the login step in which an official enters a second-factor code, or sets up a second factor."""
    if step == "enrol":
        values["enrolment"] = await visit.api.post("/api/intake/v1/second-factor/enrolments", json={"ticket": ticket})
    status, details = (problem.status, visit.describe_error(problem)) if problem else (200, None)
    return visit.render_page(f"identity/second_factor/{step}.html", status, ticket=ticket, problem=details, **values)


async def second_factor_settings_page(visit: PortalRequestContext) -> Response:
    if visit.request.method != "POST":
        return await _render_settings(visit)
    form = await visit.read_form()
    try:
        return await _change_second_factor(
            visit, form.get("change"), {name: form.get(name, "") for name in ("password", "code")}
        )
    except ApiError as problem:
        if problem.status == 401:
            return visit.redirect("/login", to=SETTINGS_PAGE_PATH)
        return await _render_settings(visit, problem)


async def _change_second_factor(visit: PortalRequestContext, change: str | None, proof: dict[str, str]) -> Response:
    if change == "remove":
        await visit.api.send_request("POST", f"{INTAKE_API_PATH}/accounts/me/second-factor/removal", json=proof)
        return visit.redirect_with_message(visit.translate("factor-removed"), SETTINGS_PAGE_PATH)
    if change == "recovery-codes":
        codes = await visit.api.post("/api/intake/v1/accounts/me/second-factor/recovery-codes", json=proof)
        return visit.render_page("identity/second_factor/recovery_codes.html", to=SETTINGS_PAGE_PATH, **codes)
    issued = await visit.api.post("/api/intake/v1/accounts/me/second-factor/tickets", json=proof)
    return await render_second_factor_step(visit, "enrol", issued["ticket"], to=SETTINGS_PAGE_PATH)


async def _render_settings(visit: PortalRequestContext, problem: ApiError | None = None) -> Response:
    factor, me = await asyncio.gather(
        visit.api.read("/api/intake/v1/accounts/me/second-factor"), visit.api.read("/api/intake/v1/accounts/me")
    )
    status, details = (problem.status, visit.describe_error(problem)) if problem else (200, None)
    return visit.render_page("identity/second_factor/settings.html", status, factor=factor, me=me, problem=details)


ROUTES: tuple[PageRoute, ...] = ((SETTINGS_PAGE_PATH, second_factor_settings_page, GET_AND_POST),)
