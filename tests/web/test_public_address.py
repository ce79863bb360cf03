"""What a process shows through the public address: security headers on every response, and no metrics."""

import httpx
import pytest
from starlette.responses import Response

from shared.web.security_headers import SecurityHeadersMiddleware
from shared.web.service_app import create_health_and_metrics_app

HSTS = "max-age=31536000; includeSubDomains"


async def fetch_headers(response: Response, url: str = "http://portal/") -> httpx.Headers:
    async with httpx.AsyncClient(transport=httpx.ASGITransport(SecurityHeadersMiddleware(response))) as http:
        return (await http.get(url)).headers


@pytest.mark.parametrize(
    ("address", "url", "expected"),
    [
        ("https://grants.example.kz", "http://portal/", HSTS),
        ("", "https://portal/", HSTS),
        ("http://grants.example.kz", "http://portal/", None),
    ],
)
async def test_hsts_is_sent_only_where_browsers_use_https(
    monkeypatch: pytest.MonkeyPatch, address: str, url: str, expected: str | None
) -> None:
    monkeypatch.setenv("ADDRESS", address)
    assert (await fetch_headers(Response(), url)).get("strict-transport-security") == expected


async def test_response_keeps_its_own_policy() -> None:
    headers = await fetch_headers(Response(headers={"Content-Security-Policy": "frame-ancestors 'self'"}))
    assert headers.get_list("content-security-policy") == ["frame-ancestors 'self'"]


@pytest.mark.parametrize(
    ("address", "host", "client", "headers", "status"),
    [
        ("https://grants.example.kz", "127.0.0.1:8000", "127.0.0.1", {}, 200),
        ("https://grants.example.kz", "172.18.0.5:8000", "172.18.0.9", {}, 200),
        ("http://localhost:8000", "localhost:8000", "127.0.0.1", {}, 200),
        ("https://grants.example.kz", "grants.example.kz", "127.0.0.1", {}, 404),
        ("", "127.0.0.1:8000", "127.0.0.1", {"X-Forwarded-For": "10.0.0.7"}, 404),
        ("", "127.0.0.1:8000", "95.56.0.1", {}, 404),
    ],
    ids=["local", "container", "local address", "public host", "through a proxy", "from the internet"],
)
async def test_metrics_answer_only_direct_requests_from_a_private_network(
    monkeypatch: pytest.MonkeyPatch, address: str, host: str, client: str, headers: dict[str, str], status: int
) -> None:
    monkeypatch.setenv("ADDRESS", address)
    transport = httpx.ASGITransport(create_health_and_metrics_app(), client=(client, 4000))
    async with httpx.AsyncClient(transport=transport) as http:
        assert (await http.get(f"http://{host}/metrics", headers=headers)).status_code == status
