"""JSON responses that tell the page's script which text to sign and with whose key.

The script passes this to NCALayer, the user's local signing app.
"""

from collections.abc import Mapping

from starlette.responses import JSONResponse, Response

from services.portal import session
from services.portal.api_client import ApiError, none_if_forbidden_or_not_found
from services.portal.visit import PortalRequestContext

ID_NUMBER_TYPE_DIGITS_OF_ORGANISATIONS = "456"
"""The digits that can stand in fifth position in an organisation's identification number (BIN).

They distinguish a BIN from a person's number (IIN).
"""
HTTP_STATUS_OVERRIDE_BY_ERROR_CODE = {"revocation-unknown": 424}
"""HTTP statuses that the portal returns instead of the API's own status, by API error code.

With the API's status, the page's JavaScript would mistake the error for a lost connection.
"""


async def signing_request_for_command(
    visit: PortalRequestContext, text: str | Mapping[str, str], organisation: str | None
) -> Response:
    """Return the JSON that tells the page's JavaScript which text to sign for a command, and with whose key.

    `text` and `organisation` come from the API's refusal of the unsigned command. A bulk action
    passes its texts by case id, and gets the signatures back in the same way.
    """
    number = (await visit.api.read("/api/intake/v1/accounts/me"))["number"]
    return await _build_signing_request(visit, text, number, organisation, stamp=True)


async def signing_request_for_login(visit: PortalRequestContext, number: str) -> Response:
    """Return the JSON that tells the page's JavaScript which text to sign for a login by certificate.

    `number` is the account's identification number (IIN or BIN), if the user typed it.
    """
    try:
        text = (await visit.api.post("/api/intake/v1/sessions/challenges"))["text"]
    except ApiError as problem:
        return await session.render_login(visit, problem.status, problem=visit.describe_error(problem), number=number)
    return await _build_signing_request(visit, text, number, None, stamp=False)


async def _build_signing_request(
    visit: PortalRequestContext,
    text: str | Mapping[str, str],
    number: str | None,
    organisation: str | None,
    stamp: bool,
) -> Response:
    """Return the JSON for the browser's signing script: the text, whose key must sign it, and whether to add a time stamp.

    A login needs no time stamp, because its signature is not stored. By default, the signing program NCALayer accepts
    only keys from the production certificate authorities. An empty `chain` disables that check, so it is sent if the
    installation uses another authority.
    """
    authority = await none_if_forbidden_or_not_found(visit.api.read("/api/intake/v1/sessions/authority"))
    chain: dict[str, list[str]] = {} if authority and authority["production"] else {"chain": []}
    signer = {"bin" if number[4:5] in ID_NUMBER_TYPE_DIGITS_OF_ORGANISATIONS else "iin": number} if number else {}
    whose = {**signer, **({"bin": organisation} if organisation else {}), **chain}
    return JSONResponse({"text": text, "whose": whose, "stamp": stamp})
