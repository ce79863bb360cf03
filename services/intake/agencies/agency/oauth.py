"""Read an OAuth 2.0 token request and authenticate its client (RFC 6749, sections 2.3.1 and 3.2)."""

from base64 import b64decode
from collections.abc import Mapping
from urllib.parse import parse_qsl, unquote_plus

from fastapi import Request
from fastapi.security.utils import get_authorization_scheme_param

from services.intake.agencies.agency.credentials import is_valid_client_secret
from services.intake.agencies.agency.domain import Agency
from services.intake.agencies.agency.queries import find_agency
from services.intake.identity.account.attempt_limiter import record_failed_agency_login
from shared.refusal import TooManyRequests
from shared.web.command_execution import get_service_node

FORM_MEDIA_TYPE = "application/x-www-form-urlencoded"
MAX_FORM_FIELDS = 50


class OAuthError(Exception):
    """An error that refuses a request for an OAuth access token.

    It is returned in OAuth's error format, which OAuth clients expect, instead of the usual problem+json. `description`
    is a message for the agency's developer. RFC 6749 allows only ASCII in it, without quotes or backslashes.
    """

    def __init__(
        self, error: str, description: str | None = None, *, status: int = 400, headers: Mapping[str, str] | None = None
    ) -> None:
        super().__init__(error)
        self.error, self.description, self.status, self.headers = error, description, status, headers or {}


def parse_oauth_token_request_form(request: Request) -> dict[str, str]:
    """Return the form parameters of an OAuth token request, without the empty ones. Raise OAuthError for a malformed form."""
    body = request.state.body
    if body and request.headers.get("content-type", "").partition(";")[0].strip().lower() != FORM_MEDIA_TYPE:
        raise OAuthError("invalid_request", f"Send the parameters as {FORM_MEDIA_TYPE}.")
    try:
        fields = parse_qsl(body.decode(), errors="strict", max_num_fields=MAX_FORM_FIELDS)
    except ValueError:
        raise OAuthError("invalid_request", "The body is not a form in UTF-8, or has too many parameters.") from None
    if len(form := dict(fields)) != len(fields):
        raise OAuthError("invalid_request", "A parameter is repeated.")
    return form


async def authenticate_client(request: Request, form: Mapping[str, str]) -> Agency:
    """Return the agency whose client id and secret the token request contains, or raise OAuthError.

    An unknown agency, an agency whose access was ended and a wrong secret all get the same error.
    """
    name, presented = _read_client_credentials(request, form)
    node, secret = get_service_node(request), request.app.state.secret
    agency = await find_agency(await node.begin_unit_of_work(), name)
    if agency and is_valid_client_secret(secret, agency, presented):
        return agency
    try:
        await record_failed_agency_login(node.store.pool, secret, name, agency.account if agency else None)
    except TooManyRequests as refusal:
        raise OAuthError("invalid_client", status=429, headers={"Retry-After": str(refusal.retry_after)}) from None
    raise _build_invalid_client_error()


def _read_client_credentials(request: Request, form: Mapping[str, str]) -> tuple[str, str]:
    """Return the client's id and secret, from Basic authentication or else from the form."""
    scheme, encoded = get_authorization_scheme_param(request.headers.get("authorization"))
    if scheme.lower() != "basic":
        if "client_id" not in form or "client_secret" not in form:
            raise _build_invalid_client_error()
        return form["client_id"], form["client_secret"]
    try:
        name, presented = map(unquote_plus, b64decode(encoded, validate=True).decode().split(":", 1))
    except ValueError:
        raise _build_invalid_client_error() from None
    if "client_secret" in form or form.get("client_id", name) != name:
        raise OAuthError("invalid_request", "Send the credentials either by Basic authentication or in the form.")
    return name, presented


def _build_invalid_client_error() -> OAuthError:
    return OAuthError("invalid_client", status=401, headers={"WWW-Authenticate": 'Basic realm="agencies"'})
