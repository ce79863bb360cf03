"""The metadata by which OAuth clients find the agencies' token route (RFC 8414)."""

from fastapi import APIRouter, Depends, Request

from shared.address import get_public_base_url
from shared.identity.agencies import AGENCIES_API_PREFIX, TOKEN_PATH, OAuthGrantType
from shared.web.access import allow_anyone

OAUTH_METADATA_PATH = "/.well-known/oauth-authorization-server"

oauth_metadata_router = APIRouter(include_in_schema=False, dependencies=[Depends(allow_anyone)])
"""Its path is outside every API's prefix and it needs no data, so the gateway serves it."""


@oauth_metadata_router.get(OAUTH_METADATA_PATH)
async def get_oauth_metadata(request: Request) -> dict[str, str | list[str]]:
    issuer = get_public_base_url() or str(request.base_url).rstrip("/")
    return {
        "issuer": issuer,
        "token_endpoint": issuer + TOKEN_PATH,
        "token_endpoint_auth_methods_supported": ["client_secret_basic", "client_secret_post"],
        "grant_types_supported": [*OAuthGrantType],
        "response_types_supported": ["none"],  # The RFC requires a value even without an authorization endpoint.
        "service_documentation": f"{issuer}{AGENCIES_API_PREFIX}/docs",
    }
