"""Pages for the second factor: the step after the password, enrolment, and the official's own settings."""

from typing import Any

from starlette.responses import Response

from services.portal.api_client import INTAKE_API_PATH, ApiError
from services.portal.visit import GET_AND_POST, PageRoute, PortalRequestContext

MY_SECOND_FACTOR_API_PATH = f"{INTAKE_API_PATH}/accounts/me/second-factor"
SETTINGS_PAGE_PATH = "/account/second-factor"


async def render_second_factor_step(
    visit: PortalRequestContext, step: str, ticket: str, problem: ApiError | None = None, **values: Any
) -> Response:
    """Render the login step in which an official enters a second-factor code, or sets up a second factor."""
    if step == "enrol":
        path = f"{INTAKE_API_PATH}/second-factor/enrolments"
        values["enrolment"] = (await visit.api.send_request("POST", path, json={"ticket": ticket})).json()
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
        await visit.api.send_request("POST", f"{MY_SECOND_FACTOR_API_PATH}/removal", json=proof)
        return visit.redirect_with_message(visit.translate("factor-removed"), SETTINGS_PAGE_PATH)
    if change == "recovery-codes":
        response = await visit.api.send_request("POST", f"{MY_SECOND_FACTOR_API_PATH}/recovery-codes", json=proof)
        return visit.render_page("identity/second_factor/recovery_codes.html", to=SETTINGS_PAGE_PATH, **response.json())
    response = await visit.api.send_request("POST", f"{MY_SECOND_FACTOR_API_PATH}/tickets", json=proof)
    return await render_second_factor_step(visit, "enrol", response.json()["ticket"], to=SETTINGS_PAGE_PATH)


async def _render_settings(visit: PortalRequestContext, problem: ApiError | None = None) -> Response:
    factor, me = await visit.api.get(MY_SECOND_FACTOR_API_PATH), await visit.api.get(f"{INTAKE_API_PATH}/accounts/me")
    status, details = (problem.status, visit.describe_error(problem)) if problem else (200, None)
    return visit.render_page("identity/second_factor/settings.html", status, factor=factor, me=me, problem=details)


ROUTES: tuple[PageRoute, ...] = ((SETTINGS_PAGE_PATH, second_factor_settings_page, GET_AND_POST),)
