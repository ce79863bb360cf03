"""The account page, where users change their e-mail address and password and end their sessions."""

import asyncio
from collections.abc import Awaitable, Callable, Mapping

from starlette.responses import Response

from services.portal.api_client import INTAKE_API_PATH, ApiError, encode_path_segment, none_if_forbidden_or_not_found
from services.portal.api_types import AccountResponse, AccountSecurityResponse
from services.portal.form_types import SubmittedForm
from services.portal.session import render_login
from services.portal.stale_forms import (
    HTTP_STATUS_OF_STALE_FORM,
    ChangedInput,
    describe_change,
    find_changed_texts,
    merge_texts,
)
from services.portal.visit import FIELD_LABEL_KEYS, LANGUAGE_NAMES, PortalRequestContext

MY_ACCOUNT_PATH = f"{INTAKE_API_PATH}/accounts/me"
CONTACT_FORM_INPUT = "contact-form"
"""The name of the hidden, signed input that holds what the form of contacts showed at first."""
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
        if visit.api.token is None:
            raise ApiError(401, {})
        await apply_change(visit, form)
    except ApiError as problem:
        if problem.status == 401:
            typed = {name: [text] for name, text in form.items() if name != "password"}
            kept = typed if CONTACT_FORM_INPUT in form else {}
            return await render_login(visit, 401, to="/account", kept=kept)
        return await _render_account(visit, problem, form)
    return visit.redirect_with_message(visit.translate(confirmation), "/account")


async def show_contact_form_after_login(visit: PortalRequestContext, kept: SubmittedForm) -> Response:
    """Raises ForgedForm if the form belongs to another account."""
    return await _render_account(visit, form={name: texts[0] for name, texts in kept.items()})


async def _render_account(
    visit: PortalRequestContext, problem: ApiError | None = None, form: AccountForm | None = None
) -> Response:
    """Render the account page. `form` holds rejected input, to fill the form in again."""
    me, sessions, security = await asyncio.gather(
        visit.api.read("/api/intake/v1/accounts/me"),
        visit.api.read("/api/intake/v1/sessions"),
        fetch_login_limits_and_account_notices(visit),
    )
    present, given = _list_contact_inputs(me), form or {}
    changed = _find_changed_contacts(visit, present, given)
    visit.form_changes = [
        describe_change(visit, c, visit.translate(FIELD_LABEL_KEYS[c.name]), lambda v: LANGUAGE_NAMES.get(v, v))
        for c in changed
    ]
    is_stale = problem is not None and problem.is_not_sent_before
    return visit.render_page(
        "identity/account.html",
        HTTP_STATUS_OF_STALE_FORM if is_stale else problem.status if problem else 200,
        me=me,
        sessions=sessions,
        security=security,
        problem=visit.describe_error(problem) if problem and not is_stale else None,
        is_password_weak="weak-password" in visit.request.query_params,
        given=merge_texts(given, changed),
        contact_seal=visit.signer.sign(visit.account_id, present),
    )


def _list_contact_inputs(me: AccountResponse) -> dict[str, str]:
    return {"email": me.get("email") or "", "language": me.get("language") or ""}


def _find_changed_contacts(visit: PortalRequestContext, present: AccountForm, form: AccountForm) -> list[ChangedInput]:
    if CONTACT_FORM_INPUT not in form:
        return []
    return find_changed_texts(visit.signer.verify(visit.account_id, form[CONTACT_FORM_INPUT]), present, form)


async def fetch_login_limits_and_account_notices(visit: PortalRequestContext) -> AccountSecurityResponse:
    """Fetch what the user's current login is restricted to, and the notices about changes to the user's account."""
    security = await none_if_forbidden_or_not_found(visit.api.read("/api/intake/v1/accounts/me/security"))
    return security or {"limited_to": None, "by_certificate": False, "by_password": False, "notices": []}


async def _change_contact_details(visit: PortalRequestContext, form: AccountForm) -> None:
    body = {"language": form.get("language"), "email": form.get("email", "").strip() or None}
    body |= {"password": form["password"]} if form.get("password") else {}
    present = _list_contact_inputs(await visit.api.read("/api/intake/v1/accounts/me"))
    path, is_stale = f"{MY_ACCOUNT_PATH}/contact", bool(_find_changed_contacts(visit, present, form))
    await visit.api.send_command("POST", path, form.get("key", ""), only_repeat=is_stale, json=body)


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
