"""JSON responses that tell the page's script which text to sign and with whose key.

The script passes this to NCALayer, the user's local signing app.
"""

from collections.abc import Mapping
from typing import Any

from starlette.responses import JSONResponse, Response

from services.portal import session
from services.portal.api_client import INTAKE_API_PATH, ApiError
from services.portal.visit import PortalRequestContext

ID_NUMBER_TYPE_DIGITS_OF_ORGANISATIONS = "456"
"""The possible fifth digits of an organisation's identification number (BIN).

They tell a BIN from a person's number (IIN), whose fifth digit is the first digit of the day of birth.
"""
HTTP_STATUS_OVERRIDE_BY_ERROR_CODE = {"revocation-unknown": 424}
"""Replacement HTTP statuses for some API error codes.

With the original status, the page's script would mistake the error for a lost connection.
"""


async def signing_request_for_command(visit: PortalRequestContext, refusal: Mapping[str, Any]) -> Response:
    """Return the signing request for a command.

    `refusal` is the API's problem response, which contains the text to sign.
    """
    number = (await visit.api.get(f"{INTAKE_API_PATH}/accounts/me"))["number"]
    return _signing_request_response(refusal["text"], number, refusal.get("bin"))


async def signing_request_for_login(visit: PortalRequestContext, number: str) -> Response:
    """Return the signing request for a login challenge.

    `number` is the account's IIN or BIN, if the user typed it.
    """
    try:
        text = (await visit.api.send_request("POST", f"{INTAKE_API_PATH}/sessions/challenges")).json()["text"]
    except ApiError as problem:
        return await session.render_login(visit, problem.status, problem=visit.describe_error(problem), number=number)
    return _signing_request_response(text, number, None)


def _signing_request_response(text: str, number: str, organisation: str | None) -> Response:
    signer = {"bin" if number[4:5] in ID_NUMBER_TYPE_DIGITS_OF_ORGANISATIONS else "iin": number} if number else {}
    return JSONResponse({"text": text, "whose": {**signer, **({"bin": organisation} if organisation else {})}})
