"""The source address of a request, on its way through the gateway and the portal."""

from collections.abc import AsyncIterator

import httpx
import pytest
from starlette.types import Receive, Scope, Send

from reglament.gateway.proxies import ServiceProxies
from reglament.gateway.router import PrefixRouter
from reglament.gateway.upstreams import UpstreamUrls
from services.portal import main as portal
from services.portal.http_client import create_http_client
from shared.identity.source_address import SourceAddressMiddleware, build_source_address_headers, get_source_address
from tests.stack.gateway_helpers import not_found_app, running_app, send_response

KEY = b"the portal's key"
USER_ADDRESS = "203.0.113.7"
API_PATH = "/api/intake/v1/anything"


class RecordingService:
    """A stand-in for a service, which remembers the source address of each request."""

    def __init__(self) -> None:
        self.sources: list[str | None] = []
        self.headers_to_pass_on: list[tuple[bytes, bytes]] = []

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        self.sources.append(get_source_address())
        self.headers_to_pass_on = build_source_address_headers()
        await send_response(send, 404, b"")


@pytest.fixture
def service() -> RecordingService:
    return RecordingService()


@pytest.fixture
async def gateway(service: RecordingService) -> AsyncIterator[SourceAddressMiddleware]:
    """A gateway to the stand-in service and to the real portal, which calls the service through that gateway."""
    async with (
        create_http_client() as http,
        running_app(SourceAddressMiddleware(service, KEY)) as service_url,
        running_app(portal.create_portal_app(http, KEY)) as portal_url,
        ServiceProxies({"intake": UpstreamUrls(service_url), "portal": UpstreamUrls(portal_url)}) as proxy,
    ):
        router = PrefixRouter({**proxy.api_proxies_by_prefix, "/api": not_found_app}, proxy.portal_proxy)
        app = SourceAddressMiddleware(router, KEY)
        async with running_app(app) as url:
            http.base_url = httpx.URL(url)
            yield app


def connect_from(app: SourceAddressMiddleware, address: str) -> httpx.AsyncClient:
    return httpx.AsyncClient(transport=httpx.ASGITransport(app, client=(address, 1)), base_url="http://reglament")


@pytest.mark.parametrize("path", [API_PATH, "/login"])
async def test_service_sees_the_users_address_whatever_the_headers_claim(gateway, service, path) -> None:
    claims = {"X-Forwarded-For": "198.51.100.1", "Reglament-Source": f"198.51.100.1 {'0' * 64}"}
    response = await connect_from(gateway, USER_ADDRESS).get(path, headers=claims)
    assert set(service.sources) == {USER_ADDRESS}
    assert "reglament-source" not in response.headers


@pytest.mark.parametrize("path", [API_PATH, "/login"])
async def test_trusted_proxy_names_the_address_and_the_users_own_claim_is_ignored(gateway, service, path) -> None:
    async with running_app(gateway) as url, httpx.AsyncClient(base_url=url, trust_env=False) as proxy:
        await proxy.get(path, headers={"X-Forwarded-For": f"198.51.100.1, {USER_ADDRESS}"})
    assert set(service.sources) == {USER_ADDRESS}


async def test_header_of_another_installation_is_ignored(service) -> None:
    await connect_from(SourceAddressMiddleware(service, b"another key"), "198.51.100.1").get("/")
    await connect_from(SourceAddressMiddleware(service, KEY), USER_ADDRESS).get("/", headers=service.headers_to_pass_on)
    assert service.sources == ["198.51.100.1", USER_ADDRESS]


@pytest.mark.parametrize(
    ("client", "expected"),
    [("::ffff:203.0.113.7", USER_ADDRESS), ("2001:DB8:0::1%a-name", "2001:db8::1"), ("900514400217", None)],
)
async def test_only_a_normalised_ip_address_is_kept(service, client, expected) -> None:
    await connect_from(SourceAddressMiddleware(service, KEY), client).get("/")
    assert service.sources == [expected]
