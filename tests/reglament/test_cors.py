"""Tests for CORS: websites listed in ORIGINS may call the APIs from a browser."""

import pytest

from reglament.gateway.cors import add_cors, read_allowed_origins
from reglament.gateway.router import PrefixRouter
from shared.environment import ConfigurationError
from tests.stack.gateway_helpers import make_client, running_app, send_response

ALLOWED_SITE = "https://egov.example.kz"


async def stub_app(scope, receive, send):
    await send_response(send, 200, b"an application", (b"etag", b'"7"'))


@pytest.fixture
async def http(monkeypatch):
    monkeypatch.setenv("ORIGINS", f"{ALLOWED_SITE}, http://localhost:5173")
    async with (
        running_app(PrefixRouter(add_cors({"/api/intake/v1": stub_app}), stub_app)) as url,
        make_client(url) as http,
    ):
        yield http


def build_preflight_headers(site, method="POST"):
    headers = "authorization, idempotency-key, content-type"
    return {"Origin": site, "Access-Control-Request-Method": method, "Access-Control-Request-Headers": headers}


async def test_allowed_site_may_send_token_and_idempotency_key(http):
    allowed = await http.options("/api/intake/v1/applications", headers=build_preflight_headers(ALLOWED_SITE))
    assert allowed.status_code == 200
    assert allowed.headers["access-control-allow-origin"] == ALLOWED_SITE
    assert {"authorization", "idempotency-key"} <= set(allowed.headers["access-control-allow-headers"].split(", "))


async def test_allowed_site_may_read_the_response_and_its_headers(http):
    response = await http.get("/api/intake/v1/applications", headers={"Origin": ALLOWED_SITE})
    assert response.text == "an application"
    assert response.headers["access-control-allow-origin"] == ALLOWED_SITE
    assert {"ETag", "Reglament-Now", "Content-Disposition"} <= set(
        response.headers["access-control-expose-headers"].split(", ")
    )
    assert "access-control-allow-credentials" not in response.headers


async def test_unlisted_site_gets_no_cors_access(http):
    refused = await http.options("/api/intake/v1/applications", headers=build_preflight_headers("https://elsewhere.kz"))
    response = await http.get("/api/intake/v1/applications", headers={"Origin": "https://elsewhere.kz"})
    assert refused.status_code == 400
    assert "access-control-allow-origin" not in response.headers


async def test_portal_pages_get_no_cors_headers(http):
    assert "access-control-allow-origin" not in (await http.get("/cases", headers={"Origin": ALLOWED_SITE})).headers


def test_origins_are_normalised_as_browsers_send_them(monkeypatch):
    monkeypatch.setenv("ORIGINS", "https://гранттар.қаз/,HTTPS://Egov.kz:443")
    assert read_allowed_origins() == ["https://xn--80aah5bndma.xn--80ao21a", "https://egov.kz"]


@pytest.mark.parametrize(
    "value", ["*", "egov.kz", f"{ALLOWED_SITE}/grants", f"{ALLOWED_SITE},ftp://a.kz", "https://a.kz:x"]
)
def test_invalid_origin_is_rejected_at_startup(monkeypatch, value):
    monkeypatch.setenv("ORIGINS", value)
    with pytest.raises(ConfigurationError, match="ORIGINS: write https://"):
        add_cors({})
