"""A standard OAuth client needs only the installation's address and the agency's secret."""

import asyncio

import pytest
from authlib.integrations.requests_client import OAuth2Session
from authlib.oauth2.rfc8414 import AuthorizationServerMetadata, get_well_known_url

from tests.journeys.installation import Installation
from tests.support.agencies import AGENCIES_API, add_agency


async def discover(installation: Installation) -> AuthorizationServerMetadata:
    response = await installation.http.get(get_well_known_url(installation.url, external=True))
    return AuthorizationServerMetadata(response.json())


async def test_authlib_reads_the_feed_with_each_discovered_way_to_authenticate(installation: Installation) -> None:
    agency, metadata = await add_agency(installation.operator, "cases"), await discover(installation)
    assert metadata["issuer"] == installation.url
    for method in metadata["token_endpoint_auth_methods_supported"]:
        with OAuth2Session(agency.name, agency.client_secret, token_endpoint_auth_method=method) as session:
            session.trust_env = False
            await asyncio.to_thread(session.fetch_token, metadata["token_endpoint"], grant_type="client_credentials")
            page = await asyncio.to_thread(session.get, f"{installation.url}{AGENCIES_API}/events")
        assert page.status_code == 200


async def test_metadata_names_the_public_address(installation: Installation, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("ADDRESS", "https://grants.example.kz/")
    metadata = await discover(installation)
    metadata.validate()
    assert metadata["token_endpoint"] == f"https://grants.example.kz{AGENCIES_API}/token"
