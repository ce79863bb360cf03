"""The login and logout pages."""

import re
from collections.abc import Mapping

from starlette.responses import Response

from services.portal import eds, session
from services.portal.agencies.pages import SIGNED_AGENCY_NAME_INPUT_NAME, restore_agency_form
from services.portal.api_client import INTAKE_API_PATH, ApiError
from services.portal.cases.delivery.pages import HAND_OVER_FORM_INPUT, restore_hand_over_form
from services.portal.command import render_command_form
from services.portal.evaluation.batches import SIGNED_BATCH_INPUT_NAME, restore_batch_form
from services.portal.form_signing import ForgedForm
from services.portal.form_types import SubmittedForm
from services.portal.identity.account import CONTACT_FORM_INPUT, show_contact_form_after_login
from services.portal.identity.second_factor import render_second_factor_step
from services.portal.offices.selection.pages import SELECTION_FORM_INPUT, show_selection_again
from services.portal.regulations.estimate import APPLY_INPUT_NAME, apply_with_estimate
from services.portal.regulations.region.contacts import OFFICE_CODE_INPUT_NAME, show_office_form_after_login
from services.portal.regulations.region.pages import (
    SIGNED_FORM_STATE_INPUT_NAME,
    restore_regional_values_form_after_login,
)
from services.portal.session import SessionTokens
from services.portal.sittings.competition.points_form import SIGNED_FORM_ID_INPUT as POINTS_FORM_INPUT
from services.portal.sittings.competition.routes import restore_points_after_login
from services.portal.sittings.results import restore_results_form_after_login
from services.portal.visit import SECONDS_PER_YEAR, PortalRequestContext
from shared.texts.pasted import remove_separators_from_pasted_number

LOCAL_PATH_PATTERN = re.compile(r"/(?![/\\])[^\s\\]*")
"""Matches a path on this site. Browsers treat a second slash or a backslash as the start of another host."""
DEVICE_TOKEN_PATTERN = re.compile(r"[0-9a-f.]{1,300}")
"""Matches a well-formed device cookie. Another site on this host may set a cookie of that name, which must not break login."""
LOGIN_FORM_FIELDS = ("to", "number", "password", "text", "signature", "step", "ticket", "code")
WEAK_PASSWORD_PAGE_PATH = "/account?weak-password=yes"  # noqa: S105 - no password
SECOND_FACTOR_STEP_BY_ERROR_CODE = {"second-factor-needed": "code", "second-factor-not-set-up": "enrol"}
SECOND_FACTOR_STEPS = tuple(SECOND_FACTOR_STEP_BY_ERROR_CODE.values())


async def log_in(visit: PortalRequestContext) -> Response:
    if visit.request.method != "POST":
        return await session.render_login(visit, to=visit.request.query_params.get("to", "/"))
    posted = await visit.request.form()
    saved_input = {k.removeprefix("kept."): posted.getlist(k) for k in posted if k.startswith("kept.")}
    form = {name: str(posted.get(name, "")) for name in LOGIN_FORM_FIELDS}
    form |= {"to": form["to"] or "/", "number": remove_separators_from_pasted_number(form["number"])}
    if "text" in visit.request.query_params:
        return await eds.signing_request_for_login(visit, form["number"])
    if form["step"] != "continue":
        try:
            tokens = await _authenticate(visit, form)
        except ApiError as problem:
            return await _render_refused_login(visit, problem, form, saved_input)
        await _start_session_on_this_device(visit, tokens)
        if tokens.get("password_is_weak") and not saved_input:
            form["to"] = WEAK_PASSWORD_PAGE_PATH
        if codes := tokens.get("recovery_codes"):
            page = "identity/second_factor/recovery_codes.html"
            return visit.render_page(page, recovery_codes=codes, to=form["to"], kept=saved_input)
    return await _restore_interrupted_form(visit, saved_input, form["to"]) or visit.redirect(
        form["to"] if LOCAL_PATH_PATTERN.fullmatch(form["to"]) else "/"
    )


async def _authenticate(visit: PortalRequestContext, form: Mapping[str, str]) -> SessionTokens:
    """Create a session with the credentials in the login form: a digital signature, a second-factor code, or a password."""
    if form["signature"]:
        signed = {"text": form["text"], "signature": form["signature"], "number": form["number"] or None}
        return await visit.api.post("/api/intake/v1/sessions/certificate", json=signed)
    is_second_step = form["step"] in SECOND_FACTOR_STEPS
    body = {name: form[name] for name in (("ticket", "code") if is_second_step else ("number", "password"))}
    if DEVICE_TOKEN_PATTERN.fullmatch(device := visit.request.cookies.get("device", "")):
        body["device"] = device
    if form["step"] == "enrol":
        return await visit.api.post("/api/intake/v1/second-factor/confirmations", json=body)
    if form["step"] == "code":
        return await visit.api.post("/api/intake/v1/sessions/second-factor", json=body)
    return await visit.api.post("/api/intake/v1/sessions", json=body)


async def _start_session_on_this_device(visit: PortalRequestContext, tokens: SessionTokens) -> None:
    """Start the session, and store the token that identifies this device in a cookie that survives logout."""
    await session.start_session(visit, tokens)
    if device := tokens.get("device"):
        visit.cookies["device"] = device, SECONDS_PER_YEAR


async def _render_refused_login(
    visit: PortalRequestContext, problem: ApiError, form: Mapping[str, str], saved_input: SubmittedForm
) -> Response:
    """Render the second-factor step if the password was right but not enough. Otherwise show the failed step with its error."""
    carried: dict[str, object] = {"to": form["to"], "kept": saved_input}
    if next_step := SECOND_FACTOR_STEP_BY_ERROR_CODE.get(problem.details.get("code", "")):
        return await render_second_factor_step(visit, next_step, problem.details["ticket"] or "", None, **carried)
    if form["step"] in SECOND_FACTOR_STEPS and problem.status != 401:
        return await render_second_factor_step(visit, form["step"], form["ticket"], problem, **carried)
    details = visit.describe_error(problem)
    return await session.render_login(visit, problem.status, problem=details, number=form["number"], **carried)


async def _restore_interrupted_form(
    visit: PortalRequestContext, saved_input: SubmittedForm, back: str
) -> Response | None:
    """After a new login, show again the form that the user was filling in when their session expired.

    Return None if that form belongs to a different account.
    """
    visit.is_form_restored = bool(saved_input)
    try:
        if APPLY_INPUT_NAME in saved_input:
            return await apply_with_estimate(visit, saved_input)
        if SIGNED_FORM_STATE_INPUT_NAME in saved_input:
            return await restore_regional_values_form_after_login(visit, saved_input)
        if SIGNED_AGENCY_NAME_INPUT_NAME in saved_input:
            return await restore_agency_form(visit, saved_input)
        if OFFICE_CODE_INPUT_NAME in saved_input:
            return await show_office_form_after_login(visit, saved_input)
        if CONTACT_FORM_INPUT in saved_input:
            return await show_contact_form_after_login(visit, saved_input)
        if SELECTION_FORM_INPUT in saved_input:
            return await show_selection_again(visit, saved_input)
        if SIGNED_BATCH_INPUT_NAME in saved_input:
            return restore_batch_form(visit, saved_input)
        if HAND_OVER_FORM_INPUT in saved_input:
            return restore_hand_over_form(visit, saved_input)
        if POINTS_FORM_INPUT in saved_input:
            return await restore_points_after_login(visit, saved_input)
        if "table" in saved_input and "command" not in saved_input:
            return await restore_results_form_after_login(visit, saved_input)
        return (
            await render_command_form(
                visit, visit.signer.verify(visit.account_id, saved_input.get("command", [""])[0]), saved_input, back
            )
            if saved_input
            else None
        )
    except ForgedForm:
        return None


async def log_out(visit: PortalRequestContext) -> Response:
    try:
        await visit.api.send_request("POST", f"{INTAKE_API_PATH}/sessions/current/end")
    except ApiError as problem:
        if problem.status != 401:
            raise
    session.clear_session(visit)
    return visit.redirect("/")
