"""What the page's script has NCALayer sign: the text, and whose key is looked for."""

from collections.abc import Mapping
from typing import Any

from starlette.responses import JSONResponse, Response

from services.portal import session
from services.portal.api_client import INTAKE_API, ApiError
from services.portal.visit import Visit

BIN_FIFTH_DIGITS = "456"
"""The fifth digit of a BIN; that of an IIN begins a day."""
STATUS_OVERRIDES = {"revocation-unknown": 424}
"""Refusals that the page's script mustn't take for a lost connection, with the status under which it shows them."""


async def signing_request_for_command(visit: Visit, refusal: Mapping[str, Any]) -> Response:
    """`told`: the interface's refusal, which has the text."""
    number = (await visit.api.get(f"{INTAKE_API}/accounts/me"))["number"]
    return _signing_request_response(refusal["text"], number, refusal.get("bin"))


async def signing_request_for_login(visit: Visit, number: str) -> Response:
    """`number`: of the account, where it was typed."""
    try:
        text = (await visit.api.send("POST", f"{INTAKE_API}/sessions/challenges")).json()["text"]
    except ApiError as problem:
        return await session.render_login(visit, problem.status, problem=visit.describe_error(problem), number=number)
    return _signing_request_response(text, number, None)


def _signing_request_response(text: str, number: str, organisation: str | None) -> Response:
    signer = {"bin" if number[4:5] in BIN_FIFTH_DIGITS else "iin": number} if number else {}
    return JSONResponse({"text": text, "whose": {**signer, **({"bin": organisation} if organisation else {})}})
