"""The grants of the agencies' token route, and the metadata by which OAuth clients find it (RFC 8414)."""

from fastapi import APIRouter, Depends, Request

from services.intake.agencies.agency.access import AGENCIES_API_PREFIX
from services.intake.agencies.agency.token_api import TOKEN_PATH, OAuthGrantTypeHandler, issue_agency_token
from services.intake.agencies.token_exchange.grant import TOKEN_EXCHANGE_GRANT_TYPE, exchange_id_token
from shared.address import get_public_base_url
from shared.web.access import allow_anyone

OAUTH_METADATA_PATH = "/.well-known/oauth-authorization-server"
HANDLERS_BY_GRANT_TYPE: dict[str, OAuthGrantTypeHandler] = {
    "client_credentials": issue_agency_token,
    TOKEN_EXCHANGE_GRANT_TYPE: exchange_id_token,
}

oauth_metadata_router = APIRouter(include_in_schema=False, dependencies=[Depends(allow_anyone)])
"""Its path is outside every API's prefix and it needs no data, so the gateway serves it."""


@oauth_metadata_router.get(OAUTH_METADATA_PATH)
async def get_oauth_metadata(request: Request) -> dict[str, str | list[str]]:
    issuer = get_public_base_url() or str(request.base_url).rstrip("/")
    return {
        "issuer": issuer,
        "token_endpoint": issuer + TOKEN_PATH,
        "token_endpoint_auth_methods_supported": ["client_secret_basic", "client_secret_post"],
        "grant_types_supported": list(HANDLERS_BY_GRANT_TYPE),
        "response_types_supported": ["none"],  # The RFC requires a value even without an authorization endpoint.
        "service_documentation": f"{issuer}{AGENCIES_API_PREFIX}/docs",
    }
