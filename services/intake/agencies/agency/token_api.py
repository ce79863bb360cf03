"""The OAuth 2.0 token route of the agencies' API, and its `client_credentials` grant."""

from collections.abc import Awaitable, Callable, Mapping
from datetime import timedelta
from typing import Any

from fastapi import APIRouter, Depends, Request
from fastapi.responses import JSONResponse

from services.intake.agencies.agency.domain import Agency
from services.intake.agencies.agency.oauth import (
    FORM_MEDIA_TYPE,
    OAuthError,
    authenticate_client,
    parse_oauth_token_request_form,
)
from services.intake.agencies.agency.schemas import OAuthErrorResponse, OAuthTokenResponse
from services.intake.agencies.agency.security_entries import record_agency_login
from services.intake.identity.account.login import get_authenticator
from shared.case.loading import load_regulation_edition_contents
from shared.identity.agencies import TOKEN_PATH, AgencyRight
from shared.identity.roles import AccountRoleGrant, Role
from shared.identity.tokens import issue_token
from shared.kernel.store.event_store import EventStore
from shared.web.access import allow_anyone
from shared.web.body_limit import OPENAPI_MAX_BODY_BYTES_KEY
from shared.web.command_execution import get_service_node
from shared.web.idempotency import allow_without_idempotency_key
from shared.web.problem import PROBLEM_MEDIA_TYPE

AGENCY_TOKEN_LIFETIME = timedelta(minutes=5)
"""How long an agency's access token is valid.

It is short, because only intake checks an agency's current permissions. The other services trust the token until it
expires.
"""
MAX_TOKEN_REQUEST_BYTES = 32_000
NO_CACHE_HEADERS = {"Cache-Control": "no-store", "Pragma": "no-cache"}
TOKEN_REQUEST_FIELD_DESCRIPTIONS = {
    "client_id": "The agency's name, unless it is sent by Basic authentication",
    "client_secret": "The agency's secret, unless it is sent by Basic authentication",
    "subject_token": "For a token exchange (RFC 8693): the ID token of the portal's user",
    "subject_token_type": "For a token exchange: `urn:ietf:params:oauth:token-type:id_token`",
}
_OPENAPI_PROBLEM_CONTENT = {PROBLEM_MEDIA_TYPE: {"schema": {"$ref": "#/components/schemas/Problem"}}}
ERROR_RESPONSES: dict[int | str, dict[str, Any]] = {
    400: {
        "model": OAuthErrorResponse,
        "description": "The request or its grant is invalid",
        "content": _OPENAPI_PROBLEM_CONTENT,
    },
    401: {"model": OAuthErrorResponse, "description": "The client id or secret is wrong, or the agency was ended"},
    429: {"model": OAuthErrorResponse, "description": "Too many wrong secrets came from this address"},
}

OAuthGrantTypeHandler = Callable[[Request, Agency, Mapping[str, str]], Awaitable[OAuthTokenResponse]]
"""Issues a token to an authenticated agency, given the request's form. It raises OAuthError to refuse."""


def build_token_router(handlers_by_grant_type: Mapping[str, OAuthGrantTypeHandler]) -> APIRouter:
    router = APIRouter(tags=["tokens"], dependencies=[Depends(allow_anyone)])

    @router.post(
        TOKEN_PATH,
        summary="Get an access token",
        dependencies=[Depends(allow_without_idempotency_key)],
        response_model=OAuthTokenResponse,
        responses=ERROR_RESPONSES,
        openapi_extra=_describe_token_form_for_openapi(list(handlers_by_grant_type)),
    )
    async def create_token(request: Request) -> JSONResponse:
        """OAuth 2.0's token endpoint. Send the client id and secret by Basic authentication or in the form."""
        try:
            form = parse_oauth_token_request_form(request)
            agency = await authenticate_client(request, form)
            if (handler := handlers_by_grant_type.get(form.get("grant_type", ""))) is None:
                error = "unsupported_grant_type" if "grant_type" in form else "invalid_request"
                raise OAuthError(error, f"Set grant_type to {' or '.join(handlers_by_grant_type)}.")
            token = await handler(request, agency, form)
        except OAuthError as refusal:
            body = OAuthErrorResponse(error=refusal.error, error_description=refusal.description)
            return JSONResponse(
                body.model_dump(exclude_none=True), refusal.status, {**NO_CACHE_HEADERS, **refusal.headers}
            )
        return JSONResponse(token.model_dump(exclude_none=True), headers=NO_CACHE_HEADERS)

    return router


def _describe_token_form_for_openapi(grant_types: list[str]) -> dict[str, Any]:
    fields = {name: {"type": "string", "description": text} for name, text in TOKEN_REQUEST_FIELD_DESCRIPTIONS.items()}
    properties = {"grant_type": {"type": "string", "enum": grant_types}, **fields}
    schema = {"type": "object", "required": ["grant_type"], "properties": properties}
    return {
        "requestBody": {"required": True, "content": {FORM_MEDIA_TYPE: {"schema": schema}}},
        OPENAPI_MAX_BODY_BYTES_KEY: MAX_TOKEN_REQUEST_BYTES,
    }


async def issue_agency_token(request: Request, agency: Agency, _: Mapping[str, str]) -> OAuthTokenResponse:
    """Issue the agency's own access token.

    A requested scope is ignored, because the operator sets the permissions.
    """
    store = get_service_node(request).store
    token = issue_token(
        get_authenticator(request).key,
        account=agency.account,
        grants=(AccountRoleGrant(role=Role.AGENCY), *await _list_payer_roles_of_agency(store, agency)),
        language="en",
        lifetime=AGENCY_TOKEN_LIFETIME,
        agency=agency.identity,
    )
    await record_agency_login(store.pool, agency)
    return OAuthTokenResponse(access_token=token, expires_in=int(AGENCY_TOKEN_LIFETIME.total_seconds()))


async def _list_payer_roles_of_agency(store: EventStore, agency: Agency) -> list[AccountRoleGrant]:
    if not agency.has_right(AgencyRight.PAY):
        return []
    editions = await load_regulation_edition_contents(store)
    providers = {edition.procedure.provider.code for edition in editions if agency.covers_procedure(edition.code)}
    return [AccountRoleGrant(role=Role.PAYER, provider=provider) for provider in sorted(providers)]
