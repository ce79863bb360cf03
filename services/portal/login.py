"""The login and logout pages."""

import re
from collections.abc import Mapping
from typing import Any

import httpx
from starlette.responses import Response

from services.portal import eds, session
from services.portal.api_client import INTAKE_API_PATH, ApiError
from services.portal.command import render_command_form
from services.portal.form_signing import ForgedForm
from services.portal.visit import PortalRequestContext

LOCAL_PATH_PATTERN = re.compile(r"/(?![/\\])[^\s\\]*")
"""Matches a path on this site. Browsers treat a second slash or a backslash as the start of another host."""


async def log_in(visit: PortalRequestContext) -> Response:
    if visit.request.method != "POST":
        return await session.render_login(visit, to=visit.request.query_params.get("to", "/"))
    form = await visit.request.form()
    saved_input = {k.removeprefix("kept."): form.getlist(k) for k in form if k.startswith("kept.")}
    credentials = {name: str(form.get(name, "")) for name in ("to", "number", "password", "text", "signature")}
    to, number = credentials.pop("to") or "/", "".join(credentials["number"].split())
    if "text" in visit.request.query_params:
        return await eds.signing_request_for_login(visit, number)
    try:
        response = await _authenticate(visit, credentials | {"number": number})
    except ApiError as problem:
        details = visit.describe_error(problem)
        return await session.render_login(
            visit, problem.status, to=to, problem=details, number=number, kept=saved_input
        )
    await session.start_session(visit, response.json())
    return await _restore_interrupted_form(visit, saved_input, to) or visit.redirect(
        to if LOCAL_PATH_PATTERN.fullmatch(to) else "/"
    )


async def _authenticate(visit: PortalRequestContext, credentials: Mapping[str, str]) -> httpx.Response:
    """Create a session with the certificate signature if there is one, or else with the password."""
    if not credentials["signature"]:
        body = {name: credentials[name] for name in ("number", "password")}
        return await visit.api.send_request("POST", f"{INTAKE_API_PATH}/sessions", json=body)
    signed = {
        "text": credentials["text"],
        "signature": credentials["signature"],
        "number": credentials["number"] or None,
    }
    return await visit.api.send_request("POST", f"{INTAKE_API_PATH}/sessions/certificate", json=signed)


async def _restore_interrupted_form(
    visit: PortalRequestContext, saved_input: Mapping[str, list[Any]], back: str
) -> Response | None:
    """After a new login, show again the form that the user was filling in when their session expired.

    Return None if that form belongs to a different account.
    """
    try:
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
