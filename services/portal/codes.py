"""Pages on which a user enters a one-time code, to activate an account or to choose a password.

The code on an application's receipt opens the applicant's cabinet (personal account page). A code from the operator
sets a new password. The installation code creates the first operator.
"""

from collections.abc import Mapping

from starlette.responses import Response

from services.portal.api_client import INTAKE_API_PATH, ApiError
from services.portal.identity.second_factor import SETTINGS_PAGE_PATH
from services.portal.login import log_in
from services.portal.visit import GET_AND_POST, PageRoute, PortalRequestContext
from shared.texts.pasted import remove_separators_from_pasted_number

ACCOUNTS_PATH = f"{INTAKE_API_PATH}/accounts"


async def activate_applicant_account_page(visit: PortalRequestContext) -> Response:
    fields = {"number": "number", "application": "application-number", "code": "code"}
    return await _handle_one_time_code_form(visit, f"{ACCOUNTS_PATH}/claims", "open-cabinet", fields)


async def choose_password_page(visit: PortalRequestContext) -> Response:
    fields = {"number": "number", "code": "one-time-code"}
    return await _handle_one_time_code_form(visit, f"{ACCOUNTS_PATH}/passwords", "choose-password", fields)


async def create_first_operator_page(visit: PortalRequestContext) -> Response:
    """Create the first operator account. A new installation starts with this page."""
    if "operator" in visit.roles:  # The set-up of the second factor was reloaded.
        return visit.redirect(SETTINGS_PAGE_PATH)
    path = f"{INTAKE_API_PATH}/installation/operator"
    fields = {"code": "installation-code", "number": "number", "name": "name"}
    return await _handle_one_time_code_form(visit, path, "first-operator", fields)


async def is_new_installation(visit: PortalRequestContext) -> bool:
    """Return True if the installation has no staff accounts yet.

    Once a staff account exists, the answer is cached and the API is not asked again.
    """
    app_state = visit.request.app.state
    if not getattr(app_state, "staffed", False):
        app_state.staffed = (await visit.api.read("/api/intake/v1/installation"))["staffed"]
    return not app_state.staffed


async def _handle_one_time_code_form(
    visit: PortalRequestContext, path: str, title: str, fields: Mapping[str, str]
) -> Response:
    """Show or submit a form with `fields` and a new password. On success, log the user in."""
    if visit.request.method != "POST":
        onward = {"to": visit.request.query_params.get("to", "/")}
        return visit.render_page("with_code.html", title=title, lines=fields, given=onward)
    values = await _read_one_time_code_form(visit)
    body = {name: values.get(name, "") for name in (*fields, "password")}
    try:
        await visit.api.send_command("POST", path, values.get("key", ""), json=body)
    except ApiError as problem:
        details = visit.describe_error(problem)
        if problem.is_idempotency_key_reused:
            del values["key"]
        return visit.render_page(
            "with_code.html", problem.status, title=title, lines=fields, given=values, problem=details
        )
    return await log_in(visit)


async def issue_password_reset_code(visit: PortalRequestContext) -> Response:
    """Issue a one-time password code as the operator. The code appears only in the response body, never in a URL."""
    if visit.request.method != "POST":
        return visit.redirect("/")
    values = await _read_one_time_code_form(visit)
    body = {"number": values.get("number", "")}
    code = await visit.api.send_command("POST", f"{ACCOUNTS_PATH}/codes", values.get("key", ""), json=body)
    return visit.render_page("offices/operator/code.html", code=code, says=[], back="/system")


async def _read_one_time_code_form(visit: PortalRequestContext) -> dict[str, str]:
    """Read the submitted one-time code form and strip whitespace around the values.

    All spaces are removed from the identification number. The password is kept unchanged.
    """
    form = await visit.read_form()
    special_cases = {
        "password": form.get("password", ""),
        "number": remove_separators_from_pasted_number(form.get("number", "")),
    }
    return {name: value.strip() for name, value in form.items()} | special_cases


ROUTES: tuple[PageRoute, ...] = (
    ("/cabinet", activate_applicant_account_page, GET_AND_POST),
    ("/operator", create_first_operator_page, GET_AND_POST),
    ("/password", choose_password_page, GET_AND_POST),
    ("/password/code", issue_password_reset_code, GET_AND_POST),
)
