"""The account page, where users change their e-mail address and password and end their sessions."""

import asyncio
from collections.abc import Awaitable, Callable, Mapping

from starlette.responses import Response

from services.portal.api_client import INTAKE_API_PATH, ApiError, encode_path_segment, none_if_forbidden_or_not_found
from services.portal.api_types import AccountSecurityResponse
from services.portal.visit import PortalRequestContext

MY_ACCOUNT_PATH = f"{INTAKE_API_PATH}/accounts/me"
AccountForm = Mapping[str, str]


async def account_page(visit: PortalRequestContext) -> Response:
    if visit.request.method != "POST":
        return await _render_account(visit)
    form = await visit.read_form()
    change = ACCOUNT_FORM_HANDLERS.get(form.get("change", ""))
    if change is None:
        return await _render_account(visit)
    apply_change, confirmation = change
    try:
        await apply_change(visit, form)
    except ApiError as problem:
        if problem.status == 401:
            raise
        return await _render_account(visit, problem, form)
    return visit.redirect_with_message(visit.translate(confirmation), "/account")


async def _render_account(
    visit: PortalRequestContext, problem: ApiError | None = None, form: AccountForm | None = None
) -> Response:
    """Render the account page. `form` holds rejected input, to fill the form in again."""
    me, sessions, security = await asyncio.gather(
        visit.api.read("/api/intake/v1/accounts/me"),
        visit.api.read("/api/intake/v1/sessions"),
        fetch_login_limits_and_account_notices(visit),
    )
    details = visit.describe_error(problem) if problem else None
    return visit.render_page(
        "identity/account.html",
        problem.status if problem else 200,
        me=me,
        sessions=sessions,
        security=security,
        problem=details,
        given=form or {},
    )


async def fetch_login_limits_and_account_notices(visit: PortalRequestContext) -> AccountSecurityResponse:
    """Fetch what the user's current login is restricted to, and the notices about changes to the user's account."""
    security = await none_if_forbidden_or_not_found(visit.api.read("/api/intake/v1/accounts/me/security"))
    return security or {"limited_to": None, "by_certificate": False, "notices": []}


async def _change_contact_details(visit: PortalRequestContext, form: AccountForm) -> None:
    body = {"language": form.get("language"), "email": form.get("email", "").strip() or None}
    await visit.api.send_command("POST", f"{MY_ACCOUNT_PATH}/contact", form.get("key", ""), json=body)


async def _change_password(visit: PortalRequestContext, form: AccountForm) -> None:
    body = {"old": form.get("old", ""), "new": form.get("new", "")}
    await visit.api.send_command("POST", f"{MY_ACCOUNT_PATH}/password", form.get("key", ""), json=body)


async def _end_session(visit: PortalRequestContext, form: AccountForm) -> None:
    session = encode_path_segment(form.get("session", "others"))
    await visit.api.send_request("POST", f"{INTAKE_API_PATH}/sessions/{session}/end")


ACCOUNT_FORM_HANDLERS: dict[str, tuple[Callable[[PortalRequestContext, AccountForm], Awaitable[None]], str]] = {
    "contact": (_change_contact_details, "settings-saved"),
    "password": (_change_password, "password-saved"),
    "end": (_end_session, "sessions-ended"),
}
"""For each form on the page, its handler and the translation key of its confirmation."""
