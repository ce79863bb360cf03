"""Responses for signing with NCALayer, the visitor's local signing program: the text to sign and whose key to use."""

from collections.abc import Mapping
from typing import Any

from starlette.responses import JSONResponse, Response

from services.portal import session
from services.portal.api_client import INTAKE_API_PATH, ApiError
from services.portal.visit import PortalVisit

ORGANISATION_NUMBER_FIFTH_DIGITS = "456"
"""The possible fifth digits of an organisation's number (BIN). In a person's IIN that digit starts the day of birth."""
HTTP_STATUS_OVERRIDE_BY_ERROR_CODE = {"revocation-unknown": 424}
"""Replacement HTTP statuses for refusals that the page's script would otherwise mistake for a lost connection."""


async def signing_request_for_command(visit: PortalVisit, refusal: Mapping[str, Any]) -> Response:
    """Return the signing request for a command.

    `refusal` is the API's problem response, which contains the text to sign.
    """
    number = (await visit.api.get(f"{INTAKE_API_PATH}/accounts/me"))["number"]
    return _signing_request_response(refusal["text"], number, refusal.get("bin"))


async def signing_request_for_login(visit: PortalVisit, number: str) -> Response:
    """Return the signing request for a login challenge.

    `number` is the account's IIN or BIN, if the visitor typed it.
    """
    try:
        text = (await visit.api.send_request("POST", f"{INTAKE_API_PATH}/sessions/challenges")).json()["text"]
    except ApiError as problem:
        return await session.render_login(visit, problem.status, problem=visit.describe_error(problem), number=number)
    return _signing_request_response(text, number, None)


def _signing_request_response(text: str, number: str, organisation: str | None) -> Response:
    signer = {"bin" if number[4:5] in ORGANISATION_NUMBER_FIFTH_DIGITS else "iin": number} if number else {}
    return JSONResponse({"text": text, "whose": {**signer, **({"bin": organisation} if organisation else {})}})
